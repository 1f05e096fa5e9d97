import type { StateCause } from '#analysis/causes/state-origins.ts'
import { unreachable } from '#core/base/assert.ts'
import { formatNodeName } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'

/**
 * Describes a lasting state that contributed to an event, such as a cut link, in the past tense for *Why?*. Returns
 * `null` for the kinds that need no sentence of their own, because the caption of the action behind them, such as a
 * manual edit, says enough.
 */
export function describeStateCause(cause: StateCause): string | null {
  switch (cause.kind) {
    case 'Down':
      return t('{server} was down, so it received no messages.', { server: formatNodeName(cause.server) })
    case 'Paused':
      return t('{server} was paused, so it handled no messages.', { server: formatNodeName(cause.server) })
    case 'DiskStalled':
      return t('{server}’s disk was stalled, so no write could finish.', {
        server: formatNodeName(cause.server),
      })
    case 'Cut':
      return t('The link from {from} to {to} was cut, so it carried no messages.', {
        from: formatNodeName(cause.from),
        to: formatNodeName(cause.to),
      })
    case 'ForgetfulVoter':
      return t('With the data that it lost, {server} would have refused to vote for {candidate}.', {
        server: formatNodeName(cause.server),
        candidate: formatNodeName(cause.candidate),
      })
    case 'Acknowledged': {
      const values = {
        leader: formatNodeName(cause.leader),
        follower: formatNodeName(cause.follower),
        index: cause.index,
      }
      return cause.isLate
        ? t(
            '{follower}’s acknowledgment arrived late, after {follower} had lost entry {index}. It raised {leader}’s matchIndex for {follower} to {index}.',
            values,
          )
        : t(
            '{follower}’s acknowledgment raised {leader}’s matchIndex for {follower} to {index}. A rejection does not lower it.',
            values,
          )
    }
    case 'RepeatedWrite':
      return t(
        'The value comes from entry {index}, which repeats the write in entry {first}. Client sessions prevent this (§8).',
        { index: cause.index, first: cause.first },
      )
    case 'LostEntry':
    case 'MessageFault':
    case 'Edit':
      return null
    default:
      return unreachable(cause)
  }
}
