import {
  deriveStateFacts,
  listReferenceFacts,
  type ObservedTransition,
} from '#analysis/queries/state-facts.ts'
import { type LogIndex, logIndex, type ServerId, term as toTerm } from '#core/base/ids.ts'
import type { ServerFact } from '#core/bugs/bugs.ts'
import { type Log, termAt } from '#core/raft/model/log.ts'
import { emptyPersistentState, initialConfiguration, startServer } from '#core/raft/model/server.ts'
import type { Fact } from '#core/simulation/model/facts.ts'
import { NO_PEER, type TraceEvent, type TraceServerState } from '../events/event.ts'
import { outcomeOf } from '../history/logs.ts'
import { toPeerMessage } from './peer-message.ts'
import { nodeIndexToServerId, type TraceReplay } from './replay.ts'

/** A trace event, with its replay, its index in that replay, and the ID under which its server is drawn. */
interface ReplayedEvent extends TraceEvent {
  readonly replay: TraceReplay
  readonly eventIndex: number
  readonly server: ServerId
}

/**
 * Derives simulator facts, such as BecameLeader, from the trace event at index `eventIndex`, so that a trace gets
 * captions as a simulation does. A fact is omitted if it would state a value that the trace does not show.
 */
export function deriveReplayFacts(replay: TraceReplay, eventIndex: number): readonly Fact[] {
  const event = replay.timeline.events[eventIndex]
  if (event === undefined) return []
  const server = nodeIndexToServerId(event.node)
  const { before, after, kind, isStart } = event
  if (kind === 'crash' || isStart) {
    if (after.log === null) return []
    const lastIndex = logIndex(after.log.length)
    // A trace does not show what had yet to reach the disk at a crash, so `unwritten` is `null`.
    if (kind === 'crash') return [{ kind: 'ServerCrashed', server, lastIndex, unwritten: null }]
    const isFirstStart = replay.previousEvent(eventIndex) === undefined
    return isFirstStart ? [] : [{ kind: 'ServerRestarted', server, lastIndex }]
  }
  const context = { ...event, replay, eventIndex, server }
  if (before === after) return replyFacts(context)
  const facts = deriveStateFacts(observe(context), [...lostQuorumFacts(context), ...replyFacts(context)])
  return facts.map((fact) => markRepeatedCommit(fact, context))
}

/** Describes an event in the form that `deriveStateFacts` needs to turn a change of state into facts. */
function observe(event: ReplayedEvent): ObservedTransition {
  const { server, before, after, kind, replay, eventIndex } = event
  const eventCountAfter = eventIndex + 1
  return {
    server,
    before,
    after,
    isTimeout: kind === 'timeout',
    received: findDeposingMessage(event) ?? findReceivedMessage(event),
    findLeader: () => replay.leaderAt(eventIndex),
    countVotes: () => ({
      voters: replay.votersOf(eventIndex),
      servers: replay.configurationOf(after, eventIndex).length,
    }),
    listHolders: (log, index) => replay.holdersOf(log, index, eventCountAfter),
  }
}

function findReceivedMessage({ kind, message, peer }: TraceEvent): ObservedTransition['received'] {
  if (kind !== 'recv' || message === null || peer === NO_PEER) return null
  const rpcKind = message.kind === 'Other' ? message.standsFor : message.kind
  return rpcKind === undefined ? null : { kind: rpcKind, term: message.term, from: nodeIndexToServerId(peer) }
}

/**
 * Returns the message whose term ends a leadership or a campaign at this event, if it was logged before its effect, as
 * by etcd and CCF.
 */
function findDeposingMessage({ before, after, replay, eventIndex }: ReplayedEvent) {
  const isDeposed = before.role !== 'follower' && after.role === 'follower' && after.term !== before.term
  const previous = isDeposed ? replay.previousEvent(eventIndex) : undefined
  const received = previous?.isLoggedBeforeHandling ? findReceivedMessage(previous) : null
  return received?.term === after.term ? received : null
}

/** Returns a fact if a leader steps down here because it has lost its quorum. */
function lostQuorumFacts({ server, before, after, replay, eventIndex }: ReplayedEvent): ServerFact[] {
  if (before.role !== 'leader' || after.role !== 'follower' || after.term === null) return []
  if (!replay.previousEvent(eventIndex)?.hasLostQuorum) return []
  return [
    {
      kind: 'SteppedDown',
      rule: 'Thesis §6.2',
      server,
      term: after.term,
      why: { kind: 'NoQuorum', heard: null },
    },
  ]
}

/**
 * A caption explains a granted vote by the two voting rules: one vote per term, and an up-to-date log. It leaves out a
 * rule if the fact names the bug that breaks it. Naming both bugs thus gives a caption that offers no reason.
 */
const BUGS_THAT_HIDE_VOTE_REASONS = ['voteTwice', 'voteWithoutComparing'] as const

