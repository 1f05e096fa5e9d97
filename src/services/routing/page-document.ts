// A saved web page is one HTML file that contains the app and a document: a scenario, lesson or assignment. The
// document is encoded as a URL fragment, which can have many thousands of characters, so the page abbreviates it as
// `#/page`. For example, `#/page/3` stands for `#/learn/m1.…/3`. Only the address bar and shared addresses have the
// short form. The rest of the app sees the long one.

/** The short fragment that stands for a saved web page's document, as in `#/page/STEP`. */
export const PAGE_URL_FRAGMENT = '#/page'

/** The title and the full URL fragment of the scenario, lesson or assignment that a saved web page holds. */
export interface PageDocument {
  readonly title: string
  readonly fragment: string
}

let pageDocument: PageDocument | null = null

/** Makes `#/page` stand for a document. A saved web page calls this at startup. */
export function setPageDocument(saved: PageDocument | null): void {
  pageDocument = saved
}

/** Returns the document of the saved web page that is running, or `null` in any other copy of the app. */
export const getPageDocument = (): PageDocument | null => pageDocument

/**
 * Whether a URL fragment starts with the word `#/page`. A path or the punctuation that a chat app appends may
 * follow, but `#/pages` does not match.
 */
export const isPageFragment = (fragment: string): boolean => /^#\/page(?![A-Za-z\d-])/.test(fragment)

/** Replaces `#/page` with the document's fragment. Any other fragment is returned unchanged. */
export const expandPageFragment = (fragment: string): string =>
  pageDocument !== null && isPageFragment(fragment)
    ? pageDocument.fragment + fragment.slice(PAGE_URL_FRAGMENT.length)
    : fragment

/**
 * The inverse of `expandPageFragment`. The fragment of a built-in document is not abbreviated, because it is
 * already short and works in any copy of the app.
 */
export function shortenPageFragment(fragment: string): string {
  if (pageDocument === null) return fragment
  const documentFragment = pageDocument.fragment
  // Encoded data starts with a version and a dot, as in `m1.…`. Built-in IDs have no dot.
  const isEncoded = documentFragment.includes('.')
  const isInDocument = fragment === documentFragment || fragment.startsWith(`${documentFragment}/`)
  return isEncoded && isInDocument ? PAGE_URL_FRAGMENT + fragment.slice(documentFragment.length) : fragment
}
