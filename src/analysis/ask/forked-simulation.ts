import { MANUAL_CLIENT_ID, type Micros, micros, millis, type ServerId } from '#core/base/ids.ts'
import type { KeyValueCommand } from '#core/raft/model/commands.ts'
import {
  type Host,
  hostClockToSimulationTime,
  isHostRunning,
  simulationTimeToHostClock,
} from '#core/simulation/cluster/host.ts'
import { isHeld } from '#core/simulation/cluster/message-progress.ts'
import type { InFlightMessage } from '#core/simulation/cluster/network.ts'
import type { WorldState } from '#core/simulation/cluster/world-state.ts'
import { getWorldPosition } from '#core/simulation/history/position.ts'
import { MAX_EDITED_TIMEOUT } from '#core/simulation/model/edit.ts'
import type { Intervention, ScriptItem, SimulationConfig } from '#core/simulation/model/script.ts'
import { toLatencyRange } from '#core/simulation/model/topology.ts'
import { World } from '#core/simulation/world.ts'
import { listNetworkLinkOverrides } from '../queries/world.ts'

/** One simulated continuation of a run: the interventions that reproduce it, and its end time. */
export interface ForkedSimulationScript {
  readonly script: readonly ScriptItem[]
  readonly until: Micros
}

/** The maximum number of events simulated to answer one question. Keeps the response time under a second. */
const MAX_EVENTS = 20_000

/**
 * A saved simulation state from which alternative continuations can be simulated. They use the run's random
 * seed but ignore the interventions that its script has yet to apply.
 */
export class SimulationForkPoint {
  readonly setup: SimulationConfig
  readonly state: WorldState
  /** The playback time, which may be later than the last event. */
  readonly at: Micros
  /** How many continuations have been started from this state. */
  forkCount = 0
  /** How many more events may be simulated, in total, by all continuations of this state. */
  eventsLeft = MAX_EVENTS

  constructor(setup: SimulationConfig, state: WorldState, at: Micros = state.now) {
    this.setup = setup
    this.state = state
    this.at = at
  }

  get isBudgetExhausted(): boolean {
    return this.eventsLeft <= 0
  }

  createFuture(): ForkedSimulation {
    this.forkCount++
    return new ForkedSimulation(this)
  }
}

/**
 * A future: a copy of the simulation that continues from a saved state. The caller applies interventions one at a time
 * and can wait for the effect of each. They are recorded as a script that can be replayed.
 */
export class ForkedSimulation {
  readonly world: World
  private readonly fork: SimulationForkPoint
  /** How many items at the start of `script` had been applied before the fork. */
  private readonly pastScriptLength: number
  private readonly script: ScriptItem[]
  /** While the world's event count still equals this, the next intervention happens at the time of the fork. */
  private eventCountAtFork: number

  constructor(fork: SimulationForkPoint) {
    const { setup, state } = fork
    this.fork = fork
    this.pastScriptLength = state.interventionCount
    this.eventCountAtFork = state.eventCount
    this.script = setup.script.slice(0, state.interventionCount)
    // The world reads its script lazily, so items can be appended while it runs.
    this.world = new World({ ...setup, script: this.script })
    this.world.restore(state)
  }

  /** The simulated time that this future has reached. */
  get now(): Micros {
    return Math.max(this.world.now, this.fork.at) as Micros
  }

  /** Whether every event at `now` has run. A replay to that time runs them all, so only then may a plan end. */
  get isInstantOver(): boolean {
    return this.world.nextAt() > this.now
  }

  /** Adds an intervention to the script, and runs the simulation until the intervention has been applied. */
  intervene(intervention: Intervention): void {
    const isImmediate = this.world.eventCount === this.eventCountAtFork
    // Round later interventions up to whole milliseconds to keep the script readable.
    this.interveneAt(isImmediate ? this.fork.at : nextWholeMillisecond(this.world.now), intervention)
  }

  /** Like `intervene`, but no time passes, and no other event comes first. */
  interveneNow(intervention: Intervention): void {
    const isAtFork = this.world.eventCount === this.eventCountAtFork
    this.interveneAt(this.now, intervention)
    if (isAtFork) this.eventCountAtFork = this.world.eventCount
  }

