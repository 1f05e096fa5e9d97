// Finds the reason that a caption gives for an election. `explainTimeout` replays the events before a timeout and lists
// several causes, but a caption has space for only one. This file picks that obstacle, such as a cut link or a slow
// disk. If elections keep repeating, it also finds their standing cause: the most frequent obstacle.

import { greatest, groups, max } from 'd3-array'
import { countLeadingMatches } from '#core/base/count-while.ts'
import type { ServerId } from '#core/base/ids.ts'
import { listMembers } from '#core/raft/model/configuration.ts'
import type { SimulationHistory } from '#core/simulation/history/history.ts'
import type { FactRecord } from '#core/simulation/history/records.ts'
import { NO_EVENT } from '#core/simulation/model/event-index.ts'
import type { FactOfKind } from '#core/simulation/model/facts.ts'
import { getLongestLatency, type NetworkLinkSettings } from '#core/simulation/model/settings.ts'
import type { World } from '#core/simulation/world.ts'
import {
  type ClusterSummary,
  canSendMessage,
  canServerReachQuorum,
  clusterConfiguration,
  runningLeaders,
} from '../queries/cluster.ts'
import { listServersWithQuorum } from '../queries/obstacles.ts'
import { summarizeCluster } from '../queries/world.ts'
import { seekAfter } from './seek-after.ts'
import type { TimeoutCause } from './timeout-causes.ts'
import { explainTimeout } from './timeouts.ts'

/** Something that kept a leader's heartbeats, or a candidate's votes, from arriving before a timer ran out. */
export interface ElectionObstacle {
  readonly kind: TimeoutCause['kind']
  readonly missed: 'heartbeats' | 'votes'
  /**
   * The server that the caption names. Usually this is the leader whose heartbeats, or the candidate whose votes, were
   * missed. For `FastClock` and `Removed`, it is the server that timed out.
   */
  readonly server: ServerId
  /** The direction in which messages were missed. Both are `server` if the obstacle is not on a link. */
  readonly from: ServerId
  readonly to: ServerId
}

/** An obstacle that persists and causes one election after another, such as a link that is too slow. */
export interface StandingCause extends ElectionObstacle {
  /** The settings in effect on the link from `from` to `to`. */
  readonly linkSettings: NetworkLinkSettings
  /** The winners of the last few elections, in order. */
  readonly recentWinners: readonly ServerId[]
}

/** Why there have been elections lately. */
export interface ElectionDiagnosis {
  /** The index of the latest election's first timeout. */
  readonly event: number
  /** What led to that election, or `null` if no message was obstructed, as at the start or after a leader's crash. */
  readonly obstacle: ElectionObstacle | null
  /** `null` unless elections keep repeating and an obstacle explains why. */
  readonly standingCause: StandingCause | null
}

/** Elections count as repeating once this many have followed one another. */
const PATTERN_ELECTIONS = 4
/** The longest time over which those elections may be spread, as a multiple of the maximum election timeout. */
const PATTERN_WINDOW_FACTOR = 30
/** How long an election counts as recent, as a multiple of the maximum election timeout. */
const RECENT_WINDOW_FACTOR = 5
/** The most timeouts that are replayed to find a standing cause. */
const MAX_SAMPLED_TIMEOUTS = 12
const MAX_CACHED_TIMEOUTS = 1000

/** The record of a server starting an election or a pre-vote. Its `cause` is the event that set the timer. */
type Timeout = FactRecord & { readonly fact: FactOfKind<'BecameCandidate' | 'PreVoteStarted'> }

/** Diagnoses the elections of one run. It caches results by event index, so create a new one if the run is edited. */
export class ElectionDiagnoser {
  private readonly history: SimulationHistory<unknown>
  private readonly obstaclesByEvent = new Map<number, ElectionObstacle | null>()

  constructor(history: SimulationHistory<unknown>) {
    this.history = history
  }

