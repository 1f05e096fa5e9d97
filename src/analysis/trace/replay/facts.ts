import { AssertionFailedError } from '#core/base/assert.ts'
import { type LogIndex, logIndex, type Micros, type ServerId, term as toTerm } from '#core/base/ids.ts'
import { InvariantViolationError, type RaftContext } from '#core/raft/model/effects.ts'
import type { RaftFact } from '#core/raft/model/facts.ts'
import { type Log, sampleEntriesFrom, termAt } from '#core/raft/model/log.ts'
import {
  copyServer,
  emptyPersistentState,
  initialConfiguration,
  startServer,
} from '#core/raft/model/server.ts'
import { BASIC_RAFT_SETTINGS } from '#core/raft/model/settings.ts'
import { stepServer } from '#core/raft/step.ts'
import type { Fact } from '#core/simulation/facts.ts'
import type { TraceEvent } from '../event.ts'
import { toPeerMessage } from './peer-message.ts'
import { nodeIndexToServerId, type TraceReplay } from './replay.ts'

/** A trace event with its place in the replay. */
interface ReplayStep extends TraceEvent {
  readonly replay: TraceReplay
  readonly step: number
  readonly server: ServerId
}

/**
 * Derives simulator facts, such as BecameLeader, from the trace event at index `step`. A fact is omitted if
 * it would state a value that the trace does not show.
 */
export function deriveReplayFacts(replay: TraceReplay, step: number): readonly Fact[] {
  const event = replay.timeline.events[step]
  if (event === undefined) return []
  const server = nodeIndexToServerId(event.node)
  const { before, after, kind, starts } = event
  if (kind === 'crash' || starts) {
    if (after.log === null) return []
    const lastIndex = logIndex(after.log.length)
    if (kind === 'crash') return [{ kind: 'ServerCrashed', server, lastIndex, unwritten: null }]
    return replay.previousEvent(step) === undefined ? [] : [{ kind: 'ServerRestarted', server, lastIndex }]
  }
  const context = { ...event, replay, step, server }
  if (before === after) return replyFacts(context)
  return [termFacts, roleFacts, replyFacts, logFacts, commitFacts].flatMap((derive) => derive(context))
}

/** Facts about adopting a higher term (Raft §5.1). */
function termFacts({
  before: { role, term: was },
  after: { term },
  message,
  peer,
  kind,
  server,
}: ReplayStep): RaftFact[] {
  if (role === null || was === null || term === null || term <= was) return []
  if (kind !== 'recv' || message?.term !== term || peer < 0 || message.kind === 'Other') return []
  const from = nodeIndexToServerId(peer)
  return [{ kind: 'TermAdopted', rule: '§5.1', server, was, term, role, from, message: message.kind }]
}

/** Facts about elections and role changes (Raft §5.2). */
function roleFacts({ before, after, kind, server, replay, step }: ReplayStep): RaftFact[] {
  const { role, term } = after
  if (term === null) return []
  const isNew = before.role !== null && (role !== before.role || term > (before.term ?? term))
  if (!isNew && kind !== 'timeout') return []
  const asks = { server, term, again: before.role === role, waited: null }
  if (role === 'candidate') return [{ ...asks, kind: 'BecameCandidate', rule: '§5.2', why: 'TimedOut' }]
  if (role === 'pre-candidate')
    return [{ ...asks, kind: 'PreVoteStarted', rule: 'Thesis §9.6', term: toTerm(term + 1), forced: false }]
  if (role === 'leader' && isNew) {
    const servers = replay.configurationOf(after, step).length
    return [{ kind: 'BecameLeader', rule: '§5.2', server, term, voters: replay.votersOf(step), servers }]
  }
  const leader = replay.leaderAt(step)
  if (before.role !== 'candidate' || role !== 'follower' || term !== before.term) return []
  return leader === null || leader === server
    ? []
    : [{ kind: 'YieldedToLeader', rule: '§5.2', server, leader, term }]
}

/** Marking both vote rules as broken keeps the narration from giving a reason for the vote. */
const WITHOUT_REASON = ['voteTwice', 'voteWithoutComparing'] as const

/** Facts about granting, rejecting or accepting a request. */
function replyFacts(context: ReplayStep): RaftFact[] {
  const { peer, after, message, kind, server } = context
  const reply = kind === 'send' ? message : context.reply
  if (reply === null || peer < 0) return []
  const other = nodeIndexToServerId(peer)
  const isAccepted = 'granted' in reply ? reply.granted : 'success' in reply ? reply.success : null
  if (isAccepted === null) return []
  if (!isAccepted) return referenceFacts(context, ['VoteRefused', 'PreVoteRefused', 'AppendRefused'])
  if (reply.kind === 'RequestVoteReply') {
    const explained = referenceFacts(context, ['VoteGranted'])
    const term = after.term ?? message?.term ?? null
    if (explained.length > 0 || term === null) return explained
    const vote = { server, candidate: other, term: toTerm(term), again: false }
    return [{ ...vote, kind: 'VoteGranted', rule: '§5.2', broke: WITHOUT_REASON }]
  }
  if (message?.kind !== 'AppendEntries' || message.entries?.length !== 0 || message.prev === null) return []
  return [
    { kind: 'HeartbeatAccepted', rule: '§5.2', server, leader: other, upTo: logIndex(message.prev.index) },
  ]
}

