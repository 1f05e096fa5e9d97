// Hashes the state of a simulation. A shared link contains such a hash, so that whoever opens the link can verify that
// the replay matches the original run.
//
// The hash of an existing run must therefore never change. That explains the special cases here: a feature is hashed
// only while it is in use, and a renamed field is hashed under its former name.

import { Hasher } from '../../base/hash.ts'
import { NEVER } from '../../base/ids.ts'
import type { Log } from '../../raft/model/log.ts'
import { BASIC_CLUSTER_SETTINGS, RAFT_EXTENSION_SETTING_KEYS } from '../model/settings.ts'
import { FLAT_TOPOLOGY } from '../model/topology.ts'
import type { Client } from './clients.ts'
import type { Host } from './host.ts'
import type { InFlightMessage } from './network.ts'
import type { WorldState } from './world-state.ts'

/** Number of log entries or messages hashed between two yields. */
const ITEMS_PER_YIELD = 500

/** Returns a 32-bit hash of the simulation state, used to verify that a replay matches the original run. */
export function hashWorldState(world: WorldState): number {
  const hashing = hashWorldStateIncrementally(world)
  for (;;) {
    const progress = hashing.next()
    if (progress.done) return progress.value
  }
}

/** A generator version of `hashWorldState` that yields periodically. The state must not change until it returns. */
export function* hashWorldStateIncrementally(world: WorldState): Generator<void, number> {
  const hash = new Hasher()
    .number(world.now)
    .number(world.eventCount)
    .number(world.eventCountAtTime) // How many events have run at exactly `now`.
    .number(world.interventionCount) // How many of the scenario's actions have run.
  hashValue(hash, world.settings)
  for (const host of world.hosts) yield* hashHost(hash, host)
  for (const client of world.clients) hashClient(hash, client)
  const flights = [...world.network.inFlight.all()].sort((a, b) => a.endsAt - b.endsAt || a.seq - b.seq)
  yield* hashMessages(hash, flights)
  world.network.hashInto(hash)
  if (world.network.topology !== FLAT_TOPOLOGY) hashValue(hash, world.network.topology)
  return hash.boolean(world.halted === null).value()
}

function* hashHost(hash: Hasher, host: Host): Generator<void> {
  const { server, clock } = host
  hash.boolean(host.up).boolean(host.paused).number(host.timeoutDrawCount).number(host.wakeAt)
  hash.number(clock.local).number(clock.global).number(clock.rate)
  hash.string(server.role).number(server.currentTerm).number(server.votedFor).number(server.leaderId)
  hash.number(server.commitIndex).number(server.lastApplied).number(server.lastRpcId)
  hash.number(server.electionDue).number(server.electionSetAt)
  for (const peer of server.peers) hashValue(hash, peer)
  hashExtensionState(hash, host)
  yield* hashLog(hash, server.log)
  for (const key of [...server.store.keys()].sort()) hash.string(key).string(server.store.get(key) ?? '')
  yield* hashMessages(hash, host.inbox)
}

/**
 * Hashes a host's state for features beyond basic Raft, such as snapshots and sessions.
 * Unused features are skipped, so that the hashes in older share URLs stay valid.
 */
function hashExtensionState(hash: Hasher, { server, writing, disk }: Host): void {
  const { snapshot, sessions, transfer, change, reads, incomingSnapshot, durableIndex, log, compactDue } =
    server
  const { configurations, currentTerm, durableTerm, quorumDue, batchDue, byTransfer, isLeaseDisabled } =
    server
  const hasUnwrittenState = durableIndex !== log.length || durableTerm !== currentTerm
  const hasSlowDisk = writing.requestedWriteCount > 0 || writing.latency !== null
  // A row's position is hashed along with its value, so never reorder or remove rows.
  const extensions: readonly { readonly isUsed: boolean; readonly value: unknown }[] = [
    // The latest snapshot
    { isUsed: snapshot !== null, value: snapshot?.lastIncludedIndex },
    // Client sessions
    { isUsed: sessions.size > 0, value: [...sessions] },
    // A leadership transfer, and its effects: leases are disabled, or the current election was started by it
    {
      isUsed: transfer !== null || isLeaseDisabled || byTransfer,
      value: [transfer, isLeaseDisabled, byTransfer],
    },
    // A membership change in progress
    { isUsed: change !== null, value: change },
    // Reads that wait for the leader to confirm its leadership
    { isUsed: reads.length > 0, value: reads },
    // A partly received snapshot
    {
      isUsed: incomingSnapshot !== null,
      value: [incomingSnapshot?.snapshot.lastIncludedIndex, incomingSnapshot?.received],
    },
    // How much of the server's state has reached its disk
    { isUsed: hasUnwrittenState, value: [durableIndex, durableTerm] },
    // Configurations from membership changes
    { isUsed: configurations.length > 1, value: configurations },
    // The timers for CheckQuorum and batching
    { isUsed: quorumDue !== NEVER || batchDue !== NEVER, value: [quorumDue, batchDue] },
    // The timer for log compaction
    { isUsed: compactDue !== NEVER, value: compactDue },
    // Disk writes that take time
    {
      isUsed: hasSlowDisk,
      value: [writing.doneAt, writing.requestedWriteCount, writing.latency, disk.log.length],
    },
    // A placeholder that keeps the later rows in their positions
    { isUsed: false, value: null },
    // Entries that are only in the page cache
    { isUsed: writing.cache !== null, value: [writing.cache?.flushAt, disk.log.length] },
    // A stalled disk
    { isUsed: writing.stall !== null, value: writing.stall?.until },
    // Reads that a follower has yet to answer
    { isUsed: server.followerReads.length > 0, value: server.followerReads },
  ]
  for (const [i, { isUsed, value }] of extensions.entries()) {
    if (!isUsed) continue
    hash.number(i)
    hashValue(hash, value)
  }
}

