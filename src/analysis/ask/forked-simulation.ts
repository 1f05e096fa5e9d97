import { type Micros, millis, type ServerId } from '#core/base/ids.ts'
import type { KeyValueCommand } from '#core/raft/model/commands.ts'
import { MANUAL_CLIENT_ID } from '#core/simulation/cluster/clients.ts'
import type { WorldState } from '#core/simulation/cluster/world-state.ts'
import { getWorldPosition } from '#core/simulation/history/position.ts'
import type { Intervention, MessageId, ScriptItem, SimulationConfig } from '#core/simulation/model/script.ts'
import { toLatencyRange } from '#core/simulation/model/topology.ts'
import { World } from '#core/simulation/world.ts'
import { isLeaderHost, listNetworkLinkOverrides } from '../queries/world.ts'

/**
 * One simulated continuation of a run: the interventions (crashes, restarts and so on) that reproduce it, and
 * its end time.
 */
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
 * A copy of the simulation that continues from a saved state. The caller applies interventions one at a time
 * and can wait for the effect of each. They are recorded as a script that can be replayed.
 */
export class ForkedSimulation {
  readonly world: World
  private readonly fork: SimulationForkPoint
  private readonly prefixLength: number
  private readonly script: ScriptItem[]
  /** An intervention happens at the time of the fork if the world has executed exactly this many events. */
  private eventsAtFork: number

  constructor(fork: SimulationForkPoint) {
    const { setup, state } = fork
    this.fork = fork
    this.prefixLength = state.scriptDone
    this.eventsAtFork = state.eventCount
    this.script = setup.script.slice(0, state.scriptDone)
    // The world reads its script lazily, so items can be appended while it runs.
    this.world = new World({ ...setup, script: this.script })
    this.world.restore(state)
  }

  intervene(intervention: Intervention): void {
    const { world, script } = this
    const isImmediate = world.eventCount === this.eventsAtFork
    // Round later interventions up to whole milliseconds to keep the script readable.
    const at = isImmediate ? this.fork.at : millis(Math.floor(world.now / 1000) + 1)
    script.push({ ...getWorldPosition(world, at), act: intervention })
    while (world.scriptDone < script.length && world.advance());
  }

  /** Drops messages that are in flight at the fork. Call it first. The next intervention happens at the same time. */
  dropAtFork(messages: readonly MessageId[]): void {
    for (const { from, to, n, copy } of messages) {
      this.intervene({ kind: 'Drop', message: { from, to, n, copy } })
      this.eventsAtFork = this.world.eventCount
    }
  }

  /** Makes C1 send a command to a server. If C1's place keeps it from reaching the server, moves it there first. */
  sendCommand(server: ServerId, command: KeyValueCommand): void {
    const { network, settings } = this.world
    const client = MANUAL_CLIENT_ID
    if (
      network.isCut(client, server) ||
      network.effectiveSettings(client, server, settings).loss > settings.loss
    )
      this.intervene({ kind: 'PlaceClient', client, place: { kind: 'server', server } })
    this.intervene({ kind: 'Command', server, command })
  }

  /** Runs until `condition` holds. Returns false if `timeout` (µs) or the event budget runs out first. */
  runUntil(condition: (world: World) => boolean, timeout: number): boolean {
    const { world, fork } = this
    const deadline = Math.max(world.now, fork.at) + timeout
    while (!condition(world)) {
      if (fork.eventsLeft <= 0 || world.nextAt() > deadline || !world.advance()) return false
      fork.eventsLeft--
    }
    return true
  }

  /**
   * Forces election timeouts on a server and returns whether it wins. Several attempts may be needed, because
   * the other servers may already have voted in the next term.
   */
  elect(id: ServerId): boolean {
    const { world } = this
    const host = world.hostOf(id)
    if (host === undefined) return false
    // A stale leader of an old term does not count as having won.
    const oldTerm = isLeaderHost(host) ? host.server.currentTerm : -1
    const hasWon = () => isLeaderHost(host) && host.server.currentTerm > oldTerm
    for (let i = 0; i < MAX_ELECTION_ATTEMPTS && !hasWon(); i++) {
      this.intervene({ kind: 'TimeOut', server: id })
      this.runUntil(hasWon, Math.max(world.settings.electionTimeoutMin / 2, maxRoundTripMicros(world)))
    }
    return hasWon()
  }

  toScript(): ForkedSimulationScript {
    const { world, script, prefixLength, fork } = this
    return { script: script.slice(prefixLength), until: Math.max(world.now, fork.at) as Micros }
  }
}

const MAX_ELECTION_ATTEMPTS = 6

/** Returns the worst-case RPC round trip: the slowest link, plus a write to the slowest disk at each end. */
export function maxRoundTripMicros(world: WorldState): number {
  const { settings, hosts } = world
  const links = [
    settings,
    ...listNetworkLinkOverrides(world).map((link) => link.settings),
    ...world.network.topology.latencies.flat().map(toLatencyRange),
  ]
  const disks = hosts.map(({ writing }) => writing.latency ?? settings.diskLatency)
  return 2 * (Math.max(...links.map(({ latencyMax }) => latencyMax)) + Math.max(...disks))
}

/**
 * Returns the longest election timeout or the slowest RPC round trip, whichever is greater, in µs. Used to
 * decide how long to wait for an election or a commit.
 */
export const maxElectionTimeoutOrRoundTripMicros = (world: WorldState): number =>
  Math.max(world.settings.electionTimeoutMax, maxRoundTripMicros(world))