  /** Like `intervene`, but at a given time, which must not be in the past. */
  interveneAt(at: Micros, act: Intervention): void {
    const { world, script } = this
    script.push({ ...getWorldPosition(world, at), act })
    while (world.interventionCount < script.length && world.advance());
  }

  /**
   * Makes the user's client send a command to a server. If the client's link to that server is cut, or loses more
   * messages than the default link, the client is first moved next to the server.
   */
  sendCommand(server: ServerId, command: KeyValueCommand): void {
    const { network, settings } = this.world
    const client = MANUAL_CLIENT_ID
    const hasFaultyLink =
      network.isCut(client, server) ||
      network.effectiveSettings(client, server, settings).loss > settings.loss
    if (hasFaultyLink) this.intervene({ kind: 'PlaceClient', client, place: { kind: 'server', server } })
    this.intervene({ kind: 'Command', server, command })
  }

  /** Runs until `condition` holds. Returns false if `timeout` (µs), the event budget or the simulation ends first. */
  runUntil(condition: (world: World) => boolean, timeout: number): boolean {
    const { world, fork } = this
    const deadline = this.now + timeout
    while (!condition(world)) {
      if (fork.eventsLeft <= 0 || world.nextAt() > deadline || !world.advance()) return false
      fork.eventsLeft--
    }
    return true
  }

  /**
   * Executes the next event. If an election timer other than the candidate's would run out then, it turns that timer
   * back instead. Returns false if no event comes by the `deadline` (µs).
   */
  advanceWithoutTimeouts(deadline: number, candidate?: ServerId): boolean {
    const { world } = this
    const at = world.nextAt()
    if (at > deadline) return false
    const rival = world.hosts.find((host) => host.id !== candidate && isElectionDue(host, at))
    if (rival === undefined) return world.advance()
    const wanted = Math.max(maxElectionTimeoutOrRoundTripMicros(world), findEndOfLease(world, rival) - at)
    const remaining = micros(Math.min(wanted, MAX_EDITED_TIMEOUT))
    this.interveneAt(at, { kind: 'SetTimer', server: rival.id, remaining })
    return true
  }

  /** Returns the interventions since the fork, and the time that the simulation has reached. */
  toScript(): ForkedSimulationScript {
    return { script: this.script.slice(this.pastScriptLength), until: this.now }
  }
}

/**
 * Returns the time (µs) until which a leader's lease relies on a follower not to time out (Thesis §6.4.1), or 0 without
 * lease reads. A timer that is set to end sooner counts as an unsafe edit, and a slow clock can put that time far ahead.
 */
const findEndOfLease = ({ settings }: WorldState, { clock, server }: Host): number =>
  settings.reads === 'lease'
    ? hostClockToSimulationTime(clock, micros(server.heardAt + settings.electionTimeoutMin))
    : 0

const isElectionDue = (host: Host, at: Micros): boolean =>
  isHostRunning(host) && host.server.electionDue <= simulationTimeToHostClock(host.clock, at)

/** Lists the messages in flight that a future can wait for, which are those that the user does not hold. */
export const listMovingMessages = ({ network }: WorldState): InFlightMessage[] =>
  network.inFlight.all().filter((flight) => !isHeld(flight))

const nextWholeMillisecond = (time: Micros): Micros => millis(Math.floor(time / 1000) + 1)

/** Returns the worst-case RPC round trip: the slowest link, plus a write to the slowest disk at each end. */
export function maxRoundTripMicros(world: WorldState): number {
  const { settings, hosts } = world
  const links = [
    settings,
    ...listNetworkLinkOverrides(world).map((link) => link.settings),
    ...world.network.topology.latencies.flat().map(toLatencyRange),
  ]
  const slowestLinkMicros = Math.max(...links.map(({ latencyMax }) => latencyMax))
  const slowestDiskMicros = Math.max(...hosts.map(({ writing }) => writing.latency ?? settings.diskLatency))
  return 2 * (slowestLinkMicros + slowestDiskMicros)
}

/**
 * Returns the longest election timeout or the slowest RPC round trip, whichever is greater, in µs. Used to
 * decide how long to wait for an election or a commit.
 */
export const maxElectionTimeoutOrRoundTripMicros = (world: WorldState): number =>
  Math.max(world.settings.electionTimeoutMin, world.settings.electionTimeoutMax, maxRoundTripMicros(world))
