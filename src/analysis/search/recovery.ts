// Checks that a simulated cluster recovers from a list of faults. It finds bugs that harm progress rather than safety.
//
// Raft promises progress only while the network and a majority of the servers behave (§2, §5.6). The check therefore:
// 1. Runs the script.
// 2. Repairs every fault that is still in effect, and has a client send a new command.
// 3. Waits a generous but finite time for a stable leader, and for every running member to apply that command.

import {
  type LogIndex,
  MANUAL_CLIENT_ID,
  type Micros,
  micros,
  type ServerId,
  type Term,
} from '#core/base/ids.ts'
import { listMembers } from '#core/raft/model/configuration.ts'
import { lastIndex } from '#core/raft/model/log.ts'
import { currentConfiguration, findPeer, type Server } from '#core/raft/model/server.ts'
import { hasCommittedInCurrentTerm } from '#core/raft/replication/commit.ts'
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

/**
 * What became of a cluster after its faults stopped. `eventCount` counts all events of the run, and `took` is the time
 * from the end of the faults to the recovery.
 */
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
  /** When the faults stopped and the wait for recovery began: the time of the last item in the checked script. */
  readonly stoppedAt: Micros
  /** The crashed servers that were not restarted. The others form a majority. */
  readonly leftDown: readonly ServerId[]
  /** The number of events before the wait for recovery began, including the new command. */
  readonly stoppedAfterEvents: number
  /** How long the cluster had to recover, counted from `stoppedAt`. */
  readonly timeLimit: Micros
  readonly obstacle: RecoveryObstacle
}

/** Why the cluster does not count as recovered when the time limit is reached. */
export type RecoveryObstacle =
  /** There has been no leader for the last `duration` µs, which is at least half of the time limit. */
  | { readonly kind: 'NoLeader'; readonly duration: Micros; readonly highestTerm: Term }
  /** No server has led for all of the last `needed` µs. `elections` were won after the faults stopped. */
  | {
      readonly kind: 'UnstableLeader'
      readonly needed: Micros
      readonly elections: number
      /** Whether the new command was committed nonetheless. */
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

/**
 * Faults after which a cluster did not recover. `setup` lacks the repairs and the command that `checkRecovery` adds, so
 * simplifying its script cannot remove them.
 */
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

/**
 * A filter that reports no safety violation, and lets the run go on after a command is applied twice. A violation at
 * which the app would stop still ends the run.
 */
export const IGNORE_VIOLATIONS: ViolationFilter = { kinds: new Set(), continueAfterDuplicate: true }

/** The number of events after which the check gives up as `undecided`. */
const MAX_EVENTS = 200_000
/** How many times, at most, the new command is sent within the time limit. */
const MAX_COMMANDS = 5

/**
 * Runs a script, ends all faults at the time of its last item, and has a client send a new command. The cluster has
 * recovered once one server has led for `getStableLeadershipTime` and every running member has applied the command.
 * It has `getRecoveryTimeLimit` to do so. Servers whose removal is committed are shut down, as §6 expects.
 */
export function checkRecovery(
  faults: SimulationConfig,
  { leavesMinorityDown = false }: RecoveryOptions = {},
): RecoveryOutcome {
  const runner = new RecoveryRunner(faults)
  const { world } = runner
  if (!runner.finishScript()) return undecided(world)

  // Write the request's serial number, which is unique, so that a server's store shows whether it applied the command.
  const value = `${world.client(MANUAL_CLIENT_ID).lastSerial + 1}`
  const command = { kind: 'Put', key: RECOVERY_COMMAND_KEY, value } as const
  const request: Intervention = { kind: 'Command', server: null, command }
  const leftDown = leavesMinorityDown ? listCrashedMinority(world) : []
  for (const intervention of [...listFaultRepairs(world, leftDown), request])
    if (!runner.intervene(intervention)) return undecided(world)

  return waitForRecovery(runner, new RecoveryProgress(world, value, leftDown), request, leftDown)
}

/**
 * Runs until the cluster recovers or time is up. Meanwhile, it sends `request` again if necessary, and starts and stops
 * servers as the membership changes.
 */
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
    // The cluster's state stays as it is until the next event, so a leader can become stable in between.
    const unchangedUntil = micros(Math.min(world.nextAt(), deadline))
    const recoveredAt = progress.update(unchangedUntil)
    if (recoveredAt !== null)
      return { kind: 'recovered', eventCount, took: micros(recoveredAt - stoppedAt), timeLimit }

    // Resend the command when that is due, even between events. An idle cluster of one server has no next event.
    const nextRequestAt = micros(Math.max(now, lastRequestAt + timeLimit / MAX_COMMANDS))
    if (nextRequestAt < unchangedUntil && progress.needsAnotherCommand()) {
      lastRequestAt = nextRequestAt
      if (!runner.intervene(request, nextRequestAt)) return undecided(world)
      continue
    }

    if (world.nextAt() > deadline) {
      const obstacle = progress.findObstacle(deadline, timeLimit)
      const run = world.setup
      return { kind: 'stuck', eventCount, run, stoppedAt, leftDown, stoppedAfterEvents, timeLimit, obstacle }
    }

    const upkeep = findMembershipUpkeep(world, leftDown)
    const canContinue = upkeep === null ? runner.advance() : runner.intervene(upkeep)
    if (!canContinue) return undecided(world)
  }
}

