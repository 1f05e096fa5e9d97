// Reduces what *Why?* finds about election timeouts to what a caption has room for: the main obstacle behind the
// latest election and, if elections keep repeating, their standing cause.

import { greatest, groups, max } from 'd3-array'
import { countLeadingMatches } from '#core/base/count-while.ts'
import type { ServerId, Term } from '#core/base/ids.ts'
import { listMembers } from '#core/raft/model/configuration.ts'
import { getLongestLatency } from '#core/simulation/cluster/network.ts'
import type { SimulationHistory } from '#core/simulation/history/history.ts'
import type { FactRecord } from '#core/simulation/history/records.ts'
import type { FactOfKind } from '#core/simulation/model/facts.ts'
import type { NetworkLinkSettings } from '#core/simulation/model/settings.ts'
import type { World } from '#core/simulation/world.ts'
import {
  type ClusterSummary,
  canSendMessage,
  canServerReachQuorum,
  clusterConfiguration,
  listServersWithQuorum,
  runningLeaders,
} from '../queries/cluster.ts'
import { summarizeCluster } from '../queries/world.ts'
import type { TimeoutCause } from './timeout-causes.ts'
import { explainTimeout } from './timeouts.ts'

/** Something that kept a leader's heartbeats, or a candidate's votes, from arriving before a timer ran out. */
export interface ElectionObstacle {
  readonly kind: TimeoutCause['kind']
  readonly missed: 'heartbeats' | 'votes'
  /** The leader or the candidate. For a clock or a removal, the server concerned. */
  readonly server: ServerId
  /** The direction in which messages were missed. Both are `server` if the obstacle is not on a link. */
  readonly from: ServerId
  readonly to: ServerId
}

/** The obstacle because of which elections keep repeating. */
export interface StandingCause extends ElectionObstacle {
  /** The settings in effect on the link from `from` to `to`. */
  readonly link: NetworkLinkSettings
  /** The winners of the last few elections, in order. */
  readonly winners: readonly ServerId[]
}

/** Why there have been elections lately. */
export interface ElectionDiagnosis {
  /** The term of the latest election. */
  readonly term: Term
  /** What led to it, or `null` if nothing was in the way, as at the start or after the leader's crash. */
  readonly obstacle: ElectionObstacle | null
  readonly standingCause: StandingCause | null
}

/** This many elections make a pattern. Auto speed stops holding for them after that. */
const PATTERN_ELECTIONS = 4
/** How many of the longest election timeouts a pattern may span, and how many without an election end it. */
const PATTERN_TIMEOUTS = { span: 30, quiet: 5 }
/** The most timeouts that are replayed to find a standing cause. */
const MAX_SAMPLED_TIMEOUTS = 12
const MAX_CACHED_TIMEOUTS = 1000

type Timeout = FactRecord & { readonly fact: FactOfKind<'BecameCandidate' | 'PreVoteStarted'> }

/** Diagnoses the elections of one history. It remembers its replays, so make a new one after an edit. */
export class ElectionDiagnoser {
  private readonly history: SimulationHistory<unknown>
  private readonly obstaclesByEvent = new Map<number, ElectionObstacle | null>()

  constructor(history: SimulationHistory<unknown>) {
    this.history = history
  }

  /** Returns the diagnosis at the history's position, which it keeps, or `null` if no timer has run out lately. */
  diagnose(): ElectionDiagnosis | null {
    const { now, settings } = this.history.world
    const since = now - PATTERN_TIMEOUTS.quiet * settings.electionTimeoutMax
    const recent = this.listFactsAfter(({ at }) => at < since).filter(isTimeout)
    const latest = recent.at(-1)
    if (latest === undefined) return null
    // Several candidates of one term share a caption, whose reason should not change as they join.
    // Rounds of pre-votes all have the same term, so only timeouts since the latest timer was set count.
    const { term } = latest.fact
    const first = recent.find(({ fact, event }) => fact.term === term && event > latest.cause) ?? latest
    return { term, obstacle: this.findObstacle(first), standingCause: this.findStandingCause() }
  }

