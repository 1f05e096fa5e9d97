// Reads and writes the commands that users may attach to entries on the log board, as in `2:x=5`. The analysis of the
// logs depends only on terms, but the grid and the simulated runs show the commands.

import { findEntryCommand, getLogBoardNumbering, type LogBoardState } from '#analysis/logs/board.ts'
import type { KeyValueCommand } from '#core/raft/model/commands.ts'
import { formatClientCommand } from '#core/raft/model/format-command.ts'
import { parseClientCommand } from '#core/scenario/parse-command.ts'

/**
 * Returns the command that the simulator runs for a typed one, such as `x←3` or `get x`. Any other word or number,
 * such as `add`, becomes the value of x. Returns `null` if the text fits neither. `isExact` is false if the text
 * became a value of x.
 */
export function readEntryCommand(text: string): { command: KeyValueCommand; isExact: boolean } | null {
  const unquoted = text.replace(/["']/g, '')
  const exact = parseClientCommand(unquoted)
  const parsed = exact.ok ? exact : parseClientCommand(`put x ${unquoted}`)
  return parsed.ok ? { command: parsed.command, isExact: exact.ok } : null
}

/** Formats a command as `x=3` if it is that simple, and otherwise as in `get x`. */
function formatEntryCommand(command: KeyValueCommand): string {
  const assignment = command.kind === 'Put' ? `${command.key}=${command.value}` : ''
  return /^[a-z]\w*=\w+$/i.test(assignment) ? assignment : formatClientCommand(command)
}

/** Returns a text that is the same for every way of typing a command, for comparing commands. */
export function normalizeEntryCommand(text: string): string {
  const read = readEntryCommand(text)
  return read === null ? text.replace(/[\s"']/g, '') : formatEntryCommand(read.command)
}

/**
 * Lists the entries of server `s` (0-based), with an empty `command` where none was given. Leaves out the hidden
 * entries.
 */
export function listShownEntries(board: LogBoardState, s: number): { term: number; command: string }[] {
  const { placeholderCount } = getLogBoardNumbering(board)
  return (board[s]?.log ?? []).slice(placeholderCount).map((term, i) => {
    const command = findEntryCommand(board, placeholderCount + i + 1, term)
    return { term, command: command === undefined ? '' : formatEntryCommand(command) }
  })
}
