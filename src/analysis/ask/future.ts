import { type Micros, millis, type ServerId } from '../../core/base/ids.ts'
import type { Intervention, ScriptItem, SimulationConfig } from '../../core/simulation/script.ts'
import { World } from '../../core/simulation/world.ts'
import type { WorldState } from '../../core/simulation/world-state.ts'
import { isLeaderHost, listLinkOverrides } from '../queries/world.ts'

/** A future that can be watched: what is done in it from the moment on, and when what was asked for has happened. */
export interface FutureScript {
  readonly script: readonly ScriptItem[]
  readonly until: Micros
}

/** All futures of one answer together: an answer comes in less than a second. */
const MAX_EVENTS = 20_000

/** A moment that something is asked about. Its futures have the same luck, and nothing of the script that came later. */
export class ForkPoint {
  readonly setup: SimulationConfig
  readonly state: WorldState
  /** The time on the screen, which may be later than the last event. */
  readonly at: Micros
  /** How many futures have been tried. */
  tried = 0
  /** How many events they may still take. */
  eventsLeft = MAX_EVENTS

  constructor(setup: SimulationConfig, state: WorldState, at: Micros = state.now) {
    this.setup = setup
    this.state = state
    this.at = at
  }

  /** What is tried now would end before it has begun. */
  get isBudgetExhausted(): boolean {
    return this.eventsLeft <= 0
  }

  createFuture(): SimulatedFuture {
    this.tried++
    return new SimulatedFuture(this)
  }
}

/** A future that is directed while it runs, so that each thing is done once the one before it has had its effect. */
export class SimulatedFuture {
  readonly world: World
  private readonly fork: ForkPoint
  private readonly prefixLength: number
  private readonly script: ScriptItem[]

  constructor(fork: ForkPoint) {
    const { setup, state } = fork
    this.fork = fork
    this.prefixLength = state.scriptDone
    this.script = setup.script.slice(0, state.scriptDone)
    // The world reads the script line by line, so lines can be added while it runs.
    this.world = new World({ ...setup, script: this.script })
    this.world.restore(state)
  }

  intervene(act: Intervention): void {
    const { world, script } = this
    const isImmediate = script.length === this.prefixLength && world.events === this.fork.state.events
    // What is done later is done at whole milliseconds, so that the script is easy to read.
    const at = isImmediate ? this.fork.at : millis(Math.floor(world.now / 1000) + 1)
    script.push({ at, skip: at === world.now ? world.eventsNow : 0, act })
    while (world.scriptDone < script.length && world.advance());
  }

  /** Goes on until something is so. False if it is not for that long, or if all futures together took too many events. */
  runUntil(condition: (world: World) => boolean, timeout: number): boolean {
    const { world, fork } = this
    const deadline = Math.max(world.now, fork.at) + timeout
    while (!condition(world)) {
      if (fork.eventsLeft <= 0 || world.nextAt() > deadline || !world.advance()) return false
      fork.eventsLeft--
    }
    return true
  }

  /** Has a server time out until it wins: in the first term the others may have voted already. */
  elect(id: ServerId): boolean {
    const { world } = this
    const host = world.hostOf(id)
    if (host === undefined) return false
    // Still acting as the leader of an old term is not winning an election.
    const oldTerm = isLeaderHost(host) ? host.server.currentTerm : -1
    const hasWon = () => isLeaderHost(host) && host.server.currentTerm > oldTerm
    for (let i = 0; i < MAX_ELECTION_ATTEMPTS && !hasWon(); i++) {
      this.intervene({ kind: 'TimeOut', server: id })
      this.runUntil(hasWon, Math.max(world.settings.electionTimeoutMin / 2, maxRoundTripMicros(world)))
    }
    return hasWon()
  }

  toScript(): FutureScript {
    const { world, script, prefixLength, fork } = this
    return { script: script.slice(prefixLength), until: Math.max(world.now, fork.at) as Micros }
  }
}

const MAX_ELECTION_ATTEMPTS = 6

/** How long an RPC and its reply take over the slowest link, with a write to the slowest disk at each end. */
export function maxRoundTripMicros(world: WorldState): number {
  const { settings, hosts } = world
  const links = [settings, ...listLinkOverrides(world).map((link) => link.settings)]
  const disks = hosts.map(({ writing }) => writing.latency ?? settings.diskLatency)
  return 2 * (Math.max(...links.map(({ latencyMax }) => latencyMax)) + Math.max(...disks))
}

/** The unit in which a search waits for something: an election timeout, or a round trip if that is longer. */
export const baseTimeoutMicros = (world: WorldState): number =>
  Math.max(world.settings.electionTimeoutMax, maxRoundTripMicros(world))
