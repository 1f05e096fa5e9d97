// The files of this version, and how they get into the caches.

import { PrecacheController, type PrecacheEntry } from 'workbox-precaching'
import { getAppCacheName, type SaveReport } from '#services/offline/protocol.ts'

declare const self: ServiceWorkerGlobalScope
/** The locales that have translations. `serviceWorkerPlugin` defines it. */
declare const TRANSLATED_LOCALES: readonly string[]

export const { scope } = self.registration
/** Has the assets and, once the whole app is saved, the other files with their revisions. All versions share it. */
export const APP_CACHE = getAppCacheName(scope)

/** Knows each file's key in `APP_CACHE`. Its own `install` is not used, because that stops at the first failure. */
export const precache = new PrecacheController({ cacheName: APP_CACHE })
precache.addToCacheList(self.__WB_MANIFEST as PrecacheEntry[])

const HOME_PAGE_URL = `${scope}index.html`
/** Leaves some of the browser's six connections to the page. */
const PARALLEL_DOWNLOADS = 4
const DOWNLOAD_TIMEOUT_MS = 60_000

/** An asset's name contains a hash of its content, so any copy of it will do. */
export const isAsset = (url: string): boolean => url.startsWith(`${scope}assets/`)

/** Whether a response is the file. Some hosts answer with their home page for one that they do not have. */
export const isFileResponse = (url: string, response: Response): boolean =>
  response.status === 200 && !(isAsset(url) && response.headers.get('content-type')?.includes('text/html'))

/**
 * Downloads the files that are missing, and goes on after one fails. The result is never `saving`.
 * @param locale A language to save, besides those that the cache has files of.
 * @param onProgress Called with a fraction from 0 to 1, and not at all if nothing is missing.
 */
export async function saveApp(locale?: string, onProgress?: (progress: number) => void): Promise<SaveReport> {
  const cachedKeys = (await (await caches.open(APP_CACHE)).keys()).map(({ url }) => url)
  const locales = new Set([undefined, locale, ...cachedKeys.map(getLocale)])
  const wanted = precache
    .getCachedURLs()
    .filter((url) => url !== HOME_PAGE_URL && locales.has(getLocale(url)))
  const missing = wanted.filter((url) => !cachedKeys.includes(getCacheKey(url)))
  let savedCount = wanted.length - missing.length
  const errors = await saveFiles(missing, () => onProgress?.(++savedCount / wanted.length))
  // Last, because from then on visits are served from the cache. See `hasSavedApp`.
  if (errors.length === 0) errors.push(...(await saveFiles([HOME_PAGE_URL])))
  if (errors.length === 0) return { kind: 'saved' }
  return { kind: errors.some(isQuotaError) ? 'storageFull' : 'interrupted' }
}

/** Returns the language of a file of translations, which `splitCatalogPlugin` names after it. */
const getLocale = (url: string): string | undefined =>
  TRANSLATED_LOCALES.find((locale) => url.startsWith(`${scope}assets/${locale}-`))

const getCacheKey = (url: string): string => precache.getCacheKeyForURL(url) ?? url

const isQuotaError = (error: unknown): boolean =>
  error instanceof DOMException && error.name === 'QuotaExceededError'

/** Puts the files in `APP_CACHE` unless they are there, and resolves to the errors of those that failed. */
export async function saveFiles(urls: readonly string[], onSaved?: () => void): Promise<unknown[]> {
  const errors: unknown[] = []
  const queue = urls.values()
  const work = async () => {
    for (const url of queue) await saveFile(url).then(onSaved, (error) => errors.push(error))
  }
  await Promise.all(Array.from({ length: PARALLEL_DOWNLOADS }, work))
  return errors
}

async function saveFile(url: string): Promise<void> {
  const key = getCacheKey(url)
  const cache = await caches.open(APP_CACHE)
  // Two tabs may ask for the same file.
  await navigator.locks.request(key, async () => {
    if (await cache.match(key, { ignoreVary: true })) return
    // The browser's own cache may hold an error in place of an asset, and an old version of any other file.
    const copy = isAsset(url) ? await download(url, 'only-if-cached').catch(() => null) : null
    await cache.put(key, copy ?? (await download(url, 'reload')))
  })
}

/** Fetches a file, in a form that can be cached. Rejects if that fails or stalls. */
export async function download(url: string, cache: RequestCache): Promise<Response> {
  const signal = AbortSignal.timeout(DOWNLOAD_TIMEOUT_MS)
  const response = await fetch(url, { cache, mode: 'same-origin', signal })
  if (!isFileResponse(url, response)) throw new Error(`${url} could not be downloaded`)
  // A navigation refuses a redirected response, and some hosts redirect index.html to its folder.
  return new Response(await response.blob(), response)
}
