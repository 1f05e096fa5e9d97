import { CACHE_LAB_MESSAGE, getLabCacheName } from '../worker/lab-cache.ts'

/** Has this version and all later ones keep Build Raft available offline. Never rejects. */
export async function keepLabOffline(): Promise<void> {
  try {
    // On a first visit there is no service worker yet. It finds the cache when it is installed.
    await caches.open(getLabCacheName(new URL('.', location.href).href))
    const { installing, waiting, active } = (await navigator.serviceWorker.getRegistration()) ?? {}
    for (const worker of [installing, waiting, active]) worker?.postMessage(CACHE_LAB_MESSAGE)
  } catch {
    // A file on disk or a site without HTTPS has no service worker.
  }
}
