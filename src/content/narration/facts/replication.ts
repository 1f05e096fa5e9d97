import { unreachable } from '../../../core/base/assert.ts'
import { nameOf, type ServerId } from '../../../core/base/ids.ts'
import type { ReplicationFact } from '../../../core/raft/replication-facts.ts'
import type { Fact } from '../../../core/simulation/facts.ts'
import { emphasize, formatEntryRange, formatNodeList, possessive } from '../sentence.ts'
import {
  describePendingReply,
  descriptionWithSummary,
  type FactDescription,
  type FactFormatters,
  factDescription,
} from './telling.ts'

type Of<Kind extends ReplicationFact['kind']> = Extract<Fact, { kind: Kind }>

/** Formatters for heartbeats, AppendEntries, the consistency check and nextIndex backtracking (Raft §5.3). */
export const REPLICATION_FACT_FORMATTERS: FactFormatters<ReplicationFact['kind']> = {
  NoOpAppended: ({ server, index }) =>
    descriptionWithSummary(
      [`${nameOf(server)} adds an empty entry.`, 'It helps to commit older ones.'],
      emphasize(`appended a no-op as entry ${index}`),
      ': once it is committed, so is everything before it',
    ),
  EntryAdded: ({ server, index, term, text }) =>
    descriptionWithSummary(
      [`${nameOf(server)} adds ${text || 'an entry'} to its log.`, 'It is not committed yet.'],
      emphasize(`appended ${text === '' ? `entry ${index}` : `${text} as entry ${index}`}`),
      ` of term ${term}`,
    ),
  HeartbeatsSent: describeHeartbeats,
  EntriesSent: describeEntriesSent,
  AppendRefused: describeAppendRefusal,
  HeartbeatAccepted: ({ leader, upTo }) =>
    factDescription(`got ${possessive(leader)} heartbeat: their logs agree up to entry ${upTo}`),
  EntriesErased: ({ server, leader, first, last, mine, theirs }) => {
    const erased = formatEntryRange(first, last)
    const plain = `${nameOf(server)} erases ${erased}.`
    if (theirs === null)
      return descriptionWithSummary(
        [plain, `${possessive(leader)} message ends before them.`],
        emphasize(`erased ${erased}`),
        `: ${possessive(leader)} message ends before them`,
      )
    const why = `: its entry ${first} is of term ${mine}, leader ${possessive(leader)} is of term ${theirs}`
    return descriptionWithSummary(
      [plain, 'The leader’s log differs there.'],
      emphasize(`erased ${erased}`),
      why,
    )
  },
  EntriesAppended: ({ first, last, leader }) =>
    factDescription(emphasize(`appended ${formatEntryRange(first, last)}`), ` from leader ${nameOf(leader)}`),
  EntriesKnown: ({ leader, first, last, erasedRest }) =>
    factDescription(
      `already had ${possessive(leader)} ${formatEntryRange(first, last)}`,
      erasedRest ? '' : ', so nothing changed',
    ),
  MatchAdvanced: ({ follower, from, to, lostBy }) =>
    factDescription(
      lostBy === undefined
        ? `knows that ${nameOf(follower)} has all entries up to ${to}: matchIndex `
        : `got ${possessive(follower)} acknowledgement of entry ${to}, which ${nameOf(follower)} has since lost: matchIndex `,
      emphasize(`${from} → ${to}`),
    ),
  NextBackedUp: (fact) =>
    descriptionWithSummary(
      [`${nameOf(fact.server)} tries further back.`, 'It looks for where both logs agree.'],
      `moved ${possessive(fact.follower)} nextIndex back `,
      emphasize(`${fact.from} → ${fact.to}`),
      `, ${explainNextIndex(fact)}`,
    ),
  AppendReplyIgnored: ({ server, follower, success, why, staleMatchIndex }) => {
    if (staleMatchIndex !== undefined)
      return factDescription(
        `ignored ${possessive(follower)} refusal: matchIndex ${staleMatchIndex} still counts entries that ${nameOf(follower)} has lost; a new election resets it`,
      )
    return why === 'NothingNew'
      ? factDescription(`heard from ${nameOf(follower)}: nothing new`)
      : factDescription(
          `ignored ${possessive(follower)} ${success ? 'acknowledgement' : 'refusal'}: ${explainIgnoredReply(why, server)}`,
        )
  },
}

