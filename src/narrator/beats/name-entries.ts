import { dequal } from 'dequal'
import { isKeyValueCommand } from '#core/raft/model/commands.ts'
import type { LogEntry } from '#core/raft/model/log.ts'
import type { Frame } from '#engine/protocol/protocol.ts'

/** The most entries that a sentence names by their commands. */
export const MAX_NAMED_COMMANDS = 3

/**
 * Returns the values for a sentence's `{contents}` and `{length}`, for a range of one server's entries. A few
 * distinct commands are named, as in "x←3". Any other range is given by its indexes.
 */
export const nameEntries = (range: Record<'server' | 'first' | 'last', number>, { servers }: Frame) =>
  nameRange(servers[range.server - 1]?.entries ?? [], range)

/** Like `nameEntries`, for a range of any entries. */
export function nameRange(entries: readonly LogEntry[], { first, last }: Record<'first' | 'last', number>) {
  const length = last - first + 1
  const commands = entries.flatMap(({ index, command }) =>
    index >= first && index <= last && isKeyValueCommand(command) ? command : [],
  )
  const areDistinct = commands.every(
    (command, i) => i === commands.findIndex((other) => dequal(other, command)),
  )
  const areNamed = areDistinct && commands.length === length && length <= MAX_NAMED_COMMANDS
  return { contents: { first, last, commands: areNamed ? commands : [] }, length }
}
