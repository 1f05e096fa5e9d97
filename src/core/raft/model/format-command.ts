// Turns commands into text for the user. Command syntax, such as `put x 3`, is not translated.

import { unreachable } from '../../base/assert.ts'
import { formatNodeName } from '../../base/ids.ts'
import { joinPhrases } from '../../i18n/join.ts'
import { t } from '../../i18n/translate.ts'
import { type ClientCommand, type EntryPayload, isKeyValueWrite } from './commands.ts'
import type { Configuration } from './configuration.ts'

/** Formats an entry's payload compactly for a log cell: `x←3`, `x?`, `x✕`, `x+1`, `x:3→5`, `no-op`. */
export function formatEntryPayload(payload: EntryPayload): string {
  switch (payload.kind) {
    case 'Put':
      return `${payload.key}←${payload.value}`
    case 'Get':
      return `${payload.key}?`
    case 'Delete':
      return `${payload.key}✕`
    case 'Increment':
      return `${payload.key}+1`
    case 'CompareAndSet':
      return `${payload.key}:${payload.expected}→${payload.value}`
    case 'NoOp':
      return 'no-op'
    case 'OpenSession':
      return 'session'
    case 'Configuration':
      return formatMemberIds(payload.configuration)
    case 'Recorded':
      return payload.text
    default:
      return unreachable(payload)
  }
}

/** Formats voters as `123`, or as `123+1234` during joint consensus. Learners follow in parentheses. */
function formatMemberIds({ voters, next, learners }: Configuration): string {
  const voting = next === null ? voters.join('') : `${voters.join('')}+${next.join('')}`
  return learners === undefined ? voting : `${voting}(${learners.join('')})`
}

/** Formats a command the way a user types it, such as `put x 3`. */
export function formatClientCommand(command: ClientCommand): string {
  switch (command.kind) {
    case 'Put':
      return `put ${command.key} ${command.value}`
    case 'Get':
      return `get ${command.key}`
    case 'Delete':
      return `delete ${command.key}`
    case 'Increment':
      return `increment ${command.key}`
    case 'CompareAndSet':
      return `cas ${command.key} ${command.expected} ${command.value}`
    case 'OpenSession':
      return t('open session')
    case 'AddLearner':
      return t('add {server} as a learner', { server: formatNodeName(command.server) })
    case 'PromoteLearner':
      return t('promote {server}', { server: formatNodeName(command.server) })
    case 'ChangeMembers': {
      const changes = [
        ...command.add.map((id) => t('add {server}', { server: formatNodeName(id) })),
        ...command.remove.map((id) => t('remove {server}', { server: formatNodeName(id) })),
      ]
      return joinPhrases(...changes)
    }
    default:
      return unreachable(command)
  }
}

/** Formats a write as it appears in the logs, such as `x←3`. Any other command appears as it is typed. */
export const formatCommandAsInLog = (command: ClientCommand): string =>
  isKeyValueWrite(command) ? formatEntryPayload(command) : formatClientCommand(command)