/**
 * Returns the facts of the given kinds that the built-in Raft emits for the same request in the same state.
 * They supply the reason for a decision, which traces do not record.
 */
function referenceFacts(event: ReplayStep, kinds: readonly Fact['kind'][]): RaftFact[] {
  const { replay, server, before, peer, message: request } = event
  const { term: currentTerm, log } = before
  if (event.kind !== 'recv' || request === null || currentTerm === null || log === null) return []
  if (Object.values(request).includes(null) || ('last' in request && before.vote === null)) return []
  const message = toPeerMessage(request, null, nodeIndexToServerId(peer), server, replay.recording.logs)
  if (message === null) return []
  const blank = startServer(server, initialConfiguration(replay.ids), emptyPersistentState())
  const state = {
    ...blank,
    currentTerm,
    log,
    commitIndex: before.commit ?? log.base,
    votedFor: replay.votedFor(before),
  }
  const facts: RaftFact[] = []
  const context: RaftContext = {
    now: 0 as Micros,
    settings: BASIC_RAFT_SETTINGS,
    out: { send: () => {}, persist: () => {}, fact: (fact) => facts.push(fact) },
    electionTimeout: () => BASIC_RAFT_SETTINGS.electionTimeoutMin,
  }
  try {
    stepServer(copyServer(state), { kind: 'Message', message }, context)
  } catch (error) {
    // A faulty program can reach states that the built-in Raft rejects.
    if (error instanceof InvariantViolationError || error instanceof AssertionFailedError) return []
    throw error
  }
  return facts.filter(({ kind }) => kinds.includes(kind))
}

/** Facts about log changes (Raft §5.3). */
function logFacts(context: ReplayStep): RaftFact[] {
  const { before, after, message, peer, server, replay, step } = context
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
  const isFromPeer = context.kind === 'recv' && message?.kind === 'AppendEntries' && peer >= 0
  const leader = isFromPeer ? nodeIndexToServerId(peer) : replay.leaderAt(step)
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
function snapshotFacts({ message, peer, server }: ReplayStep, old: Log, log: Log): RaftFact[] {
  const { base: lastIncludedIndex, baseTerm: lastIncludedTerm } = log
  if (message?.kind !== 'InstallSnapshot' || peer < 0 || log.base < old.base) return []
  const counts = { kept: log.length - log.base, dropped: Math.max(0, old.length - log.length) }
  const leader = nodeIndexToServerId(peer)
  return [
    { kind: 'SnapshotInstalled', rule: '§7', server, leader, lastIncludedIndex, lastIncludedTerm, ...counts },
  ]
}

/** Facts about an advance of commitIndex (Raft §5.3, §5.4.2). */
function commitFacts({ before, after, server, replay, step }: ReplayStep): Fact[] {
  const { commit: last, log, term, role } = after
  if (before.commit === null || last === null || log === null || term === null || role === null) return []
  if (last <= before.commit || last > log.length) return []
  const first = logIndex(before.commit + 1)
  if (role !== 'leader') {
    const leader = replay.leaderAt(step)
    if (leader === null || leader === server) return []
    return [{ kind: 'CommitLearned', rule: '§5.3', server, leader, first, last }]
  }
  let earlier = 0
  for (let index = Math.max(first, log.base + 1); index <= last; index++)
    if (termAt(log, logIndex(index)) < term) earlier++
  const storedOn = replay.holdersOf(log, last, step + 1)
  const fact = { kind: 'Committed', rule: '§5.4.2', server, first, last, storedOn, earlier } as const
  const highest = replay.findHighestCommit(step)
  const committedBefore = logIndex(Math.min(last, highest?.commit ?? 0))
  // A faulty program may have committed a different entry at that index.
  const isRepeated =
    committedBefore >= first && highest?.log != null && haveSameEntry(highest.log, log, committedBefore)
  return [isRepeated ? { ...fact, committedBefore } : fact]
}

/** Whether two logs have an entry of the same term at `index`. A compacted entry counts as the same. */
const haveSameEntry = (a: Log, b: Log, index: LogIndex): boolean =>
  index <= Math.min(a.length, b.length) &&
  (index < Math.max(a.base, b.base) || termAt(a, index) === termAt(b, index))

/** Returns the last index of the common prefix of two logs with the same base, relying on Log Matching. */
function lastInCommon(a: Log, b: Log): number {
  let index = logIndex(Math.min(a.length, b.length))
  // Term 0 is unknown, so it is no evidence of a conflict.
  const conflicts = (x: number, y: number) => x !== y && x > 0 && y > 0
  while (index > a.base && conflicts(termAt(a, index), termAt(b, index))) index--
  return index
}
