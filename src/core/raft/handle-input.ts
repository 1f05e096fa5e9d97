import { unreachable } from '../base/assert.ts'
import { type LogIndex, logIndex, NEVER, type ServerId, type Term } from '../base/ids.ts'
import { flushCommandBatch } from './clients/batching.ts'
import { abandonMembershipChange, continueMembershipChange } from './clients/change-members.ts'
import { onClientRequest } from './clients/clients.ts'
import { answerFollowerReads, onReadIndex, onReadIndexReply } from './clients/follower-reads.ts'
import { answerPendingReads, invalidateLease } from './clients/reads.ts'
import { checkQuorum, scheduleQuorumCheck } from './election/check-quorum.ts'
import { onOwnVoteWritten, onRequestVoteReply } from './election/election.ts'
import { onElectionTimeout } from './election/election-timeout.ts'
import { onStart } from './election/election-timer.ts'
import { onPreVote, onPreVoteReply } from './election/pre-vote.ts'
import { onRequestVote } from './election/request-vote.ts'
import { continueLeadershipTransfer, startLeadershipTransfer } from './election/transfer.ts'
import type { RaftContext } from './model/effects.ts'
import type { PeerMessage, ServerMessage } from './model/messages.ts'
import { findPeer, queueAppendEntries, type Server } from './model/server.ts'
import type { RaftSettings } from './model/settings.ts'
import { onAppendEntries } from './replication/append-entries.ts'
import { onAppendEntriesReply } from './replication/append-replies.ts'
import { advanceCommitIndex } from './replication/commit.ts'
import { compactLog } from './replication/compaction.ts'
import { onInstallSnapshot } from './replication/install-snapshot.ts'
import { forceConfiguration } from './replication/membership.ts'
import { stopPipelining } from './replication/pipeline.ts'
import { sendQueuedAppendEntries } from './replication/send-entries.ts'
import { onInstallSnapshotReply } from './replication/send-snapshot.ts'

/** An input to `handleInput`: a message, a timer, a finished disk write or a user action. */
export type ServerInput =
  /** The server starts for the first time. */
  | { readonly kind: 'Started' }
  /** The server restarts from its persistent state. */
  | { readonly kind: 'Restarted' }
  | { readonly kind: 'Message'; readonly message: ServerMessage }
  /** At least one of the server's timers is due. */
  | { readonly kind: 'Tick' }
  /** A disk write has finished. */
  | ({ readonly kind: 'Written' } & CompletedDiskWrite)
  /** The user forces the election timer to expire now. */
  | { readonly kind: 'ElectionTimeout' }
  /** The user makes a leader send its heartbeats now. */
  | { readonly kind: 'Heartbeat' }
  /** The user makes the server resend its unanswered RPC to `peer` now. */
  | { readonly kind: 'Retry'; readonly peer: ServerId }
  /** The user requests a leadership transfer (Thesis §3.10). */
  | { readonly kind: 'Transfer'; readonly to: ServerId }
  /** An operator makes `voters` the whole configuration, in an entry with the given term. */
  | { readonly kind: 'ForceConfiguration'; readonly voters: readonly ServerId[]; readonly term: Term }
  /** The Raft settings have changed. `was` holds the previous values. */
  | { readonly kind: 'SettingsChanged'; readonly was: RaftSettings }

/**
 * Makes a server handle one input. Mutates `server`, and uses `context.out` to send messages, write to disk and emit
 * facts.
 * @throws InvariantViolationError if the server detects a state that correct Raft rules out.
 */
export function handleInput(server: Server, input: ServerInput, context: RaftContext): void {
  dispatchInput(server, input, context)
  doFollowUpWork(server, context)
}

/**
 * Does the work that may be due after any input: commits and applies entries, answers clients and sends
 * queued messages.
 */
function doFollowUpWork(server: Server, context: RaftContext): void {
  do {
    if (server.role === 'leader' && server.commitIndex < server.log.length)
      advanceCommitIndex(server, context)
    context.procedures.applyCommitted(server, context)
    // Repeat if a membership change appends an entry, because the leader may be able to commit it alone.
  } while (server.role === 'leader' && continueMembershipChange(server, context))
  if (server.followerReads.length > 0) answerFollowerReads(server, context)
  if (server.role !== 'leader') return
  continueLeadershipTransfer(server, context)
  answerPendingReads(server, context)
  sendQueuedAppendEntries(server, context)
}

function dispatchInput(server: Server, input: ServerInput, context: RaftContext): void {
  switch (input.kind) {
    case 'Started':
      return onStart(server, context)
    case 'Restarted':
      return context.procedures.onRestart(server, context)
    case 'Message':
      return onMessage(server, input.message, context)
    case 'Tick':
      return onTick(server, context)
    case 'Written':
      return onWriteDone(server, input, context)
    case 'ElectionTimeout':
      return onElectionTimeout(server, /* isForced */ true, context)
    case 'Heartbeat':
      if (server.role === 'leader') queueAppendEntries(server.peers, 'Heartbeat')
      return
    case 'Retry': {
      const peer = findPeer(server, input.peer)
      if (peer !== undefined && server.role !== 'follower') context.procedures.retry(server, peer, context)
      return
    }
    case 'Transfer':
      return startLeadershipTransfer(server, input.to, context)
    case 'ForceConfiguration':
      return forceConfiguration(server, input.voters, input.term, context)
    case 'SettingsChanged':
      return onSettingsChanged(server, input.was, context)
    default:
      unreachable(input)
  }
}

