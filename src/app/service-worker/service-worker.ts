// Precaches the whole app with Workbox. A new version waits until a tab asks for it or all tabs are closed.
//
// Deployments may share an origin, even one inside another's folder. That rules out two common Workbox features:
// a navigation fallback would answer for a nested deployment, and `cleanupOutdatedCaches` would delete its cache.
import { PrecacheController, PrecacheRoute } from 'workbox-precaching'
import { registerRoute } from 'workbox-routing'

declare const self: ServiceWorkerGlobalScope

const { scope } = self.registration
const precache = new PrecacheController()
precache.addToCacheList(self.__WB_MANIFEST)

registerRoute(new PrecacheRoute(precache, { ignoreURLParametersMatching: [/.*/] }))
// Tabs that still run an earlier version need its chunks. Their names contain a content hash, so any copy will do.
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
self.addEventListener('message', ({ data, source }) => {
  // The sender is a page of an earlier version, so this message must never change.
  if (data !== 'take over') return
  if (source instanceof Client) reloadingClientId = source.id
  void self.skipWaiting()
})

async function install(event: ExtendableEvent): Promise<void> {
  await precache.install(event)
  // Under `Vary: Origin` the legacy worker misses its cached scripts, so its page cannot start and offer this update.
  const isStuck = (await legacyCaches()).some(({ page }) => /origin/i.test(page.headers.get('vary') ?? ''))
  if (isStuck) void self.skipWaiting()
}

async function activate(event: ExtendableEvent): Promise<void> {
  // Take control of open tabs, so that even a first visit keeps working offline.
  await self.clients.claim()
  const tabs = await self.clients.matchAll({ type: 'window' })
  // Old files stay until an update finds no tab that could still need them.
  if (tabs.some(({ id }) => id !== reloadingClientId)) return
  // All versions share one cache, and an even newer one may be filling it.
  if (self.registration.installing === null) await precache.activate(event)
  for (const { name } of await legacyCaches()) await caches.delete(name)
}

/** Returns the caches left by this site's old service worker, each with its cached copy of the start page. */
async function legacyCaches(): Promise<{ name: string; page: Response }[]> {
  const found = []
  for (const name of await caches.keys()) {
    if (!name.startsWith('whitewater ')) continue
    const page = await caches.match(scope, { cacheName: name, ignoreVary: true })
    if (page !== undefined) found.push({ name, page })
  }
  return found
}
