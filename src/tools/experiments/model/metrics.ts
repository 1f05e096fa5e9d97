// The quantities that an experiment can measure. Each reduces one simulated run to one number.
//
// A metric is given a `World` at time 0, and advances it event by event. Times are in µs, except in a metric's value.

import { logHasEntry } from '#analysis/queries/world.ts'
import { type ClientId, isServer, type Micros, WORKLOAD_CLIENT_ID } from '#core/base/ids.ts'
import { lastEntryId, lastIndex } from '#core/raft/model/log.ts'
import { currentConfiguration, findPeer } from '#core/raft/model/server.ts'
import type { Host } from '#core/simulation/cluster/host.ts'
import { advanceWorldTo } from '#core/simulation/history/position.ts'
import { isFault } from '#core/simulation/interventions/intervention-traits.ts'
import type { World } from '#core/simulation/world.ts'
import { Connectivity } from './connectivity.ts'

/** The result of one run. */
export interface Measurement {
  /** In the metric's unit. For an unfinished run, it is the value reached when the run was stopped. */
  readonly value: number
  /** False if the run reached the time limit, or halted, before the metric had a final value. */
  readonly isFinished: boolean
  /**
   * The start of the stretch of the run that was measured. It is absent if the value covers the whole run. If the value
   * adds up several periods, the stretch runs from the start of the first to the end of the last.
   */
  readonly from?: Micros
  /** The end of that stretch. It is present whenever `from` is. */
  readonly until?: Micros
}

interface Metric {
  readonly unit: 'ms' | '%' | 'count'
  /** Whether the metric is meaningless in a scenario without client commands. */
  readonly needsCommands: boolean
  /** Simulates a new world, at most until the time `limit` (µs). */
  readonly measure: (world: World, limit: Micros) => Measurement
}

/** Every metric, by the ID that experiment files use. */
export const METRICS = {
  'time-without-leader': { unit: 'ms', needsCommands: false, measure: measureTimeWithoutLeader },
  elections: { unit: 'count', needsCommands: false, measure: countElections },
  'commit-latency': { unit: 'ms', needsCommands: true, measure: measureCommitLatency },
  'commands-answered': { unit: '%', needsCommands: true, measure: measureShareAnswered },
  'messages-per-command': { unit: 'count', needsCommands: true, measure: countMessagesPerCommand },
  'repair-time': { unit: 'ms', needsCommands: false, measure: measureRepairTime },
} as const satisfies Readonly<Record<string, Metric>>

/** Identifies a metric. */
export type MetricId = keyof typeof METRICS

/** Returns the end of a run that has no more events before `limit`: the time at which it halted, or else `limit`. */
const observedUntil = (world: World, limit: Micros): Micros => world.halted?.at ?? limit

/**
 * Adds up the time without a leader that can exchange messages with a quorum.
 *
 * The wait for the first leader (*startup*) counts only until a fault occurs. For example, if the first election takes
 * 200 ms, and a later crash leaves the cluster without a leader for 300 ms, the result is 300 ms.
 *
 * If there is no leader when the script ends, the measurement ends as soon as one is elected, as in §9.3. Otherwise, it
 * continues until the limit, because an intervention can cost the leader its role much later.
 */
function measureTimeWithoutLeader(world: World, limit: Micros): Measurement {
  const { script } = world.setup
  const connectivity = new Connectivity(world)
  let gaps: LeaderlessGap[] = []
  let hasLeader = connectivity.findLeader() !== null
  /** When the first leader appeared, or `null` during startup. */
  let startupEnd: Micros | null = null
  /** Whether the script has ended without a leader, so that the next leader ends the measurement. */
  let endsWithNextLeader = !hasLeader && script.length === 0
  while (!(hasLeader && endsWithNextLeader)) {
    if (world.nextAt() > limit) {
      if (!hasLeader) addGap(gaps, world.now, observedUntil(world, limit))
      break
    }
    const previousTime = world.now
    const nextItemIndex = world.interventionCount
    world.advance()

    // Account for the time since the previous event. Startup ends with the first leader that lasts longer than an
    // instant: a leader that loses its quorum in the same microsecond does not end it.
    if (!hasLeader) addGap(gaps, previousTime, world.now)
    else if (world.now > previousTime) startupEnd ??= previousTime
    hasLeader = connectivity.findLeader() !== null

    const appliedItem = world.interventionCount > nextItemIndex ? script[nextItemIndex] : undefined
    if (appliedItem === undefined) continue
    if (isFault(appliedItem.act)) gaps = dropStartupGaps(gaps, startupEnd)
    endsWithNextLeader = !hasLeader && world.interventionCount === script.length
  }
  const isFinished = hasLeader && world.halted === null && world.interventionCount === script.length
  return sumGaps(gaps, isFinished)
}

