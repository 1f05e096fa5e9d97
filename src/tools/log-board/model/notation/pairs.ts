// Authors disagree on the order of a pair: the entry at index 3 from term 2 may be written `(3,2)` or `2.3`. Unless a
// line of the text declares the order, it is inferred from which number counts up, or else the user is asked.

import { t } from '#core/i18n/translate.ts'
import { type BoardTextChoice, type BoardTextContext, fail } from './board-error.ts'
import type { WrittenEntry } from './entry-tokens.ts'

/** A character that is neither part of a word nor a line break, such as a space, comma or parenthesis. */
const FILLER = String.raw`[^\w\n]`
const INDEX_THEN_TERM = `(?<indexFirst>index${FILLER}+term)`
const TERM_THEN_INDEX = `term${FILLER}+index`
const TERM_THEN_COMMAND = `(?<withCommand>term${FILLER}+command)`

/** A line such as `(index, term)` or `(term, command)` that says what the numbers of a pair stand for. */
export const PAIR_ORDER_LINE = new RegExp(
  `^${FILLER}*(?:${INDEX_THEN_TERM}|${TERM_THEN_INDEX}|${TERM_THEN_COMMAND})${FILLER}*$`,
  'im',
)

/** The ways to write two pairs in a row. */
const ADJACENT_PAIRS = [
  // `(1,1) (2,1)`, with brackets of any kind
  /\d\s*,\s*\d+\s*[)\]}>⟩][ \t,|]*[([{<⟨]\s*\d/,
  // `1:1 2:1`
  /\b\d+:\d+[ \t,|]+\d+:\d/,
  // `1,1 2,1`, but not as part of a longer list such as `1,1,1 2,1`
  /(?<![\d,])\d+,\d+ +\d+,\d+(?![\d,])/,
]

/**
 * Finds out whether a text writes entries as pairs, and returns `null` if there is no sign of that.
 * A lone `(1,2)` may be one pair or a log of two terms. If the text has only such cases, the result is `'unclear'`.
 */
export function findPairNotation(text: string): 'pairs' | 'unclear' | null {
  if (findDeclaredOrder(text) !== null || ADJACENT_PAIRS.some((pattern) => pattern.test(text))) return 'pairs'
  const parenthesizedLists = text.match(/\([\d\s,]+\)/g) ?? []
  const hasTwoNumbers = (list: string) => /^\(\s*\d+\s*,\s*\d+\s*\)$/.test(list)
  return parenthesizedLists.length > 0 && parenthesizedLists.every(hasTwoNumbers) ? 'unclear' : null
}

/** Returns what a line of the text declares the numbers of a pair to be, or `null` if no line does. */
function findDeclaredOrder(text: string): 'index, term' | 'term, index' | 'term, command' | null {
  // The parser accepts a semicolon as a line break.
  const match = PAIR_ORDER_LINE.exec(text.replaceAll(';', '\n'))
  if (match === null) return null
  const { indexFirst, withCommand } = match.groups ?? {}
  if (indexFirst !== undefined) return 'index, term'
  return withCommand === undefined ? 'term, index' : 'term, command'
}

/** Whether a line of the text says that each pair is a term and a command. */
export const hasCommandPairs = (text: string): boolean => findDeclaredOrder(text) === 'term, command'

/**
 * Returns an answer that the user can pick when asked what the pairs mean. It has a label, and the user's text with the
 * line `(term, command)` added. Returns `null` if the text already says how to read its pairs.
 */
export const offerCommandPairs = (text: string): BoardTextChoice | null =>
  findDeclaredOrder(text) === null
    ? { label: t('Term, then command'), text: `(term, command)\n${text}` }
    : null

/** Whether a pair marks its index or its term, as `(t2, i3)` does. Its `numbers` then already have the index first. */
export const hasMarkedOrder = ({ isOrdered }: WrittenEntry): boolean => isOrdered

/** An entry with its index. The term is still text. */
export interface IndexedEntry {
  readonly index: number
  readonly term: string
}

/**
 * Decides which number of each pair is the index: the one that counts up, from the same start in every log.
 * If neither does, picks the one that at least increases, so that the caller can report the gap.
 * @throws BoardTextError if the order cannot be told.
 */
export function orderPairs(
  logs: readonly (readonly WrittenEntry[])[],
  { text, notes }: BoardTextContext,
): IndexedEntry[][] {
  const read = ({ isIndexFirst }: { isIndexFirst: boolean }) =>
    logs.map((log) =>
      log.map((entry) => {
        const { numbers } = entry
        const [index, term = ''] = isIndexFirst || hasMarkedOrder(entry) ? numbers : numbers.toReversed()
        return { index: Number(index), term }
      }),
    )
  const declaredOrder = findDeclaredOrder(text)
  if (declaredOrder !== null) return read({ isIndexFirst: declaredOrder === 'index, term' })
  if (logs.flat().every(hasMarkedOrder)) return read({ isIndexFirst: true })
  const choices = [
    { label: t('Index, then term'), text: `(index, term)\n${text}` },
    { label: t('Term, then index'), text: `(term, index)\n${text}` },
  ]
  if (findPairNotation(text) === 'unclear')
    fail(t('What do the two numbers in parentheses stand for?'), [
      ...choices,
      { label: t('Two terms'), text: text.replace(/\(([\d\s,]+)\)/g, '[$1]') },
    ])
  const indexFirst = read({ isIndexFirst: true })
  const termFirst = read({ isIndexFirst: false })
  // Pairs such as `(1,1) (2,2)` read the same either way.
  const isSymmetric = logs
    .flat()
    .every((entry) => hasMarkedOrder(entry) || entry.numbers[0] === entry.numbers[1])
  const indexFirstRating = rateIndexes(indexFirst)
  const termFirstRating = rateIndexes(termFirst)
  if (!isSymmetric && indexFirstRating === termFirstRating)
    fail(t('Each entry has two numbers. Which one is the index?'), choices)
  const isIndexFirst = isSymmetric || indexFirstRating > termFirstRating
  notes.add(
    isIndexFirst
      ? t('Each pair was read as an index followed by a term.')
      : t('Each pair was read as a term followed by an index.'),
  )
  return isIndexFirst ? indexFirst : termFirst
}

/** How much a reading's numbers look like indexes. Higher is better. */
const INDEX_RATING = { consecutiveFromCommonStart: 2, increasing: 1, notIncreasing: 0 } as const

function rateIndexes(logs: readonly (readonly IndexedEntry[])[]): number {
  const first = logs.flat()[0]?.index ?? 1
  if (logs.every((log) => log.every(({ index }, i) => index === first + i)))
    return INDEX_RATING.consecutiveFromCommonStart
  const isIncreasing = (log: readonly IndexedEntry[]) =>
    log.every(({ index }, i) => index > (log[i - 1]?.index ?? -Infinity))
  return logs.every(isIncreasing) ? INDEX_RATING.increasing : INDEX_RATING.notIncreasing
}
