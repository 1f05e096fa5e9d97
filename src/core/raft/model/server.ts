// The state of one Raft server (Figure 2, "State"), and the functions that create, query and copy it. A timer is a
// field that ends in `Due` and holds a deadline, or `NEVER` while the timer is off.

import { assert } from '../../base/assert.ts'
import {
  type ClientId,
  type LogIndex,
  logIndex,
  type Micros,
  NEVER,
  type ServerId,
  type Term,
  term,
} from '../../base/ids.ts'
import type { RequestId } from './commands.ts'
import {
  type Configuration,
  type ConfigurationWithLogIndex,
  createConfiguration,
  isVoter,
  listMembers,
  listVoters,
} from './configuration.ts'
import { copyLog, emptyLog, type Log, lastIndex } from './log.ts'
import type { ReplicationFact } from './replication-facts.ts'
import type { ClientSessions, KeyValueStore } from './state-machine.ts'
import { listStoredConfigurations, type Snapshot } from './state-machine.ts'

/**
 * A server's Raft role (§5.1). A `pre-candidate` is running a PreVote round and has not raised its term yet
 * (Thesis §9.6).
 */
export type Role = 'follower' | 'pre-candidate' | 'candidate' | 'leader'

/** The state that survives a crash: Figure 2's "Persistent state on all servers", plus the latest snapshot (§7). */
export interface PersistentState {
  currentTerm: Term
  votedFor: ServerId | null
  log: Log
  snapshot: Snapshot | null
}

/** The complete state of one Raft server (Figure 2), as plain data. All times refer to its local clock. */
export interface Server extends PersistentState {
  readonly id: ServerId
  role: Role
  /** The leader of currentTerm, if this server knows it. */
  leaderId: ServerId | null
  commitIndex: LogIndex
  lastApplied: LogIndex
  store: KeyValueStore
  sessions: ClientSessions
  /** Known configurations, oldest first. The last one is in effect, committed or not (§6). */
  configurations: readonly ConfigurationWithLogIndex[]
  /** The other voters and any learners, sorted by ID. */
  peers: RaftPeerState[]

  /** When the election timer fires. `NEVER` for a leader, and for a server that may not start elections. */
  electionDue: Micros
  /** When the election timer was last set. */
  electionSetAt: Micros
  /** When the server last heard from a leader, or `LONG_AGO`. With lease reads, starting up counts as hearing one. */
  heardAt: Micros
  /** Whether the current election was triggered by a leadership transfer (Thesis §3.10). */
  byTransfer: boolean
  /**
   * Whether a candidate has voted for itself, which only a deliberate bug prevents. The votes of the other servers
   * are in `peers`. Unused in other roles.
   */
  hasOwnVote: boolean

  /** The last log index on disk. A leader counts its own copy only up to this index (Thesis §10.2.1). */
  durableIndex: LogIndex
  /** The latest term written to disk. A candidate's vote for itself counts only once its term is on disk. */
  durableTerm: Term
  /** Incremented on each log truncation, to detect disk writes that started before it. */
  logVersion: number
  /** When to take the next snapshot (§7), or `NEVER`. */
  compactDue: Micros
  /** The snapshot being received from the leader, and the number of bytes received so far. */
  incomingSnapshot: {
    readonly leader: ServerId
    readonly snapshot: Snapshot
    readonly received: number
  } | null
  /** The reads that this server accepted as a follower and has not answered yet (Thesis §6.4). */
  followerReads: readonly PendingFollowerRead[]
  /**
   * Whether the operator has set this server up as a learner, which its log may not show yet. Like a command-line
   * flag, it survives restarts.
   */
  wasAddedAsLearner: boolean

