// Captions are written from facts, which the built-in Raft reports as it runs. The user's own Raft program and an
// imported trace report no facts, so this file derives them by comparing a server's state before and after it handles a
// message or a timeout.

import { AssertionFailedError } from '#core/base/assert.ts'
import {
  type LogIndex,
  logIndex,
  type Micros,
  type ServerId,
  type Term,
  term as toTerm,
} from '#core/base/ids.ts'
import type { ServerFact } from '#core/bugs/bugs.ts'
import { handleInput } from '#core/raft/handle-input.ts'
import { InvariantViolationError, type RaftContext } from '#core/raft/model/effects.ts'
import type { RaftFact } from '#core/raft/model/facts.ts'
import { type Log, sampleEntriesFrom, termAt } from '#core/raft/model/log.ts'
import type { MessageKind, ServerMessage } from '#core/raft/model/messages.ts'
import { copyServer, type Role, type Server } from '#core/raft/model/server.ts'
import { BASIC_RAFT_SETTINGS } from '#core/raft/model/settings.ts'
import { CORRECT_PROCEDURES } from '#core/raft/procedures.ts'

/** A server's state, with `null` for what is unknown. */
interface ObservedState {
  readonly term: Term | null
  readonly role: Role | null
  /** The server's commitIndex. */
  readonly commit: LogIndex | null
  readonly log: Log | null
}

/** One state transition of a server, and what triggered it, as seen from outside the server. */
export interface ObservedTransition {
  readonly server: ServerId
  readonly before: ObservedState
  readonly after: ObservedState
  /** Whether a timeout triggered the transition. */
  readonly isTimeout: boolean
  /** The message that triggered the transition, if any. */
  readonly received: {
    readonly kind: MessageKind
    readonly term: number | null
    readonly from: ServerId
  } | null
  /** Returns the current leader, or `null` if that is unknown. */
  readonly findLeader: () => ServerId | null
  /** Returns who has voted for the server, and the number of `servers` that could have. */
  readonly countVotes: () => { readonly voters: readonly ServerId[]; readonly servers: number }
  /** Returns the servers that store the entry of `log` at `index`. */
  readonly listHolders: (log: Log, index: LogIndex) => readonly ServerId[]
}

/**
 * Returns the facts of a transition, in the order in which the built-in Raft would report them. A fact is omitted if it
 * would state an unknown value.
 * @param decisions The caller's facts about how the server answered the message, such as a granted vote.
 */
export const deriveStateFacts = (
  transition: ObservedTransition,
  decisions: readonly ServerFact[],
): ServerFact[] => [
  ...termFacts(transition),
  ...roleFacts(transition),
  ...decisions,
  ...logFacts(transition),
  ...commitFacts(transition),
]

/**
 * Uses the built-in Raft as a reference implementation: passes it `message`, on a copy of `state`. Returns the facts
 * that it reports, or none if it rejects the state. These facts include the reason for a decision, which a change of
 * state does not show.
 */
export function listReferenceFacts(state: Server, message: ServerMessage): RaftFact[] {
  const facts: RaftFact[] = []
  const context: RaftContext = {
    now: 0 as Micros,
    settings: BASIC_RAFT_SETTINGS,
    procedures: CORRECT_PROCEDURES,
    out: { send: () => {}, persist: () => {}, fact: (fact) => facts.push(fact) },
    electionTimeout: () => BASIC_RAFT_SETTINGS.electionTimeoutMin,
  }
  try {
    handleInput(copyServer(state), { kind: 'Message', message }, context)
  } catch (error) {
    // A faulty program can reach states that the built-in Raft rejects.
    if (error instanceof InvariantViolationError || error instanceof AssertionFailedError) return []
    throw error
  }
  return facts
}

/** Facts about adopting a higher term (Raft §5.1). */
function termFacts({
  before: { role, term: oldTerm },
  after: { term },
  received,
  server,
}: ObservedTransition): RaftFact[] {
  if (role === null || oldTerm === null || term === null || term <= oldTerm) return []
  if (received?.term !== term) return []
  const { from, kind: message } = received
  return [{ kind: 'TermAdopted', rule: '§5.1', server, oldTerm, term, role, from, message }]
}

/** Facts about elections and role changes (Raft §5.2). */
function roleFacts({
  before,
  after,
  isTimeout,
  server,
  findLeader,
  countVotes,
}: ObservedTransition): RaftFact[] {
  const { role, term } = after
  if (term === null) return []
  const hasHigherTerm = before.term !== null && term > before.term
  const hasNewRoleOrTerm = before.role !== null && (role !== before.role || hasHigherTerm)
  // A timeout can start a campaign without changing either: a pre-candidate tries again in the same role and term.
  if (!hasNewRoleOrTerm && !isTimeout) return []
  const isRepeatedCampaign = before.role === role
  // `waited` is how long the election timer ran, which cannot be seen from outside.
  const campaign = { server, term, isRepeat: isRepeatedCampaign, waited: null }
  if (role === 'candidate') return [{ ...campaign, kind: 'BecameCandidate', rule: '§5.2', why: 'TimedOut' }]
  if (role === 'pre-candidate')
    return [
      { ...campaign, kind: 'PreVoteStarted', rule: 'Thesis §9.6', term: toTerm(term + 1), forced: false },
    ]
  if (role === 'leader' && hasNewRoleOrTerm)
    return [{ kind: 'BecameLeader', rule: '§5.2', server, term, ...countVotes() }]
  const leader = findLeader()
  const hasLostElection = before.role === 'candidate' && role === 'follower' && term === before.term
  if (!hasLostElection || leader === null || leader === server) return []
  return [{ kind: 'YieldedToLeader', rule: '§5.2', server, leader, term }]
}

