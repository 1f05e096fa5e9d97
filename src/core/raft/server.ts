import {
  type ClientId,
  type LogIndex,
  logIndex,
  type Micros,
  NEVER,
  type ServerId,
  type Term,
  term,
} from '../base/ids.ts'
import type { RequestId } from './commands.ts'
import {
  type Configuration,
  createConfiguration,
  type IndexedConfiguration,
  isVoter,
  listVoters,
} from './configuration.ts'
import type { KeyValueStore } from './key-value.ts'
import { copyLog, emptyLog, type Log, lastIndex } from './log.ts'
import type { ReplicationFact } from './replication-facts.ts'
import type { ClientSessions } from './sessions.ts'
import type { RaftSettings } from './settings.ts'
import { listStoredConfigurations, type Snapshot } from './snapshot.ts'

/** `pre-candidate`: it asks whether it could win an election before it raises its term (D 9.6). */
export type Role = 'follower' | 'pre-candidate' | 'candidate' | 'leader'

/** Figure 2, "Persistent state on all servers", and the snapshot that replaces the start of the log (§7). */
export interface PersistentState {
  currentTerm: Term
  votedFor: ServerId | null
  log: Log
  snapshot: Snapshot | null
}

/** One server, with the state of Figure 2. Plain data. Times are by its own clock. */
export interface Server extends PersistentState {
  readonly id: ServerId
  role: Role
  /** The leader of currentTerm, if this server knows it. */
  leaderId: ServerId | null
  commitIndex: LogIndex
  lastApplied: LogIndex
  store: KeyValueStore
  sessions: ClientSessions
  /** All configurations it knows. The last one applies, committed or not (§6). Replaced, never changed. */
  configurations: readonly IndexedConfiguration[]
  /** The other members, and the learners, in the order of their ids. */
  peers: Peer[]

  /** When its election timer runs out; NEVER for a leader. */
  electionDue: Micros
  /** When the election timer was last set. */
  electionSetAt: Micros
  /** When it last heard from leaderId. */
  heardAt: Micros
  /** It started this election because the leader told it to (D 3.10). */
  byTransfer: boolean
  /** With `keepOldVotes`, against §5.2: the votes of its last election. Replaced, never changed. */
  oldVotes: readonly ServerId[]

  /** Its disk has the log up to here. A leader counts its own copy only that far (D 10.2.1). */
  durableIndex: LogIndex
  /** Its disk has this term and the vote in it. A candidate counts its own vote only then. */
  durableTerm: Term
  /** Rises when entries are erased: a write from before then says nothing about the new entries. */
  logVersion: number
  /** When it takes a snapshot because its log has grown long (§7). */
  compactDue: Micros
  /** The part of a leader's snapshot that has arrived. */
  incoming: { readonly leader: ServerId; readonly snapshot: Snapshot; readonly received: number } | null

  // Leaders only.
  /** The rpcId of the last RPC it sent in this term. */
  lastRpcId: number
  /** The last entry that a majority stores but this leader must not commit by counting (§5.4.2). */
  heldBack: LogIndex
  /** When it next checks whether a majority still answers (D 6.2). */
  quorumDue: Micros
  /** A TimeoutNow may be in flight, so the lease protects nothing (D 6.4.1). */
  leaseOver: boolean
  /** When it sends the commands it has collected, and the first of them. */
  batchDue: Micros
  batchFrom: LogIndex
  /** It is handing over its leadership (D 3.10). */
  transfer: { readonly to: ServerId; readonly due: Micros; readonly told: boolean } | null
  /** It is bringing new members up to date (D 4.2.1). */
  change: PendingMembershipChange | null
  /** Reads without an answer, oldest first (D 6.4). Replaced, never changed. */
  reads: readonly PendingRead[]
}

/** What a leader or a candidate knows about another server. */
export interface Peer {
  readonly id: ServerId
  /** Index of the next log entry to send to it (leaders). */
  nextIndex: LogIndex
  /** Highest entry known to be replicated on it (leaders). */
  matchIndex: LogIndex
  /** Its answer in this election (candidates). */
  vote: 'awaited' | 'granted' | 'refused'
  /** Why the leader sends it a message at the end of this step; `null` between steps. */
  sendReason: SendReason | null
  /** The rpcId of the newest unanswered AppendEntries with entries; 0 if there is none. */
  unanswered: number
  /** When the leader sends it a heartbeat. */
  heartbeatDue: Micros
  /** When to repeat the unanswered RPC. */
  retryDue: Micros
  /** Whether the leader looks for where the logs agree, knows it, or has to send a snapshot (D 10.2.2, §7). */
  mode: 'probe' | 'replicate' | 'snapshot'
  /** Unanswered AppendEntries, oldest first, if the settings need them. Replaced, never changed. */
  inFlight: readonly InFlightRpc[]
  /** When the leader last heard from it in this term. */
  heardAt: Micros
  /** The newest RPC of this term that it has answered, and when that was sent. */
  ackedRpc: number
  ackedSentAt: Micros
  /** The snapshot that the leader is sending it, and how many bytes of it have arrived. */
  sending: { readonly snapshot: Snapshot; readonly offset: number } | null
}

export type SendReason = 'Heartbeat' | (ReplicationFact & { kind: 'EntriesSent' })['why']