  // Leaders only.
  /** The ID of the last RPC sent in this term. */
  lastRpcId: number
  /**
   * The last log index for which the leader reported that it cannot yet commit an entry from an earlier term
   * (§5.4.2). Prevents repeating that report.
   */
  lastReportedHeldIndex: LogIndex
  /** When the leader next checks that a majority is still responding (Thesis §6.2). */
  quorumDue: Micros
  /** Whether a leadership transfer has disabled lease reads for the rest of the term (Thesis §6.4.1). */
  isLeaseDisabled: boolean
  /** When the leader will send the commands that it is batching, or `NEVER`. */
  batchDue: Micros
  /** The index of the first entry in that batch. */
  firstBatchIndex: LogIndex
  /** The leadership transfer in progress (Thesis §3.10). `told` is set once TimeoutNow has been sent. */
  transfer: { readonly to: ServerId; readonly due: Micros; readonly told: boolean } | null
  /** The membership change that is waiting for new servers to catch up (Thesis §4.2.1). */
  change: PendingMembershipChange | null
  /** Unanswered reads, oldest first (Thesis §6.4). */
  reads: readonly PendingRead[]
}

/** What a leader or a candidate knows about another server. */
export interface RaftPeerState {
  readonly id: ServerId
  /** The index of the next log entry that the leader will send to this peer. */
  nextIndex: LogIndex
  /** The highest log index that the leader knows to be replicated on this peer. */
  matchIndex: LogIndex
  /** The peer's response to this server's current request for a vote or pre-vote. */
  vote: 'awaited' | 'granted' | 'refused'
  /** Why an AppendEntries to this peer is queued, or `null` if none is. `handleInput` sends it before returning. */
  sendReason: AppendEntriesReason | null
  /** The ID of the latest unanswered RPC that carried entries or a snapshot chunk, or 0 if there is none. */
  unackedRpcId: number
  /** When the next heartbeat to this peer is due. */
  heartbeatDue: Micros
  /** When to repeat the unanswered RPC. */
  retryDue: Micros
  /**
   * How the leader updates this peer. In `probe` mode, nextIndex moves only when a reply arrives, as in Figure 2.
   * `replicate` pipelines entries (Thesis §10.2.2), and `snapshot` sends a snapshot.
   */
  mode: 'probe' | 'replicate' | 'snapshot'
  /** Unanswered RPCs, oldest first. Tracked only for pipelining and lease reads. */
  inFlight: readonly InFlightRpc[]
  /** When the peer last replied in the current term. Until it does, when the leader began to replicate to it. */
  heardAt: Micros
  /** The highest RPC ID that the peer has answered in this term, or 0 if it has answered none. */
  ackedRpc: number
  /** When the latest RPC that the peer has answered was sent, or -1 if unknown. Read leases start from it. */
  ackedSentAt: Micros
  /** The snapshot being sent to this peer and the number of bytes acknowledged, or `null` if there is none. */
  sending: { readonly snapshot: Snapshot; readonly offset: number } | null
}

/** Why a leader has queued an AppendEntries for a follower. */
export type AppendEntriesReason = 'Heartbeat' | (ReplicationFact & { kind: 'EntriesSent' })['why']

/** An AppendEntries or InstallSnapshot that a follower has not answered. */
export interface InFlightRpc {
  readonly rpcId: number
  readonly sentAt: Micros
  /** The index of the last entry in the request, or 0 for an empty heartbeat or a snapshot chunk. */
  readonly last: LogIndex
}

/** A membership change whose new servers are still catching up as non-voting learners (Thesis §4.2.1). */
export interface PendingMembershipChange {
  readonly request: RequestId
  /** How the voters will be changed: the `membership` setting at the time of the request. */
  readonly method: 'single' | 'joint' | 'jump'
  /** The voters after the membership change. */
  readonly target: readonly ServerId[]
  /** The joining servers. */
  readonly learners: readonly ServerId[]
  /** The permanent learners that the change also removes. Absent if there are none. */
  readonly removedLearners?: readonly ServerId[]
  /** The current round of catching up, counted from 1. */
  readonly round: number
  /** The log index that the joining servers must reach to finish this round of catching up. */
  readonly upTo: LogIndex
  /** When the current round began. */
  readonly startedAt: Micros
  /** The deadline at which the leader abandons the membership change. */
  readonly due: Micros
}

