// What a page and the service worker share. They may be of different versions, so only add to it.

/** A page's message to the service worker. See also the string that `reloadPage` sends. */
export type OfflineRequest =
  /** Keeps files that the page has loaded, perhaps before the service worker could see them. */
  | { readonly kind: 'keep'; readonly urls: readonly string[] }
  /** Saves the whole app, and sends `SaveReport`s to the port that comes with the message. */
  | { readonly kind: 'save'; readonly locale: string }

/** The progress of saving the app, as a fraction from 0 to 1, or the result. */
export type SaveReport =
  | { readonly kind: 'saving'; readonly progress: number }
  | { readonly kind: 'saved' | 'interrupted' | 'storageFull' }

/** Names the cache of a deployment's files. It is Workbox's default, which version 1.0 filled for every visitor. */
export const getAppCacheName = (scopeUrl: string): string => `workbox-precache-v2-${scopeUrl}`

/** Whether the whole of some version has been saved. The home page is saved last, so it stands for the rest. */
export async function hasSavedApp(scopeUrl: string): Promise<boolean> {
  const options = { cacheName: getAppCacheName(scopeUrl), ignoreSearch: true, ignoreVary: true }
  return (await caches.match(`${scopeUrl}index.html`, options)) !== undefined
}
