import { type LogIndex, logIndex, type ServerId, term } from '../../../core/base/ids.ts'
import type { RaftFact } from '../../../core/raft/model/facts.ts'
import { type Log, termAt } from '../../../core/raft/model/log.ts'
import { emptyPersistentState, initialConfiguration, startServer } from '../../../core/raft/model/server.ts'
import type { Fact } from '../../../core/simulation/facts.ts'
import { nodeIndexToServerId } from '../checks/recorded-cluster.ts'
import { stepReferenceRaft } from '../checks/reference-raft.ts'
import type { TraceEvent, TraceServerState } from '../event.ts'
import type { TraceMessage } from '../parsed-line.ts'
import { toPeerMessage } from './peer-message.ts'
import type { TraceReplay } from './replay.ts'

/**
 * Derives simulator facts, such as BecameLeader, from the trace event at index `step`. Traces do not record
 * the reasons for decisions, so those come from the built-in Raft if it decides the same way.
 */
export function deriveReplayFacts(replay: TraceReplay, step: number): readonly Fact[] {
  const event = replay.timeline.events[step]
  if (event === undefined) return NONE
  const server = nodeIndexToServerId(event.node)
  const { before, after, kind, starts } = event
  if (kind === 'crash')
    return [{ kind: 'ServerCrashed', server, lastIndex: logIndex(after.log.length), unwritten: null }]
  if (starts) {
    const isFirst = replay.lastOf(event.node, step).isOver === false
    return isFirst ? NONE : [{ kind: 'ServerRestarted', server, lastIndex: logIndex(after.log.length) }]
  }
  const told = new Telling(replay, step, event)
  const answer = kind === 'recv' ? event.reply : kind === 'send' ? event.message : null
  if (before === after && answer === null) return NONE
  return [...told.ofTerm(), ...told.ofRole(), ...told.ofAnswer(answer), ...told.ofLog(), ...told.ofCommit()]
}

const NONE: readonly Fact[] = []

class Telling {
  private readonly replay: TraceReplay
  private readonly step: number
  private readonly event: TraceEvent
  private readonly server: ServerId

  constructor(replay: TraceReplay, step: number, event: TraceEvent) {
    this.replay = replay
    this.step = step
    this.event = event
    this.server = nodeIndexToServerId(event.node)
  }

  /** Facts about adopting a higher term (Raft §5.1). */
  ofTerm(): readonly RaftFact[] {
    const { before, after, message, peer, kind } = this.event
    if (after.term <= before.term || kind !== 'recv' || message === null || message.term !== after.term)
      return []
    if (peer < 0 || message.kind === 'Other') return []
    const from = nodeIndexToServerId(peer)
    const { role, term: was } = before
    const { term } = after
    return [
      {
        kind: 'TermAdopted',
        rule: '§5.1',
        server: this.server,
        was,
        term,
        role,
        from,
        message: message.kind,
      },
    ]
  }

  /** Facts about elections and role changes (Raft §5.2). */
  ofRole(): readonly RaftFact[] {
    const { before, after, kind } = this.event
    const { role, term } = after
    const { server } = this
    const isNew = role !== before.role || term > before.term
    if (!isNew && kind !== 'timeout') return []
    const asks = { server, term, again: before.role === role, waited: null }
    if (role === 'candidate') return [{ ...asks, kind: 'BecameCandidate', rule: '§5.2', why: 'TimedOut' }]
    if (role === 'pre-candidate')
      return [{ ...asks, kind: 'PreVoteStarted', rule: 'D 9.6', term: nextTerm(after), forced: false }]
    if (role !== 'leader' || !isNew) return this.yields()
    const voters = this.replay.votersOf(this.step)
    const servers = this.replay.ids.length
    return [{ kind: 'BecameLeader', rule: '§5.2', server, term, voters, servers }]
  }

  private yields(): readonly RaftFact[] {
    const { before, after } = this.event
    const leader = this.replay.leaderOf(after.term)
    if (before.role !== 'candidate' || after.role !== 'follower' || after.term > before.term) return []
    if (leader === null || leader === this.server) return []
    return [{ kind: 'YieldedToLeader', rule: '§5.2', server: this.server, leader, term: after.term }]
  }

  /** Facts about granting, rejecting or accepting a request. */
  ofAnswer(answer: TraceMessage | null): readonly RaftFact[] {
    const { server } = this
    const { peer, after, message, kind } = this.event
    if (answer === null || peer < 0) return []
    const other = nodeIndexToServerId(peer)
    const request = kind === 'recv' ? message : null
    if (answer.kind === 'RequestVoteReply' && answer.granted) {
      const asTheCore = this.toldByTheCore(request, GRANTS)
      if (asTheCore.length > 0) return asTheCore
      const vote = { kind: 'VoteGranted', candidate: other, term: after.term, again: false } as const
      return [{ ...vote, server, rule: '§5.2', broke: WITHOUT_REASON }]
    }
    if (isRefusal(answer)) return this.toldByTheCore(request, REFUSALS)
    const isHeartbeat = request?.kind === 'AppendEntries' && request.entries.length === 0
    if (!isHeartbeat) return []
    const upTo = logIndex(request.prev?.index ?? 0)
    return [{ kind: 'HeartbeatAccepted', rule: '§5.2', server, leader: other, upTo }]
  }