function onMessage(server: Server, message: ServerMessage, context: RaftContext): void {
  const { procedures } = context
  if (message.kind === 'ClientRequest') return onClientRequest(server, message, context)

  // Two extensions keep a request's term from being adopted: PreVote only proposes it (Thesis §9.6), and a server
  // that has a leader may disregard candidates (Thesis §4.2.3).
  if (message.kind === 'PreVote') return onPreVote(server, message, context)
  if (message.kind === 'RequestVote' && procedures.shouldDisregardVoteRequest(server, message, context))
    return procedures.refuseVote(server, message, 'HearsLeader', context)

  procedures.adoptHigherTerm(server, message, context)
  dispatchPeerMessage(server, message, context)
}

function dispatchPeerMessage(
  server: Server,
  message: Exclude<PeerMessage, { kind: 'PreVote' }>,
  context: RaftContext,
): void {
  switch (message.kind) {
    case 'RequestVote':
      return onRequestVote(server, message, context)
    case 'RequestVoteReply':
      return onRequestVoteReply(server, message, context)
    case 'AppendEntries':
      return onAppendEntries(server, message, context)
    case 'AppendEntriesReply':
      return onAppendEntriesReply(server, message, context)
    case 'InstallSnapshot':
      return onInstallSnapshot(server, message, context)
    case 'InstallSnapshotReply':
      return onInstallSnapshotReply(server, message, context)
    // Extensions
    case 'PreVoteReply':
      return onPreVoteReply(server, message, context)
    case 'TimeoutNow':
      return context.procedures.onTimeoutNow(server, message, context)
    case 'ReadIndex':
      return onReadIndex(server, message, context)
    case 'ReadIndexReply':
      return onReadIndexReply(server, message, context)
    default:
      return unreachable(message)
  }
}

/**
 * Fires the timers that are due. After taking a snapshot or handling an election timeout, it returns at once. Any other
 * timer that is still due then fires in the next `Tick`.
 */
function onTick(server: Server, context: RaftContext): void {
  const { now, procedures } = context
  if (server.compactDue <= now) return compactLog(server, context)
  if (server.electionDue <= now) return onElectionTimeout(server, /* isForced */ false, context)
  if (server.role === 'leader') fireExtensionTimers(server, context)
  // Check the role again, because the quorum check may have made the leader step down.
  if (server.role === 'leader') procedures.queueDueHeartbeats(server, context)
  if (server.role === 'follower') return
  // Resend unanswered RPCs. A peer with a `sendReason` already has an AppendEntries queued, so it needs no retry.
  for (const peer of server.peers)
    if (peer.retryDue <= now && peer.sendReason === null) procedures.retry(server, peer, context)
}

/** Fires a leader's timers beyond Figure 2. The quorum check comes first because it may make the leader step down. */
function fireExtensionTimers(server: Server, context: RaftContext): void {
  const { now } = context
  if (server.quorumDue <= now) checkQuorum(server, context)
  else if (server.quorumDue === NEVER) scheduleQuorumCheck(server, context) // CheckQuorum may have been turned on
  if (server.batchDue <= now) flushCommandBatch(server, context)
  if (server.transfer !== null && server.transfer.due <= now)
    context.procedures.abandonLeadershipTransfer(server, context)
  if (server.change !== null && server.change.due <= now) abandonMembershipChange(server, context)
}

/** What a finished disk write stored. */
export interface CompletedDiskWrite {
  readonly term: Term
  /** The index of the last log entry. */
  readonly upTo: LogIndex
  /** The server's `logVersion` when the write began. A different one now means that the log was truncated since. */
  readonly logVersion: number
}

/**
 * Records a finished disk write. A server counts its own vote and entries only once they are durable
 * (Thesis §10.2.1).
 */
function onWriteDone(
  server: Server,
  { term, upTo, logVersion }: CompletedDiskWrite,
  context: RaftContext,
): void {
  context.rules?.report('server.persist', /* tookEffect */ true, { term, lastIndex: upTo, isSynced: true })
  if (term > server.durableTerm) {
    server.durableTerm = term
    onOwnVoteWritten(server, context)
  }
  // If the log was truncated after the write began, the written entries may no longer be the current ones.
  if (logVersion !== server.logVersion || upTo <= server.durableIndex) return
  server.durableIndex = logIndex(upTo)
  context.out.fact({ kind: 'WriteDone', server: server.id, rule: 'Thesis §10.2.1', upTo })
}

/** Adapts the server's read lease, batching and pipelining to new settings. */
function onSettingsChanged(server: Server, previous: RaftSettings, context: RaftContext): void {
  const { reads, electionTimeoutMin, pipeline, batchDelay } = context.settings
  if (reads === 'lease' && (previous.reads !== reads || previous.electionTimeoutMin !== electionTimeoutMin))
    invalidateLease(server, context)
  // Without batching, the commands collected so far go out now.
  if (batchDelay === 0 && server.batchDue !== NEVER) server.batchDue = context.now
  if (pipeline === 0 && previous.pipeline !== 0)
    for (const peer of server.peers) stopPipelining(server, peer, context)
}
