// Other people's programs report no facts. These are worked out from how a server's state changed.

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
  readonly commit: LogIndex | null
  readonly log: Log | null
}

/** One step of a server, as seen from outside. */
export interface ObservedStep {
  readonly server: ServerId
  readonly before: ObservedState
  readonly after: ObservedState
  readonly isTimeout: boolean
  readonly received: {
    readonly kind: MessageKind
    readonly term: number | null
    readonly from: ServerId
  } | null
  readonly findLeader: () => ServerId | null
  /** Returns who has voted for the server, and how many could have. */
  readonly countVotes: () => { readonly voters: readonly ServerId[]; readonly servers: number }
  /** Returns the servers that store the entry of `log` at `index`. */
  readonly listHolders: (log: Log, index: LogIndex) => readonly ServerId[]
}

/**
 * Returns the facts of a step, in the order in which the built-in Raft would report them. A fact is omitted if it would
 * state an unknown value.
 * @param decisions Facts about the message, which come before those about the log.
 */
export const deriveStateFacts = (step: ObservedStep, decisions: readonly ServerFact[]): ServerFact[] => [
  ...termFacts(step),
  ...roleFacts(step),
  ...decisions,
  ...logFacts(step),
  ...commitFacts(step),
]

/** Returns what the built-in Raft reports for a message in a state, which it leaves unchanged. This supplies reasons. */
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
  before: { role, term: was },
  after: { term },
  received,
  server,
}: ObservedStep): RaftFact[] {
  if (role === null || was === null || term === null || term <= was) return []
  if (received?.term !== term) return []
  const { from, kind: message } = received
  return [{ kind: 'TermAdopted', rule: '§5.1', server, was, term, role, from, message }]
}

/** Facts about elections and role changes (Raft §5.2). */
function roleFacts({ before, after, isTimeout, server, findLeader, countVotes }: ObservedStep): RaftFact[] {
  const { role, term } = after
  if (term === null) return []
  const isNew = before.role !== null && (role !== before.role || term > (before.term ?? term))
  if (!isNew && !isTimeout) return []
  const asks = { server, term, again: before.role === role, waited: null }
  if (role === 'candidate') return [{ ...asks, kind: 'BecameCandidate', rule: '§5.2', why: 'TimedOut' }]
  if (role === 'pre-candidate')
    return [{ ...asks, kind: 'PreVoteStarted', rule: 'Thesis §9.6', term: toTerm(term + 1), forced: false }]
  if (role === 'leader' && isNew)
    return [{ kind: 'BecameLeader', rule: '§5.2', server, term, ...countVotes() }]
  const leader = findLeader()
  if (before.role !== 'candidate' || role !== 'follower' || term !== before.term) return []
  return leader === null || leader === server
    ? []
    : [{ kind: 'YieldedToLeader', rule: '§5.2', server, leader, term }]
}

/** Facts about log changes (Raft §5.3). */
function logFacts(context: ObservedStep): RaftFact[] {
  const { before, after, received, server, findLeader } = context
  const [old, log] = [before.log, after.log]
  if (old === null || log === null || old === log) return []
  if (log.base !== old.base) return snapshotFacts(context, old, log)
  const kept = lastInCommon(old, log)
  const [first, last] = [logIndex(kept + 1), logIndex(log.length)]
  if (after.role === 'leader')
    return log.buffer.slice(kept - log.base, last - log.base).map(({ index, term, command }) => {
      const text = command.kind === 'Recorded' ? command.text : ''
      return { kind: 'EntryAdded', rule: '§5.3', server, index, term, text }
    })
  const leader = received?.kind === 'AppendEntries' ? received.from : findLeader()
  if (leader === null || leader === server) return []
  const facts: RaftFact[] = []
  if (kept < old.length) {
    const terms = { mine: termAt(old, first), theirs: first > last ? null : termAt(log, first) }
    facts.push({
      kind: 'EntriesErased',
      rule: '§5.3',
      server,
      leader,
      first,
      last: logIndex(old.length),
      ...terms,
      removed: sampleEntriesFrom(old, first),
    })
  }
  if (first <= last) facts.push({ kind: 'EntriesAppended', rule: '§5.3', server, leader, first, last })
  return facts
}

/** Facts about installing a snapshot (Raft §7). */
function snapshotFacts({ received, server }: ObservedStep, old: Log, log: Log): RaftFact[] {
  const { base: lastIncludedIndex, baseTerm: lastIncludedTerm } = log
  if (received?.kind !== 'InstallSnapshot' || log.base < old.base) return []
  const counts = { kept: log.length - log.base, dropped: Math.max(0, old.length - log.length) }
  const leader = received.from
  return [
    { kind: 'SnapshotInstalled', rule: '§7', server, leader, lastIncludedIndex, lastIncludedTerm, ...counts },
  ]
}

/** Facts about an advance of commitIndex (Raft §5.3, §5.4.2). */
function commitFacts({ before, after, server, findLeader, listHolders }: ObservedStep): RaftFact[] {
  const { commit: last, log, term, role } = after
  if (before.commit === null || last === null || log === null || term === null || role === null) return []
  if (last <= before.commit || last > log.length) return []
  const first = logIndex(before.commit + 1)
  if (role !== 'leader') {
    const leader = findLeader()
    if (leader === null || leader === server) return []
    return [{ kind: 'CommitLearned', rule: '§5.3', server, leader, first, last }]
  }
  let earlier = 0
  for (let index = Math.max(first, log.base + 1); index <= last; index++)
    if (termAt(log, logIndex(index)) < term) earlier++
  return [
    { kind: 'Committed', rule: '§5.4.2', server, first, last, storedOn: listHolders(log, last), earlier },
  ]
}

/** Returns the last index of the common prefix of two logs with the same base, relying on Log Matching. */
function lastInCommon(a: Log, b: Log): number {
  let index = logIndex(Math.min(a.length, b.length))
  // Term 0 is unknown, so it is no evidence of a conflict.
  const conflicts = (x: number, y: number) => x !== y && x > 0 && y > 0
  while (index > a.base && conflicts(termAt(a, index), termAt(b, index))) index--
  return index
}
