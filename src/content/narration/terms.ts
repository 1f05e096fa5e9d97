// Lists of terms, such as search keywords, are translated as one message, because languages differ in how many
// forms and synonyms a word has. Terms are matched in running text, with or without spaces between its words.

import { t } from '#core/i18n/translate.ts'

/** The source of a pattern for one character of a script that is written without spaces between words. */
export const UNSPACED_CHARACTER = '[\\p{sc=Han}\\p{sc=Hiragana}\\p{sc=Katakana}]'

/**
 * The source of a pattern for the suffix and punctuation that must stay on the same line as the word before them,
 * as in `log.`, `leader’s` and `日志。`. It stops before markup.
 */
export const ATTACHED_SUFFIX = `(?:(?!${UNSPACED_CHARACTER})[^\\s*_\\u3000-\\u303f\\uff00-\\uffef])*[，。、；：！？）]*`

/** A position that is not inside a word. In text without spaces, every position is one. */
const WORD_EDGE = '(?:(?<![\\w\\p{sc=Latin}\\p{sc=Cyrillic}])|(?![\\w\\p{sc=Latin}\\p{sc=Cyrillic}]))'

/** Splits a comma-separated list of terms. */
export const splitTermList = (list: string): string[] =>
  list.split(/[,，、]/).flatMap((term) => term.trim() || [])

/**
 * Returns the terms of a comma-separated list in the active language, followed by the English ones, which readers
 * of any language meet in the paper.
 * @param list A message that was marked with `msg`.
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
