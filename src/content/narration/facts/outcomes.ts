import type { OutcomeFact } from '#core/simulation/model/facts.ts'
import { claim } from './claim.ts'
import type { FactFormatters } from './fact-description.ts'

const OUTDATED_CLAIMS = {
  term: claim('messageTermIsOver', 'It is from an earlier term.'),
  leaderCommit: claim('commitIndexWasKept', 'Its commitIndex does not go back.'),
}

/** Formatters for what became of the user's actions. */
export const OUTCOME_FORMATTERS: FactFormatters<OutcomeFact['kind']> = {
  RequestLost({ client, server, command, why }) {
    const headline = claim('requestWasLost', '{client}’s {command} does not reach {server}.', {
      server,
      client,
      command,
    })
    const reason =
      why === 'Loss' || why === 'Cut'
        ? claim('networkLostRequest', 'The network lost it.')
        : claim('recipientHadCrashed', 'That server had crashed.')
    const statement = claim(
      'requestWasLost',
      '{client} <b>could not deliver {command}</b> to {server}.',
      headline.values,
    )
    return { summary: [headline, reason], statement, explanation: [reason] }
  },
  MessageArrived({ server, from, message: kind, isCopy, outdated }) {
    const values = { server, message: { kind, from } }
    const statement = isCopy
      ? claim('copyArrived', '{server} gets a copy of {message}.', values)
      : claim('delayedMessageArrived', '{server} finally gets {message}.', values)
    if (outdated === null) return { summary: [statement], statement }
    const reason = OUTDATED_CLAIMS[outdated]
    return { summary: [statement, reason], statement, explanation: [reason] }
  },
  EditedTimerReset({ server, leader }) {
    const statement = claim(
      'timerWasReset',
      '{server} gets a heartbeat from {leader} in time, and resets its timer.',
      { server, leader },
    )
    return { summary: [statement], statement }
  },
}
