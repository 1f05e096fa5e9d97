// Exercises often give logs as commands alone, without terms:
//
//   A: add mov
//   B: add
//
// If such logs agree at every index, one leader can have created all of their entries, so they are read as term 1.

import { t } from '#core/i18n/translate.ts'
import { type BoardTextContext, fail } from './board-error.ts'
import type { BoardLine } from './board-line.ts'
import { normalizeEntryCommand } from './commands.ts'
import { type EntryToken, toPlainCommand } from './entry-tokens.ts'
import type { IndexRow } from './index-row.ts'

/** The fields of a token that was typed as `1`. `isOrdered` applies only to an entry that also gives its index. */
const ENTRY_OF_TERM_1 = { kind: 'entry', numbers: ['1'], isOrdered: false } as const

/**
 * Gives term 1 to every entry of logs that have only commands, such as `x=0 x=3` or `add mov`, and adds a note
 * for the user. If any entry has a term, or there are no commands, returns `lines` unchanged.
 * @param names The server of each line, for messages.
 * @throws BoardTextError if two logs have different commands at one index, which takes two terms (§5.3).
 */
export function assumeOneTerm(
  lines: readonly BoardLine[],
  names: readonly string[],
  indexRow: IndexRow | null,
  { notes }: BoardTextContext,
): readonly BoardLine[] {
  // Plain words count as commands only if every line consists of them.
  const areWords = lines.length > 1 && lines.every(isListOfWords)
  const isCommand = ({ kind }: EntryToken) => (areWords ? kind !== 'blank' : kind === 'command')
  const tokens = lines.flatMap(({ entries }) => entries)
  if (tokens.some(({ kind }) => kind === 'entry') || !tokens.some(isCommand)) return lines
  const toEntry = (token: EntryToken): EntryToken =>
    isCommand(token) ? { ...token, ...ENTRY_OF_TERM_1, command: toPlainCommand(token.text) } : token
  const withTerms = lines.map((line) => ({ ...line, entries: line.entries.map(toEntry) }))
  rejectConflicts(withTerms, names, indexRow?.first ?? 1)
  notes.add(t('No terms are given, so all entries are assumed to be from term 1.'))
  return withTerms
}

/** Whether a line is like `A: add mov`, so that each word is one command. */
function isListOfWords({ hasColon, entries, text: lineText }: BoardLine): boolean {
  // Without the colon, the line could be prose.
  if (!hasColon) return false
  if (!entries.every(({ kind, text }) => kind === 'blank' || WORD.test(text))) return false
  // In `push a, push b`, the commas separate the commands, and each command has two words.
  const isJoinedToNextBySpace = (word: EntryToken, i: number) =>
    lineText.includes(`${word.text} ${entries[i + 1]?.text}`)
  const hasMultiwordCommands = lineText.includes(',') && entries.some(isJoinedToNextBySpace)
  return !hasMultiwordCommands
}

const WORD = /^\p{L}[\p{L}\d]*$/u

/** Fails if a command differs from the one in the first log that has a command at the same index. */
function rejectConflicts(lines: readonly BoardLine[], names: readonly string[], firstIndex: number): void {
  const logs = lines.map(({ entries }) =>
    entries
      .filter(({ kind }) => kind !== 'omitted')
      .map((token) => (token.kind === 'entry' ? normalizeEntryCommand(token.command ?? '') : undefined)),
  )
  for (const [server, log] of logs.entries())
    for (const [position, command] of log.entries()) {
      const referenceServer = logs.findIndex((other) => other[position] !== undefined)
      if (command !== undefined && logs[referenceServer]?.[position] !== command)
        fail(
          t(
            '{server} and {other} have different commands at index {index}, so those entries are from different terms. Give each entry its term, as in 1:x=3.',
            {
              server: names[referenceServer] as string,
              other: names[server] as string,
              index: firstIndex + position,
            },
          ),
        )
    }
}
