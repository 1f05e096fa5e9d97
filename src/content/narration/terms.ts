// Helpers for finding terms, such as glossary words and search keywords, in text. They work both for languages that
// put spaces between words and for those, like Chinese, that do not.
//
// A comma-separated list of terms is translated as one message, because languages differ in how many forms and
// synonyms a word has.

import { t } from '#core/i18n/translate.ts'

/** The source of a pattern for one character of a script that is written without spaces between words. */
export const UNSPACED_CHARACTER = '[\\p{sc=Han}\\p{sc=Hiragana}\\p{sc=Katakana}]'

/** Any character except one of an unspaced script, white space, the markup `*` and `_`, or a full-width symbol. */
const SUFFIX_CHARACTER = `(?:(?!${UNSPACED_CHARACTER})[^\\s*_\\u3000-\\u303f\\uff00-\\uffef])`
const CHINESE_CLOSING_PUNCTUATION = '[，。、；：！？）]'

/**
 * The source of a pattern for the suffix and punctuation that must stay on the same line as the word before them,
 * as in `log.`, `leader’s` and `日志。`. It stops before markup.
 */
export const ATTACHED_SUFFIX = `${SUFFIX_CHARACTER}*${CHINESE_CLOSING_PUNCTUATION}*`

/** A character of a word in a script that is written with spaces. */
const WORD_CHARACTER = '[\\w\\p{sc=Latin}\\p{sc=Cyrillic}]'

/** Matches anywhere except between two word characters. In Chinese text, it therefore matches at every position. */
const WORD_EDGE = `(?:(?<!${WORD_CHARACTER})|(?!${WORD_CHARACTER}))`

/** Splits a list of terms at its English or Chinese commas. */
export const splitTermList = (list: string): string[] =>
  list
    .split(/[,，、]/)
    .map((term) => term.trim())
    .filter((term) => term !== '')

/**
 * Returns the terms of a comma-separated list in the active language, followed by the English ones, which readers
 * of any language meet in the paper.
 * @param list The English list, marked for translation with `msg`.
 */
export const listSearchTerms = (list: string): string[] => [
  ...new Set([t(list), list].flatMap(splitTermList)),
]

/** Returns the source of a pattern that matches exactly `text`. */
export const escapePattern = (text: string): string => text.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&')

/**
 * Returns a pattern whose one group matches any of `terms` as whole words, ignoring case. The longest term wins, so
 * "state machine" is not found in "State Machine Safety".
 */
export function createTermPattern(terms: readonly string[]): RegExp {
  const longestFirst = [...terms].sort((a, b) => b.length - a.length)
  return new RegExp(`${WORD_EDGE}(${longestFirst.map(escapePattern).join('|')})${WORD_EDGE}`, 'iu')
}
