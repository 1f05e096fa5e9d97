// The quantities that an experiment can measure. Each reduces one simulated run to one number.

import { logHasEntry } from '#analysis/queries/world.ts'
import { isServer, type Micros } from '#core/base/ids.ts'
import { lastIndex, lastTerm } from '#core/raft/model/log.ts'
import { currentConfiguration, findPeer } from '#core/raft/model/server.ts'
import { WORKLOAD_CLIENT_ID } from '#core/simulation/cluster/clients.ts'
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
   * The start of the stretch of the run that was measured. It is absent if the value covers the whole run. A time
   * without a leader is less than `until - from` if the cluster had a leader in between.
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

/** The time up to which a run that has no further events before `limit` was observed. */
const observedUntil = (world: World, limit: Micros): Micros => world.halted?.at ?? limit

/**
 * Adds up the time without a leader that can exchange messages with a quorum.
 *
 * The wait for the first leader counts only from the last fault, so it is left out if a fault follows it. If there
 * is no leader when the script ends, the run ends with the next one, as in §9.3. Otherwise it is observed until the
 * limit, because an intervention can cost the leader its role much later.
 */
function measureTimeWithoutLeader(world: World, limit: Micros): Measurement {
  const { script } = world.setup
  const connectivity = new Connectivity(world)
  let gaps: LeaderlessGap[] = []
  let hasLeader = connectivity.findLeader() !== null
  // A leader that loses its quorum at the instant at which it starts leading does not end the startup.
  let startupEnd = Infinity
  let endsWithNextLeader = !hasLeader && script.length === 0
  while (!(hasLeader && endsWithNextLeader)) {
    if (world.nextAt() > limit) {
      if (!hasLeader) addGap(gaps, world.now, observedUntil(world, limit))
      break
    }
    const { now: before, scriptDone } = world
    world.advance()
    if (!hasLeader) addGap(gaps, before, world.now)
    else if (world.now > before) startupEnd = Math.min(startupEnd, before)
    hasLeader = connectivity.findLeader() !== null
    const item = world.scriptDone > scriptDone ? script[scriptDone] : undefined
    if (item === undefined) continue
    if (isFault(item.act)) gaps = gaps.filter(({ from }) => from > startupEnd)
    endsWithNextLeader = !hasLeader && world.scriptDone === script.length
  }
  const value = gaps.reduce((sum, { from, until }) => sum + until - from, 0) / 1000
  const isFinished = hasLeader && world.halted === null && world.scriptDone === script.length
  const [first, last] = [gaps[0], gaps.at(-1)]
  return first && last ? { value, isFinished, from: first.from, until: last.until } : { value, isFinished }
}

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

/**
 * Counts the terms in which a server becomes a candidate before the time limit. Rival candidates in one term are
 * one election (§5.2), and a pre-vote is none (Thesis §9.6).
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
  const lastIntervention = script.findLastIndex(({ act }) => act.kind !== 'Command')
  const from = Math.min(limit, script[lastIntervention]?.at ?? 0) as Micros
  const connectivity = new Connectivity(world)
  const result = (until: Micros, isFinished: boolean): Measurement => {
    const start = Math.min(from, until) as Micros
    return { value: (until - start) / 1000, isFinished, from: start, until }
  }
  let goal = { term: -1, index: 0 }
  for (;;) {
    const leader = world.scriptDone > lastIntervention ? connectivity.findLeader() : null
    if (leader !== null) {
      const { currentTerm, log } = leader.server
      if (goal.term !== currentTerm) goal = { term: currentTerm, index: lastIndex(log) }
      const isDone = (host: Host) =>
        isLogRepaired(host, leader, goal.index) ||
        wasRemoved(host, leader) ||
        !connectivity.areConnected(leader, host)
      if (world.hosts.every(isDone)) return result(world.now, true)
    }
    if (world.nextAt() > limit) return result(observedUntil(world, limit), false)
    world.advance()
  }
}

/**
 * Whether a follower's log reaches `index` and ends with an entry that is in the leader's log. By Log Matching, it
 * then has no conflicting entries (§5.3). A follower that needs another snapshot has not caught up (§7).
 */
function isLogRepaired({ server: { log } }: Host, leader: Host, index: number): boolean {
  const last = { index: lastIndex(log), term: lastTerm(log) }
  return last.index >= Math.max(index, leader.server.log.base) && logHasEntry(leader.server.log, last)
}

/** Whether a server has left the cluster. One that knows no configuration is still waiting to join it (§6). */
const wasRemoved = ({ id, server }: Host, leader: Host): boolean =>
  findPeer(leader.server, id) === undefined && currentConfiguration(server).voters.length > 0

/**
 * Runs until the time limit. Returns how long each `answered`, `abandoned` and `pending` command has waited, in µs.
 * The `overdue` ones are among the pending. `messages` counts those between servers.
 */
function observeCommands(world: World, limit: Micros) {
  const answered: number[] = []
  const abandoned: number[] = []
  let messages = 0
  let finishedWorkloadCount = 0
  world.observer = {
    fact(fact) {
      if (!('client' in fact && 'command' in fact) || fact.command.kind === 'OpenSession') return
      if (fact.kind === 'ClientAnswered') answered.push(fact.took)
      else if (fact.kind === 'ClientGaveUp') abandoned.push(fact.waited)
      else if (fact.kind === 'ClientLostSession')
        abandoned.push(world.now - (world.client(fact.client).done.at(-1)?.issuedAt ?? world.now))
      else return
      if (fact.client === WORKLOAD_CLIENT_ID) finishedWorkloadCount++
    },
    sent({ name, message: { from, to } }) {
      if (isServer(from) && isServer(to) && name.copy === 0) messages++
    },
  }
  advanceWorldTo(world, limit)
  const pending = world.clients
    .flatMap(({ open }) => open)
    .filter(({ command }) => command.kind !== 'OpenSession')
    .map(({ issuedAt }) => observedUntil(world, limit) - issuedAt)
  // A command that is still within the client timeout has had no fair chance of an answer.
  const overdue = pending.filter((wait) => wait > world.settings.clientTimeout)
  const { tickCount, open } = world.client(WORKLOAD_CLIENT_ID)
  const unsentCount =
    tickCount - finishedWorkloadCount - open.filter(({ command }) => command.kind !== 'OpenSession').length
  return { answered, abandoned, overdue, pending, unsentCount, messages }
}

/**
 * Measures the mean time from sending a command to its reply, as the client sees it, including retries. A command
 * that is abandoned or overdue counts with the time that it has waited. The run is unfinished if a command was
 * abandoned, or has waited longer than any answered one took, because the true mean could then be far higher.
 */
function measureCommitLatency(world: World, limit: Micros): Measurement {
  const { answered, abandoned, overdue, pending } = observeCommands(world, limit)
  const times = [...answered, ...abandoned, ...(answered.length > 0 ? overdue : pending)]
  const mean = times.length > 0 ? times.reduce((sum, time) => sum + time, 0) / times.length : limit
  const isStuck = abandoned.length > 0 || overdue.some((wait) => answered.every((took) => took < wait))
  return { value: mean / 1000, isFinished: world.halted === null && answered.length > 0 && !isStuck }
}

/**
 * Measures the percentage of commands that are answered within the client timeout. Commands that are still
 * within it when the run ends are left out. Those that the steady client could not send, because it had too many
 * open, count as unanswered. Otherwise, a long outage would weigh no more than a short one.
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
  const { answered, messages } = observeCommands(world, limit)
  const isFinished = world.halted === null && answered.length > 0
  return { value: messages / Math.max(1, answered.length), isFinished }
}
