import { extent, groups } from 'd3-array'
import { formatList } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import type { ClientCommand } from '#core/raft/model/commands.ts'
import type { EntryId } from '#core/raft/model/log.ts'
import { formatCommandInSentence, formatEntryRange } from './sentence.ts'

/** A command, with the index and term of the log entry that holds it. */
export interface LoggedCommand extends EntryId {
  readonly command: ClientCommand
  /** Whether another entry holds the same command, as after a retry. If so, the index and term are shown too. */
  readonly isAmbiguous: boolean
  /** Set if no cell may show the command. A list of such entries is given by its range of indexes instead. */
  readonly isUnseen?: true
}

/** The most commands that a sentence names. */
export const MAX_LISTED_COMMANDS = 5

/**
 * Formats commands as `x←1, y←2 and x←3 (twice)`. A long list is shortened to `x←7, …, y←30 (24 commands)`. A count
 * alone could be taken for a whole burst of commands, when the caption covers only a part of that burst.
 * @param commands A string is the text of a command, and is printed as it is.
 */
export function formatCommandList(commands: readonly (ClientCommand | LoggedCommand | string)[]): string {
  const unseen = commands.flatMap((item) =>
    typeof item === 'object' && 'isUnseen' in item ? item.index : [],
  )
  const [first, last] = extent(unseen)
  if (first !== undefined) return formatEntryRange(first, last)
  const names = commands.map(formatName)
  if (names.length > MAX_LISTED_COMMANDS)
    return t('{first}, …, {last} ({count} commands)', {
      first: names[0] as string,
      last: names.at(-1) as string,
      count: names.length,
    })
  const identicalNames = groups(names, (name) => name)
  return formatList(identicalNames.map(([name, copies]) => formatRepeatedCommand(name, copies.length)))
}

const formatRepeatedCommand = (command: string, count: number): string =>
  count === 1 ? command : t('{command} ({count, plural, =2 {twice} other {# times}})', { count, command })

function formatName(item: ClientCommand | LoggedCommand | string): string {
  if (typeof item === 'string') return item
  // Only a `ClientCommand` has a `kind`.
  if ('kind' in item) return formatCommandInSentence(item)
  const { index, term, isAmbiguous } = item
  const command = formatCommandInSentence(item.command)
  return isAmbiguous
    ? t(/* id: copyOfCommand */ '{command} (entry {index}, term {term})', { command, index, term })
    : command
}