/** A Get that bypasses the log and is waiting for the leader to confirm its leadership (Thesis §6.4). */
export interface PendingRead {
  readonly client: ClientId
  readonly serial: number
  readonly key: string
  /** The readIndex: commitIndex when the read started. `null` until the leader has committed an entry in its term. */
  readonly index: LogIndex | null
  /** The ID of the last RPC sent before the read started. Only replies to later RPCs confirm leadership. */
  readonly afterRpcId: number
  /** The follower that asked for the readIndex and will answer the client. Absent if the leader answers. */
  readonly follower?: ServerId
}

/** A Get that a follower will answer once it has a readIndex and has applied that entry (Thesis §6.4). */
export interface PendingFollowerRead {
  readonly client: ClientId
  readonly serial: number
  readonly key: string
  /** The leader that was asked for the readIndex. */
  readonly leader: ServerId
  /** The readIndex, or `null` until the leader has replied. */
  readonly index: LogIndex | null
}

/** Creates the persistent state of a new server: term 0, no vote and an empty log. */
export const emptyPersistentState = (): PersistentState => ({
  currentTerm: term(0),
  votedFor: null,
  log: emptyLog(),
  snapshot: null,
})

/** Creates the configuration that a new cluster starts with, at log index 0. */
export const initialConfiguration = (voters: readonly ServerId[]): ConfigurationWithLogIndex => ({
  index: logIndex(0),
  configuration: createConfiguration(voters),
})

/**
 * Creates a follower from its persistent state, as on startup or after a crash. It uses the `initial`
 * configuration if the disk has none. No timers run until it receives a `Started` or `Restarted` input.
 */
export function startServer(id: ServerId, initial: ConfigurationWithLogIndex, disk: PersistentState): Server {
  const { currentTerm, votedFor, snapshot } = disk
  const log = copyLog(disk.log)
  const server: Server = {
    id,
    currentTerm,
    votedFor,
    log,
    snapshot,
    role: 'follower',
    leaderId: null,
    commitIndex: logIndex(0),
    lastApplied: logIndex(0),
    store: new Map(),
    sessions: new Map(),
    configurations: listStoredConfigurations(initial, disk),
    peers: [],
    electionDue: NEVER,
    electionSetAt: 0 as Micros,
    heardAt: LONG_AGO,
    byTransfer: false,
    hasOwnVote: true,
    durableIndex: lastIndex(log),
    durableTerm: currentTerm,
    logVersion: 0,
    compactDue: NEVER,
    incomingSnapshot: null,
    followerReads: NO_READS,
    wasAddedAsLearner: false,
    lastRpcId: 0,
    lastReportedHeldIndex: logIndex(0),
    quorumDue: NEVER,
    isLeaseDisabled: false,
    batchDue: NEVER,
    firstBatchIndex: logIndex(0),
    transfer: null,
    change: null,
    reads: NO_READS,
  }
  if (snapshot !== null) loadSnapshot(server, snapshot)
  resetPeers(server)
  return server
}

/** The `heardAt` of a server that has never heard from a leader. */
export const LONG_AGO = -1e12 as Micros
const NO_READS: readonly never[] = []

/** Restores the state machine from a snapshot and sets commitIndex and lastApplied to its last index. */
export function loadSnapshot(server: Server, snapshot: Snapshot): void {
  server.store = new Map(snapshot.store)
  server.sessions = new Map(snapshot.sessions)
  server.lastApplied = snapshot.lastIncludedIndex
  server.commitIndex = snapshot.lastIncludedIndex
}

/** Returns what this server knows about another server, or `undefined` if that is not one of its peers. */
export function findPeer(server: Server, id: ServerId): RaftPeerState | undefined {
  for (const peer of server.peers) if (peer.id === id) return peer
  return undefined
}

