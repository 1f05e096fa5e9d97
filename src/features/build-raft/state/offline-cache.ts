import { CACHE_BUILD_RAFT_MESSAGE, getBuildRaftCacheName } from '../worker/cache-names.ts'

/** Has this version and all later ones keep Build Raft available offline. Never rejects. */
export async function keepBuildRaftOffline(): Promise<void> {
  try {
    // On a first visit there is no service worker yet. It finds the cache when it is installed.
    await caches.open(getBuildRaftCacheName(new URL('.', location.href).href))
    const { installing, waiting, active } = (await navigator.serviceWorker.getRegistration()) ?? {}
    for (const worker of [installing, waiting, active]) worker?.postMessage(CACHE_BUILD_RAFT_MESSAGE)
  } catch {
    // A file on disk or a site without HTTPS has no service worker.
  }
}