  /** Diagnoses the history's current position, and leaves it there. Returns `null` if no election is recent. */
  diagnose(): ElectionDiagnosis | null {
    const { now, settings } = this.history.world
    const since = now - RECENT_WINDOW_FACTOR * settings.electionTimeoutMax
    const recent = this.listFactsSince(({ at }) => at >= since).filter(isTimeout)
    const latest = recent.at(-1)
    if (latest === undefined) return null
    // All candidates of one election share a caption. Explain the first, so that it does not change as others join.
    const first = recent.find((timeout) => isInSameElection(timeout, latest)) ?? latest
    return { event: first.event, obstacle: this.findObstacle(first), standingCause: this.findStandingCause() }
  }

  private findStandingCause(): StandingCause | null {
    const { world } = this.history
    const cluster = summarizeCluster(world)
    const facts = this.listFactsUnderPresentConditions()
    const heardByQuorum = listServersThatQuorumHears(cluster)
    const timeouts = facts.filter(isTimeout).filter(({ fact }) => heardByQuorum.includes(fact.server))
    const elections = listElectionStarts(timeouts, cluster)
    if (!areRepeating(elections, cluster, world.now)) return null

    // Sample only the first few elections, so that the cause stays the same for as long as the conditions do.
    const sampleEnd = elections[PATTERN_ELECTIONS - 1]?.event ?? 0
    const sample = timeouts.filter(({ event }) => event <= sampleEnd).slice(-MAX_SAMPLED_TIMEOUTS)
    const obstacles = sample.flatMap((timeout) => this.findObstacle(timeout) ?? [])
    // Ignore the obstacles of servers that the quorum cannot hear. Losing touch with a former leader starts one
    // election, but is not why the next ones fail.
    const obstacle = chooseMainObstacle(obstacles.filter(({ server }) => heardByQuorum.includes(server)))
    if (obstacle === undefined) return null
    // The replays have put `world` back at the same position, but with new objects inside it. `cluster` still refers to
    // the old ones, so make a new summary.
    const clusterAfterReplays = summarizeCluster(world)
    if (isOvercome(obstacle, heardByQuorum, clusterAfterReplays)) return null
    const winners = facts.flatMap(({ fact }) => (fact.kind === 'BecameLeader' ? fact.server : []))
    return {
      ...obstacle,
      linkSettings: getLink(world, obstacle),
      recentWinners: winners.slice(-PATTERN_ELECTIONS),
    }
  }

  /** Lists the facts since the conditions last changed, as they do in a crash or a partition. */
  private listFactsUnderPresentConditions(): FactRecord[] {
    const lastChange = findLastChangeOfConditions(this.history)
    const facts = this.listFactsSince(({ event }) => event > lastChange)
    // The end of a disk stall also changes the conditions, although no intervention causes it.
    const lastDiskRecovery = facts.findLastIndex(({ fact }) => fact.kind === 'DiskRecovered')
    return facts.slice(lastDiskRecovery + 1)
  }

  /** Lists the recorded facts, from the first one that is recent enough up to the history's position. */
  private listFactsSince(isRecentEnough: (record: FactRecord) => boolean): FactRecord[] {
    const { recording, world } = this.history
    const end = countLeadingMatches(recording.facts, ({ event }) => event < world.eventCount)
    const start = countLeadingMatches(recording.facts, (record) => !isRecentEnough(record))
    return recording.facts.slice(start, end)
  }

  private findObstacle(timeout: Timeout): ElectionObstacle | null {
    const { event } = timeout
    const { history, obstaclesByEvent } = this
    if (obstaclesByEvent.size > MAX_CACHED_TIMEOUTS) obstaclesByEvent.clear()
    if (!obstaclesByEvent.has(event)) obstaclesByEvent.set(event, replayTimeout(history, timeout))
    return obstaclesByEvent.get(event) ?? null
  }
}

/** Whether an election timer ran out by itself. */
function isTimeout(record: FactRecord): record is Timeout {
  const { fact } = record
  return fact.kind === 'BecameCandidate'
    ? fact.why === 'TimedOut'
    : fact.kind === 'PreVoteStarted' && !fact.forced
}

/**
 * Whether a timeout belongs to the same election as the latest one. An equal term is not enough, because successive
 * rounds of pre-votes share a term. So the timeout must also have happened while the latest timer was running.
 */