/** A period during which no leader could reach a quorum. */
interface LeaderlessGap {
  readonly from: Micros
  until: Micros
}

/** Appends a gap, or extends the last one if the two touch. */
function addGap(gaps: LeaderlessGap[], from: Micros, until: Micros): void {
  const last = gaps.at(-1)
  if (last?.until === from) last.until = until
  else gaps.push({ from, until })
}

/** Returns the gaps that began after startup. `startupEnd` is `null` while the cluster is still starting up. */
const dropStartupGaps = (gaps: readonly LeaderlessGap[], startupEnd: Micros | null): LeaderlessGap[] =>
  startupEnd === null ? [] : gaps.filter(({ from }) => from > startupEnd)

function sumGaps(gaps: readonly LeaderlessGap[], isFinished: boolean): Measurement {
  const value = gaps.reduce((sum, { from, until }) => sum + until - from, 0) / 1000
  const first = gaps[0]
  const last = gaps.at(-1)
  return first && last ? { value, isFinished, from: first.from, until: last.until } : { value, isFinished }
}

/**
 * Counts the terms in which a server becomes a candidate before the time limit. Rival candidates in one term are
 * one election (§5.2), and a pre-vote is not an election (Thesis §9.6).
 */
function countElections(world: World, limit: Micros): Measurement {
  const terms = new Set<number>()
  world.observer = {
    fact(fact) {
      if (fact.kind === 'BecameCandidate') terms.add(fact.term)
    },
  }
  advanceWorldTo(world, limit)
  return { value: terms.size, isFinished: world.halted === null }
}

/**
 * Measures the time from the last intervention other than a client command, or from the start, until the logs are
 * repaired. Entries that the leader appends after that intervention, or after its election, need not have arrived,
 * because under steady traffic some are always on their way.
 */
function measureRepairTime(world: World, limit: Micros): Measurement {
  const { script } = world.setup
  const lastInterventionIndex = script.findLastIndex(({ act }) => act.kind !== 'Command')
  const from = Math.min(limit, script[lastInterventionIndex]?.at ?? 0) as Micros
  const connectivity = new Connectivity(world)
  const measureUntil = (until: Micros, { isFinished }: { isFinished: boolean }): Measurement => {
    const start = Math.min(from, until) as Micros
    return { value: (until - start) / 1000, isFinished, from: start, until }
  }
  /** The index that the followers must reach: the end of the leader's log when it was first seen in this term. */
  let goal: { readonly term: number; readonly index: number } | null = null
  for (;;) {
    const leader = world.interventionCount > lastInterventionIndex ? connectivity.findLeader() : null
    if (leader !== null) {
      const { currentTerm, log } = leader.server
      if (goal === null || goal.term !== currentTerm) goal = { term: currentTerm, index: lastIndex(log) }
      const goalIndex = goal.index
      const needsNoRepair = (host: Host) =>
        isLogRepaired(host, leader, goalIndex) ||
        wasRemoved(host, leader) ||
        !connectivity.areConnected(leader, host)
      if (world.hosts.every(needsNoRepair)) return measureUntil(world.now, { isFinished: true })
    }
    if (world.nextAt() > limit) return measureUntil(observedUntil(world, limit), { isFinished: false })
    world.advance()
  }
}

/**
 * Whether a follower's log reaches `index` and ends with an entry that is in the leader's log. By Log Matching, it
 * then has no conflicting entries (§5.3). A follower that needs another snapshot has not caught up (§7).
 */
function isLogRepaired({ server: { log } }: Host, leader: Host, index: number): boolean {
  const last = lastEntryId(log)
  return (
    last.index >= Math.max(index, leader.server.log.lastCompactedIndex) &&
    logHasEntry(leader.server.log, last)
  )
}

/** Whether a server has left the cluster. One that knows no configuration is still waiting to join it (§6). */
const wasRemoved = ({ id, server }: Host, leader: Host): boolean =>
  findPeer(leader.server, id) === undefined && currentConfiguration(server).voters.length > 0

/** What became of the clients' commands in one run. Each array holds how long each of its commands waited, in µs. */
interface CommandOutcomes {
  readonly answered: readonly number[]
  /** The commands that their client gave up on, or whose session was lost. */
  readonly abandoned: readonly number[]
  /** The commands that were still waiting for a reply when the run ended. */
  readonly pending: readonly number[]
  /** The pending commands that had waited longer than the client timeout. The others might still have been in time. */
  readonly overdue: readonly number[]
  /** The number of commands that the workload client, which sends at a steady rate, was due to send but could not. */
  readonly unsentCount: number
  /** The number of messages between servers, not counting duplicates made by the network. */
  readonly messageCount: number
}