  private findStandingCause(): StandingCause | null {
    const { world } = this.history
    const cluster = summarizeCluster(world)
    const lastChange = findLastChangeOfConditions(this.history)
    const sinceChange = this.listFactsAfter(({ event }) => event <= lastChange)
    // The end of a disk stall is the one change of conditions that comes by itself.
    const facts = sinceChange.slice(
      sinceChange.findLastIndex(({ fact }) => fact.kind === 'DiskRecovered') + 1,
    )
    const audible = listServersThatQuorumHears(cluster)
    const timeouts = facts.filter(isTimeout).filter(({ fact }) => audible.includes(fact.server))
    const elections = listElectionStarts(timeouts, cluster)
    if (!areRepeating(elections, cluster, world.now)) return null

    // The first elections decide, so that the cause stays the same for as long as the conditions do.
    const sampleEnd = elections[PATTERN_ELECTIONS - 1]?.event ?? 0
    const sample = timeouts.filter(({ event }) => event <= sampleEnd).slice(-MAX_SAMPLED_TIMEOUTS)
    const obstacles = sample.flatMap((timeout) => this.findObstacle(timeout) ?? [])
    // Losing touch with a former leader starts one election, but is not why the next ones fail.
    const obstacle = chooseMainObstacle(obstacles.filter(({ server }) => audible.includes(server)))
    // The replays have replaced the objects that `cluster` refers to.
    if (obstacle === undefined || isOvercome(obstacle, audible, summarizeCluster(world))) return null
    const winners = facts.flatMap(({ fact }) => (fact.kind === 'BecameLeader' ? fact.server : []))
    return { ...obstacle, link: getLink(world, obstacle), winners: winners.slice(-PATTERN_ELECTIONS) }
  }