function isInSameElection({ fact, event }: Timeout, latest: Timeout): boolean {
  const { cause: latestTimerSetBy } = latest
  return fact.term === latest.fact.term && event > latestTimerSetBy
}

/** Returns the event index of the latest intervention that is not a client's command. */
const findLastChangeOfConditions = ({ world, interventionEvents }: SimulationHistory<unknown>): number =>
  interventionEvents.findLast(
    (event, scriptIndex) =>
      event < world.eventCount && world.setup.script[scriptIndex]?.act.kind !== 'Command',
  ) ?? NO_EVENT

/**
 * Lists the servers whose messages reach some server that has a quorum. Only their elections matter, because a minority
 * that is cut off disturbs nobody.
 */
function listServersThatQuorumHears(cluster: ClusterSummary): ServerId[] {
  const connected = listServersWithQuorum(cluster)
  return cluster.servers
    .map(({ id }) => id)
    .filter((id) => connected.some((recipient) => canSendMessage(cluster, id, recipient.id)))
}

/**
 * Returns one timeout for each election, normally the first in each term. Failed pre-votes do not raise the term,
 * though. So if nobody leads and S1 was the first to time out in a term, each of S1's retries counts as an election.
 */
function listElectionStarts(timeouts: readonly Timeout[], cluster: ClusterSummary): Timeout[] {
  const hasLeader = runningLeaders(cluster.servers).length > 0
  const timeoutsByTerm = groups(timeouts, ({ fact }) => fact.term)
  return timeoutsByTerm.flatMap(([, inTerm]) => {
    const [first] = inTerm
    if (first === undefined) return []
    if (hasLeader) return [first]
    return inTerm.filter(({ fact }) => fact.server === first.fact.server)
  })
}

/** Whether several elections came in quick succession, the last one is recent, and no leader has outlasted them. */
function areRepeating(elections: readonly Timeout[], cluster: ClusterSummary, now: number): boolean {
  const first = elections.at(-PATTERN_ELECTIONS)
  if (first === undefined) return false
  const lastAt = max(elections, ({ at }) => at) ?? 0
  const { electionTimeoutMax } = cluster.settings
  const areCloseTogether = lastAt - first.at <= PATTERN_WINDOW_FACTOR * electionTimeoutMax
  const isLastRecent = now - lastAt <= RECENT_WINDOW_FACTOR * electionTimeoutMax
  if (!areCloseTogether || !isLastRecent) return false
  const leader = findLeaderWithQuorum(cluster)
  // If the leader's term is no later than the first election's, none of the later elections has deposed it.
  const hasLeaderOutlastedThem = leader !== undefined && leader.currentTerm <= first.fact.term
  return !hasLeaderOutlastedThem
}

/**
 * Returns the latest obstacle of the most frequent kind. Split votes are chosen only if there is no other kind, because
 * they are also a side effect of other faults.
 */
function chooseMainObstacle(obstacles: readonly ElectionObstacle[]): ElectionObstacle | undefined {
  const byKind = groups(obstacles, ({ kind }) => kind)
  const mainGroup = greatest(byKind, ([kind, alike]) => (kind === 'SplitVote' ? 0 : alike.length))
  if (mainGroup === undefined) return undefined
  const [, obstaclesOfKind] = mainGroup
  return obstaclesOfKind.at(-1)
}

/** Whether the obstacle is a split vote or a cut link, and all of `servers` now hear and accept one leader anyway. */
function isOvercome(
  { kind }: ElectionObstacle,
  servers: readonly ServerId[],
  cluster: ClusterSummary,
): boolean {
  const leader = findLeaderWithQuorum(cluster)
  if (leader === undefined || (kind !== 'SplitVote' && kind !== 'Cut')) return false
  return cluster.servers
    .filter(({ id }) => servers.includes(id))
    .every(
      ({ id, currentTerm }) => currentTerm <= leader.currentTerm && canSendMessage(cluster, leader.id, id),
    )
}

const findLeaderWithQuorum = (cluster: ClusterSummary) =>
  runningLeaders(cluster.servers).find((leader) => canServerReachQuorum(cluster, leader))

