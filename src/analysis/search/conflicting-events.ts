import { unreachable } from '#core/base/assert.ts'
import type { LogIndex, ServerId, Term } from '#core/base/ids.ts'
import { hasBugEffect } from '#core/bugs/bugs.ts'
import type { ObservedClientOperation } from '#core/check/linearizability/client-operation.ts'
import type { LinearizabilityEvidence } from '#core/check/linearizability/evidence.ts'
import type { SafetyViolation } from '#core/check/properties.ts'
import { isKeyValueCommand, isSamePayload } from '#core/raft/model/commands.ts'
import type { InvariantViolation } from '#core/raft/model/facts.ts'
import type { FactRecord } from '#core/simulation/history/records.ts'
import { findBrokenAssumption } from '#core/simulation/interventions/broken-assumptions.ts'
import type { Fact } from '#core/simulation/model/facts.ts'
import type { FoundViolation } from './counterexample.ts'

type FactPredicate = (fact: Fact) => boolean
type Records = readonly FactRecord[]

/**
 * Returns the indexes of the earlier events that help explain a safety violation, even if they did not cause
 * it. For a lost entry, for example, they include its commit.
 * @param all The run's facts, up to and including the violation.
 */
export function findEventsExplainingViolation(all: Records, finding: FoundViolation): number[] {
  const records = all.filter(({ event }) => event <= finding.event)
  const events = [...eventsForFinding(records, finding), ...bugEvents(records)]
  return [...new Set(events)].filter((event) => event < finding.event)
}

function eventsForFinding(records: Records, { servers, violation }: FoundViolation): number[] {
  if (violation !== null) return eventsForViolation(records, violation)
  const found = records.findLast(({ fact }) => fact.kind === 'Impossible')?.fact
  const [server] = servers
  if (found?.kind !== 'Impossible' || server === undefined) return []
  return eventsForHalt(records, server, found.what)
}

function eventsForViolation(records: Records, violation: SafetyViolation): number[] {
  const [server, other = server] = violation.servers
  if (server === undefined || other === undefined) return []
  const latest = (...wanted: readonly FactPredicate[]) => findLastEvents(records, ...wanted)
  switch (violation.kind) {
    case 'ElectionSafety':
      return [
        ...latest(leads(other, violation.term)),
        ...membershipEvents(records, server),
        ...membershipEvents(records, other),
        ...bothVotes(records, server, other, violation.term),
      ]
    case 'OneVote':
      return latest(votes(server, violation.was, violation.term))
    case 'TermsRise':
      return latest(enters(server, violation.was))
    case 'CommitRises':
      return latest(commits(server, violation.was))
    case 'IndexOrder': {
      const { lastApplied, commitIndex, lastLogIndex } = violation
      if (commitIndex <= lastLogIndex) return latest(appends(server, lastApplied))
      return latest(commits(server, commitIndex), shortens(server))
    }
    case 'LeaderAppendOnly':
      return latest(leads(server, violation.term), appends(server, violation.index))
    case 'LogMatching': {
      const { index, differs } = violation
      const before = differs === 'EntryBefore' ? [server, other].map((id) => appends(id, index - 1)) : []
      return latest(appends(other, index), ...before)
    }
    case 'LogTermsRise':
      return latest(appends(server, violation.index - 1))
    case 'StateMachineSafety': {
      const settled = latest(commits(other, violation.index))
      // A server that applies uncommitted entries has no commit event, so use its append.
      return settled.length > 0 ? settled : latest(appends(other, violation.index))
    }
    case 'LeaderCompleteness': {
      const { index, entryTerm, found } = violation
      const replacement = found === null || found === entryTerm ? [] : appendEvents(records, index, found)
      return [
        ...commitEvents(records, index, entryTerm),
        ...replacement,
        ...membershipEvents(records, server),
      ]
    }
    case 'CommittedStays':
      return commitEvents(records, violation.index, violation.term)
    case 'StoreFollowsLog':
      return latest(commits(server, violation.index))
    case 'ExactlyOnce':
      return latest(appendsCommand(violation.first))
    case 'Linearizability': {
      const { repeated, evidence } = violation
      const copies = repeated === undefined ? [] : [repeated.first, repeated.index].map(appendsCommand)
      return [...latest(leads(server), ...copies), ...operationEvents(records, evidence)]
    }
    default:
      return unreachable(violation)
  }
}

