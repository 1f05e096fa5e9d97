import { unreachable } from '../../../core/base/assert.ts'
import { nameOf } from '../../../core/base/ids.ts'
import type { Fact, MessageFact } from '../../../core/simulation/facts.ts'
import { messageText } from '../messages.ts'
import { ms, of, strong } from '../sentence.ts'
import { means, says, type Tellers, type Telling } from './telling.ts'

/** What happened to one message in flight. */
export const MESSAGES: Tellers<MessageFact['kind']> = {
  MessageLost: tellLoss,
  MessageHeld: (fact) => says(strong('Waiting'), `: ${theMessage(fact)}, which is paused`),
  MessageDelayed: (fact) =>
    means(
      [`${theMessage(fact)} was delayed.`],
      strong('Delayed'),
      `: ${theMessage(fact)}, by ${ms(fact.by)}`,
    ),
  MessageDuplicated: (fact) => says(strong('Duplicated'), `: ${theMessage(fact)}`),
  MessageHurried: (fact) => says(strong('Delivered at once'), `: ${theMessage(fact)}`),
}

/** `S1’s vote request to S4` */
const theMessage = ({ from, to, message }: MessageFact): string =>
  `${of(from)} ${messageText(message)} to ${nameOf(to)}`

function tellLoss(fact: Extract<Fact, { kind: 'MessageLost' }>): Telling {
  const message = theMessage(fact)
  const to = nameOf(fact.to)
  switch (fact.why) {
    case 'Loss':
      return says(strong('Lost'), `: ${message}, on the way`)
    case 'Cut':
      return says(strong('Lost'), `: ${message}, because the link is cut`)
    case 'ServerDown':
      return says(strong('Lost'), `: ${message}, because ${to} is down`)
    case 'ServerCrashed':
      return says(strong('Lost'), `: ${message}, because ${to} crashed before reading it`)
    case 'Dropped':
      return means([`${message} was dropped.`], strong('Dropped'), `: ${message}`)
    default:
      return unreachable(fact.why)
  }
}
