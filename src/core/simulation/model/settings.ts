// The settings of a simulated cluster and their defaults. They combine the settings of the Raft protocol and the
// switches for deliberate bugs with those defined here, for the network, the clients and the disks.

import { type Micros, micros, millis } from '../../base/ids.ts'
import { BUG_IDS, type BugSettings, NO_BUGS } from '../../bugs/bugs.ts'
import { BASIC_RAFT_SETTINGS, type RaftSettings } from '../../raft/model/settings.ts'

/** Network behavior for one direction of a link. Probabilities are in parts per million. */
export interface NetworkLinkSettings {
  readonly latencyMin: Micros
  readonly latencyMax: Micros
  /** The probability that a message is lost. */
  readonly loss: number
  /** The probability that a message is sent twice. */
  readonly duplicate: number
  /**
   * The probability that a message is delayed so that later ones overtake it. At 0, only duplicates arrive
   * out of order.
   */
  readonly reorder: number
}

/** The settings that a single link can override. State hashes depend on their order. */
export const NETWORK_LINK_SETTING_KEYS = ['latencyMin', 'latencyMax', 'loss', 'duplicate', 'reorder'] as const

/** A reordered message is delayed by up to this many times the link's highest latency. */
export const MAX_REORDER_LATENCIES = 3

/** Returns the longest time that a message can take on a link, in µs. */
export const getLongestLatency = ({ latencyMin, latencyMax, reorder }: NetworkLinkSettings): number =>
  Math.max(latencyMin, latencyMax) + (reorder > 0 ? MAX_REORDER_LATENCIES * latencyMax : 0)

interface ClientSettings {
  /** Commands per second from the client that sends random commands automatically. 0 disables it. */
  readonly clientRate: number
  /** How long a client waits for an answer before it tries another server, unless the command is sent `once`. */
  readonly clientTimeout: Micros
  /** How long a client waits before retrying when no leader is known or the leader is busy. */
  readonly clientBackoff: Micros
  /** How long a client keeps retrying a command before giving up. */
  readonly clientPatience: Micros
}

interface DiskSettings {
  /** How long a disk write takes to become durable. 0 is instantaneous. `SetDisk` overrides it per server. */
  readonly diskLatency: Micros
  /**
   * Unsafe: servers treat log entries as durable once they are in the page cache, which a crash erases
   * (violates Figure 2). Terms, votes and snapshots are still synced, together with the log.
   */
  readonly replyBeforeFsync: boolean
  /** With `replyBeforeFsync`, how long after its oldest unsynced change the page cache is flushed. */
  readonly flushDelay: Micros
}

/** All protocol, network, client and disk settings of a cluster. Any of them can change during a run. */
export interface Settings
  extends RaftSettings,
    BugSettings,
    NetworkLinkSettings,
    ClientSettings,
    DiskSettings {}

/**
 * Settings for basic Raft (§5) on a reliable network. Shared URLs and files omit values equal to these, so
 * they must never change.
 */
export const BASIC_CLUSTER_SETTINGS: Settings = {
  ...BASIC_RAFT_SETTINGS,
  ...NO_BUGS,
  latencyMin: millis(10),
  latencyMax: millis(20),
  loss: 0,
  duplicate: 0,
  reorder: 0,
  clientRate: 0,
  clientTimeout: millis(250),
  clientBackoff: millis(60),
  clientPatience: millis(10_000),
  diskLatency: micros(0),
  replyBeforeFsync: false,
  flushDelay: millis(1000),
}

/** The settings that built-in scenarios and bug searches start from: basic Raft plus the leader's no-op entry (§8). */
export const DEFAULT_SETTINGS: Settings = { ...BASIC_CLUSTER_SETTINGS, noOp: true }

/**
 * The settings that go beyond basic Raft (§5), including the bug flags. A shared link contains a hash of the run's
 * state. That hash omits these settings while they have their basic values, so that adding one keeps old links valid.
 */
export const RAFT_EXTENSION_SETTING_KEYS: readonly (keyof Settings)[] = [
  'noOp',
  'preVote',
  'checkQuorum',
  'snapshotAt',
  'snapshotChunk',
  'membership',
  'changeAfterOwnEntry',
  'catchUp',
  'sessions',
  'mostSessions',
  'reads',
  'followerReads',
  'batchDelay',
  'pipeline',
  'parallelWrite',
  'diskLatency',
  'heartbeatsBypassDisk',
  'replyBeforeFsync',
  'flushDelay',
  'retainedEntries',
  ...BUG_IDS,
]
