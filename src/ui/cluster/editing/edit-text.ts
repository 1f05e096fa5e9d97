// Turns what the user typed into the values of an edit. Whether a value fits the cluster is up to `findEditError`.

import { formatNodeName, type ServerId, term } from '#core/base/ids.ts'
import { parseTypedNumber } from '#core/base/parse-number.ts'
import { t } from '#core/i18n/translate.ts'
import type { KeyValueCommand } from '#core/raft/model/commands.ts'
import { parseClientCommand } from '#core/scenario/parse-command.ts'
import type { EditedEntry } from '#core/simulation/model/edit.ts'

/** A parsed value, or the sentence that says what to type instead. */
export type Parsed<T> = { readonly value: T } | { readonly error: string }

/** Parses a term or a log index. */
export function parseWholeNumber(text: string): Parsed<number> {
  const value = parseTypedNumber(text)
  return value === null
    ? { error: t(/* id: invalidWholeNumber */ 'Enter a whole number, 0 or greater.') }
    : { value }
}

/** Parses a number of milliseconds, with or without its unit, and returns microseconds. */
export function parseDuration(text: string): Parsed<number> {
  const value = parseTypedNumber(text.replace(/ms$/, ''), 1000)
  return value === null
    ? { error: t(/* id: invalidDuration */ 'Enter a number of milliseconds, with at most three decimals.') }
    : { value }
}

/** Parses a vote: the name or number of one of `servers`, or `null` for an empty text or a word for nobody. */
export function parseVote(text: string, servers: readonly ServerId[]): Parsed<ServerId | null> {
  const typed = text.normalize('NFKC').toLowerCase()
  const value = servers.find((id) => [formatNodeName(id).toLowerCase(), `${id}`].includes(typed))
  if (value !== undefined) return { value }
  if (['', '-', '–', 'null', 'nil', 'none', t('none')].includes(typed)) return { value: null }
  return {
    error: t(
      /* id: invalidVote */ 'Enter one of the servers, such as {server}, or leave it empty for no vote.',
      {
        server: formatNodeName(servers[0] as ServerId),
      },
    ),
  }
}

/** Parses a command such as `x=3` or `delete x`. */
export function parseCommand(text: string): Parsed<KeyValueCommand> {
  const result = parseClientCommand(text)
  return result.ok ? { value: result.command } : { error: result.sentence }
}

/** Parses a list of terms, each of which may be followed by a command: `1 1 2` or `1 x=3, 2 delete x`. */
export function parseEntries(text: string): Parsed<EditedEntry[]> {
  const entries: EditedEntry[] = []
  for (const part of text.normalize('NFKC').split(/[,;]/)) {
    const words = part.split(/\s+/).filter((word) => word !== '')
    while (words.length > 0) {
      const first = words.shift() as string
      if (!isTerm(first)) return INVALID_ENTRIES
      if (words[0] === undefined || isTerm(words[0])) {
        entries.push({ term: term(Number(first)) })
        continue
      }
      // The arguments of a command such as `put x 3` look like terms, so only an assignment ends before a comma.
      const isAssignment = parseClientCommand(words[0]).ok
      const command = parseCommand(words.splice(0, isAssignment ? 1 : words.length).join(' '))
      if ('error' in command) return command
      entries.push({ term: term(Number(first)), command: command.value })
    }
  }
  return entries.length === 0 ? INVALID_ENTRIES : { value: entries }
}

const INVALID_ENTRIES = {
  error: t(
    /* id: invalidEntries */ 'Enter a term for each new entry, with a command if you like: 1 1 2 or 2 x=3.',
  ),
}

const isTerm = (word: string): boolean => /^\d+$/.test(word)