  /**
   * Returns the built-in Raft's facts of the given kinds for the request, or none if it decides differently.
   */
  private toldByTheCore(request: TraceMessage | null, kinds: ReadonlySet<Fact['kind']>): readonly RaftFact[] {
    const { replay, server } = this
    const { before, peer } = this.event
    const { logs } = replay.recording
    const message =
      request === null ? null : toPeerMessage(request, null, nodeIndexToServerId(peer), server, logs)
    if (message === null) return []
    const { term: currentTerm, log, commit: commitIndex } = before
    const blank = startServer(server, initialConfiguration(replay.ids), emptyPersistentState())
    const state = { ...blank, currentTerm, log, commitIndex, votedFor: replay.votedFor(before) }
    const reaction = stepReferenceRaft(state, { kind: 'Message', message })
    return (reaction?.facts ?? []).filter(({ kind }) => kinds.has(kind))
  }

  /** Facts about log changes and snapshots (Raft §5.3, §7). */
  ofLog(): readonly RaftFact[] {
    const { before, after, message, peer } = this.event
    const { server, replay } = this
    if (before.log === after.log) return []
    const kept = lastInCommon(before.log, after.log)
    const [first, last] = [logIndex(kept + 1), logIndex(after.log.length)]
    if (after.log.base > before.log.base) return this.ofSnapshot()
    if (after.role === 'leader') return this.added(first, last)
    const leader = message?.kind === 'AppendEntries' ? nodeIndexToServerId(peer) : replay.leaderOf(after.term)
    if (leader === null || leader === server) return []
    const facts: RaftFact[] = []
    if (kept < before.log.length) {
      const mine = termAt(before.log, first)
      const theirs = first > last ? null : termAt(after.log, first)
      const erased = { first, last: logIndex(before.log.length), mine, theirs }
      facts.push({ kind: 'EntriesErased', rule: '§5.3', server, leader, ...erased })
    }
    if (first <= last) facts.push({ kind: 'EntriesAppended', rule: '§5.3', server, leader, first, last })
    return facts
  }

  private added(first: LogIndex, last: LogIndex): readonly RaftFact[] {
    const { log } = this.event.after
    const facts: RaftFact[] = []
    for (let index = first; index <= last; index++) {
      const entry = log.buffer[index - 1 - log.base]
      const text = entry?.command.kind === 'Recorded' ? entry.command.text : ''
      const { server } = this
      facts.push({ kind: 'EntryAdded', rule: '§5.3', server, index, term: termAt(log, index), text })
    }
    return facts
  }

  private ofSnapshot(): readonly RaftFact[] {
    const { after, before, message, peer } = this.event
    const { server } = this
    const { base: lastIncludedIndex, baseTerm: lastIncludedTerm } = after.log
    if (message?.kind !== 'InstallSnapshot') return []
    const kept = after.log.length - lastIncludedIndex
    const dropped = Math.max(0, before.log.length - lastIncludedIndex - kept)
    const leader = nodeIndexToServerId(peer)
    const loaded = { server, leader, lastIncludedIndex, lastIncludedTerm, kept, dropped }
    return [{ kind: 'SnapshotInstalled', rule: '§7', ...loaded }]
  }

  /** Facts about an advance of commitIndex (Raft §5.3, §5.4.2). */
  ofCommit(): readonly RaftFact[] {
    const { before, after } = this.event
    const { server, replay, step } = this
    if (after.commit <= before.commit || after.commit > after.log.length) return []
    const [first, last] = [logIndex(before.commit + 1), after.commit]
    if (after.role !== 'leader') {
      const leader = replay.leaderOf(after.term)
      if (leader === null || leader === server) return []
      return [{ kind: 'CommitLearned', rule: '§5.3', server, leader, first, last }]
    }
    let earlier = 0
    for (let index = first; index <= last; index++)
      if (index > after.log.base && termAt(after.log, index) < after.term) earlier++
    const storedOn = replay.holdersOf(after.log, last, step + 1)
    return [{ kind: 'Committed', rule: '§5.4.2', server, first, last, storedOn, earlier }]
  }
}

const GRANTS: ReadonlySet<Fact['kind']> = new Set(['VoteGranted'])
/** Marking both vote rules as broken keeps the narration from giving a reason for the vote. */
const WITHOUT_REASON = ['voteTwice', 'voteWithoutComparing'] as const
const REFUSALS: ReadonlySet<Fact['kind']> = new Set(['VoteRefused', 'PreVoteRefused', 'AppendRefused'])

const isRefusal = (answer: TraceMessage): boolean =>
  ('granted' in answer && !answer.granted) || ('success' in answer && !answer.success)

const nextTerm = ({ term: now }: TraceServerState) => term(now + 1)

/** Returns the last index of two logs' common prefix, relying on Log Matching. */
function lastInCommon(a: Log, b: Log): number {
  let index = Math.min(a.length, b.length)
  while (index > Math.max(a.base, b.base) && a.buffer[index - 1 - a.base] !== b.buffer[index - 1 - b.base])
    index--
  return index
}
