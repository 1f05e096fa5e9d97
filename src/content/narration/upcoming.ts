import { unreachable } from '../../core/base/assert.ts'
import { type Address, type ClientId, nameOf, type ServerId } from '../../core/base/ids.ts'
import type { Operation } from '../../core/simulation/clients.ts'
import type { Flight } from '../../core/simulation/flight.ts'
import type { Intervention } from '../../core/simulation/script.ts'
import { actAhead } from './acts.ts'
import { gistOf } from './messages.ts'
import { names, of, type Part, type Piece, partsOf, pluralForm, type Sentence, strong } from './sentence.ts'

/** Something that is due, as far as words need to know it. */
export type Ahead = { readonly mayWaitForDisk?: boolean } & (
  | { readonly kind: 'Arrival'; readonly flight: Flight }
  | { readonly kind: 'Loss'; readonly flight: Flight }
  | { readonly kind: 'Election'; readonly server: ServerId }
  | { readonly kind: 'Heartbeat'; readonly server: ServerId; readonly to: readonly ServerId[] }
  | { readonly kind: 'Retry'; readonly server: ServerId; readonly peer: ServerId }
  | { readonly kind: 'Written' | 'Snapshot' | 'QuorumCheck' | 'Batch'; readonly server: ServerId }
  | { readonly kind: 'TransferEnd'; readonly server: ServerId; readonly to: ServerId }
  | { readonly kind: 'CatchUpEnd'; readonly server: ServerId; readonly learners: readonly ServerId[] }
  | { readonly kind: 'ClientWait'; readonly client: ClientId; readonly operation: Operation }
  | { readonly kind: 'ClientCommand'; readonly client: ClientId }
  | { readonly kind: 'Act'; readonly act: Intervention }
)

/** What is due, as a sentence about who will do it: `S2 will time out …` */
export function foretell(ahead: Ahead): Sentence {
  switch (ahead.kind) {
    case 'Arrival':
      return due(ahead.flight.message.to, strong('will get'), ` ${objectOf(ahead.flight)}`)
    case 'Loss': {
      const why = ahead.flight.lost === 'Cut' ? 'the link is cut' : 'it is lost on the way'
      return due(ahead.flight.message.to, strong('will not get'), ` ${objectOf(ahead.flight)}: ${why}`)
    }
    case 'Election':
      return due(ahead.server, strong('will time out'), ', unless it hears from a leader')
    case 'Heartbeat':
      if (ahead.mayWaitForDisk)
        return due(
          ahead.server,
          strong('will prepare heartbeats'),
          ` for ${names(ahead.to)}, which may wait for its disk`,
        )
      return due(ahead.server, strong('will send heartbeats'), ` to ${names(ahead.to)}`)
    case 'Retry':
      if (ahead.mayWaitForDisk)
        return due(
          ahead.server,
          strong('will prepare a retry'),
          ` for ${nameOf(ahead.peer)}, which may wait for its disk`,
        )
      return due(ahead.server, strong('will send again'), ` to ${nameOf(ahead.peer)}: no answer yet`)
    case 'Written':
      return due(ahead.server, strong('will finish writing'), ' to disk')
    case 'Snapshot':
      return due(ahead.server, strong('will take a snapshot'), ': its log is long enough')
    case 'QuorumCheck':
      return due(ahead.server, strong('will check'), ' whether a majority still answers')
    case 'Batch':
      if (ahead.mayWaitForDisk)
        return due(ahead.server, strong('will prepare a batch'), ' of commands, which may wait for its disk')
      return due(ahead.server, strong('will send'), ' the commands it has collected')
    case 'TransferEnd':
      return due(ahead.server, strong('will abandon the transfer'), `, unless ${nameOf(ahead.to)} takes over`)
    case 'CatchUpEnd': {
      const { server, learners } = ahead
      const unless = `, unless ${names(learners)} ${pluralForm(learners.length, 'catches', 'catch')} up`
      return due(server, strong(`will give up adding ${names(learners)}`), unless)
    }
    case 'ClientWait': {
      const { server, state } = ahead.operation
      if (state === 'backing off') return due(ahead.client, strong('will try again'), ': it was told to wait')
      const what = state === 'no session' ? 'a session' : nameOf(server)
      return due(ahead.client, strong('will stop waiting'), ` for ${what}`)
    }
    case 'ClientCommand':
      return due(ahead.client, strong('will send'), ' its next command')
    case 'Act':
      return due(null, 'Script: ', strong(actAhead(ahead.act)))
    default:
      return unreachable(ahead)
  }
}

/** The same as one line, with its subject. */
export function aheadText(ahead: Ahead): readonly Part[] {
  const { who, parts } = foretell(ahead)
  return who === '' ? parts : [strong(`${who} `), ...parts]
}

const due = (who: Address | null, ...pieces: readonly Piece[]): Sentence => ({
  meaning: [],
  who: who === null ? '' : nameOf(who),
  parts: partsOf(pieces),
  rule: null,
  weight: 'minor',
})

/** `S3’s AppendEntries with entries 5–6` */
function objectOf({ message }: Flight): string {
  const { what, detail } = gistOf(message)
  // The paper's names stay as they are.
  const noun = /[a-z][A-Z]/.test(what) ? what : what.toLowerCase()
  return `${of(message.from)} ${noun}${detail}`
}