/** Runs until the time limit, and records the outcome of every command. Requests to open a session do not count. */
function observeCommands(world: World, limit: Micros): CommandOutcomes {
  const answered: number[] = []
  const abandoned: number[] = []
  let messageCount = 0
  let finishedWorkloadCount = 0
  world.observer = {
    fact(fact) {
      if (!('client' in fact && 'command' in fact) || fact.command.kind === 'OpenSession') return
      if (fact.kind === 'ClientAnswered') answered.push(fact.took)
      else if (fact.kind === 'ClientGaveUp') abandoned.push(fact.waited)
      else if (fact.kind === 'ClientLostSession')
        abandoned.push(waitOfLastFinishedCommand(world, fact.client))
      else return
      if (fact.client === WORKLOAD_CLIENT_ID) finishedWorkloadCount++
    },
    sent({ id, message: { from, to } }) {
      // The original message is copy 0.
      const isDuplicate = id.copy > 0
      if (isServer(from) && isServer(to) && !isDuplicate) messageCount++
    },
  }
  advanceWorldTo(world, limit)
  const pending = world.clients
    .flatMap(({ pending: unfinishedOperations }) => unfinishedOperations)
    .filter(({ command }) => command.kind !== 'OpenSession')
    .map(({ issuedAt }) => observedUntil(world, limit) - issuedAt)
  const overdue = pending.filter((wait) => wait > world.settings.clientTimeout)
  const { tickCount, pending: unfinishedWorkload } = world.client(WORKLOAD_CLIENT_ID)
  const pendingWorkloadCount = unfinishedWorkload.filter(
    ({ command }) => command.kind !== 'OpenSession',
  ).length
  const unsentCount = tickCount - finishedWorkloadCount - pendingWorkloadCount
  return { answered, abandoned, overdue, pending, unsentCount, messageCount }
}

/** Returns how long ago a client issued the command that it finished last, in µs. */
function waitOfLastFinishedCommand(world: World, client: ClientId): number {
  const lastFinished = world.client(client).done.at(-1)
  return lastFinished === undefined ? 0 : world.now - lastFinished.issuedAt
}

/**
 * Measures the mean time from sending a command to its reply, as the client sees it, including retries. A command
 * that is abandoned or overdue counts with the time that it has waited. The run is unfinished if a command was
 * abandoned, or an overdue one has waited longer than every answered one, because the true mean could be far higher.
 */
function measureCommitLatency(world: World, limit: Micros): Measurement {
  const { answered, abandoned, overdue, pending } = observeCommands(world, limit)
  // If nothing was answered, every pending command counts, however short its wait.
  const countedPending = answered.length > 0 ? overdue : pending
  const times = [...answered, ...abandoned, ...countedPending]
  // With no commands at all, the time limit stands in for the mean.
  const mean = times.length > 0 ? times.reduce((sum, time) => sum + time, 0) / times.length : limit
  const exceedsEveryAnswered = (wait: number) => answered.every((took) => took < wait)
  const isStuck = abandoned.length > 0 || overdue.some(exceedsEveryAnswered)
  return { value: mean / 1000, isFinished: world.halted === null && answered.length > 0 && !isStuck }
}

/**
 * Measures the percentage of commands that are answered within the client timeout. Pending commands that are not
 * yet overdue when the run ends are left out.
 *
 * The workload client stops sending while too many of its commands are unanswered. The commands that it skips count as
 * unanswered too, so that the percentage keeps falling for as long as an outage lasts.
 */
function measureShareAnswered(world: World, limit: Micros): Measurement {
  const { answered, abandoned, overdue, unsentCount } = observeCommands(world, limit)
  const total = answered.length + abandoned.length + overdue.length + unsentCount
  const inTime = answered.filter((latency) => latency <= world.settings.clientTimeout).length
  return { value: (100 * inTime) / Math.max(1, total), isFinished: world.halted === null && total > 0 }
}

/**
 * Divides the messages that servers send to each other, including votes and heartbeats, by the commands that were
 * answered. Copies made by the network do not count.
 */
function countMessagesPerCommand(world: World, limit: Micros): Measurement {
  const { answered, messageCount } = observeCommands(world, limit)
  const isFinished = world.halted === null && answered.length > 0
  return { value: messageCount / Math.max(1, answered.length), isFinished }
}
