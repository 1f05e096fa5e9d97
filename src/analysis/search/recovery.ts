// Raft promises progress only while the network and a majority of the servers behave (§2, §5.6). This check therefore
// ends the faults first, and then gives the cluster a generous but finite time to work again.

import { type LogIndex, type Micros, micros, type ServerId, type Term } from '#core/base/ids.ts'
import { listMembers } from '#core/raft/model/configuration.ts'
import { lastIndex } from '#core/raft/model/log.ts'
import { currentConfiguration, findPeer, type Server } from '#core/raft/model/server.ts'
import { hasCommittedInCurrentTerm } from '#core/raft/replication/commit.ts'
import { MANUAL_CLIENT_ID } from '#core/simulation/cluster/clients.ts'
import type { Host } from '#core/simulation/cluster/host.ts'
import { getWorldPosition } from '#core/simulation/history/position.ts'
import type { Intervention, ScriptItem, SimulationConfig } from '#core/simulation/model/script.ts'
import type { World } from '#core/simulation/world.ts'
import { findLeaderHost } from '../queries/world.ts'
import { SafetyCheckedSimulation, type ViolationFilter } from './counterexample.ts'
import {
  getRecoveryTimeLimit,
  getStableLeadershipTime,
  listCrashedMinority,
  listFaultRepairs,
} from './recovery-conditions.ts'

/** What became of a cluster after its faults stopped. `eventCount` counts all events of the run. */
export type RecoveryOutcome = { readonly eventCount: number } & (
  | { readonly kind: 'recovered'; readonly took: Micros; readonly timeLimit: Micros }
  /** A safety violation ended the run, or it had too many events to simulate. */
  | { readonly kind: 'undecided' }
  | RecoveryFailure
)

/** A run that did not recover within the time limit. It may still recover later. */
export interface RecoveryFailure {
  readonly kind: 'stuck'
  /** The whole run: the faults, followed by the interventions that end them and the new command. */
  readonly run: SimulationConfig
  /** The time of the last fault, at which they were ended. */
  readonly stoppedAt: Micros
  /** The crashed servers that were not restarted. The others form a majority. */
  readonly leftDown: readonly ServerId[]
  /** The number of events up to and including the new command. */
  readonly stoppedAfterEvents: number
  /** How long the cluster had to recover, counted from `stoppedAt`. */
  readonly timeLimit: Micros
  readonly obstacle: RecoveryObstacle
}

/** What is missing when the time limit is reached. */
export type RecoveryObstacle =
  /** No server has led for `duration`, which is at least half of the time limit. */
  | { readonly kind: 'NoLeader'; readonly duration: Micros; readonly highestTerm: Term }
  /** No server has led for all of the last `needed` µs. `elections` were won after the faults stopped. */
  | {
      readonly kind: 'UnstableLeader'
      readonly needed: Micros
      readonly elections: number
      readonly isCommitted: boolean
    }
  /** A stable leader has not committed the new command, or it has, but some members have not applied it. */
  | {
      readonly kind: 'NotCommitted' | 'NotApplied'
      readonly leader: ServerId
      readonly members: readonly LaggingMember[]
    }

/** A member that has not applied the new command, and the leader's matchIndex for it. */
interface LaggingMember {
  readonly server: ServerId
  readonly lastIndex: LogIndex
  readonly matchIndex: LogIndex
}

/** Faults after which a cluster did not recover. `setup` has only the faults, so shrinking cannot remove a repair. */
export interface RecoveryCounterexample {
  readonly setup: SimulationConfig
  readonly failure: RecoveryFailure
}

/** How `checkRecovery` ends the faults. */
export interface RecoveryOptions {
  /** Whether crashed servers stay down if Raft should work without them. See `listCrashedMinority`. */
  readonly leavesMinorityDown?: boolean
}

/** The key that the new command writes. */
export const RECOVERY_COMMAND_KEY = 'ping'

/** Reports no violation. A fatal one still ends the run, as it does on the page. */
export const IGNORE_VIOLATIONS: ViolationFilter = { kinds: new Set(), continueAfterDuplicate: true }

const MAX_EVENTS = 200_000
/** How often, at most, the command is issued within the time limit. */
const MAX_COMMANDS = 5

/**
 * Runs a script, ends all faults at the time of its last item, and has a client send a new command. The cluster has
 * recovered once one server has led for `getStableLeadershipTime` and every running member has applied the command. It has
 * `getRecoveryTimeLimit` to do so. Servers whose removal is committed are shut down, as §6 expects.
 */
