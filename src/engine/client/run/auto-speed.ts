// The policy of the Auto playback speed. A "rate" is in simulated µs per real millisecond.

import { canServerReachQuorum, currentLeader } from '#analysis/queries/cluster.ts'
import type { Message } from '#core/raft/model/messages.ts'
import { PLAYBACK_SLOWDOWNS } from '#core/scenario/scenario.ts'
import { type InFlightMessage, MESSAGE_PROGRESS_AT_ARRIVAL } from '#core/simulation/network.ts'
import type { Settings } from '#core/simulation/settings.ts'
import type { Frame, UpcomingSimulationEvent } from '../../protocol/protocol.ts'
import type { RunState } from './state.ts'

/** The real time in which a significant message crosses its link. */
const CROSSING_MS = 1000
/** The real time in which the shortest election timeout passes while no significant message is in flight. */
const IDLE_TIMEOUT_MS = { withLeader: 750, withoutLeader: 400 } as const
/** The time constants with which the rate rises, and falls ahead of a scheduled event. */
const ACCELERATION_MS = 90
const BRAKING_MS = 70
/**
 * How much real time votes (until a new leader appears) and other messages (until the cluster is idle) get at
 * the full crossing time. After that, split votes and endless workloads play up to `MAX_SPEEDUP` times faster.
 */
const VOTING_ALLOWANCE_MS = 2200
const TRAFFIC_ALLOWANCE_MS = 20_000
const MAX_SPEEDUP = 4
/** How far one animation frame may run past the next event, as a fraction of the latency. */
const MAX_OVERSHOOT = 0.25

/**
 * Chooses the playback rate from what is happening: slow while significant messages are in flight, and fast
 * otherwise. It affects only how quickly the simulation is shown, never its outcome.
 */
export class AutoSpeed {
  private rate = 0
  private votingMs = 0
  private trafficMs = 0
  private leaderTerm = 0

  /** Starts again from the slow rate, with full allowances. Call it after a pause or a seek. */
  reset(): void {
    this.rate = 0
    this.votingMs = 0
    this.trafficMs = 0
  }

  /**
   * Returns how far to advance the clock in one animation frame, in µs.
   * @param now The displayed time in µs.
   * @param compared The frame of another run that follows the same clock, whose messages also count.
   */
  step(now: number, elapsedMs: number, frame: Frame, compared: Frame | null = null): number {
    const frames = compared === null ? [frame] : [frame, compared]
    const significant = frames.flatMap((shown) =>
      shown.inFlightMessages.filter((flight) => isSignificant(flight, shown)),
    )
    const leader = currentLeader(frame.servers)
    const speedup = this.spendAllowance(elapsedMs, significant, leader?.currentTerm ?? this.leaderTerm)
    const latency = meanLatency(frame.settings, frame.topology)
    const slowRate = (speedup * latency) / CROSSING_MS
    const isLed = leader !== null && canServerReachQuorum(frame, leader)
    const idleMs = isLed ? IDLE_TIMEOUT_MS.withLeader : IDLE_TIMEOUT_MS.withoutLeader / Math.sqrt(speedup)
    const wanted =
      significant.length === 0
        ? Math.max(slowRate, frame.settings.electionTimeoutMin / idleMs)
        : (speedup * typicalTransitTime(significant)) / CROSSING_MS
    const nextAt = Math.min(...frames.map(({ upcoming }) => upcoming.find(mayStartActivity)?.at ?? Infinity))
    const braking = slowRate + Math.max(0, nextAt - now) / BRAKING_MS
    const accelerating = (this.rate || slowRate) * Math.exp(elapsedMs / ACCELERATION_MS)
    this.rate = Math.min(wanted, braking, accelerating)
    // Any event can send a significant message, which a long step would skip.
    const limit = Math.max(0, frame.until - now) + Math.max(MAX_OVERSHOOT * latency, slowRate * elapsedMs)
    return Math.min(this.rate * elapsedMs, limit)
  }

