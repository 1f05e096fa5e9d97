import type { ClientId, LogIndex, NodeId, ServerId, Term } from '../base/ids.ts'
import type { ClientCommand, CommandResult } from './commands.ts'
import type { LogEntry } from './log.ts'
import type { Snapshot } from './snapshot.ts'

/** What every message carries. */
interface Envelope {
  readonly from: NodeId
  readonly to: NodeId
  /** The leader of the current term, if the sender knows it. */
  readonly leader: ServerId | null
}

/** What every message between servers carries (Figure 2). */
interface PeerEnvelope extends Envelope {
  readonly from: ServerId
  readonly to: ServerId
  readonly term: Term
}

/** Figure 2, "RequestVote RPC". */
export interface RequestVote extends PeerEnvelope {
  readonly kind: 'RequestVote'
  readonly candidateId: ServerId
  readonly lastLogIndex: LogIndex
  readonly lastLogTerm: Term
  /** The leader itself asked for this election, so voters need not protect it (D 4.2.3). */
  readonly transfer: boolean
}

export interface RequestVoteReply extends PeerEnvelope {
  readonly kind: 'RequestVoteReply'
  readonly voteGranted: boolean
  /** The term of the request, and so the election that the vote is for. */
  readonly requestTerm: Term
}

/** D 9.6: asks whether the receiver would grant a RequestVote. `term` is the term of that election. */
export interface PreVote extends PeerEnvelope {
  readonly kind: 'PreVote'
  readonly candidateId: ServerId
  readonly lastLogIndex: LogIndex
  readonly lastLogTerm: Term
}

export interface PreVoteReply extends PeerEnvelope {
  readonly kind: 'PreVoteReply'
  readonly voteGranted: boolean
  readonly requestTerm: Term
}

/** Figure 2, "AppendEntries RPC". Without entries it is a heartbeat. */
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

/** §5.3, last paragraphs: lets the leader skip a whole term at a time. */
export interface LogConflictHint {
  /** The term of the conflicting entry; `null` if the log is too short to have one. */
  readonly conflictTerm: Term | null
  /** The first entry of that term in the follower's log; if the log is too short, its last index + 1. */
  readonly conflictIndex: LogIndex
}

/** Figure 13, "InstallSnapshot RPC". */
export interface InstallSnapshot extends PeerEnvelope {
  readonly kind: 'InstallSnapshot'
  readonly leaderId: ServerId
  readonly lastIncludedIndex: LogIndex
  readonly lastIncludedTerm: Term
  /** Where this chunk starts in the snapshot, in bytes. */
  readonly offset: number
  /** The size of this chunk. */
  readonly bytes: number
  readonly done: boolean
  /** In place of the bytes. The receiver uses it only once it has all chunks. */
  readonly snapshot: Snapshot
  readonly rpcId: number
}

export interface InstallSnapshotReply extends PeerEnvelope {
  readonly kind: 'InstallSnapshotReply'
  readonly lastIncludedIndex: LogIndex
  /** How many bytes of the snapshot the server has, counted from the first. */
  readonly received: number
  /** It has the whole snapshot, or has committed everything in it. */
  readonly done: boolean
  readonly rpcId: number
  readonly requestTerm: Term
}

/** D 3.10: the leader tells a server that has its whole log to start an election at once. */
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

/** The answer: a result, or the leader that the client should ask. */
export interface ClientReply extends Envelope {
  readonly kind: 'ClientReply'
  readonly from: ServerId
  readonly to: ClientId
  readonly serial: number
  readonly result: CommandResult | null
  /** The result includes all entries up to here; 0 without a result. */
  readonly upTo: LogIndex
}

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
/** Everything a server can receive. */
export type ServerMessage = PeerMessage | ClientRequest
export type Message = ServerMessage | ClientReply
export type MessageKind = Message['kind']
