import { unreachable } from '#core/base/assert.ts'
import { isServer } from '#core/base/ids.ts'
import { HOLD_DELAY } from '#core/simulation/cluster/message-progress.ts'
import type { FactOfKind, MessageFact } from '#core/simulation/model/facts.ts'
import { claim } from './claim.ts'
import type { FactDescription, FactFormatters } from './fact-description.ts'

/** Formatters for what the network does to a message: loss, delay, duplication and early delivery. */
export const MESSAGE_FACT_FORMATTERS: FactFormatters<MessageFact['kind']> = {
  MessageLost: describeMessageLoss,
  MessageHeld: (fact) => ({
    statement: claim(
      'messageAwaitsResume',
      '<b>Waiting</b>: {message} to {recipient}, which is paused.',
      identifyMessage(fact),
    ),
  }),
  MessageDelayed: (fact) => {
    if (fact.by === HOLD_DELAY) return describeHold(identifyMessage(fact))
    const values = { ...identifyMessage(fact), duration: fact.by }
    return {
      summary: [claim('messageWasDelayed', '{message} to {recipient} was delayed.', values)],
      statement: claim(
        'messageWasDelayed',
        '<b>Delayed</b>: {message} to {recipient}, by {duration}.',
        values,
      ),
    }
  },
  MessageDuplicated: (fact) => ({
    statement: claim(
      'messageWasDuplicated',
      '<b>Duplicated</b>: {message} to {recipient}.',
      identifyMessage(fact),
    ),
  }),
  // `by` is how much sooner the message arrives. It is absent if the message arrives immediately.
  MessageExpedited: (fact) => ({
    statement:
      fact.by === undefined
        ? claim(
            'messageWasDeliveredAtOnce',
            '<b>Delivered immediately</b>: {message} to {recipient}.',
            identifyMessage(fact),
          )
        : claim('messageWasExpedited', '<b>Sped up</b>: {message} to {recipient}, by {duration}.', {
            ...identifyMessage(fact),
            duration: fact.by,
          }),
  }),
}

/** Returns the values for `{message} to {recipient}`. `{message}` prints the message's kind and its sender. */
const identifyMessage = ({ from, to, message }: MessageFact) => ({
  message: { kind: message, from },
  recipient: to,
})

/** Returns the values for `{sender}` and `{recipient}`. */
export const nameLinkEnds = ({ from, to }: Pick<MessageFact, 'from' | 'to'>) => ({
  sender: from,
  recipient: to,
})

const describeHold = (values: ReturnType<typeof identifyMessage>): FactDescription => ({
  summary: [claim('messageAwaitsDelivery', '{message} to {recipient} is held until delivered.', values)],
  statement: claim(
    'messageAwaitsDelivery',
    '<b>Held</b>: {message} to {recipient}, until delivered.',
    values,
  ),
})

function describeMessageLoss(fact: FactOfKind<'MessageLost'>): FactDescription {
  const values = identifyMessage(fact)
  switch (fact.why) {
    case 'Loss':
      return {
        statement: claim('lostInTransit', '<b>Lost in transit</b>: {message} to {recipient}.', values),
      }
    case 'Cut':
      // Only servers are joined by links, so a message to or from a client gets a different wording.
      if (isServer(fact.from) && isServer(fact.to))
        return {
          statement: claim(
            'lostAtCut',
            '<b>Lost</b>: {message} to {recipient}, because the link is cut.',
            values,
          ),
        }
      return {
        summary: [
          claim('lostAtCut', '{message} to {recipient} was lost.', values),
          claim(
            'lostAtCut',
            /* id: networkCut */ 'The network was cut between {sender} and {recipient}.',
            nameLinkEnds(fact),
          ),
        ],
        statement: claim(
          'lostAtCut',
          /* id: lostToCut */ '<b>Lost</b>: {message} to {recipient}, because the network is cut between sender and recipient.',
          values,
        ),
      }
    case 'ServerDown':
      return {
        statement: claim(
          'lostAtDownServer',
          '<b>Lost</b>: {message} to {recipient}, because {recipient} is down.',
          values,
        ),
      }
    case 'ServerCrashed':
      return {
        statement: claim(
          'lostInCrash',
          '<b>Lost</b>: {message} to {recipient}, because {recipient} crashed before reading it.',
          values,
        ),
      }
    case 'Dropped':
      return {
        summary: [
          claim(
            'messageWasDropped',
            /* id: messageDroppedSummary */ '{message} to {recipient} was dropped.',
            values,
          ),
        ],
        statement: claim('messageWasDropped', '<b>Dropped</b>: {message} to {recipient}.', values),
      }
    default:
      return unreachable(fact.why)
  }
}