const undecided = ({ eventCount }: World): RecoveryOutcome => ({ kind: 'undecided', eventCount })

/** Returns a counterexample if the cluster does not recover from the script of `setup`, and otherwise `null`. */
export const reproduceRecoveryFailure = (
  setup: SimulationConfig,
  options?: RecoveryOptions,
): RecoveryCounterexample | null => toRecoveryCounterexample(setup, checkRecovery(setup, options))

/**
 * Turns the outcome of checking `setup` into a counterexample, or returns `null` unless the cluster was stuck. If
 * servers were left down, it checks again with all of them restarted, and prefers that result if it is stuck too.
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
 * Returns what an operator would do next after a membership change, or `null`: restart a server that the leader needs,
 * or shut down a removed one, which could otherwise disrupt the cluster by starting elections (Thesis §4.2.3).
 */
function findMembershipUpkeep(
  { hosts, highestCommitIndex }: World,
  leftDown: readonly ServerId[],
): Intervention | null {
  const leader = findLeaderHost(hosts)?.server
  if (leader === undefined) return null
  const missing = hosts.find(({ id, up }) => !up && isNeededBy(leader, id) && !leftDown.includes(id))
  if (missing !== undefined) return { kind: 'Restart', server: missing.id }
  const removed = findRemovedHost(hosts, leader)
  const { commitIndex, configurations } = leader
  // Stop a removed server only once the leader knows that every configuration in its log is committed.
  const isSettled =
    commitIndex === highestCommitIndex &&
    hasCommittedInCurrentTerm(leader) &&
    configurations.every(({ index }) => index <= commitIndex)
  return removed !== undefined && isSettled ? { kind: 'Crash', server: removed.id } : null
}

/** Returns a running server that was once a member, but to which the leader no longer replicates. */
const findRemovedHost = (hosts: readonly Host[], leader: Server): Host | undefined =>
  hosts.find(({ id, up, server }) => up && !isNeededBy(leader, id) && hasJoined(server))

/** Whether a server is the leader itself, or one to which the leader replicates. */
const isNeededBy = (leader: Server, id: ServerId): boolean =>
  id === leader.id || findPeer(leader, id) !== undefined

/** Whether a server has learned a configuration. A server that is still being added knows of no voters. */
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
    while (this.world.interventionCount < this.script.length) if (!this.advance()) return false
    return true
  }

  /** Adds an intervention to the script and applies it. `at` must not be later than the next event. */
  intervene(act: Intervention, at = this.world.now): boolean {
    this.script.push({ ...getWorldPosition(this.world, at), act })
    return this.advance()
  }
}

/** Follows the leadership and the new command from the moment when the faults stop. */
class RecoveryProgress {
  private readonly world: World
  /** The value that the new command writes. */
  private readonly commandValue: string
  private readonly leftDown: readonly ServerId[]
  /** How long a server has to lead to count as stable. */
  private readonly stableDuration: Micros
  /** The running leader with the highest term, as of the last update. */
  private lastSeenLeader: { readonly id: ServerId; readonly term: Term } | null
  /** When the current leadership, or the time without a leader, began. No earlier than the end of the faults. */
  private leaderChangedAt: Micros
  /** Every server in the leader role as of the last update, including deposed leaders that have not noticed. */
  private hostsInLeaderRole: readonly Host[]
  private electionsWon = 0