  /** Returns the recorded facts up to the history's position, without the leading ones that are `isEarlier`. */
  private listFactsAfter(isEarlier: (record: FactRecord) => boolean): FactRecord[] {
    const { recording, world } = this.history
    const end = countLeadingMatches(recording.facts, ({ event }) => event < world.eventCount)
    return recording.facts.slice(countLeadingMatches(recording.facts, isEarlier), end)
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

/** Returns the index of the latest intervention other than a command, or -1. */
const findLastChangeOfConditions = ({ world, interventionEvents }: SimulationHistory<unknown>): number =>
  interventionEvents.findLast(
    (event, i) => event < world.eventCount && world.setup.script[i]?.act.kind !== 'Command',
  ) ?? -1

/** Lists the servers whose elections matter to the cluster. A minority that is cut off disturbs nobody. */
function listServersThatQuorumHears(cluster: ClusterSummary): ServerId[] {
  const connected = listServersWithQuorum(cluster)
  return cluster.servers
    .map(({ id }) => id)
    .filter((id) => connected.some((other) => canSendMessage(cluster, id, other.id)))
}

/** Returns each term's first timeout. Pre-votes stay in one term, so while nobody leads, that server's retries count too. */
function listElectionStarts(timeouts: readonly Timeout[], cluster: ClusterSummary): Timeout[] {
  const hasLeader = runningLeaders(cluster.servers).length > 0
  return groups(timeouts, ({ fact }) => fact.term).flatMap(([, inTerm]) =>
    hasLeader ? inTerm.slice(0, 1) : inTerm.filter(({ fact }) => fact.server === inTerm[0]?.fact.server),
  )
}

/** Whether several elections have followed one another until lately, and no leader has outlasted them. */
function areRepeating(elections: readonly Timeout[], cluster: ClusterSummary, now: number): boolean {
  const first = elections.at(-PATTERN_ELECTIONS)
  if (first === undefined) return false
  const lastAt = max(elections, ({ at }) => at) ?? 0
  const { electionTimeoutMax } = cluster.settings
  return (
    lastAt - first.at <= PATTERN_TIMEOUTS.span * electionTimeoutMax &&
    now - lastAt <= PATTERN_TIMEOUTS.quiet * electionTimeoutMax &&
    (findLeaderWithQuorum(cluster)?.currentTerm ?? Infinity) > first.fact.term
  )
}

/** Returns the latest obstacle of the most frequent kind. Any fault also splits votes, so those come last. */
function chooseMainObstacle(obstacles: readonly ElectionObstacle[]): ElectionObstacle | undefined {
  const byKind = groups(obstacles, ({ kind }) => kind)
  return greatest(byKind, ([kind, alike]) => (kind === 'SplitVote' ? 0 : alike.length))?.[1].at(-1)
}

/** Split votes and cut links stop mattering as soon as there is a leader whom everyone hears and accepts. */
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

/** Asks *Why?* for the main obstacle behind a timeout, and returns to the history's position. */
function replayTimeout(
  history: SimulationHistory<unknown>,
  { event, fact }: Timeout,
): ElectionObstacle | null {
  const { eventCount } = history.world
  history.seek(event + 1)
  const removal = findRemoval(fact.server, history.world)
  const causes = (history.lastEvent && explainTimeout(history, history.lastEvent))?.timeoutCauses ?? []
  const obstacles = causes.flatMap((cause) => toObstacle(cause) ?? [])
  const main = obstacles.findLast(
    (obstacle) => !isOrdinaryLatency(obstacle, history.world) && !leavesQuorum(obstacle, history.world),
  )
  history.seek(eventCount)
  // A leader that has crashed would have sent no heartbeats in any case.
  return removal ?? (causes.some(({ kind }) => kind === 'Crashed') ? null : (main ?? null))
}

/** A removed server times out whatever became of its last election, because no leader sends it anything (§6). */
function findRemoval(server: ServerId, world: World): ElectionObstacle | null {
  const members = listMembers(clusterConfiguration(summarizeCluster(world).servers))
  return members.includes(server)
    ? null
    : { kind: 'Removed', missed: 'heartbeats', server, from: server, to: server }
}

function toObstacle(cause: TimeoutCause): ElectionObstacle | null {
  const { kind } = cause
  if ('message' in cause) {
    const { from, to, message } = cause
    const missed = message === 'heartbeat' ? 'heartbeats' : 'votes'
    // A server that is down is plain to see, and the caption warns if too many are.
    return kind === 'RecipientDown'
      ? null
      : { kind, missed, server: message === 'reply' ? to : from, from, to }
  }
  const at = (server: ServerId, missed: ElectionObstacle['missed']) => ({
    kind,
    missed,
    server,
    from: server,
    to: server,
  })
  switch (cause.kind) {
    case 'Paused':
      return at(cause.server, cause.role === 'leader' ? 'heartbeats' : 'votes')
    case 'FastClock':
    case 'SlowClock':
      return at(cause.server, 'heartbeats')
    case 'RareHeartbeats':
      return at(cause.leader, 'heartbeats')
    case 'SplitVote':
      return at(cause.candidate, 'votes')
    default:
      return null
  }
}

/** Votes that are out of reach do not explain why a candidate lost, if it could reach enough others. */
function leavesQuorum({ kind, missed, server }: ElectionObstacle, world: World): boolean {
  if (missed !== 'votes' || (kind !== 'Cut' && kind !== 'RecipientPaused')) return false
  const cluster = summarizeCluster(world)
  return cluster.servers.some((one) => one.id === server && canServerReachQuorum(cluster, one))
}

/** A request, a vote and the winner's first heartbeat must all arrive before a timer runs out. */
const HOPS_PER_ELECTION = 3

/** On any network, a message may happen to be under way when a timer runs out. */
function isOrdinaryLatency(obstacle: ElectionObstacle, world: World): boolean {
  if (obstacle.kind !== 'InFlight') return false
  return HOPS_PER_ELECTION * getLongestLatency(getLink(world, obstacle)) < world.settings.electionTimeoutMin
}

const getLink = ({ network, settings }: World, { from, to }: ElectionObstacle): NetworkLinkSettings =>
  network.effectiveSettings(from, to, settings)
