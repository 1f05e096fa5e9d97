// The messages on the simulated network: the RPCs of Figures 2 and 13, those of the extensions, and clients'
// requests. An RPC is two separate messages, a request and a reply. Fields that the paper defines keep its names.

import {
  type ClientId,
  type LogIndex,
  logIndex,
  type NodeId,
  type ServerId,
  type Term,
} from '../../base/ids.ts'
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
  /** Set during a leadership transfer, so that servers vote even though they have an active leader (Thesis §4.2.3). */
  readonly transfer: boolean
}

/** The response to RequestVote. `term` is the voter's current term. */
export interface RequestVoteReply extends PeerEnvelope {
  readonly kind: 'RequestVoteReply'
  readonly voteGranted: boolean
  /** The term of the RequestVote being answered, which identifies the election. */
  readonly requestTerm: Term
}

/** A request that asks whether the receiver would grant a vote in the proposed `term` (Thesis §9.6). */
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

/** A leader's request to replicate log entries, or a heartbeat if it has none (Figure 2, "AppendEntries RPC"). */
export interface AppendEntries extends PeerEnvelope {
  readonly kind: 'AppendEntries'
  readonly leaderId: ServerId
  readonly prevLogIndex: LogIndex
  readonly prevLogTerm: Term
  readonly entries: readonly LogEntry[]
  readonly leaderCommit: LogIndex
  /** The request's sequence number, which the reply echoes. Starts at 1 in each term. */
  readonly rpcId: number
}

/** Figure 2's "index of last new entry": the last index that a request covers. For a heartbeat, it is prevLogIndex. */
export const indexOfLastNewEntry = ({ prevLogIndex, entries }: AppendEntries): LogIndex =>
  logIndex(prevLogIndex + entries.length)

/** The response to AppendEntries. It echoes parts of the request so that the leader can detect stale replies. */
export interface AppendEntriesReply extends PeerEnvelope {
  readonly kind: 'AppendEntriesReply'
  readonly success: boolean
  /** The sequence number of the AppendEntries being answered. */
  readonly rpcId: number
  readonly requestTerm: Term
  /** The request's prevLogIndex. */
  readonly prevLogIndex: LogIndex
  /** The last log index that the request covered. On success, both logs match up to this index. */
  readonly lastNewEntryIndex: LogIndex
  /** A hint for lowering nextIndex if the consistency check failed (§5.3), otherwise `null`. */
  readonly conflict: LogConflictHint | null
}

/** Tells the leader where a consistency check failed, so that it can back up a whole term at a time (end of §5.3). */
export interface LogConflictHint {
  /** The term of the conflicting entry; `null` if the log is too short to have one. */
  readonly conflictTerm: Term | null
  /** The follower's first index with `conflictTerm`, or its last index + 1 if its log is too short. */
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
  /** The whole snapshot, carried instead of real chunk data. The receiver installs it only after the last chunk. */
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

/** The message with which a leader tells its chosen successor to start an election at once (Thesis §3.10). */
export interface TimeoutNow extends PeerEnvelope {
  readonly kind: 'TimeoutNow'
}

/**
 * A follower's request for a readIndex: the index that it must apply before it answers a client's Get (Thesis §6.4).
 * `client` and `serial` identify the Get, so a matching reply was computed after that Get began, however long the
 * reply was delayed.
 */
export interface ReadIndex extends PeerEnvelope {
  readonly kind: 'ReadIndex'
  readonly client: ClientId
  readonly serial: number
  readonly key: string
}

/** The response to ReadIndex. `readIndex` is `null` if the sender cannot confirm that it is the leader. */
export interface ReadIndexReply extends PeerEnvelope {
  readonly kind: 'ReadIndexReply'
  readonly client: ClientId
  readonly serial: number
  readonly readIndex: LogIndex | null
}

/** A client's request to a server (§8). */
export interface ClientRequest extends Envelope {
  readonly kind: 'ClientRequest'
  readonly from: ClientId
  readonly to: ServerId
  /** The client's sequence number for this request. A retry has the same number. */
  readonly serial: number
  /** The ID of the client's session (Thesis §6.3), or `null` if it has none. */
  readonly session: LogIndex | null
  /** The serial number of the client's oldest unanswered request. */
  readonly firstOpen: number
  readonly command: ClientCommand
}

/** A server's response to a client. A `null` result tells the client to retry, at the leader if one is named. */
export interface ClientReply extends Envelope {
  readonly kind: 'ClientReply'
  readonly from: ServerId
  readonly to: ClientId
  readonly serial: number
  readonly result: CommandResult | null
  /** The log index that the server had applied or committed when it answered, or 0 if the reply has no result. */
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
  | ReadIndex
  | ReadIndexReply
/** Any message that a server can receive. */
export type ServerMessage = PeerMessage | ClientRequest
/** Any message on the simulated network, including client requests and replies. */
export type Message = ServerMessage | ClientReply
/** The name of a message type, such as `'AppendEntries'`. */
export type MessageKind = Message['kind']