/** Facts about log changes (Raft §5.3). */
function logFacts(transition: ObservedTransition): RaftFact[] {
  const { before, after, received, server, findLeader } = transition
  const oldLog = before.log
  const newLog = after.log
  if (oldLog === null || newLog === null || oldLog === newLog) return []
  if (newLog.lastCompactedIndex !== oldLog.lastCompactedIndex)
    return snapshotFacts(transition, oldLog, newLog)
  const lastKept = findLastCommonIndex(oldLog, newLog)
  const first = logIndex(lastKept + 1)
  const last = logIndex(newLog.length)
  const hasNewEntries = first <= last

  if (after.role === 'leader') {
    const newEntries = newLog.buffer.slice(
      lastKept - newLog.lastCompactedIndex,
      last - newLog.lastCompactedIndex,
    )
    return newEntries.map(({ index, term, command }) => {
      // A `Recorded` command comes with its text. Any other entry is reported without one.
      const text = command.kind === 'Recorded' ? command.text : ''
      return { kind: 'EntryAdded', rule: '§5.3', server, index, term, text }
    })
  }

  const leader = received?.kind === 'AppendEntries' ? received.from : findLeader()
  if (leader === null || leader === server) return []
  const facts: RaftFact[] = []
  if (lastKept < oldLog.length)
    facts.push({
      kind: 'EntriesErased',
      rule: '§5.3',
      server,
      leader,
      first,
      last: logIndex(oldLog.length),
      // The terms of the follower's erased entry and of the leader's entry that replaces it.
      ownTerm: termAt(oldLog, first),
      leaderTerm: hasNewEntries ? termAt(newLog, first) : null,
      removed: sampleEntriesFrom(oldLog, first),
    })
  if (hasNewEntries) facts.push({ kind: 'EntriesAppended', rule: '§5.3', server, leader, first, last })
  return facts
}

/** Facts about installing a snapshot (Raft §7). */
function snapshotFacts({ received, server }: ObservedTransition, oldLog: Log, newLog: Log): RaftFact[] {
  const { lastCompactedIndex: lastIncludedIndex, lastCompactedTerm: lastIncludedTerm } = newLog
  if (received?.kind !== 'InstallSnapshot' || newLog.lastCompactedIndex < oldLog.lastCompactedIndex) return []
  const entriesAfterSnapshot = newLog.length - newLog.lastCompactedIndex
  // If the snapshot reaches beyond the old log, the log's last index rises, and no entry counts as dropped.
  const entriesDroppedFromEnd = Math.max(0, oldLog.length - newLog.length)
  const counts = { kept: entriesAfterSnapshot, dropped: entriesDroppedFromEnd }
  const leader = received.from
  return [
    { kind: 'SnapshotInstalled', rule: '§7', server, leader, lastIncludedIndex, lastIncludedTerm, ...counts },
  ]
}

/** Facts about an advance of commitIndex (Raft §5.3, §5.4.2). */
function commitFacts({ before, after, server, findLeader, listHolders }: ObservedTransition): RaftFact[] {
  const { commit: last, log, term, role } = after
  if (before.commit === null || last === null || log === null || term === null || role === null) return []
  if (last <= before.commit || last > log.length) return []
  const first = logIndex(before.commit + 1)
  if (role !== 'leader') {
    const leader = findLeader()
    if (leader === null || leader === server) return []
    return [{ kind: 'CommitLearned', rule: '§5.3', server, leader, first, last }]
  }
  const olderTermCount = countEntriesBeforeTerm(log, first, last, term)
  return [
    {
      kind: 'Committed',
      rule: '§5.4.2',
      server,
      first,
      last,
      storedOn: listHolders(log, last),
      oldTermEntryCount: olderTermCount,
    },
  ]
}

/** Counts the entries from `first` to `last` that are from terms before `term`. Compacted entries do not count. */
function countEntriesBeforeTerm(log: Log, first: LogIndex, last: LogIndex, term: Term): number {
  let count = 0
  for (let index = Math.max(first, log.lastCompactedIndex + 1); index <= last; index++)
    if (termAt(log, logIndex(index)) < term) count++
  return count
}

/** Returns the last index of the common prefix of two logs with the same base, relying on Log Matching. */
function findLastCommonIndex(oldLog: Log, newLog: Log): number {
  let index = logIndex(Math.min(oldLog.length, newLog.length))
  // An entry whose term was not observed has term 0, which is no evidence of a conflict.
  const conflicts = (oldTerm: Term, newTerm: Term) => oldTerm !== newTerm && oldTerm > 0 && newTerm > 0
  while (index > oldLog.lastCompactedIndex && conflicts(termAt(oldLog, index), termAt(newLog, index))) index--
  return index
}