function eventsForHalt(records: Records, server: ServerId, violation: InvariantViolation): number[] {
  const latest = (...wanted: readonly FactPredicate[]) => findLastEvents(records, ...wanted)
  switch (violation.kind) {
    case 'TwoLeaders':
      return [
        ...latest(leads(violation.other, violation.term)),
        ...bothVotes(records, server, violation.other, violation.term),
      ]
    case 'CommitMovesBack':
      return latest(commits(server, violation.from))
    case 'AcknowledgedPastLog':
      return latest(leads(server), appends(violation.follower, violation.acknowledged))
    case 'ErasesCommitted':
      return latest(commits(server, violation.index), leads(violation.leader))
    case 'Contradiction':
      return []
    default:
      return unreachable(violation)
  }
}

/** Returns the last event that matches each predicate, if there is one. */
const findLastEvents = (records: Records, ...wanted: readonly FactPredicate[]): number[] =>
  wanted.flatMap((matches) => records.findLast(({ fact }) => matches(fact))?.event ?? [])

/**
 * Returns the last event in which a bug took effect, or else one of Raft's assumptions was broken. If the bug
 * overlooks the server's snapshot, also returns the event that created it.
 */
function bugEvents(records: Records): number[] {
  const record = records.findLast(({ fact }) => fact.kind === 'BugTriggered')
  if (record?.fact.kind !== 'BugTriggered')
    return findLastEvents(records, (fact) => findBrokenAssumption(fact) !== null)
  const { server, bug } = record.fact
  if (!hasBugEffect(bug, 'overlooksSnapshot')) return [record.event]
  const before = records.filter(({ event }) => event <= record.event)
  return [...findLastEvents(before, takesSnapshot(server)), record.event]
}

/**
 * Returns the events behind `server`'s latest membership change: the leader's election, its append of the
 * configuration entry, and `server` adopting that entry. Empty if the membership never changed.
 */
function membershipEvents(records: Records, server: ServerId): number[] {
  const record = records.findLast(({ fact }) => changesMembers(server)(fact))
  if (record === undefined) return []
  const own = records.findLast(
    ({ event, fact }) => event <= record.event && fact.kind === 'ConfigurationAppended',
  )
  if (own?.fact.kind !== 'ConfigurationAppended') return [record.event]
  return [...electionOf(records, own.fact.server, own.event), own.event, record.event]
}

/** Returns the events that appended and committed an entry, and the elections of the leaders involved. */
function commitEvents(records: Records, index: LogIndex, term: Term): number[] {
  // A later leader's commitIndex may pass the entry again, but that does not commit it.
  const record = records.findLast(
    ({ fact }) => fact.kind === 'Committed' && covers(fact, index) && index > (fact.committedBefore ?? 0),
  )
  if (record?.fact.kind !== 'Committed') return appendEvents(records, index, term)
  return [
    ...appendEvents(records, index, term),
    ...electionOf(records, record.fact.server, record.event),
    record.event,
  ]
}

/** Returns the event that created an entry, and the election of the leader that created it. */
function appendEvents(records: Records, index: LogIndex, term: Term): number[] {
  for (const { event, fact } of records) {
    if (!isLeaderAppend(fact) || fact.index !== index) continue
    const election = records.findLast(
      (record) => record.event <= event && leads(fact.server, term)(record.fact),
    )
    if (election !== undefined) return [election.event, event]
  }
  return []
}

const LEADER_APPENDS = ['CommandAppended', 'NoOpAppended', 'ConfigurationAppended'] as const
const isLeaderAppend = (fact: Fact): fact is Extract<Fact, { kind: (typeof LEADER_APPENDS)[number] }> =>
  LEADER_APPENDS.some((kind) => kind === fact.kind)

/** Returns the event in which the server last won an election, searching back from the given event. */
const electionOf = (records: Records, server: ServerId, before: number): number[] =>
  findLastEvents(
    records.filter(({ event }) => event <= before),
    leads(server),
  )

const covers = (fact: { readonly first: LogIndex; readonly last: LogIndex }, index: number): boolean =>
  fact.first <= index && index <= fact.last

const leads =
  (server: ServerId, term?: Term): FactPredicate =>
  (fact) =>
    fact.kind === 'BecameLeader' && fact.server === server && (term === undefined || fact.term === term)

const enters =
  (server: ServerId, term: Term): FactPredicate =>
  (fact) =>
    (fact.kind === 'TermAdopted' || fact.kind === 'BecameCandidate') &&
    fact.server === server &&
    fact.term === term

/**
 * Returns a predicate that recognizes a vote by `voter` for `candidate` in `term`, including a candidate's
 * own vote.
 */