function* hashLog(hash: Hasher, log: Log): Generator<void> {
  hash.number(log.length)
  for (let i = 0; i < log.length - log.lastCompactedIndex; i++) {
    hashValue(hash, log.buffer[i])
    if (i % ITEMS_PER_YIELD === 0) yield
  }
}

function* hashMessages(hash: Hasher, flights: readonly InFlightMessage[]): Generator<void> {
  // Leave out `copies`: hashes in existing URLs do not include it, and it matters only for making another duplicate.
  for (const [i, { copies, id, ...flight }] of flights.entries()) {
    // `FORMER_FIELD_NAMES` would also rename the `id` of other objects.
    hashValue(hash, { ...flight, name: id })
    if (i % ITEMS_PER_YIELD === 0) yield
  }
}

function hashClient(hash: Hasher, client: Client): void {
  if (client.session !== null) hash.string('session').number(client.session)
  hash.number(client.leader).number(client.lastSerial).number(client.nextAt).number(client.tickCount)
  for (const operation of client.pending) hashValue(hash, operation)
  for (const operation of client.done) hashValue(hash, operation)
}

/** Hashes plain data recursively. Object keys are hashed too, so list a renamed field in `FORMER_FIELD_NAMES`. */
function hashValue(hash: Hasher, value: unknown): void {
  if (value === null || value === undefined) hash.number(null)
  else if (typeof value === 'number') hash.number(value)
  else if (typeof value === 'string') hash.string(value)
  else if (typeof value === 'boolean') hash.boolean(value)
  else if (Array.isArray(value)) {
    hash.number(value.length)
    for (const item of value) hashValue(hash, item)
  } else {
    const record = value as Readonly<Record<string, unknown>>
    for (const key of Object.keys(record).sort((a, b) => (getHashedName(a) < getHashedName(b) ? -1 : 1))) {
      if (isExcludedFromHash(key, record[key])) continue
      hash.string(getHashedName(key))
      hashValue(hash, record[key])
    }
  }
}

const getHashedName = (key: string): string => FORMER_FIELD_NAMES.get(key) ?? key

/** The names under which renamed fields are hashed, in any object, to keep hashes in older URLs valid. */
const FORMER_FIELD_NAMES: ReadonlyMap<string, string> = new Map([
  ['afterRpcId', 'after'],
  ['endsAt', 'at'],
  ['lastNewEntryIndex', 'lastVouchedIndex'],
  ['legStartProgress', 'legFrom'],
  ['legStartsAt', 'legAt'],
  ['lossReason', 'lost'],
  ['method', 'way'],
  ['sentIn', 'cause'],
  ['unackedRpcId', 'unanswered'],
])

/** Bookkeeping fields that are never hashed, in any object. Hashing them would invalidate the hashes in older URLs. */
const UNHASHED_FIELDS = new Set([
  // Of a server's record of a peer:
  'heardAt',
  'sendReason',
  'ackedRpc',
  'ackedSentAt',
  // Of requests and replies, among others:
  'firstOpen',
  'upTo',
  // Of a `ClientOperation`:
  'issuedIn',
  'tried',
  'duplicateEntries',
])
/** Fields left out of the state hash while they have these default values, to keep hashes in older URLs valid. */
const UNHASHED_DEFAULTS: ReadonlyMap<string, unknown> = new Map<string, unknown>([
  // Of a server's record of a peer: no pipelining, and no snapshot being sent.
  ['mode', 'probe'],
  ['sending', null],
  // Of a client's command: sent outside any session.
  ['session', null],
  // Of a RequestVote: not part of a leadership transfer.
  ['transfer', false],
  ...RAFT_EXTENSION_SETTING_KEYS.map((key) => [key, BASIC_CLUSTER_SETTINGS[key]] as const),
])

function isExcludedFromHash(key: string, value: unknown): boolean {
  if (UNHASHED_FIELDS.has(key)) return true
  // The default of `inFlight` is an empty array, which `UNHASHED_DEFAULTS` cannot match by identity.
  if (key === 'inFlight' && Array.isArray(value) && value.length === 0) return true
  return UNHASHED_DEFAULTS.has(key) && UNHASHED_DEFAULTS.get(key) === value
}
