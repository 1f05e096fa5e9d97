// Chat apps, mail clients and the sentence around a link all add to it. Our own URL fragments consist of ASCII
// letters, digits and `_-./~`, so most additions can be told apart from the address.

import { getEncodedDataLength } from './url-fragment.ts'

/** Line breaks from wrapping, invisible characters such as the zero-width space, and Markdown's backslash escapes. */
const INSERTED = /[\r\n\p{Default_Ignorable_Code_Point}]|\\(?=[_.~-])/gu
const ADDRESS = /^#?[\w./~-]*/
/** Text that looks like more of a mistyped address, as in `#/learn:two-leaders`. */
const CONTINUATION = /^[,;:+=@\\][^\W_]/
/** People type log boards by hand, so a number after one may be another log, as in `#/board/112 11`. */
const NEXT_LOG = /^[^\p{L}\p{N}?&#]*\p{N}/u
const BOARD_PREFIX = '#/board/'

/**
 * Returns a URL fragment without what was added to it on the way: percent-encoding, a tracking query, a trailing
 * slash, Markdown, punctuation in any script, and the words after it. Keeps text that may be part of the address, so that a
 * mistyped link is rejected instead of being read as another one.
 * @example cleanUrlFragment('#/learn/two-leaders/).') === '#/learn/two-leaders'
 */
export function cleanUrlFragment(fragment: string): string {
  // A link that passes through two redirects is encoded twice.
  const text = decodePercentEscapes(decodePercentEscapes(fragment)).replace(INSERTED, '')
  const address = ADDRESS.exec(text)?.[0] ?? ''
  const rest = text.slice(address.length)
  const isUnknownName = /[#/]$/.test(address) && /^\p{L}/u.test(rest)
  const hasNextLog = address.startsWith(BOARD_PREFIX) && NEXT_LOG.test(rest)
  if (isUnknownName || hasNextLog || CONTINUATION.test(rest)) return text
  let end = address.length
  while (/[./~_]/.test(address.charAt(end - 1))) end--
  const trimmed = address.slice(0, end)
  return trimmed + findOwnUnderscores(trimmed, /^_*/.exec(address.slice(end))?.[0] ?? '')
}

/** Returns those of the `underscores` after `address` that are part of it. The others end Markdown's emphasis. */
function findOwnUnderscores(address: string, underscores: string): string {
  // A log board writes other characters as a code between two underscores.
  if (address.startsWith(BOARD_PREFIX))
    return address.split('_').length % 2 === 0 ? underscores.slice(0, 1) : ''
  // Base64url may end in underscores, but the data starts with its length.
  const data = /(?:^|[#/~])[a-z]\d+\.([\w-]+)$/.exec(address)?.[1]
  if (data === undefined) return ''
  return underscores.slice(0, Math.max(0, getEncodedDataLength(data) - data.length))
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