export function checkRecovery(
  faults: SimulationConfig,
  { leavesMinorityDown = false }: RecoveryOptions = {},
): RecoveryOutcome {
  const runner = new RecoveryRunner(faults)
  const { world } = runner
  if (!runner.finishScript()) return undecided(world)

  const value = `${world.client(MANUAL_CLIENT_ID).lastSerial + 1}`
  const command = { kind: 'Put', key: RECOVERY_COMMAND_KEY, value } as const
  const request: Intervention = { kind: 'Command', server: null, command }
  const leftDown = leavesMinorityDown ? listCrashedMinority(world) : []
  if (![...listFaultRepairs(world, leftDown), request].every((act) => runner.intervene(act)))
    return undecided(world)

  return waitForRecovery(runner, new RecoveryProgress(world, value, leftDown), request, leftDown)
}

/** Runs until the cluster recovers or time is up. Meanwhile, it repeats `request` and acts as the operator. */
function waitForRecovery(
  runner: RecoveryRunner,
  progress: RecoveryProgress,
  request: Intervention,
  leftDown: readonly ServerId[],
): RecoveryOutcome {
  const { world } = runner
  const { now: stoppedAt, eventCount: stoppedAfterEvents } = world
  const timeLimit = getRecoveryTimeLimit(world)
  const deadline = micros(stoppedAt + timeLimit)
  let lastRequestAt = stoppedAt
  for (;;) {
    const { eventCount, now } = world
    // Nothing changes between now and the next event.
    const until = micros(Math.min(world.nextAt(), deadline))
    const recoveredAt = progress.update(until)
    if (recoveredAt !== null)
      return { kind: 'recovered', eventCount, took: micros(recoveredAt - stoppedAt), timeLimit }
    // An idle cluster of one server has no events, so the command cannot wait for the next one.
    const nextRequestAt = micros(Math.max(now, lastRequestAt + timeLimit / MAX_COMMANDS))
    if (nextRequestAt < until && progress.needsAnotherCommand()) {
      lastRequestAt = nextRequestAt
      if (!runner.intervene(request, nextRequestAt)) return undecided(world)
      continue
    }
    if (world.nextAt() > deadline) {
      const obstacle = progress.findObstacle(deadline, timeLimit)
      const run = world.setup
      return { kind: 'stuck', eventCount, run, stoppedAt, leftDown, stoppedAfterEvents, timeLimit, obstacle }
    }
    const act = findMembershipUpkeep(world, leftDown)
    if (!(act === null ? runner.advance() : runner.intervene(act))) return undecided(world)
  }
}

const undecided = ({ eventCount }: World): RecoveryOutcome => ({ kind: 'undecided', eventCount })

/** Returns a counterexample if the cluster does not recover from the script of `setup`, and otherwise `null`. */
export const reproduceRecoveryFailure = (
  setup: SimulationConfig,
  options?: RecoveryOptions,
): RecoveryCounterexample | null => toRecoveryCounterexample(setup, checkRecovery(setup, options))

/**
 * Returns the counterexample that the outcome of `setup` amounts to, or `null`. It leaves servers down only if the
 * failure depends on that.
 */
export function toRecoveryCounterexample(
  setup: SimulationConfig,
  outcome: RecoveryOutcome,
): RecoveryCounterexample | null {
  if (outcome.kind !== 'stuck') return null
  const withAllRunning = outcome.leftDown.length > 0 ? reproduceRecoveryFailure(setup) : null
  return withAllRunning ?? { setup, failure: outcome }
}

/**
 * Returns what an operator would do next after a membership change, or `null`. A removed server that keeps
 * starting elections would disrupt the cluster (Thesis §4.2.3), so it is shut down until it is added again.
 */
function findMembershipUpkeep(
  { hosts, committed }: World,
  leftDown: readonly ServerId[],
): Intervention | null {
  const leader = findLeaderHost(hosts)?.server
  if (leader === undefined) return null
  const missing = hosts.find(({ id, up }) => !up && isNeededBy(leader, id) && !leftDown.includes(id))
  if (missing !== undefined) return { kind: 'Restart', server: missing.id }
  const removed = findRemovedHost(hosts, leader)
  const { commitIndex, configurations } = leader
  const isSettled =
    commitIndex === committed &&
    hasCommittedInCurrentTerm(leader) &&
    configurations.every(({ index }) => index <= commitIndex)
  return removed !== undefined && isSettled ? { kind: 'Crash', server: removed.id } : null
}

/** Returns a running server that was once a member, but to which the leader no longer replicates. */
const findRemovedHost = (hosts: readonly Host[], leader: Server): Host | undefined =>
  hosts.find(({ id, up, server }) => up && !isNeededBy(leader, id) && hasJoined(server))

const isNeededBy = (leader: Server, id: ServerId): boolean =>
  id === leader.id || findPeer(leader, id) !== undefined

const hasJoined = (server: Server): boolean => currentConfiguration(server).voters.length > 0

/** A simulation whose script grows as it runs. Each method returns false if the run cannot continue. */
class RecoveryRunner {
  readonly world: World
  private readonly script: ScriptItem[]
  private readonly simulation: SafetyCheckedSimulation