/**
 * Like `findPeer`, for a server that is known to be a peer.
 * @throws AssertionFailedError if it is not.
 */
export function getPeer(server: Server, id: ServerId): RaftPeerState {
  const peer = findPeer(server, id)
  assert(peer !== undefined, 'a reply that counts comes from a peer')
  return peer
}

/** Returns the configuration in effect on a server: the latest in its log, committed or not (§6). */
export function currentConfiguration(server: Server): Configuration {
  return (server.configurations[server.configurations.length - 1] as ConfigurationWithLogIndex).configuration
}

/** Whether the server is a voter in its own current configuration. */
export const isVotingMember = (server: Server): boolean => isVoter(currentConfiguration(server), server.id)

/**
 * Reinitializes all per-peer state, as required when starting an election or becoming leader. Learners are included
 * only for a leader, because a candidate does not ask them for votes.
 */
export function resetPeers(server: Server): void {
  const last = lastIndex(server.log)
  server.peers = []
  const members = currentConfiguration(server)
  for (const id of server.role === 'leader' ? listMembers(members) : listVoters(members))
    if (id !== server.id) server.peers.push(newPeer(id, last, 0 as Micros))
}

/**
 * Adds and removes peers to match the current voters and learners. Existing peers keep their state.
 * Replication to a new peer starts after index `last`.
 */
export function syncPeersWithConfiguration(server: Server, now: Micros, last = lastIndex(server.log)): void {
  const ids = new Set([...listMembers(currentConfiguration(server)), ...(server.change?.learners ?? [])])
  ids.delete(server.id)
  server.peers = [...ids].sort((a, b) => a - b).map((id) => findPeer(server, id) ?? newPeer(id, last, now))
}

/** Creates the state kept about a new peer. As in Figure 2, nextIndex starts just after the last entry. */
function newPeer(id: ServerId, last: LogIndex, heardAt: Micros): RaftPeerState {
  return {
    id,
    nextIndex: logIndex(last + 1),
    matchIndex: logIndex(0),
    vote: 'awaited',
    sendReason: null,
    unackedRpcId: 0,
    heartbeatDue: NEVER,
    retryDue: NEVER,
    mode: 'probe',
    inFlight: NO_IN_FLIGHT_RPCS,
    heardAt,
    ackedRpc: 0,
    ackedSentAt: -1 as Micros,
    sending: null,
  }
}

/** An empty list of unanswered RPCs, shared to avoid allocations. */
export const NO_IN_FLIGHT_RPCS: readonly InFlightRpc[] = []

/** Queues an AppendEntries for each peer, to be sent at the end of the current `handleInput` call. */
export function queueAppendEntries(peers: readonly RaftPeerState[], reason: AppendEntriesReason): void {
  for (const peer of peers) peer.sendReason = reason
}

/** Returns the server's earliest timer deadline on its local clock, or `NEVER` if no timer is running. */
export function nextServerTimerDeadline(server: Server): Micros {
  let due = server.electionDue < server.compactDue ? server.electionDue : server.compactDue
  if (server.role === 'follower') return due
  for (const peer of server.peers) {
    if (peer.heartbeatDue < due) due = peer.heartbeatDue
    if (peer.retryDue < due) due = peer.retryDue
  }
  if (server.role !== 'leader') return due
  if (server.quorumDue < due) due = server.quorumDue
  if (server.batchDue < due) due = server.batchDue
  if (server.transfer !== null && server.transfer.due < due) due = server.transfer.due
  if (server.change !== null && server.change.due < due) due = server.change.due
  return due
}

/** Returns an independent copy of a server. Immutable data such as entries and snapshots is shared. */
export function copyServer(server: Server): Server {
  return {
    ...server,
    log: copyLog(server.log),
    store: new Map(server.store),
    sessions: new Map(server.sessions),
    peers: server.peers.map((peer) => ({ ...peer })),
  }
}
