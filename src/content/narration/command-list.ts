import { groups } from 'd3-array'
import { formatList } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import type { ClientCommand } from '#core/raft/model/commands.ts'
import { formatCommandInSentence } from './sentence.ts'

/** The most commands that a sentence names. */
const MAX_LISTED_COMMANDS = 5

/**
 * Formats commands as `x←1, y←2 and x←3 (twice)`. A long list names the latest, and counts the rest. A string is
 * printed as it is.
 */
export function formatCommandList(commands: readonly (ClientCommand | string)[]): string {
  const listed = commands.length > MAX_LISTED_COMMANDS ? commands.slice(1 - MAX_LISTED_COMMANDS) : commands
  const names = groups(listed, (command) =>
    typeof command === 'string' ? command : formatCommandInSentence(command),
  ).map(([command, { length: count }]) =>
    count === 1 ? command : t('{command} ({count, plural, =2 {twice} other {# times}})', { count, command }),
  )
  const count = commands.length - listed.length
  return formatList(count === 0 ? names : [...names, t('{count} earlier commands', { count })])
}
