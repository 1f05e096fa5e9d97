// Lets the page narrate a replayed trace as it does a simulation. The simulator emits facts, which are structured
// records such as BecameLeader or VoteRefused, and captions are written from them. A trace has no facts, so they are
// derived here from each event: one line of the trace, with the server's state before and after it.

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
import { NO_PEER, type TraceEvent } from '../events/event.ts'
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
 * Derives simulator facts, such as BecameLeader, from the trace event at index `eventIndex`. A fact is omitted if
 * it would state a value that the trace does not show.
 */
export function deriveReplayFacts(replay: TraceReplay, eventIndex: number): readonly Fact[] {
  const event = replay.timeline.events[eventIndex]
  if (event === undefined) return []
  const server = nodeIndexToServerId(event.node)
  const { before, after, kind, starts } = event
  if (kind === 'crash' || starts) {
    if (after.log === null) return []
    const lastIndex = logIndex(after.log.length)
    if (kind === 'crash') return [{ kind: 'ServerCrashed', server, lastIndex, unwritten: null }]
    const isFirstStart = replay.previousEvent(eventIndex) === undefined
    return isFirstStart ? [] : [{ kind: 'ServerRestarted', server, lastIndex }]
  }
  const context = { ...event, replay, eventIndex, server }
  if (before === after) return replyFacts(context)
  const facts = deriveStateFacts(observe(context), replyFacts(context))
  return facts.map((fact) => markRepeatedCommit(fact, context))
}

/** Describes an event in the form that `deriveStateFacts` needs to turn a change of state into facts. */
function observe({
  server,
  before,
  after,
  kind,
  message,
  peer,
  replay,
  eventIndex,
}: ReplayedEvent): ObservedTransition {
  const isReceived = kind === 'recv' && message !== null && message.kind !== 'Other' && peer !== NO_PEER
  return {
    server,
    before,
    after,
    isTimeout: kind === 'timeout',
    received: isReceived ? { kind: message.kind, term: message.term, from: nodeIndexToServerId(peer) } : null,
    findLeader: () => replay.leaderAt(eventIndex),
    countVotes: () => ({
      voters: replay.votersOf(eventIndex),
      servers: replay.configurationOf(after, eventIndex).length,
    }),
    listHolders: (log, index) => replay.holdersOf(log, index, eventIndex + 1),
  }
}

/**
 * The rules to mark as broken in a vote that the built-in Raft would refuse, or that the trace shows too little to
 * explain. A caption cites only unbroken rules as reasons for a vote, so marking both keeps it from inventing a reason.
 */
const WITHOUT_REASON = ['voteTwice', 'voteWithoutComparing'] as const

/** Returns the facts about a reply that the event sends: a refusal, a granted vote or an accepted heartbeat. */
function replyFacts(context: ReplayedEvent): ServerFact[] {
  const { peer, after, message, kind, server } = context
  const reply = kind === 'send' ? message : context.reply
  if (reply === null || peer === NO_PEER) return []
  const requester = nodeIndexToServerId(peer)
  const isAccepted = outcomeOf(reply)
  if (isAccepted === null) return []
  if (!isAccepted) return referenceFacts(context, ['VoteRefused', 'PreVoteRefused', 'AppendRefused'])
  if (reply.kind === 'RequestVoteReply') {
    const explained = referenceFacts(context, ['VoteGranted'])
    const term = after.term ?? message?.term ?? null
    if (explained.length > 0 || term === null) return explained
    const vote = { server, candidate: requester, term: toTerm(term), again: false }
    return [{ ...vote, kind: 'VoteGranted', rule: '§5.2', broke: WITHOUT_REASON }]
  }
  if (message?.kind !== 'AppendEntries' || message.entries?.length !== 0 || message.prev === null) return []
  return [
    {
      kind: 'HeartbeatAccepted',
      rule: '§5.2',
      server,
      leader: requester,
      upTo: logIndex(message.prev.index),
    },
  ]
}

/**
 * Returns the facts of the given kinds that the built-in Raft emits for the same request in the same state.
 * They supply the reason for a decision, which traces do not record.
 */
function referenceFacts(event: ReplayedEvent, kinds: readonly Fact['kind'][]): ServerFact[] {
  const { replay, server, before, peer, message: request } = event
  const { term: currentTerm, log } = before
  if (event.kind !== 'recv' || request === null || currentTerm === null || log === null) return []
  const hasUnknownField = Object.values(request).includes(null)
  const needsUnknownVote = 'last' in request && before.vote === null
  if (hasUnknownField || needsUnknownVote) return []
  const message = toPeerMessage(request, null, nodeIndexToServerId(peer), server, replay.recording.logs)
  if (message === null) return []
  const initialState = startServer(server, initialConfiguration(replay.ids), emptyPersistentState())
  const state = {
    ...initialState,
    currentTerm,
    log,
    commitIndex: before.commit ?? log.base,
    votedFor: replay.votedFor(before),
  }
  return listReferenceFacts(state, message).filter(({ kind }) => kinds.includes(kind))
}

/** Adds `committedBefore` to a Committed fact if some server had committed any of its entries before. */
function markRepeatedCommit(fact: ServerFact, { after: { log }, replay, eventIndex }: ReplayedEvent): Fact {
  if (fact.kind !== 'Committed' || log === null) return fact
  const { first, last } = fact
  const highest = replay.findHighestCommit(eventIndex)
  const committedBefore = logIndex(Math.min(last, highest?.commit ?? 0))
  // A faulty program may have committed a different entry at that index.
  const isRepeated =
    committedBefore >= first && highest?.log != null && haveSameEntry(highest.log, log, committedBefore)
  return isRepeated ? { ...fact, committedBefore } : fact
}

/** Whether two logs have an entry of the same term at `index`. A compacted entry counts as the same. */
const haveSameEntry = (a: Log, b: Log, index: LogIndex): boolean =>
  index <= Math.min(a.length, b.length) &&
  (index < Math.max(a.base, b.base) || termAt(a, index) === termAt(b, index))