/** Finds the main obstacle behind a timeout by replaying it, and then restores the history's position. */
function replayTimeout(
  history: SimulationHistory<unknown>,
  { event, fact }: Timeout,
): ElectionObstacle | null {
  const { eventCount } = history.world
  seekAfter(history, event)
  const removal = findRemoval(fact.server, history.world)
  const causes = (history.lastEvent && explainTimeout(history, history.lastEvent))?.timeoutCauses ?? []
  const obstacles = causes.flatMap((cause) => toObstacle(cause) ?? [])
  // The causes are ordered by importance, with the main one last.
  const main = obstacles.findLast(
    (obstacle) =>
      !isOrdinaryLatency(obstacle, history.world) && !canStillReachQuorum(obstacle, history.world),
  )
  history.seek(eventCount)
  if (removal !== null) return removal
  // If the leader or the candidate crashed, no obstacle is to blame, because no heartbeats would have come anyway.
  if (causes.some(({ kind }) => kind === 'Crashed')) return null
  return main ?? null
}

/**
 * Returns the obstacle `Removed` if a server is not a member, or else `null`. No leader sends a removed server
 * anything, so it times out regardless of how its last election went (§6). While nobody leads, members get no
 * heartbeats either, so the removal explains nothing.
 */
function findRemoval(server: ServerId, world: World): ElectionObstacle | null {
  const { servers } = summarizeCluster(world)
  return listMembers(clusterConfiguration(servers)).includes(server) || runningLeaders(servers).length === 0
    ? null
    : { kind: 'Removed', missed: 'heartbeats', server, from: server, to: server }
}

/** Converts a timeout's cause to an obstacle, or returns `null` for a cause that captions do not mention. */
function toObstacle(cause: TimeoutCause): ElectionObstacle | null {
  const { kind } = cause
  if ('message' in cause) {
    const { from, to, message } = cause
    const missed = message === 'heartbeat' ? 'heartbeats' : 'votes'
    // A crashed recipient is not reported: the user can see that it is down, and the caption warns if too many are.
    if (kind === 'RecipientDown') return null
    const requester = message === 'reply' ? to : from
    return { kind, missed, server: requester, from, to }
  }
  const atServer = (server: ServerId, missed: ElectionObstacle['missed']) => ({
    kind,
    missed,
    server,
    from: server,
    to: server,
  })
  switch (cause.kind) {
    case 'Paused':
      return atServer(cause.server, cause.role === 'leader' ? 'heartbeats' : 'votes')
    case 'FastClock':
    case 'SlowClock':
      return atServer(cause.server, 'heartbeats')
    case 'RareHeartbeats':
      return atServer(cause.leader, 'heartbeats')
    case 'SplitVote':
      return atServer(cause.candidate, 'votes')
    default:
      return null
  }
}

/** Whether an obstacle put some voters out of a candidate's reach but left it a quorum, and so explains no defeat. */
function canStillReachQuorum({ kind, missed, server }: ElectionObstacle, world: World): boolean {
  if (missed !== 'votes' || (kind !== 'Cut' && kind !== 'RecipientPaused')) return false
  const cluster = summarizeCluster(world)
  return cluster.servers.some(
    (candidate) => candidate.id === server && canServerReachQuorum(cluster, candidate),
  )
}

/** A request, a vote and the winner's first heartbeat must all arrive before a timer runs out. */
const HOPS_PER_ELECTION = 3

/**
 * Whether the obstacle is only a message in flight on a link that is fast enough for an election. That explains
 * nothing, because on any network a message may happen to be in flight when a timer runs out.
 */
function isOrdinaryLatency(obstacle: ElectionObstacle, world: World): boolean {
  if (obstacle.kind !== 'InFlight') return false
  return HOPS_PER_ELECTION * getLongestLatency(getLink(world, obstacle)) < world.settings.electionTimeoutMin
}

const getLink = ({ network, settings }: World, { from, to }: ElectionObstacle): NetworkLinkSettings =>
  network.effectiveSettings(from, to, settings)
