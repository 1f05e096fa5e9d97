import {
  isLiteralElement,
  isPoundElement,
  type MessageFormatElement,
  parse,
} from '@formatjs/icu-messageformat-parser'
import { type GetTextTranslations, po } from 'gettext-parser'
import { messageKey } from '#core/i18n/translate.ts'
import type { MessageUse } from './extract.ts'

/** The folder of the catalogs, relative to the project's root. */
export const CATALOG_FOLDER = 'src/content/locales'

/**
 * Reads the text of a PO file and returns its translations by message key. Leaves out empty and fuzzy ones, which
 * the page then shows in English.
 * @throws If the file is malformed, or a translation's syntax or placeholders differ from its message's.
 */
export function compileCatalog(text: string): Record<string, string> {
  const messages: Record<string, string> = {}
  for (const entries of Object.values(po.parse(text).translations))
    for (const { msgctxt, msgid, msgstr, comments } of Object.values(entries)) {
      const [translation = ''] = msgstr
      if (msgid === '' || translation === '' || comments?.flag?.includes('fuzzy')) continue
      const problem = checkTranslation(msgid, translation)
      if (problem !== null) throw new Error(`The translation of “${msgid}” ${problem}.`)
      messages[messageKey(msgid, msgctxt)] = translation
    }
  return messages
}

/** Returns what is wrong with a translation's placeholders, or `null` if they match those of `message`. */
export function checkTranslation(message: string, translation: string): string | null {
  const [expected, actual] = [listPlaceholders(message), listPlaceholders(translation)]
  // The message is plain text that only looks like ICU syntax, such as a line of JSON.
  if (expected === null) return null
  if (actual === null) return 'is not valid ICU MessageFormat'
  return `${actual}` === `${expected}` ? null : `has the placeholders [${actual}] instead of [${expected}]`
}

/** Returns the sorted names of a message's placeholders and tags, or `null` if it is not valid ICU MessageFormat. */
export function listPlaceholders(message: string): string[] | null {
  const namesIn = (elements: readonly MessageFormatElement[]): string[] =>
    elements.flatMap((element) => {
      if (isLiteralElement(element) || isPoundElement(element)) return []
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

/**
 * Returns the text of a PO file that lists exactly the messages in `uses`, with the translations and translator
 * comments of the `previous` text. Pass an empty string to start a new catalog.
 */
export function updateCatalog(locale: string, previous: string, uses: readonly MessageUse[]): string {
  const old = po.parse(previous)
  const translations: GetTextTranslations['translations'] = { '': {} }
  const header = old.translations['']?.['']
  if (header !== undefined) translations[''] = { '': header }
  for (const { message, context, file } of uses) {
    translations[context] ??= {}
    const entries = translations[context]
    const { msgstr = [''], comments } = old.translations[context]?.[message] ?? {}
    // Only the first file is named, so that reusing a message does not change the catalogs.
    entries[message] ??= {
      msgctxt: context,
      msgid: message,
      msgstr,
      comments: { ...comments, reference: file },
    }
  }
  const headers = { ...old.headers, 'Content-Type': 'text/plain; charset=utf-8', Language: locale }
  return `${po.compile({ charset: 'utf-8', headers, translations }, { foldLength: 0 })}`
}