  constructor(world: World, commandValue: string, leftDown: readonly ServerId[]) {
    this.world = world
    this.commandValue = commandValue
    this.leftDown = leftDown
    this.stableDuration = getStableLeadershipTime(world.settings)
    this.lastSeenLeader = null
    this.leaderChangedAt = world.now
    this.hostsInLeaderRole = this.listHostsInLeaderRole()
  }

  /** Call this after every event. Returns the time of recovery if it is no later than `until`, or else `null`. */
  update(until: Micros): Micros | null {
    const { hosts, now } = this.world
    const hostsInLeaderRole = this.listHostsInLeaderRole()
    this.electionsWon += hostsInLeaderRole.filter((host) => !this.hostsInLeaderRole.includes(host)).length
    this.hostsInLeaderRole = hostsInLeaderRole
    const leader = findLeaderHost(hosts)?.server
    const hasLeaderChanged =
      leader?.id !== this.lastSeenLeader?.id || leader?.currentTerm !== this.lastSeenLeader?.term
    if (hasLeaderChanged) {
      this.lastSeenLeader = leader === undefined ? null : { id: leader.id, term: leader.currentTerm }
      this.leaderChangedAt = now
    }
    const stableAt = micros(Math.max(now, this.leaderChangedAt + this.stableDuration))
    if (leader === undefined || stableAt > until) return null
    return this.hasApplied(leader) && this.listLaggingMembers(leader).length === 0 ? stableAt : null
  }

  /**
   * Whether the command has to be sent again. That requires a leader, and a client that is no longer retrying. Then
   * either of two things calls for it: the leader has not applied the command, or a removed server is still running.
   *
   * Without a no-op, a new leader commits neither the command nor the removal until it has an entry of its own term
   * (§5.4.2). Sending the command again provides that entry.
   */
  needsAnotherCommand(): boolean {
    const { pending } = this.world.client(MANUAL_CLIENT_ID)
    const isPending = pending.some(
      ({ command }) => command.kind === 'Put' && command.key === RECOVERY_COMMAND_KEY,
    )
    const { hosts } = this.world
    const leader = findLeaderHost(hosts)?.server
    if (isPending || leader === undefined) return false
    return !this.hasApplied(leader) || findRemovedHost(hosts, leader) !== undefined
  }

  /** Says why the cluster has not recovered by `deadline`. */
  findObstacle(deadline: Micros, timeLimit: Micros): RecoveryObstacle {
    const { world, stableDuration: needed, electionsWon: elections } = this
    const leader = findLeaderHost(world.hosts)?.server
    const duration = micros(deadline - this.leaderChangedAt)
    if (leader === undefined && duration >= timeLimit / 2) {
      const highestTerm = Math.max(...world.hosts.map(({ server }) => server.currentTerm)) as Term
      return { kind: 'NoLeader', duration, highestTerm }
    }
    if (leader === undefined || duration < needed)
      return { kind: 'UnstableLeader', needed, elections, isCommitted: this.isCommitted() }
    const kind = this.hasApplied(leader) ? 'NotApplied' : 'NotCommitted'
    return { kind, leader: leader.id, members: this.listLaggingMembers(leader) }
  }

  private listHostsInLeaderRole(): readonly Host[] {
    return this.world.hosts.filter(({ server }) => server.role === 'leader')
  }

  private isCommitted(): boolean {
    return this.world.hosts.some(({ server }) => this.hasApplied(server))
  }

  /** Whether a server has applied the new command. It does not count if a bug applied entries before their commit. */
  private hasApplied({ store, lastApplied, commitIndex }: Server): boolean {
    return store.get(RECOVERY_COMMAND_KEY) === this.commandValue && lastApplied <= commitIndex
  }

  /** Returns the members that have not applied the new command, apart from those that were left down. */
  private listLaggingMembers(leader: Server): LaggingMember[] {
    const members = listMembers(currentConfiguration(leader)).filter((id) => !this.leftDown.includes(id))
    return this.world.hosts
      .filter(
        ({ id, server }) =>
          members.includes(id) && server.store.get(RECOVERY_COMMAND_KEY) !== this.commandValue,
      )
      .map(({ id, server }) => ({
        server: id,
        lastIndex: lastIndex(server.log),
        // The leader keeps no matchIndex for itself, so its own last index stands in.
        matchIndex: findPeer(leader, id)?.matchIndex ?? lastIndex(server.log),
      }))
  }
}