const votes =
  (voter: ServerId, candidate: ServerId, term: Term): FactPredicate =>
  (fact) =>
    voter === candidate
      ? fact.kind === 'BecameCandidate' && fact.server === voter && fact.term === term
      : fact.kind === 'VoteGranted' &&
        fact.server === voter &&
        fact.candidate === candidate &&
        fact.term === term

const appendsCommand =
  (index: LogIndex): FactPredicate =>
  (fact) =>
    fact.kind === 'CommandAppended' && fact.index === index

const appends =
  (server: ServerId, index: number): FactPredicate =>
  (fact) => {
    if (fact.kind === 'EntriesAppended') return fact.server === server && covers(fact, index)
    return isLeaderAppend(fact)
      ? fact.server === server && fact.index === index
      : installs(fact, server, index)
  }

const commits =
  (server: ServerId, index: number): FactPredicate =>
  (fact) =>
    fact.kind === 'Committed' || fact.kind === 'CommitLearned'
      ? fact.server === server && covers(fact, index)
      : installs(fact, server, index)

const installs = (fact: Fact, server: ServerId, index: number): boolean =>
  fact.kind === 'SnapshotInstalled' && fact.server === server && fact.lastIncludedIndex >= index

const changesMembers =
  (server: ServerId): FactPredicate =>
  (fact) =>
    (fact.kind === 'ConfigurationAppended' || fact.kind === 'ConfigurationAdopted') && fact.server === server

const takesSnapshot =
  (server: ServerId): FactPredicate =>
  (fact) =>
    (fact.kind === 'SnapshotTaken' || fact.kind === 'SnapshotInstalled') && fact.server === server

const shortens =
  (server: ServerId): FactPredicate =>
  (fact) =>
    (fact.kind === 'EntriesErased' || fact.kind === 'SnapshotInstalled') && fact.server === server

/** Returns the two vote events of every server that voted for both `leader` and `other` in `term`. */
function bothVotes(records: Records, leader: ServerId, other: ServerId, term: Term): number[] {
  const votesFor = (candidate: ServerId): Map<ServerId, number> => {
    const found = new Map<ServerId, number>()
    for (const { event, fact } of records) {
      if (fact.kind === 'BecameCandidate' && fact.server === candidate && fact.term === term)
        found.set(candidate, event)
      // A bug may have counted a vote from an earlier term.
      if (fact.kind === 'VoteGranted' && fact.candidate === candidate && fact.term <= term)
        found.set(fact.server, event)
    }
    return found
  }
  const theirs = votesFor(other)
  return [...votesFor(leader)].flatMap(([voter, event]) => {
    const otherVote = theirs.get(voter)
    return otherVote === undefined ? [] : [otherVote, event]
  })
}

/** The maximum number of responses, and of writes, used to explain a linearizability violation. */
const MAX_OPERATIONS = 4

/** Returns the events of the client responses and writes that explain a linearizability violation. */
function operationEvents(records: Records, { operations, source }: LinearizabilityEvidence): number[] {
  const completed = operations.filter(({ answered }) => answered !== null).slice(-MAX_OPERATIONS)
  const writes = [...operations, ...(source === null ? [] : [source])].filter(isWrite).slice(-MAX_OPERATIONS)
  return [
    ...completed.flatMap((operation) => responseEvents(records, operation)),
    ...writes.flatMap((write) => writeEvents(records, write)),
  ]
}

/** Returns the event in which the client received its response, and the election of the server that sent it. */
function responseEvents(records: Records, { client, answered }: ObservedClientOperation): number[] {
  if (answered === null) return []
  const response = records.findLast(
    ({ event, fact }) => event <= answered.event && isResponseFact(fact) && fact.client === client,
  )
  const election =
    response !== undefined && isResponseFact(response.fact)
      ? electionOf(records, response.fact.server, response.event)
      : []
  return [...election, answered.event]
}

const isResponseFact = (fact: Fact): fact is Extract<Fact, { kind: 'CommandAnswered' | 'ReadAnswered' }> =>
  fact.kind === 'CommandAnswered' || fact.kind === 'ReadAnswered'

const isWrite = ({ command }: ObservedClientOperation): boolean => command.kind !== 'Get'

/** Returns the event in which a leader appended the write, and that leader's election. */
function writeEvents(records: Records, { client, command, invoked }: ObservedClientOperation): number[] {
  const record = records.find(
    ({ event, fact }) =>
      event >= invoked.event &&
      fact.kind === 'CommandAppended' &&
      fact.client === client &&
      isKeyValueCommand(fact.command) &&
      isSamePayload(fact.command, command),
  )
  if (record === undefined || !isLeaderAppend(record.fact)) return []
  return [...electionOf(records, record.fact.server, record.event), record.event]
}
