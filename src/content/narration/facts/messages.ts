import { unreachable } from '../../../core/base/assert.ts'
import { nameOf } from '../../../core/base/ids.ts'
import type { Fact, MessageFact } from '../../../core/simulation/facts.ts'
import { describeMessageKind } from '../messages.ts'
import { describeDuration, emphasize, possessive } from '../sentence.ts'
import {
  descriptionWithSummary,
  type FactDescription,
  type FactFormatters,
  factDescription,
} from './telling.ts'

/** Formatters for what the network does to a message: loss, delay, duplication and early delivery. */
export const MESSAGE_FACT_FORMATTERS: FactFormatters<MessageFact['kind']> = {
  MessageLost: describeMessageLoss,
  MessageHeld: (fact) => factDescription(emphasize('Waiting'), `: ${identifyMessage(fact)}, which is paused`),
  MessageDelayed: (fact) =>
    descriptionWithSummary(
      [`${identifyMessage(fact)} was delayed.`],
      emphasize('Delayed'),
      `: ${identifyMessage(fact)}, by ${describeDuration(fact.by)}`,
    ),
  MessageDuplicated: (fact) => factDescription(emphasize('Duplicated'), `: ${identifyMessage(fact)}`),
  MessageHurried: (fact) => factDescription(emphasize('Delivered at once'), `: ${identifyMessage(fact)}`),
}

/** Returns a noun phrase such as `S1’s vote request to S4`. */
const identifyMessage = ({ from, to, message }: MessageFact): string =>
  `${possessive(from)} ${describeMessageKind(message)} to ${nameOf(to)}`

function describeMessageLoss(fact: Extract<Fact, { kind: 'MessageLost' }>): FactDescription {
  const message = identifyMessage(fact)
  const to = nameOf(fact.to)
  switch (fact.why) {
    case 'Loss':
      return factDescription(emphasize('Lost'), `: ${message}, on the way`)
    case 'Cut':
      return factDescription(emphasize('Lost'), `: ${message}, because the link is cut`)
    case 'ServerDown':
      return factDescription(emphasize('Lost'), `: ${message}, because ${to} is down`)
    case 'ServerCrashed':
      return factDescription(emphasize('Lost'), `: ${message}, because ${to} crashed before reading it`)
    case 'Dropped':
      return descriptionWithSummary([`${message} was dropped.`], emphasize('Dropped'), `: ${message}`)
    default:
      return unreachable(fact.why)
  }
}
