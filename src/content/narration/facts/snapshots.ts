import { unreachable } from '../../../core/base/assert.ts'
import { nameOf } from '../../../core/base/ids.ts'
import type { SnapshotFact } from '../../../core/raft/snapshot-facts.ts'
import type { Fact } from '../../../core/simulation/facts.ts'
import { entries, of, strong } from '../sentence.ts'
import { heldReply, means, says, type Tellers, type Telling } from './telling.ts'

type Of<Kind extends SnapshotFact['kind']> = Extract<Fact, { kind: Kind }>

/** §7: snapshots, and how a follower that is far behind gets one. */
export const SNAPSHOTS: Tellers<SnapshotFact['kind']> = {
  SnapshotTaken: ({ server, first, last, bytes }) =>
    means(
      [`${nameOf(server)} saves its data as a snapshot.`, 'Its log gets shorter.'],
      strong(`took a snapshot up to entry ${last}`),
      `: its ${bytes} bytes replace ${entries(first, last)}`,
    ),
  SnapshotSent: tellSent,
  ChunkReceived: ({ leader, received, total }) =>
    says(`has ${received} of the ${total} bytes of ${of(leader)} snapshot`),
  SnapshotRefused: (fact) =>
    says(strong(`refused ${of(fact.leader)} snapshot`), `: ${whyRefused(fact.why)}`, heldReply(fact)),
  SnapshotIgnored: ({ server, leader, lastIncludedIndex, commitIndex }) =>
    means(
      [`${nameOf(server)} ignores an old snapshot.`, 'It already has everything in it.'],
      strong(`ignored ${of(leader)} snapshot up to entry ${lastIncludedIndex}`),
      `: it has already committed everything up to entry ${commitIndex}`,
    ),
  SnapshotInstalled: ({ server, leader, lastIncludedIndex, kept, dropped }) =>
    means(
      [
        `${nameOf(server)} loads ${of(leader)} snapshot.`,
        `It now has the data up to entry ${lastIncludedIndex}.`,
      ],
      strong(`installed ${of(leader)} snapshot up to entry ${lastIncludedIndex}`),
      dropped > 0 ? ', in place of its own log' : kept > 0 ? ', and kept the entries after it' : '',
    ),
  SnapshotAcknowledged: ({ follower, lastIncludedIndex }) =>
    says(`knows that ${nameOf(follower)} has the snapshot up to entry ${lastIncludedIndex}`),
  SnapshotReplyIgnored: ({ follower, laterTerm }) =>
    says(
      `ignored ${of(follower)} reply to a snapshot: it is ${laterTerm ? 'from a later term' : 'out of date'}`,
    ),
}

function tellSent({ server, to, lastIncludedIndex, offset, bytes, total, why }: Of<'SnapshotSent'>): Telling {
  const part = bytes === total ? '' : ` (bytes ${offset + 1} to ${offset + bytes} of ${total})`
  const sent = strong(`sent ${nameOf(to)} its snapshot up to entry ${lastIncludedIndex}`)
  switch (why) {
    case 'TooFarBehind': {
      const lacks = `no longer has the entry at ${of(to)} nextIndex`
      return means(
        [`${nameOf(server)} sends ${nameOf(to)} its snapshot.`, 'Its log no longer goes back far enough.'],
        sent,
        `${part}: it ${lacks}`,
      )
    }
    case 'NextChunk':
      return says(strong(`sent ${nameOf(to)} the next part of its snapshot`), part)
    case 'Unanswered':
      return says(sent, `${part} again: no answer yet`)
    default:
      return unreachable(why)
  }
}

function whyRefused(why: Of<'SnapshotRefused'>['why']): string {
  switch (why.kind) {
    case 'StaleTerm':
      return `term ${why.theirs} is stale; the current term is ${why.mine}`
    case 'ChunkMissing':
      return `it has only ${why.received} bytes, and this part begins at byte ${why.offset + 1}`
    default:
      return unreachable(why)
  }
}