/** An AppendEntries that a follower has not answered. */
export interface InFlightRpc {
  readonly rpcId: number
  readonly sentAt: Micros
  /** The last entry it carries; 0 for a heartbeat. */
  readonly last: LogIndex
}

/** New members receive the log as learners before they get a vote (D 4.2.1). Replaced each round, never changed. */
export interface PendingMembershipChange {
  readonly request: RequestId
  readonly way: RaftSettings['membership']
  /** The voters after the change. */
  readonly target: readonly ServerId[]
  readonly learners: readonly ServerId[]
  readonly round: number
  /** The round ends when all learners have the log up to here. */
  readonly upTo: LogIndex
  readonly startedAt: Micros
  /** When the leader abandons the change. */
  readonly due: Micros
}

/** A get that needs no log entry (D 6.4). Never changed. */
export interface PendingRead {
  readonly client: ClientId
  readonly serial: number
  readonly key: string
  /** readIndex; `null` until the leader has committed an entry of its own term. */
  readonly index: LogIndex | null
  /** Only answers to later RPCs confirm the leader. */
  readonly after: number
}

/** A server with an empty disk. */
export const emptyPersistentState = (): PersistentState => ({
  currentTerm: term(0),
  votedFor: null,
  log: emptyLog(),
  snapshot: null,
})

/** The configuration of a new cluster. */
export const initialConfiguration = (voters: readonly ServerId[]): IndexedConfiguration => ({
  index: logIndex(0),
  configuration: createConfiguration(voters),
})

/** §5.1: a server starts, or restarts, as a follower that knows only what is on its disk. */
export function startServer(id: ServerId, first: IndexedConfiguration, disk: PersistentState): Server {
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
    configurations: listStoredConfigurations(first, disk),
    peers: [],
    electionDue: NEVER,
    electionSetAt: 0 as Micros,
    heardAt: LONG_AGO,
    byTransfer: false,
    oldVotes: NO_VOTES,
    durableIndex: lastIndex(log),
    durableTerm: currentTerm,
    logVersion: 0,
    compactDue: NEVER,
    incoming: null,
    lastRpcId: 0,
    heldBack: logIndex(0),
    quorumDue: NEVER,
    leaseOver: false,
    batchDue: NEVER,
    batchFrom: logIndex(0),
    transfer: null,
    change: null,
    reads: NO_READS,
  }
  if (snapshot !== null) loadSnapshot(server, snapshot)
  resetPeers(server)
  return server
}

const LONG_AGO = -1e12 as Micros
const NO_READS: readonly PendingRead[] = []
export const NO_VOTES: readonly ServerId[] = []

/** Replaces the state machine's contents by a snapshot's. */
export function loadSnapshot(server: Server, snapshot: Snapshot): void {
  server.store = new Map(snapshot.store)
  server.sessions = new Map(snapshot.sessions)
  server.lastApplied = snapshot.lastIncludedIndex
  server.commitIndex = snapshot.lastIncludedIndex
}

export function findPeer(server: Server, id: ServerId): Peer | undefined {
  for (const peer of server.peers) if (peer.id === id) return peer
  return undefined
}

/** §6: a server uses the latest configuration in its log, committed or not. */
export function currentConfiguration(server: Server): Configuration {
  return (server.configurations[server.configurations.length - 1] as IndexedConfiguration).configuration
}

/** Whether this server has a vote. */
export const isVotingMember = (server: Server): boolean => isVoter(currentConfiguration(server), server.id)

/** Forgets everything about the other servers, for a new election or a new leader. */
export function resetPeers(server: Server): void {
  const last = lastIndex(server.log)
  server.peers = []
  for (const id of listVoters(currentConfiguration(server)))
    if (id !== server.id) server.peers.push(newPeer(id, last, 0 as Micros))
}

/**
 * After a change of members or learners: keeps what is known about the peers that stay. New ones first get the entry
 * after `last`, and count as heard `now`.
 */
export function syncPeersWithConfiguration(server: Server, now: Micros, last = lastIndex(server.log)): void {
  const ids = new Set([...listVoters(currentConfiguration(server)), ...(server.change?.learners ?? [])])
  ids.delete(server.id)
  server.peers = [...ids].sort((a, b) => a - b).map((id) => findPeer(server, id) ?? newPeer(id, last, now))
}

/** Figure 2, "Volatile state on leaders": nextIndex starts at the leader's last log index + 1. */
function newPeer(id: ServerId, last: LogIndex, heardAt: Micros): Peer {
  return {
    id,
    nextIndex: logIndex(last + 1),
    matchIndex: logIndex(0),
    vote: 'awaited',
    sendReason: null,
    unanswered: 0,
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

export const NO_IN_FLIGHT_RPCS: readonly InFlightRpc[] = []

/** Has the leader send these peers a message at the end of this step. */
export function queueSend(peers: readonly Peer[], reason: SendReason): void {
  for (const peer of peers) peer.sendReason = reason
}

/** When the server next has to act by itself. */
export function nextServerDeadline(server: Server): Micros {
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

/** A deep copy, except for what never changes: entries, snapshots, configurations, stored strings. */
export function copyServer(server: Server): Server {
  return {
    ...server,
    log: copyLog(server.log),
    store: new Map(server.store),
    sessions: new Map(server.sessions),
    peers: server.peers.map((peer) => ({ ...peer })),
  }
}
