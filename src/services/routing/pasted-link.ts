// Finds a link to the app in text that the user has pasted, and repairs what mail and chat programs do to
// links. Everything in a link is in its URL fragment, which is a path such as `#/learn/two-leaders` or an
// encoded scenario such as `#w1.…`.

import { t } from '#core/i18n/translate.ts'
import { cleanUrlFragment } from '#core/scenario/encoding/clean-fragment.ts'
import { getEncodedDataLength } from '#core/scenario/encoding/fragment-size.ts'
import { isPageFragment } from './page-document.ts'
import { getScenarioLink, parseRoute } from './routes.ts'

/** What text that looks like a link opens in this copy of the app, or why it opens nothing. */
export type PastedLink =
  { readonly ok: true; readonly fragment: string } | { readonly ok: false; readonly sentence: string }

/**
 * Matches one of the app's fragments (`#/…` or `#w1.…`), and captures what follows the `#`, up to the next
 * space. A mail filter that wraps the link in its own may have escaped `#` as `%23` and `/` as `%2F`. Markdown
 * may have escaped `w1.` as `w1\.`.
 */
const APP_FRAGMENT = /(?:#|%23)((?:\/|%2F|w\d+\\?\.)\S*)/i
/**
 * Matches the encoded data after a version prefix, and any words after it, which may be more of the data on
 * further lines. A quoted reply starts those lines with `>`.
 *
 * The prefix is a letter, a digit and a dot: `#w1.` for a scenario, or `/m1.` for a lesson in `#/learn/m1.…`.
 * It can also follow `~`, which separates the two parts of a link to a comparison.
 */
const WRAPPED_DATA = /(?<=[#/~][a-z]\d\.)[\w\s>-]+/g
/** Matches text that has `://` as in `https://…`, or starts with `www.`, `javascript:`, `data:` or `blob:`. */
const OTHER_LINK = /\w:\/\/|^\W*(?:www\.|(?:javascript|data|blob):\S)/i

/** The error message for text that is not a link to anything in the app. */
export const NOT_A_LINK_MESSAGE = t(
  /* id: notAppLink */ 'This is not a link to a scenario, lesson or other page of Whitewater. Copy the whole link, including the part after “#”.',
)

/**
 * Finds a link to any copy of the app in text, which may have words and punctuation around it. Only the
 * fragment is read, so the link's host is never contacted or remembered. Returns `null` if the text does not
 * look like a link. A damaged scenario or lesson is only rejected when it is opened.
 */
export function parsePastedLink(text: string): PastedLink | null {
  const unwrappedText = text.replace(WRAPPED_DATA, joinLines)
  const match = APP_FRAGMENT.exec(unwrappedText)
  const path = match?.[1]
  if (path === undefined) return OTHER_LINK.test(text) ? { ok: false, sentence: NOT_A_LINK_MESSAGE } : null
  const fragment = cleanUrlFragment(`#${path}`)
  // `#/page` means the document inside an HTML file that a user has saved. It works only at that file's address.
  if (isPageFragment(fragment))
    return {
      ok: false,
      sentence: t(
        /* id: linkToSavedPage */ 'This link leads to a saved web page. Paste it into the browser’s address bar instead.',
      ),
    }
  return opensSomething(fragment) ? { ok: true, fragment } : { ok: false, sentence: NOT_A_LINK_MESSAGE }
}

/**
 * Undoes a mail client's line wrapping in a match of `WRAPPED_DATA`. The data states its own length, so lines
 * are joined until that length is reached. Any whitespace counts as a line break, because a text field turns
 * pasted line breaks into spaces.
 */
function joinLines(text: string): string {
  const lines = text.split(/[\s>]+/)
  const statedLength = getEncodedDataLength(lines.join(''))
  let data = ''
  while (data.length < statedLength && lines.length > 0) data += lines.shift()
  // If the lengths differ, the link was cut short and ordinary words were joined to it. Keep the text as is.
  return data.length === statedLength ? [data, ...lines].join(' ') : text
}

/** Whether a fragment names a screen of the app or a scenario that the recipient can open. */
function opensSomething(fragment: string): boolean {
  const route = parseRoute(fragment)
  if (route.kind === 'cluster') return getScenarioLink(route) !== null
  // The window with a presenter's notes works only beside its presentation, in the sender's browser.
  return route.kind !== 'unknown' && route.kind !== 'speaker'
}
