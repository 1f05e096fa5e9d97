// Recovers the app's address from the URL fragment of a pasted link. Chat apps, mail clients and the sentence around a
// link all add characters to it. Our own fragments consist of ASCII letters, digits and `_-./~`, so most additions are
// easy to recognize. An address is a route such as `#/learn/two-leaders`, encoded data such as `#w1.…`, or a log board
// such as `#/board/112.11`, a page that shows logs which the user has typed.

import { getEncodedDataLength } from './fragment-size.ts'

/** Line breaks from wrapping, invisible characters such as the zero-width space, and Markdown's backslash escapes. */
const INSERTED_CHARACTERS = /[\r\n\p{Default_Ignorable_Code_Point}]|\\(?=[_.~-])/gu
/** Matches a fragment up to the first character that our addresses never contain. */
const ADDRESS = /^#?[\w./~-]*/
/** A separator and then an ASCII letter or digit: probably a mistyped address, as in `#/learn:two-leaders`. */
const CONTINUATION = /^[,;:+=@\\][^\W_]/
/**
 * Any spaces or punctuation, and then a digit. People type log boards by hand, so the digit may begin another log, as
 * in `#/board/112 11`. It does not after `?`, `&` or `#`, which begin a query or another fragment.
 */
const NEXT_LOG = /^[^\p{L}\p{N}?&#]*\p{N}/u
const BOARD_PREFIX = '#/board/'
/** Captures the base64url data at the end of an address, after a prefix such as `w1.`. */
const FINAL_ENCODED_DATA = /(?:^|[#/~])[a-z]\d+\.([\w-]+)$/

/**
 * Returns a URL fragment without what was added to it in transit: percent-encoding, a tracking query, a trailing slash,
 * Markdown, and punctuation of any language with the words after it. Keeps text that may be part of the address, so
 * that a mistyped link is rejected instead of being read as another one.
 * @example cleanUrlFragment('#/learn/two-leaders/).') === '#/learn/two-leaders'
 */
export function cleanUrlFragment(fragment: string): string {
  // A link that passes through two redirects is encoded twice.
  const text = decodePercentEscapes(decodePercentEscapes(fragment)).replace(INSERTED_CHARACTERS, '')
  const address = ADDRESS.exec(text)?.[0] ?? ''
  const suffix = text.slice(address.length)
  return mayContinueAddress(address, suffix) ? text : trimFinalPunctuation(address)
}

/** Whether the text after an address may have been meant as part of it. */
function mayContinueAddress(address: string, suffix: string): boolean {
  // A name that starts with a non-ASCII letter, as in `#/learn/élection`.
  const isUnknownName = /[#/]$/.test(address) && /^\p{L}/u.test(suffix)
  const hasNextLog = address.startsWith(BOARD_PREFIX) && NEXT_LOG.test(suffix)
  return isUnknownName || hasNextLog || CONTINUATION.test(suffix)
}

/** Removes any `.`, `/`, `~` and `_` from the end of an address, except for underscores that belong to it. */
function trimFinalPunctuation(address: string): string {
  let end = address.length
  while (/[./~_]/.test(address.charAt(end - 1))) end--
  const trimmed = address.slice(0, end)
  // Underscores right after the trimmed address may be its own, or may close Markdown's emphasis, as in `_link_`.
  const followingUnderscores = /^_*/.exec(address.slice(end))?.[0] ?? ''
  const ownUnderscores = followingUnderscores.slice(0, countMissingUnderscores(trimmed))
  return trimmed + ownUnderscores
}

/** Returns how many final underscores a trimmed address would need to be complete. */
function countMissingUnderscores(address: string): number {
  // A log board escapes a character as its code between two underscores, such as `_29_`, so they come in pairs.
  if (address.startsWith(BOARD_PREFIX)) {
    const underscoreCount = address.split('_').length - 1
    return underscoreCount % 2
  }
  // Base64url may end in underscores. The data starts with its own length, which shows how many are missing.
  const data = FINAL_ENCODED_DATA.exec(address)?.[1]
  if (data === undefined) return 0
  return Math.max(0, getEncodedDataLength(data) - data.length)
}

/** Decodes each run of `%XX` escapes, except those that are not valid UTF-8. */
const decodePercentEscapes = (text: string): string =>
  text.replace(/(?:%[\da-f]{2})+/gi, (escapes) => {
    try {
      return decodeURIComponent(escapes)
    } catch {
      return escapes
    }
  })
