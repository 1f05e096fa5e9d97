// Precaches the app with Workbox. A new version waits until a tab asks for it or all tabs are closed.
//
// Deployments may share an origin, even one inside another's folder. That rules out two common Workbox features:
// a navigation fallback would answer for a nested deployment, and `cleanupOutdatedCaches` would delete its cache.
import { PrecacheController, type PrecacheEntry, PrecacheRoute } from 'workbox-precaching'
import { registerRoute } from 'workbox-routing'
import { CACHE_BUILD_RAFT_MESSAGE, getBuildRaftCacheName } from '#features/build-raft/worker/cache-names.ts'

declare const self: ServiceWorkerGlobalScope

/** The editor (see `nameChunkFile`) and the interpreter, which are left out until Build Raft has been opened. */
const BUILD_RAFT_FILE = /^assets\/(build-raft-(editor|worker)-.+\.js|.+\.wasm)$/

const { scope } = self.registration
const manifest = self.__WB_MANIFEST as PrecacheEntry[]
const buildRaftUrls = manifest.filter(({ url }) => BUILD_RAFT_FILE.test(url)).map(({ url }) => scope + url)
const precache = new PrecacheController()
precache.addToCacheList(manifest.filter(({ url }) => !BUILD_RAFT_FILE.test(url)))

registerRoute(new PrecacheRoute(precache, { ignoreURLParametersMatching: [/.*/] }))
// Serves Build Raft's files, and the chunks of an earlier version to tabs that still run it.
// Their names contain a content hash, so any copy will do.
registerRoute(
  ({ url }) => url.href.startsWith(`${scope}assets/`),
  async ({ request }) => (await caches.match(request, { ignoreVary: true })) ?? fetch(request),
)

/**
 * The ID of the tab in which the user accepted the update. That tab is about to reload, so it needs no old
 * files.
 */
let reloadingClientId: string | null = null

self.addEventListener('install', (event) => event.waitUntil(install(event)))
self.addEventListener('activate', (event) => event.waitUntil(activate(event)))
self.addEventListener('message', (event) => {
  const { data, source } = event
  if (data === CACHE_BUILD_RAFT_MESSAGE) event.waitUntil(cacheBuildRaftFiles())
  // The sender is a page of an earlier version, so this message must never change.
  if (data !== 'take over') return
  if (source instanceof Client) reloadingClientId = source.id
  void self.skipWaiting()
})

async function install(event: ExtendableEvent): Promise<void> {
  await precache.install(event)
  await cacheBuildRaftFiles()
}

async function activate(event: ExtendableEvent): Promise<void> {
  // Take control of open tabs, so that even a first visit keeps working offline.
  await self.clients.claim()
  const tabs = await self.clients.matchAll({ type: 'window' })
  // Old files stay until an update finds no tab that could still need them.
  if (tabs.some(({ id }) => id !== reloadingClientId)) return
  // All versions share one cache, and an even newer one may be filling it.
  if (self.registration.installing === null)
    await Promise.all([precache.activate(event), deleteOldBuildRaftFiles()])
}

/** Resolves to `null` if Build Raft has never been opened. */
async function openBuildRaftCache(): Promise<Cache | null> {
  const name = getBuildRaftCacheName(scope)
  return (await caches.has(name)) ? caches.open(name) : null
}

async function cacheBuildRaftFiles(): Promise<void> {
  const cache = await openBuildRaftCache()
  if (cache === null) return
  const cachedUrls = (await cache.keys()).map(({ url }) => url)
  await cache.addAll(buildRaftUrls.filter((url) => !cachedUrls.includes(url)))
}

async function deleteOldBuildRaftFiles(): Promise<void> {
  const cache = await openBuildRaftCache()
  if (cache === null) return
  for (const request of await cache.keys())
    if (!buildRaftUrls.includes(request.url)) await cache.delete(request)
}