  /** Counts real time against the allowances, and returns the resulting speedup, from 1 to `MAX_SPEEDUP`. */
  private spendAllowance(elapsedMs: number, significant: InFlightMessage[], leaderTerm: number): number {
    if (leaderTerm !== this.leaderTerm) this.votingMs = 0
    this.leaderTerm = leaderTerm
    const isVoting = significant.every(({ message }) => isElectionMessage(message))
    this.trafficMs = isVoting ? 0 : this.trafficMs + elapsedMs
    if (isVoting && significant.length > 0) this.votingMs += elapsedMs
    const excess = isVoting
      ? this.votingMs / VOTING_ALLOWANCE_MS - 1
      : this.trafficMs / TRAFFIC_ALLOWANCE_MS - 1
    return 1 + (MAX_SPEEDUP - 1) * Math.max(0, Math.min(1, 5 * excess))
  }
}

/**
 * Whether a message is worth watching. Heartbeats that tell a follower nothing new are not, nor are their
 * replies, nor the entries that a leader keeps resending to a follower that it cannot reach or hear from.
 */
function isSignificant({ message, lost }: InFlightMessage, { servers, cuts }: Frame): boolean {
  if (message.kind === 'AppendEntriesReply')
    return lost !== 'Cut' && (!message.success || message.lastVouchedIndex > message.prevLogIndex)
  if (message.kind !== 'AppendEntries' && message.kind !== 'InstallSnapshot') return true
  const follower = servers[message.to - 1]
  if (follower?.state !== 'up' || lost === 'Cut') return false
  const isReplyCut = cuts.some(([from, to]) => from === message.to && to === message.from)
  if (isReplyCut && follower.lastIndex === servers[message.from - 1]?.lastIndex) return false
  return (
    message.kind === 'InstallSnapshot' ||
    message.entries.length > 0 ||
    message.term !== follower.currentTerm ||
    message.from !== follower.leaderId ||
    message.prevLogIndex > follower.lastIndex ||
    (message.prevLogIndex === follower.lastIndex && message.prevLogTerm !== follower.lastTerm)
  )
}

const isElectionMessage = ({ kind }: Message): boolean =>
  kind === 'RequestVote' || kind === 'RequestVoteReply' || kind === 'PreVote' || kind === 'PreVoteReply'

const ROUTINE_EVENTS: readonly UpcomingSimulationEvent['kind'][] = [
  'Arrival',
  'Loss',
  'Heartbeat',
  'Retry',
  'QuorumCheck',
]

const mayStartActivity = ({ kind }: UpcomingSimulationEvent): boolean => !ROUTINE_EVENTS.includes(kind)

/** Returns the mean latency between sites if there are any, otherwise the cluster-wide one, in µs. */
function meanLatency({ latencyMin, latencyMax }: Settings, topology?: Frame['topology']): number {
  const between = topology?.latencies.flatMap((row, i) => (row.length === 1 ? row : row.slice(i + 1))) ?? []
  const latencies = between.length > 0 ? between : [latencyMin, latencyMax]
  return Math.max(1, latencies.reduce<number>((sum, latency) => sum + latency, 0) / latencies.length)
}

/** Returns how long a message would take to cross its whole link at its current speed, in µs. */
export const messageTransitTime = ({ legAt, legFrom, arrivesAt }: InFlightMessage): number =>
  Math.max(1, arrivesAt - legAt) / Math.max(0.01, 1 - legFrom / MESSAGE_PROGRESS_AT_ARRIVAL)

/** Returns the mean transit time in µs, leaving out messages that are held or on a much slower link. */
function typicalTransitTime(flights: readonly InFlightMessage[]): number {
  const times = flights.map(messageTransitTime)
  const shortest = Math.min(...times)
  const typical = times.filter((time) => time <= 2 * shortest)
  return typical.reduce((sum, time) => sum + time) / typical.length
}

/**
 * Returns the run's slowdown factor as a number, for uses that need a constant speed, such as a video. For
 * Auto, it is the fixed speed at which a message takes at most a second.
 */
export function getFixedSlowdown({ slowdown, frame, scenario }: RunState): number {
  if (slowdown !== 'auto') return slowdown
  const latency = meanLatency((frame ?? scenario).settings, frame?.topology)
  return PLAYBACK_SLOWDOWNS.findLast((factor) => factor * latency <= 1000 * CROSSING_MS) ?? 1
}

/** Whether playback stays at least `factor` times slower than real time. Auto does not, as it hurries when idle. */
export const isSlowedByAtLeast = ({ slowdown }: RunState, factor: number): boolean =>
  slowdown !== 'auto' && slowdown >= factor
