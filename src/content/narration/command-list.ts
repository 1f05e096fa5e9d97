import { groups } from 'd3-array'
import { formatList } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import type { ClientCommand } from '#core/raft/model/commands.ts'
import type { EntryId } from '#core/raft/model/log.ts'
import { formatCommandInSentence } from './sentence.ts'

/** A command in a log. If another entry holds the same one, as after a retry, it is named with its index and term. */
export interface LoggedCommand extends EntryId {
  readonly command: ClientCommand
  readonly isAmbiguous: boolean
}

/** The most commands that a sentence names. */
const MAX_LISTED_COMMANDS = 5

/**
 * Formats commands as `x←1, y←2 and x←3 (twice)`, and many as `x←7, …, y←30 (24 commands)`. A burst of commands can
 * span several captions, so a count says where it starts. A string is printed as it is.
 */
export function formatCommandList(commands: readonly (ClientCommand | LoggedCommand | string)[]): string {
  const names = commands.map(formatName)
  if (names.length > MAX_LISTED_COMMANDS)
    return t('{first}, …, {last} ({count} commands)', {
      first: names[0] as string,
      last: names.at(-1) as string,
      count: names.length,
    })
  return formatList(
    groups(names, (name) => name).map(([command, { length: count }]) =>
      count === 1
        ? command
        : t('{command} ({count, plural, =2 {twice} other {# times}})', { count, command }),
    ),
  )
}

function formatName(item: ClientCommand | LoggedCommand | string): string {
  if (typeof item === 'string') return item
  if ('kind' in item) return formatCommandInSentence(item)
  const { index, term, isAmbiguous } = item
  const command = formatCommandInSentence(item.command)
  return isAmbiguous
    ? t(/* id: copyOfCommand */ '{command} (entry {index}, term {term})', { command, index, term })
    : command
}
