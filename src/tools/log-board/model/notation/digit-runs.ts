// People often type a log without spaces, so `112` may be three entries or one entry from term 112. The parser rejects
// such a text unless something in it shows that the terms are high. `T112` is always one term.

import { t } from '#core/i18n/translate.ts'
import { type BoardTextContext, failAtServer } from './board-error.ts'
import type { IndexRow } from './index-row.ts'

type WrittenLog = readonly { readonly text: string }[]

const isLongNumber = (text: string): boolean => /^\d{3,}$/.test(text)
const isAscending = (numbers: readonly number[]): boolean =>
  numbers.every((n, i) => n >= (numbers[i - 1] ?? 1))

/**
 * Whether entries with a long number among them make more sense as one term for each digit. That is so for `112` and
 * `111 44`, but not for `340`, `321` or `111 111`.
 */
export function mayBeDigitRun(entries: readonly string[]): boolean {
  if (!entries.some(isLongNumber) || !isAscending([...entries.join('')].map(Number))) return false
  return entries.length === 1 || !isAscending(entries.map(Number))
}

/** Rejects logs that may have been typed without spaces. */
export function checkDigitRuns(
  logs: readonly WrittenLog[],
  names: readonly string[],
  indexRow: IndexRow | null,
): void {
  const texts = logs.map((log) => log.map(({ text }) => text))
  // The row of indexes may lack its spaces too, as in `index 123`.
  const hasRealIndexes = indexRow !== null && !'123456789'.startsWith(`${indexRow.first}`)
  const showsHighTerms = (log: readonly string[]) =>
    log.some((text) => isLongNumber(text) && (log.length > 1 || text.includes('0'))) && !mayBeDigitRun(log)
  const s = texts.findIndex(mayBeDigitRun)
  const token = texts[s]?.find(isLongNumber)
  if (token === undefined || hasRealIndexes || texts.some(showsHighTerms)) return
  failAtServer(
    names[s] as string,
    t(
      /* id: oneTermOrSeveral */ '“{token}” may be one term or several. Separate the terms with spaces: {example}. For a single term, write T{token}.',
      { token, example: [...token].join(' ') },
    ),
  )
}

/** Warns that a log such as `12` was read as one entry, because it may have been meant as `1 2`. */
export function noteDigitRun(entries: WrittenLog, { notes }: BoardTextContext): void {
  const token = entries.find(({ text }) => /^\d{2,}$/.test(text))?.text
  if (token !== undefined)
    notes.add(t('“{token}” was read as a single term. Separate entries with spaces.', { token }))
}
