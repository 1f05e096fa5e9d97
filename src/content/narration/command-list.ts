import { groups } from 'd3-array'
import { formatList } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import type { ClientCommand } from '#core/raft/model/commands.ts'
import { formatCommandInSentence } from './sentence.ts'

/** The most commands that a sentence names. */
const MAX_LISTED_COMMANDS = 5

/**
 * Formats commands as `x←1, y←2 and x←3 (twice)`, and many as `x←7, …, y←30 (24 commands)`. A burst of commands can
 * span several captions, so a count says where it starts. A string is printed as it is.
 */
export function formatCommandList(commands: readonly (ClientCommand | string)[]): string {
  const names = commands.map((command) =>
    typeof command === 'string' ? command : formatCommandInSentence(command),
  )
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
