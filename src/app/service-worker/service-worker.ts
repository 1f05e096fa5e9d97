// Keeps the files that a visitor opens, and saves the whole app when a page asks for that. A saved app is served from
// the cache, and its next version waits until it is complete, and then until a tab asks for it or all tabs are closed.
//
// Deployments may share an origin, even one inside another's folder. That rules out two common Workbox features:
// a navigation fallback would answer for a nested deployment, and `cleanupOutdatedCaches` would delete its cache.
import { PrecacheRoute } from 'workbox-precaching'
import { registerRoute } from 'workbox-routing'
import { CacheFirst, NetworkFirst } from 'workbox-strategies'
import { hasSavedApp, type OfflineRequest, type SaveReport } from '#services/offline/protocol.ts'
import {
  APP_CACHE,
  download,
  isAsset,
  isFileResponse,
  precache,
  saveApp,
  saveFiles,
  scope,
} from './app-files.ts'

declare const self: ServiceWorkerGlobalScope

/** Until the app is saved, holds the pages and icons as they were last opened, whatever their version. */
const PAGE_CACHE = `whitewater-pages ${scope}`
/** Where version 1.0 kept Build Raft's editor and interpreter. */
const FORMER_BUILD_RAFT_CACHE = `whitewater-lab ${scope}`
/** How long a visitor waits for the newest page before getting the one that they opened last. */
const PAGE_TIMEOUT_SECONDS = 3

const fileRoute = new PrecacheRoute(precache, { ignoreURLParametersMatching: [/.*/] })

const cacheOnlyFiles = {
  cacheWillUpdate: async ({ request, response }: { request: Request; response: Response }) =>
    isFileResponse(request.url, response) ? response : null,
}
const assetStrategy = new CacheFirst({ cacheName: APP_CACHE, plugins: [cacheOnlyFiles] })
// An old page would ask for assets that neither the cache nor the host has.
const pageStrategy = new NetworkFirst({
  cacheName: PAGE_CACHE,
  networkTimeoutSeconds: PAGE_TIMEOUT_SECONDS,
  matchOptions: { ignoreVary: true },
  plugins: [
    cacheOnlyFiles,
    {
      requestWillFetch: async ({ request }) => new Request(request, { cache: 'no-cache' }),
      cacheKeyWillBeUsed: async ({ params }) => withoutRevision(params.cacheKey),
    },
  ],
})

// This includes the assets of other versions, for the tabs that run them.
registerRoute(
  ({ url }) => isAsset(url.href),
  async (options) =>
    (await caches.match(options.request, { ignoreVary: true })) ?? assetStrategy.handle(options),
)
registerRoute(fileRoute.match, async (options) => {
  const { cacheKey } = options.params as { cacheKey: string }
  return (await findSavedFile(cacheKey)) ?? pageStrategy.handle(options)
})

/** The ID of the tab that asked for the update. It runs this version, or is about to, so it needs no old files. */
let updatedClientId: string | null = null

self.addEventListener('install', (event) => event.waitUntil(install()))
self.addEventListener('activate', (event) => event.waitUntil(activate(event)))
self.addEventListener('message', (event) => event.waitUntil(handleMessage(event)))

async function install(): Promise<void> {
  // Anything there is left from an installation of version 1.0 that failed, and would pass for a saved app.
  if (self.registration.active === null) await caches.delete(APP_CACHE)
  // The files that did arrive stay for the next try.
  else if ((await hasSavedApp(scope)) && (await saveApp()).kind !== 'saved')
    throw new Error('the new version could not be saved')
}

async function activate(event: ExtendableEvent): Promise<void> {
  // Take control of open tabs, so that even a first visit keeps working offline.
  await self.clients.claim()
  const tabs = await self.clients.matchAll({ type: 'window' })
  // Old files stay until an update finds no tab that could still need them.
  if (tabs.some(({ id }) => id !== updatedClientId)) return
  // All versions share one cache, and an even newer one may be filling it.
  if (self.registration.installing === null)
    await Promise.all([precache.activate(event), caches.delete(FORMER_BUILD_RAFT_CACHE)])
}

async function handleMessage(event: ExtendableMessageEvent): Promise<void> {
  // The sender may be a page of an earlier version, so this string must never change.
  const request: OfflineRequest | 'take over' = event.data
  if (request === 'take over') {
    if (event.source instanceof Client) updatedClientId = event.source.id
    void self.skipWaiting()
  } else if (request.kind === 'keep') await keepFiles(request.urls, event)
  else if (request.kind === 'save') await saveAndReport(request.locale, event.ports[0])
}

async function saveAndReport(locale: string, port: MessagePort | undefined): Promise<void> {
  // After a hard reload, a tab bypasses the service worker, and would not find the saved files.
  await self.clients.claim()
  const report = (message: SaveReport) => port?.postMessage(message)
  const saving = saveApp(locale, (progress) => report({ kind: 'saving', progress }))
  report(await saving.catch((): SaveReport => ({ kind: 'interrupted' })))
}

/** Copies files that a page has loaded from the browser's own cache, so that they are not downloaded again. */
async function keepFiles(urls: readonly string[], event: ExtendableEvent): Promise<void> {
  const assets = urls.filter(isAsset)
  // A page does not see what its workers load.
  if (assets.some((url) => url.includes('/build-raft-worker-')))
    assets.push(...precache.getCachedURLs().filter((url) => url.endsWith('.wasm')))
  const pages = urls.filter((url) => !isAsset(url))
  await Promise.allSettled([saveFiles(assets), ...pages.map((url) => keepPage(url, event))])
}

async function keepPage(url: string, event: ExtendableEvent): Promise<void> {
  const file = fileRoute.match({ url: new URL(url), request: new Request(url), sameOrigin: true, event })
  if (!file || (await findSavedFile(file.cacheKey))) return
  const cache = await caches.open(PAGE_CACHE)
  await cache.put(withoutRevision(file.cacheKey), await download(url, 'force-cache'))
}

const findSavedFile = (cacheKey: string): Promise<Response | undefined> =>
  caches.match(cacheKey, { cacheName: APP_CACHE, ignoreVary: true })

const withoutRevision = (cacheKey: string): string => cacheKey.replace(/\?.*/, '')
