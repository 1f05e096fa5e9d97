import type { ClientId, LogIndex, NodeId, ServerId, Term } from '../../base/ids.ts'
import type { ClientCommand, CommandResult } from './commands.ts'
import type { LogEntry } from './log.ts'
import type { Snapshot } from './state-machine.ts'

/** Fields common to all messages. */
interface Envelope {
  readonly from: NodeId
  readonly to: NodeId
  /** The leader of the current term, if the sender knows it. */
  readonly leader: ServerId | null
}

/** Fields common to all messages between servers (Figure 2). */
interface PeerEnvelope extends Envelope {
  readonly from: ServerId
  readonly to: ServerId
  readonly term: Term
}

/** A candidate's request for a vote (Figure 2, "RequestVote RPC"). */
export interface RequestVote extends PeerEnvelope {
  readonly kind: 'RequestVote'
  readonly candidateId: ServerId
  readonly lastLogIndex: LogIndex
  readonly lastLogTerm: Term
  /**
   * Set during a leadership transfer, so that servers vote even though they have an active leader
   * (Thesis §4.2.3).
   */
  readonly transfer: boolean
}

/** The response to RequestVote. `term` is the voter's current term. */
export interface RequestVoteReply extends PeerEnvelope {
  readonly kind: 'RequestVoteReply'
  readonly voteGranted: boolean
  /** The term of the request, and so the election that the vote is for. */
  readonly requestTerm: Term
}

/** Thesis §9.6: asks whether the receiver would grant a RequestVote. `term` is the term of that election. */
export interface PreVote extends PeerEnvelope {
  readonly kind: 'PreVote'
  readonly candidateId: ServerId
  readonly lastLogIndex: LogIndex
  readonly lastLogTerm: Term
}

/** The response to PreVote. `term` is the voter's current term, and `requestTerm` the proposed one. */
export interface PreVoteReply extends PeerEnvelope {
  readonly kind: 'PreVoteReply'
  readonly voteGranted: boolean
  readonly requestTerm: Term
}

/**
 * A leader's request to replicate log entries, or a heartbeat if it has none (Figure 2, "AppendEntries RPC").
 */
export interface AppendEntries extends PeerEnvelope {
  readonly kind: 'AppendEntries'
  readonly leaderId: ServerId
  readonly prevLogIndex: LogIndex
  readonly prevLogTerm: Term
  readonly entries: readonly LogEntry[]
  readonly leaderCommit: LogIndex
  /** Pairs the reply with its request. Starts at 1 in each term. */
  readonly rpcId: number
}

/**
 * The response to AppendEntries. It echoes parts of the request so that the leader can detect stale replies.
 */
export interface AppendEntriesReply extends PeerEnvelope {
  readonly kind: 'AppendEntriesReply'
  readonly success: boolean
  /** The request's rpcId. */
  readonly rpcId: number
  readonly requestTerm: Term
  /** The request's prevLogIndex. */
  readonly prevLogIndex: LogIndex
  /** If the request was accepted, the logs agree up to here: its prevLogIndex + its number of entries. */
  readonly lastVouchedIndex: LogIndex
  /** If the consistency check failed (§5.3): where the leader should try next. */
  readonly conflict: LogConflictHint | null
}

/**
 * Tells the leader where a consistency check failed, so that it can back up a whole term at a time (end of
 * §5.3).
 */
export interface LogConflictHint {
  /** The term of the conflicting entry; `null` if the log is too short to have one. */
  readonly conflictTerm: Term | null
  /** The first entry of that term in the follower's log; if the log is too short, its last index + 1. */
  readonly conflictIndex: LogIndex
}

/** One chunk of a leader's snapshot, sent to a lagging follower (Figure 13, "InstallSnapshot RPC"). */
export interface InstallSnapshot extends PeerEnvelope {
  readonly kind: 'InstallSnapshot'
  readonly leaderId: ServerId
  readonly lastIncludedIndex: LogIndex
  readonly lastIncludedTerm: Term
  /** Where this chunk starts in the snapshot, in bytes. */
  readonly offset: number
  /** The size of this chunk in bytes. */
  readonly bytes: number
  readonly done: boolean
  /** Stands in for the chunk's data. The receiver uses it only after all chunks have arrived. */
  readonly snapshot: Snapshot
  readonly rpcId: number
}

/** The response to InstallSnapshot, which reports the progress of the transfer. */
export interface InstallSnapshotReply extends PeerEnvelope {
  readonly kind: 'InstallSnapshotReply'
  readonly lastIncludedIndex: LogIndex
  /** The number of contiguous bytes received from the start of the snapshot. */
  readonly received: number
  /** Whether the follower has the whole snapshot or has already committed everything in it. */
  readonly done: boolean
  readonly rpcId: number
  readonly requestTerm: Term
}

/** Thesis §3.10: the leader tells a server that has its whole log to start an election at once. */
export interface TimeoutNow extends PeerEnvelope {
  readonly kind: 'TimeoutNow'
}

/** A client's request to a server (§8). */
export interface ClientRequest extends Envelope {
  readonly kind: 'ClientRequest'
  readonly from: ClientId
  readonly to: ServerId
  readonly serial: number
  readonly session: LogIndex | null
  readonly firstOpen: number
  readonly command: ClientCommand
}

/**
 * A server's response to a client. If `result` is `null`, the client should retry, with `leader` if that is
 * set.
 */
export interface ClientReply extends Envelope {
  readonly kind: 'ClientReply'
  readonly from: ServerId
  readonly to: ClientId
  readonly serial: number
  readonly result: CommandResult | null
  /** The last log index reflected in the result, or 0 if there is no result. */
  readonly upTo: LogIndex
}

/** Any message between two servers. */
export type PeerMessage =
  | RequestVote
  | RequestVoteReply
  | PreVote
  | PreVoteReply
  | AppendEntries
  | AppendEntriesReply
  | InstallSnapshot
  | InstallSnapshotReply
  | TimeoutNow
/** Any message that a server can receive. */
export type ServerMessage = PeerMessage | ClientRequest
/** Any message on the simulated network, including client requests and replies. */
export type Message = ServerMessage | ClientReply
/** The name of a message type, such as `'AppendEntries'`. */
export type MessageKind = Message['kind']