  constructor(faults: SimulationConfig) {
    this.script = [...faults.script]
    this.simulation = new SafetyCheckedSimulation({ ...faults, script: this.script }, IGNORE_VIOLATIONS)
    this.world = this.simulation.world
  }

  advance(): boolean {
    return this.world.eventCount < MAX_EVENTS && this.simulation.advance(1) && this.world.halted === null
  }

  finishScript(): boolean {
    while (this.world.scriptDone < this.script.length) if (!this.advance()) return false
    return true
  }

  intervene(act: Intervention, at = this.world.now): boolean {
    this.script.push({ ...getWorldPosition(this.world, at), act })
    return this.advance()
  }
}

/** Follows the leadership and the new command from the moment when the faults stop. */
class RecoveryProgress {
  private readonly world: World
  private readonly value: string
  private readonly leftDown: readonly ServerId[]
  private readonly needed: Micros
  private leader: { readonly id: ServerId; readonly term: Term } | null
  /** When the current leadership, or the time without a leader, began. No earlier than the end of the faults. */
  private since: Micros
  private leaders: readonly Host[]
  private elections = 0

  constructor(world: World, value: string, leftDown: readonly ServerId[]) {
    this.world = world
    this.value = value
    this.leftDown = leftDown
    this.needed = getStableLeadershipTime(world.settings)
    this.leader = null
    this.since = world.now
    this.leaders = this.listLeaders()
  }

  /** Call this after every event. Returns the time of recovery if it is no later than `until`, or else `null`. */
  update(until: Micros): Micros | null {
    const { hosts, now } = this.world
    const leaders = this.listLeaders()
    this.elections += leaders.filter((host) => !this.leaders.includes(host)).length
    this.leaders = leaders
    const server = findLeaderHost(hosts)?.server
    if (server?.id !== this.leader?.id || server?.currentTerm !== this.leader?.term) {
      this.leader = server === undefined ? null : { id: server.id, term: server.currentTerm }
      this.since = now
    }
    const stableAt = micros(Math.max(now, this.since + this.needed))
    if (server === undefined || stableAt > until) return null
    return this.hasApplied(server) && this.listLaggingMembers(server).length === 0 ? stableAt : null
  }

  /**
   * Whether the client no longer retries the command, although the leader has not applied it or a removed server is
   * still running. Without a no-op, a new leader commits neither the command nor the removal until it has an entry of
   * its own (§5.4.2).
   */
  needsAnotherCommand(): boolean {
    const { open } = this.world.client(MANUAL_CLIENT_ID)
    const isOpen = open.some(({ command }) => command.kind === 'Put' && command.key === RECOVERY_COMMAND_KEY)
    const { hosts } = this.world
    const leader = findLeaderHost(hosts)?.server
    if (isOpen || leader === undefined) return false
    return !this.hasApplied(leader) || findRemovedHost(hosts, leader) !== undefined
  }

  findObstacle(deadline: Micros, timeLimit: Micros): RecoveryObstacle {
    const { world, needed, elections } = this
    const leader = findLeaderHost(world.hosts)?.server
    const duration = micros(deadline - this.since)
    if (leader === undefined && duration >= timeLimit / 2) {
      const highestTerm = Math.max(...world.hosts.map(({ server }) => server.currentTerm)) as Term
      return { kind: 'NoLeader', duration, highestTerm }
    }
    if (leader === undefined || duration < needed)
      return { kind: 'UnstableLeader', needed, elections, isCommitted: this.isCommitted() }
    const kind = this.hasApplied(leader) ? 'NotApplied' : 'NotCommitted'
    return { kind, leader: leader.id, members: this.listLaggingMembers(leader) }
  }

  private listLeaders(): readonly Host[] {
    return this.world.hosts.filter(({ server }) => server.role === 'leader')
  }

  private isCommitted(): boolean {
    return this.world.hosts.some(({ server }) => this.hasApplied(server))
  }

  /** An entry that an injected bug applied before its commit does not count. */
  private hasApplied({ store, lastApplied, commitIndex }: Server): boolean {
    return store.get(RECOVERY_COMMAND_KEY) === this.value && lastApplied <= commitIndex
  }

  private listLaggingMembers(leader: Server): LaggingMember[] {
    const members = listMembers(currentConfiguration(leader)).filter((id) => !this.leftDown.includes(id))
    return this.world.hosts
      .filter(
        ({ id, server }) => members.includes(id) && server.store.get(RECOVERY_COMMAND_KEY) !== this.value,
      )
      .map(({ id, server }) => ({
        server: id,
        lastIndex: lastIndex(server.log),
        matchIndex: findPeer(leader, id)?.matchIndex ?? lastIndex(server.log),
      }))
  }
}
