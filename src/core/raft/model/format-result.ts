// Turns the results of commands into text for the user.

import { unreachable } from '../../base/assert.ts'
import { t } from '../../i18n/translate.ts'
import type { ClientCommand, CommandResult } from './commands.ts'

/** Formats a command's result as a lowercase phrase: `done`, `x is 3`, `there is no x`. */
export function formatCommandResult(command: ClientCommand, result: CommandResult): string {
  const key = 'key' in command ? command.key : ''
  switch (result.kind) {
    case 'Done':
      return t('done')
    case 'Found':
      return result.value === null
        ? t('there is no {key}', { key })
        : t('{key} is {value}', { key, value: result.value })
    case 'Mismatch':
      return result.value === null
        ? t('not done, there is no {key}', { key })
        : t('not done, {key} is {value}', { key, value: result.value })
    case 'SessionOpened':
      return t('its session is {session}', { session: result.session })
    case 'SessionExpired':
      return t('not done, the session has expired')
    case 'ChangeRefused':
      return describeMembershipRefusal(result.why)
    default:
      return unreachable(result)
  }
}

type MembershipRefusalReason = (CommandResult & { kind: 'ChangeRefused' })['why']

/** Formats the result of a refused membership change, such as `not done, no member would be left`. */
export function describeMembershipRefusal(reason: MembershipRefusalReason): string {
  switch (reason) {
    case 'NotOneAtATime':
      return t('not done, only one server may join or leave at a time')
    case 'NobodyLeft':
      return t('not done, no member would be left')
    case 'AlreadyVoter':
      return t('not done, the server is already a voter')
    case 'NotALearner':
      return t('not done, the server is not a learner')
    case 'LearnerUnresponsive':
      return t('not done, the learner has not replied recently')
    case 'LearnerBehind':
      return t('not done, the learner’s log is too far behind')
    case 'NotCaughtUp':
      return t('not done, the new servers did not catch up')
    default:
      return unreachable(reason)
  }
}