/** Returns the facts about a reply that the event sends: a refusal, a granted vote or an accepted heartbeat. */
function replyFacts(event: ReplayedEvent): ServerFact[] {
  // A reply is either the message of a `send` line, or is attached to the `recv` line of its request.
  const reply = event.kind === 'send' ? event.message : event.reply
  if (reply === null || event.peer === NO_PEER) return []
  const isAccepted = outcomeOf(reply)
  if (isAccepted === null) return []
  if (!isAccepted) return referenceFacts(event, ['VoteRefused', 'PreVoteRefused', 'AppendRefused'])
  return reply.kind === 'RequestVoteReply' ? grantedVoteFacts(event) : acceptedHeartbeatFacts(event)
}

function grantedVoteFacts(event: ReplayedEvent): ServerFact[] {
  const explained = referenceFacts(event, ['VoteGranted'])
  if (explained.length > 0) return explained

  // The built-in Raft would refuse this vote, or the trace shows too little to tell. Report it without a reason.
  const { server, peer, after, message } = event
  const term = after.term ?? message?.term ?? null
  if (term === null) return []
  const vote = { server, candidate: nodeIndexToServerId(peer), term: toTerm(term), isRepeat: false }
  return [{ ...vote, kind: 'VoteGranted', rule: '§5.2', bugs: BUGS_THAT_HIDE_VOTE_REASONS }]
}

/** Returns a fact if the request that the event accepts is a heartbeat with a known prevLogIndex. */
function acceptedHeartbeatFacts({ server, peer, message: request }: ReplayedEvent): ServerFact[] {
  if (request?.kind !== 'AppendEntries' || request.prev === null) return []
  const isHeartbeat = request.entries?.length === 0
  if (!isHeartbeat) return []
  const leader = nodeIndexToServerId(peer)
  return [{ kind: 'HeartbeatAccepted', rule: '§5.2', server, leader, upTo: logIndex(request.prev.index) }]
}

/**
 * Returns the facts of the given kinds that the built-in Raft emits for the same request in the same state.
 * They supply the reason for a decision, which traces do not record.
 */
function referenceFacts(event: ReplayedEvent, kinds: readonly Fact['kind'][]): ServerFact[] {
  const { replay, server, peer, message: request } = event
  const before = findStateOnArrival(event)
  const { term: currentTerm, log } = before
  if (event.kind !== 'recv' || request === null || currentTerm === null || log === null) return []
  const hasUnknownField = Object.values(request).includes(null)
  // `last` is the last entry of a candidate's log or of a snapshot. A vote of `null` is unknown, rather than empty.
  const hasLastEntry = 'last' in request
  const isVoteUnknown = before.vote === null
  if (hasUnknownField || (hasLastEntry && isVoteUnknown)) return []
  const answeredRequest = null // Only a reply has one.
  const sender = nodeIndexToServerId(peer)
  const message = toPeerMessage(request, answeredRequest, sender, server, replay.recording.logs)
  if (message === null) return []
  const initialState = startServer(server, initialConfiguration(replay.ids), emptyPersistentState())
  const commitIndex = before.commit ?? log.lastCompactedIndex
  const state = {
    ...initialState,
    currentTerm,
    log,
    commitIndex,
    // Otherwise, the built-in Raft would try to apply entries that are compacted or that the trace does not show.
    lastApplied: commitIndex,
    votedFor: replay.votedFor(before),
  }
  return listReferenceFacts(state, message).filter(({ kind }) => kinds.includes(kind))
}

/**
 * Returns the state in which a request found its server. A line may be the first to show a value that its RequestVote
 * cannot have changed: the log, and also the term and the vote for the purpose of a refusal.
 */
function findStateOnArrival({ before, after, message, reply }: ReplayedEvent): TraceServerState {
  if (message?.kind !== 'RequestVote') return before
  const { log } = after
  if (outcomeOf(reply) !== false) return { ...before, log }
  return { ...before, log, term: before.term ?? after.term, vote: before.vote ?? after.vote }
}

/** If some of a Committed fact's entries were already committed, sets `committedBefore` to the last one's index. */
function markRepeatedCommit(fact: ServerFact, { after: { log }, replay, eventIndex }: ReplayedEvent): Fact {
  if (fact.kind !== 'Committed' || log === null) return fact
  const { first, last } = fact
  const furthestState = replay.findHighestCommit(eventIndex)
  if (furthestState === undefined || furthestState.log === null) return fact
  const lastRepeatedIndex = logIndex(Math.min(last, furthestState.commit ?? 0))
  // A faulty program may have committed a different entry at that index.
  const isRepeated = lastRepeatedIndex >= first && haveSameEntry(furthestState.log, log, lastRepeatedIndex)
  return isRepeated ? { ...fact, committedBefore: lastRepeatedIndex } : fact
}

/** Whether two logs have an entry of the same term at `index`. A compacted entry counts as the same. */
const haveSameEntry = (a: Log, b: Log, index: LogIndex): boolean =>
  index <= Math.min(a.length, b.length) &&
  (index < Math.max(a.lastCompactedIndex, b.lastCompactedIndex) || termAt(a, index) === termAt(b, index))
