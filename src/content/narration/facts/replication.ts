import { unreachable } from '../../../core/base/assert.ts'
import { nameOf, type ServerId } from '../../../core/base/ids.ts'
import type { ReplicationFact } from '../../../core/raft/replication-facts.ts'
import type { Fact } from '../../../core/simulation/facts.ts'
import { entries, names, of, strong } from '../sentence.ts'
import { heldReply, means, says, type Tellers, type Telling } from './telling.ts'

type Of<Kind extends ReplicationFact['kind']> = Extract<Fact, { kind: Kind }>

/** §5.3: heartbeats and entries, the consistency check, and how a leader finds where the logs agree. */
export const REPLICATION: Tellers<ReplicationFact['kind']> = {
  NoOpAppended: ({ server, index }) =>
    means(
      [`${nameOf(server)} adds an empty entry.`, 'It helps to commit older ones.'],
      strong(`appended a no-op as entry ${index}`),
      ': once it is committed, so is everything before it',
    ),
  EntryAdded: ({ server, index, term, text }) =>
    means(
      [`${nameOf(server)} adds ${text || 'an entry'} to its log.`, 'It is not committed yet.'],
      strong(`appended ${text === '' ? `entry ${index}` : `${text} as entry ${index}`}`),
      ` of term ${term}`,
    ),
  HeartbeatsSent: describeHeartbeats,
  EntriesSent: tellSent,
  AppendRefused: tellRefusal,
  HeartbeatAccepted: ({ leader, upTo }) =>
    says(`got ${of(leader)} heartbeat: their logs agree up to entry ${upTo}`),
  EntriesErased: ({ server, leader, first, last, mine, theirs }) => {
    const erased = entries(first, last)
    const plain = `${nameOf(server)} erases ${erased}.`
    if (theirs === null)
      return means(
        [plain, `${of(leader)} message ends before them.`],
        strong(`erased ${erased}`),
        `: ${of(leader)} message ends before them`,
      )
    const why = `: its entry ${first} is of term ${mine}, leader ${of(leader)} is of term ${theirs}`
    return means([plain, 'The leader’s log differs there.'], strong(`erased ${erased}`), why)
  },
  EntriesAppended: ({ first, last, leader }) =>
    says(strong(`appended ${entries(first, last)}`), ` from leader ${nameOf(leader)}`),
  EntriesKnown: ({ leader, first, last, erasedRest }) =>
    says(`already had ${of(leader)} ${entries(first, last)}`, erasedRest ? '' : ', so nothing changed'),
  MatchAdvanced: ({ follower, from, to, lostBy }) =>
    says(
      lostBy === undefined
        ? `knows that ${nameOf(follower)} has all entries up to ${to}: matchIndex `
        : `got ${of(follower)} acknowledgement of entry ${to}, which ${nameOf(follower)} has since lost: matchIndex `,
      strong(`${from} → ${to}`),
    ),
  NextBackedUp: (fact) =>
    means(
      [`${nameOf(fact.server)} tries further back.`, 'It looks for where both logs agree.'],
      `moved ${of(fact.follower)} nextIndex back `,
      strong(`${fact.from} → ${fact.to}`),
      `, ${whyThere(fact)}`,
    ),
  AppendReplyIgnored: ({ server, follower, success, why, staleMatchIndex }) => {
    if (staleMatchIndex !== undefined)
      return says(
        `ignored ${of(follower)} refusal: matchIndex ${staleMatchIndex} still counts entries that ${nameOf(follower)} has lost; a new election resets it`,
      )
    return why === 'NothingNew'
      ? says(`heard from ${nameOf(follower)}: nothing new`)
      : says(`ignored ${of(follower)} ${success ? 'acknowledgement' : 'refusal'}: ${whyIgnored(why, server)}`)
  },
}

