// Joins translated pieces of text into lists and paragraphs, with the punctuation and spacing of the active language.
// Chinese needs extra care: it has no spaces between its own characters, but has one next to a Latin word or a number.

import { activeCatalog, t } from './translate.ts'

/** A cache of formatters, by locale and type of list. */
const listFormats = new Map<string, Intl.ListFormat>()
/** A boundary between a Chinese character and a Latin letter or digit. */
const SCRIPT_BOUNDARY = /(?<=\p{Script=Han})(?=[A-Za-z\d])|(?<=[A-Za-z\d])(?=\p{Script=Han})/gu
/**
 * A space between two Chinese characters, where a curly quotation mark may stand on either side of it, or after a
 * full-width parenthesis.
 */
const SPACE_WITHIN_CHINESE = /(?<=\p{Script=Han}”?) (?=“?\p{Script=Han})|(?<=）) /gu
/**
 * Full-width punctuation at the end of a text, perhaps followed by the `**` that closes bold markup. Such a character
 * is drawn with space after it, so none has to be added.
 */
const FULL_WIDTH_ENDING = /[。！？；：）](?:\*\*)?$/

/**
 * Joins items in the active language: `a, b and c`, or `a, b or c` for a disjunction. Returns an empty string for
 * no items.
 */
export function formatList(items: readonly string[], type: Intl.ListFormatType = 'conjunction'): string {
  const { locale } = activeCatalog()
  const key = `${locale} ${type}`
  // English lists use the en-GB format, because en-US puts a comma before "and".
  const format = listFormats.get(key) ?? new Intl.ListFormat(locale === 'en' ? 'en-GB' : locale, { type })
  listFormats.set(key, format)
  const list = format.format(items)
  return locale.startsWith('zh') ? list.replace(SCRIPT_BOUNDARY, ' ') : list
}

/**
 * Removes the spaces between Chinese characters. A Chinese translation puts spaces around a placeholder, which suits a
 * value such as `x←1`. When the placeholder is filled with Chinese words instead, those spaces are wrong.
 */
export const removeSpacesWithinChinese = (text: string): string => text.replace(SPACE_WITHIN_CHINESE, '')

/** Joins whole sentences into a paragraph, with the spacing that their punctuation needs. Skips empty ones. */
export const joinSentences = (...sentences: readonly string[]): string =>
  sentences
    .filter((sentence) => sentence !== '')
    .reduce(
      (text, next) => (text === '' || FULL_WIDTH_ENDING.test(text) ? text + next : `${text} ${next}`),
      '',
    )

/** Joins self-contained phrases with commas, as in `S1, leader, term 2`. Skips those that are `false` or empty. */
export function joinPhrases(...phrases: readonly (string | false)[]): string {
  const [first = '', ...remaining] = phrases.filter((phrase): phrase is string => Boolean(phrase))
  return remaining.reduce((phrases, phrase) => t('{phrases}, {phrase}', { phrases, phrase }), first)
}
