// Reads and checks the translation catalogs. Each language has a gettext PO file, in which an entry has an English
// message (`msgid`), an optional context (`msgctxt`) and a translation (`msgstr`). Messages use ICU MessageFormat.

import {
  isLiteralElement,
  isPoundElement,
  type MessageFormatElement,
  parse,
} from '@formatjs/icu-messageformat-parser'
import { dequal } from 'dequal'
import { type GetTextTranslation, type GetTextTranslations, po } from 'gettext-parser'
import { messageKey } from '#core/i18n/translate.ts'

/** The folder of the catalogs, relative to the project's root. */
export const CATALOG_FOLDER = 'src/content/locales'

/**
 * Reads the text of a PO file and returns its translations by message key. Leaves out empty ones, which the page
 * then shows in English. A translation that needs review is included only if it passes `checkTranslation`.
 * @throws If the file is malformed, or a translation that does not need review fails `checkTranslation`.
 */
export function compileCatalog(text: string): Record<string, string> {
  const messages: Record<string, string> = {}
  for (const entry of listEntries(po.parse(text).translations)) {
    const { msgctxt, msgid, msgstr } = entry
    const [translation = ''] = msgstr
    if (translation === '') continue
    const problem = checkTranslation(msgid, translation)
    if (problem === null) messages[messageKey(msgid, msgctxt)] = translation
    else if (!needsReview(entry)) throw new Error(`The translation of “${msgid}” ${problem}.`)
  }
  return messages
}

/** Reads the text of a PO file and returns the keys of the messages that `compileCatalog` leaves out. */
export function listUntranslatedKeys(text: string): string[] {
  const messages = compileCatalog(text)
  return listEntries(po.parse(text).translations)
    .map(({ msgid, msgctxt }) => messageKey(msgid, msgctxt))
    .filter((key) => !Object.hasOwn(messages, key))
}

/** A message that a translator still has to translate (`missing`), or to compare with its new wording (`review`). */
export interface UnfinishedMessage {
  readonly state: 'missing' | 'review'
  /** A source file that uses the message, relative to `src`. */
  readonly file: string
  readonly message: string
}

/** Reads the text of a PO file and returns its unfinished messages, in order. */
export const listUnfinished = (text: string): UnfinishedMessage[] =>
  listEntries(po.parse(text).translations)
    .filter((entry) => !entry.msgstr[0] || needsReview(entry))
    .map(({ msgid, msgstr, comments }) => ({
      state: msgstr[0] ? 'review' : 'missing',
      file: comments?.reference?.split('\n')[0] ?? '',
      message: msgid,
    }))

/** Returns the entries of a parsed PO file, without its header. */
export const listEntries = (byContext: GetTextTranslations['translations']): GetTextTranslation[] =>
  Object.values(byContext)
    .flatMap((entries) => Object.values(entries))
    .filter(({ msgid }) => msgid !== '')

/** Whether an entry has gettext's `fuzzy` flag, which means that it was translated from an earlier wording. */
const needsReview = ({ comments }: GetTextTranslation): boolean => comments?.flag?.includes('fuzzy') ?? false

/** Matches the start of an ICU skeleton, whose parser the build leaves out (`no-skeletons.ts`). */
const SKELETON = /,\s*(?:number|date|time)\s*,\s*::/

/** Returns how a translation fails to keep the placeholders, citations or bold markup of `message`, or `null`. */
export function checkTranslation(message: string, translation: string): string | null {
  if (!dequal(listCitations(message), listCitations(translation))) return 'cites other sections'
  if (boldMarkupOf(message) !== boldMarkupOf(translation)) return 'does not keep the **bold** markup'
  if (SKELETON.test(translation)) return 'uses an ICU skeleton, which the app cannot format'
  const expected = listPlaceholders(message)
  const actual = listPlaceholders(translation)
  // The message is plain text that only looks like ICU syntax, such as a line of JSON.
  if (expected === null) return null
  if (actual === null) return 'is not valid ICU MessageFormat'
  return dequal(actual, expected) ? null : `has the placeholders [${actual}] instead of [${expected}]`
}

/** Returns the distinct sections that a text cites, such as `§5.3`, sorted. */
const listCitations = (text: string): string[] => [...new Set(text.match(/§\d+(\.\d+)*/g))].sort()

function boldMarkupOf(text: string): 'none' | 'paired' | 'unpaired' {
  const markers = text.split('**').length - 1
  if (markers === 0) return 'none'
  return markers % 2 === 0 ? 'paired' : 'unpaired'
}

/** Returns the sorted names of a message's placeholders and tags, or `null` if it is not valid ICU MessageFormat. */
export function listPlaceholders(message: string): string[] | null {
  const namesIn = (elements: readonly MessageFormatElement[]): string[] =>
    elements.flatMap((element) => {
      if (isLiteralElement(element) || isPoundElement(element)) return []
      // A plural or select has nested elements in its branches, and a tag has them as its children.
      const branches =
        'options' in element ? Object.values(element.options).flatMap(({ value }) => value) : []
      return [element.value, ...namesIn('children' in element ? element.children : branches)]
    })
  try {
    return [...new Set(namesIn(parse(message)))].sort()
  } catch {
    return null
  }
}
