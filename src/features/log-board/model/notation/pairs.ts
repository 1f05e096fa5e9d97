// Part of the parser for Raft logs that users type or paste. It handles *pairs*: entries that give both their index and
// their term. Authors disagree on the order: the entry at index 3 from term 2 may be written `(3,2)` or `2.3`. Unless a
// line of the text declares the order, it is inferred from which number counts up, or else the user is asked.

import { t } from '#core/i18n/translate.ts'
import { type BoardTextChoice, type BoardTextContext, fail } from './board-error.ts'
import type { WrittenEntry } from './entry-tokens.ts'

/** A line such as `(index, term)` or `(term, command)` that says what the numbers of a pair stand for. */
export const PAIR_ORDER_LINE = /^[^\w\n]*(?:(index)[^\w\n]+term|term[^\w\n]+(?:index|(command)))[^\w\n]*$/im

/**
 * Finds out whether a text writes entries as pairs, which decides what `1:2` and `(1,2)` mean. Returns
 * `'unclear'` if no log is more than one such pair in parentheses, which could also be a list of two terms, and
 * `null` if there is no sign of pairs.
 */
export function findPairNotation(text: string): 'pairs' | 'unclear' | null {
  // Two pairs in a row: `(1,1) (2,1)`, `1:1 2:1` or `1,1 2,1`.
  const twoPairs =
    /\d\s*,\s*\d+\s*[)\]}>⟩][ \t,|]*[([{<⟨]\s*\d|\b\d+:\d+[ \t,|]+\d+:\d|(?<![\d,])\d+,\d+ +\d+,\d+(?![\d,])/
  if (findDeclaredOrder(text) !== null || twoPairs.test(text)) return 'pairs'
  const tuples = text.match(/\([\d\s,]+\)/g) ?? []
  return tuples.length > 0 && tuples.every((tuple) => /^\(\s*\d+\s*,\s*\d+\s*\)$/.test(tuple))
    ? 'unclear'
    : null
}

/** Returns what a line of the text declares the numbers of a pair to be, or `null` if no line does. */
function findDeclaredOrder(text: string): 'index, term' | 'term, index' | 'term, command' | null {
  const match = PAIR_ORDER_LINE.exec(text.replaceAll(';', '\n'))
  if (match === null) return null
  const [, leadingIndex, command] = match
  if (leadingIndex !== undefined) return 'index, term'
  return command === undefined ? 'term, index' : 'term, command'
}

/** Whether a line of the text says that each pair is a term and a command. */
export const hasCommandPairs = (text: string): boolean => findDeclaredOrder(text) === 'term, command'

/** Returns the choice to read each pair as a term and a command, or `null` if the text says how to read them. */
export const offerCommandPairs = (text: string): BoardTextChoice | null =>
  findDeclaredOrder(text) === null
    ? { label: t('Term, then command'), text: `(term, command)\n${text}` }
    : null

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
      log.map(({ numbers, isOrdered }) => {
        const [index, term = ''] = isIndexFirst || isOrdered ? numbers : numbers.toReversed()
        return { index: Number(index), term }
      }),
    )
  const declaredOrder = findDeclaredOrder(text)
  if (declaredOrder !== null) return read({ isIndexFirst: declaredOrder === 'index, term' })
  if (logs.flat().every(({ isOrdered }) => isOrdered)) return read({ isIndexFirst: true })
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
  const isSymmetric = logs.flat().every(({ numbers: [a, b], isOrdered }) => isOrdered || a === b)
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
const INDEX_RATING = { consecutiveFromCommonStart: 2, increasing: 1, unordered: 0 } as const

function rateIndexes(logs: readonly (readonly IndexedEntry[])[]): number {
  const first = logs.flat()[0]?.index ?? 1
  if (logs.every((log) => log.every(({ index }, i) => index === first + i)))
    return INDEX_RATING.consecutiveFromCommonStart
  const isIncreasing = (log: readonly IndexedEntry[]) =>
    log.every(({ index }, i) => index > (log[i - 1]?.index ?? -Infinity))
  return logs.every(isIncreasing) ? INDEX_RATING.increasing : INDEX_RATING.unordered
}