function describeHeartbeats({ to, behind, heldFor }: Of<'HeartbeatsSent'>): FactDescription {
  if (heldFor === undefined)
    return factDescription(
      `sent heartbeats to ${formatNodeList(to)}`,
      behind.length === 0 ? '' : `, with entries that ${formatNodeList(behind)} may lack`,
    )
  const sent = to.filter((id) => !heldFor.includes(id))
  return factDescription(
    `queued heartbeats for ${formatNodeList(heldFor)}: they carry entries, so they are waiting for its disk`,
    sent.length === 0 ? '' : `; it sent heartbeats to ${formatNodeList(sent)}`,
  )
}

function describeEntriesSent({ to, first, last, why, heldFor }: Of<'EntriesSent'>): FactDescription {
  if (heldFor !== undefined)
    return factDescription(
      emphasize('queued'),
      ` ${formatEntryRange(first, last)} for ${nameOf(to)}: the message is waiting for its disk`,
    )
  const what = ` ${formatEntryRange(first, last)} to ${nameOf(to)}`
  switch (why) {
    case 'NewCommand':
      return factDescription(emphasize('sent'), ` new${what}`)
    case 'StillBehind':
      return factDescription(emphasize('sent'), `${what}, whose matchIndex is still behind`)
    case 'AfterRefusal':
      return factDescription(emphasize('sent'), `${what}, trying further back`)
    case 'AfterSnapshot':
      return factDescription(emphasize('sent'), `${what}, after the snapshot`)
    case 'Unanswered':
      return factDescription(emphasize('sent'), `${what} again: no answer yet`)
    default:
      return unreachable(why)
  }
}

function describeAppendRefusal(fact: Of<'AppendRefused'>): FactDescription {
  const { server, leader, why, staleMatchIndex } = fact
  const [mine, theirs] = [nameOf(server), nameOf(leader)]
  if (staleMatchIndex !== undefined && why.kind !== 'StaleTerm')
    return descriptionWithSummary(
      [`${theirs} still counts entries that ${mine} lost.`, 'A new election would end that.'],
      emphasize(`refused ${possessive(leader)} AppendEntries`),
      `: ${possessive(leader)} matchIndex for it is still ${staleMatchIndex}, so ${theirs} does not resend the lost entries; a new election resets matchIndex`,
      describePendingReply(fact),
    )
  switch (why.kind) {
    case 'StaleTerm':
      return descriptionWithSummary(
        [`${mine} refuses ${possessive(leader)} message.`, `${possessive(leader)} term is over.`],
        emphasize(`refused ${possessive(leader)} AppendEntries`),
        `: term ${why.theirs} is stale; the current term is ${why.mine}`,
        describePendingReply(fact),
      )
    case 'LogTooShort':
      return descriptionWithSummary(
        [`${mine} lacks earlier entries.`, 'It needs those before it can accept more.'],
        emphasize('refused'),
        ` entries after ${why.prevLogIndex}: its log ends at entry ${why.lastLogIndex}`,
        describePendingReply(fact),
      )
    case 'TermDiffers':
      return descriptionWithSummary(
        [
          `${possessive(server)} log differs from ${possessive(leader)}.`,
          `${theirs} has to look further back.`,
        ],
        emphasize('refused'),
        ` entries after ${why.index}: its own entry ${why.index} is of term ${why.mine}, not ${why.theirs}`,
        describePendingReply(fact),
      )
    default:
      return unreachable(why)
  }
}

function explainNextIndex({ why, follower, conflictTerm, staleMatchIndex }: Of<'NextBackedUp'>): string {
  if (staleMatchIndex !== undefined) return 'but no further, because matchIndex still counts lost entries'
  switch (why) {
    case 'PastTerm':
      return `past all of ${possessive(follower)} entries of term ${conflictTerm}`
    case 'ToOwnTerm':
      return `just after its own last entry of term ${conflictTerm}`
    case 'LogEnds':
      return `to where ${possessive(follower)} log ends`
    case 'OneByOne':
      return 'one entry at a time'
    default:
      return unreachable(why)
  }
}

function explainIgnoredReply(
  why: Exclude<Of<'AppendReplyIgnored'>['why'], 'NothingNew'>,
  server: ServerId,
): string {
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
