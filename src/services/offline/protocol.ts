// The messages and the cache name that a page shares with the service worker, which makes the app work
// offline. The two may be of different versions, so add to this protocol but never change what is here.

/** A page's message to the service worker. The only other one is the string `take over` (see `activateUpdate`). */
export type OfflineRequest =
  /** Caches files that the page has loaded, perhaps before the service worker could see the requests. */
  | { readonly kind: 'keep'; readonly urls: readonly string[] }
  /** Caches every file of the app, and sends `SaveReport`s to the port that comes with the message. */
  | { readonly kind: 'save'; readonly locale: string }

/** The progress of saving the app, as a fraction from 0 to 1, or the result. */
export type SaveReport =
  | { readonly kind: 'saving'; readonly progress: number }
  | { readonly kind: 'saved' | 'interrupted' | 'storageFull' }

/**
 * Returns the name of the cache for the copy of the app at `scopeUrl`. It is the Workbox library's default
 * name, under which version 1.0 cached the app for every visitor.
 */
export const getAppCacheName = (scopeUrl: string): string => `workbox-precache-v2-${scopeUrl}`

/**
 * Whether all files of some version of the app are cached. The home page is cached last, so it is enough to
 * check for that.
 */
export async function hasSavedApp(scopeUrl: string): Promise<boolean> {
  const options = { cacheName: getAppCacheName(scopeUrl), ignoreSearch: true, ignoreVary: true }
  return (await caches.match(`${scopeUrl}index.html`, options)) !== undefined
}