function describeHeartbeats({ to, behind, heldFor }: Of<'HeartbeatsSent'>): Telling {
  if (heldFor === undefined)
    return says(
      `sent heartbeats to ${names(to)}`,
      behind.length === 0 ? '' : `, with entries that ${names(behind)} may lack`,
    )
  const sent = to.filter((id) => !heldFor.includes(id))
  return says(
    `queued heartbeats for ${names(heldFor)}: they carry entries, so they are waiting for its disk`,
    sent.length === 0 ? '' : `; it sent heartbeats to ${names(sent)}`,
  )
}

function tellSent({ to, first, last, why, heldFor }: Of<'EntriesSent'>): Telling {
  if (heldFor !== undefined)
    return says(
      strong('queued'),
      ` ${entries(first, last)} for ${nameOf(to)}: the message is waiting for its disk`,
    )
  const what = ` ${entries(first, last)} to ${nameOf(to)}`
  switch (why) {
    case 'NewCommand':
      return says(strong('sent'), ` new${what}`)
    case 'StillBehind':
      return says(strong('sent'), `${what}, whose matchIndex is still behind`)
    case 'AfterRefusal':
      return says(strong('sent'), `${what}, trying further back`)
    case 'AfterSnapshot':
      return says(strong('sent'), `${what}, after the snapshot`)
    case 'Unanswered':
      return says(strong('sent'), `${what} again: no answer yet`)
    default:
      return unreachable(why)
  }
}

function tellRefusal(fact: Of<'AppendRefused'>): Telling {
  const { server, leader, why, staleMatchIndex } = fact
  const [mine, theirs] = [nameOf(server), nameOf(leader)]
  if (staleMatchIndex !== undefined && why.kind !== 'StaleTerm')
    return means(
      [`${theirs} still counts entries that ${mine} lost.`, 'A new election would end that.'],
      strong(`refused ${of(leader)} AppendEntries`),
      `: ${of(leader)} matchIndex for it is still ${staleMatchIndex}, so ${theirs} does not resend the lost entries; a new election resets matchIndex`,
      heldReply(fact),
    )
  switch (why.kind) {
    case 'StaleTerm':
      return means(
        [`${mine} refuses ${of(leader)} message.`, `${of(leader)} term is over.`],
        strong(`refused ${of(leader)} AppendEntries`),
        `: term ${why.theirs} is stale; the current term is ${why.mine}`,
        heldReply(fact),
      )
    case 'LogTooShort':
      return means(
        [`${mine} lacks earlier entries.`, 'It needs those before it can accept more.'],
        strong('refused'),
        ` entries after ${why.prevLogIndex}: its log ends at entry ${why.lastLogIndex}`,
        heldReply(fact),
      )
    case 'TermDiffers':
      return means(
        [`${of(server)} log differs from ${of(leader)}.`, `${theirs} has to look further back.`],
        strong('refused'),
        ` entries after ${why.index}: its own entry ${why.index} is of term ${why.mine}, not ${why.theirs}`,
        heldReply(fact),
      )
    default:
      return unreachable(why)
  }
}

function whyThere({ why, follower, conflictTerm, staleMatchIndex }: Of<'NextBackedUp'>): string {
  if (staleMatchIndex !== undefined) return 'but no further, because matchIndex still counts lost entries'
  switch (why) {
    case 'PastTerm':
      return `past all of ${of(follower)} entries of term ${conflictTerm}`
    case 'ToOwnTerm':
      return `just after its own last entry of term ${conflictTerm}`
    case 'LogEnds':
      return `to where ${of(follower)} log ends`
    case 'OneByOne':
      return 'one entry at a time'
    default:
      return unreachable(why)
  }
}

function whyIgnored(why: Exclude<Of<'AppendReplyIgnored'>['why'], 'NothingNew'>, server: ServerId): string {
  switch (why) {
    case 'OldTerm':
      return 'it answers a request of an earlier term'
    case 'LaterTerm':
      return 'it is from a later term'
    case 'NotLeader':
      return `${nameOf(server)} no longer leads`
    case 'KnownToMatch':
      return 'according to matchIndex, the logs agree there'
    case 'AlreadyBackedUp':
      return 'it is not about the current nextIndex'
    case 'SnapshotUnderWay':
      return 'a snapshot transfer has already begun'
    default:
      return unreachable(why)
  }
}
