import { type Micros, millis, type ServerId } from '../../core/base/ids.ts'
import type { Intervention, ScriptItem, Setup } from '../../core/simulation/script.ts'
import { World } from '../../core/simulation/world.ts'
import type { WorldState } from '../../core/simulation/world-state.ts'
import { hostLeads, linksOf } from '../queries/world.ts'

/** A future that can be watched: what is done in it from the moment on, and when what was asked for has happened. */
export interface Played {
  readonly script: readonly ScriptItem[]
  readonly until: Micros
}

/** All futures of one answer together: an answer comes in less than a second. */
const MOST_EVENTS = 20_000

/** A moment that something is asked about. Its futures have the same luck, and nothing of the script that came later. */
export class Moment {
  readonly setup: Setup
  readonly state: WorldState
  /** The time on the screen, which may be later than the last event. */
  readonly at: Micros
  /** How many futures have been tried. */
  tried = 0
  /** How many events they may still take. */
  eventsLeft = MOST_EVENTS

  constructor(setup: Setup, state: WorldState, at: Micros = state.now) {
    this.setup = setup
    this.state = state
    this.at = at
  }

  /** What is tried now would end before it has begun. */
  get isOver(): boolean {
    return this.eventsLeft <= 0
  }

  begin(): Future {
    this.tried++
    return new Future(this)
  }
}

/** A future that is directed while it runs, so that each thing is done once the one before it has had its effect. */
export class Future {
  readonly world: World
  private readonly moment: Moment
  private readonly past: number
  private readonly script: ScriptItem[]

  constructor(moment: Moment) {
    const { setup, state } = moment
    this.moment = moment
    this.past = state.scriptDone
    this.script = setup.script.slice(0, state.scriptDone)
    // The world reads the script line by line, so lines can be added while it runs.
    this.world = new World({ ...setup, script: this.script })
    this.world.restore(state)
  }

  act(act: Intervention): void {
    const { world, script } = this
    const isAtOnce = script.length === this.past && world.events === this.moment.state.events
    // What is done later is done at whole milliseconds, so that the script is easy to read.
    const at = isAtOnce ? this.moment.at : millis(Math.floor(world.now / 1000) + 1)
    script.push({ at, skip: at === world.now ? world.eventsNow : 0, act })
    while (world.scriptDone < script.length && world.advance());
  }

  /** Goes on until something is so. False if it is not for that long, or if all futures together took too many events. */
  until(isSo: (world: World) => boolean, patience: number): boolean {
    const { world, moment } = this
    const latest = Math.max(world.now, moment.at) + patience
    while (!isSo(world)) {
      if (moment.eventsLeft <= 0 || world.nextAt() > latest || !world.advance()) return false
      moment.eventsLeft--
    }
    return true
  }

  /** Has a server time out until it wins: in the first term the others may have voted already. */
  elect(id: ServerId): boolean {
    const { world } = this
    const host = world.hostOf(id)
    if (host === undefined) return false
    // Still acting as the leader of an old term is not winning an election.
    const oldTerm = hostLeads(host) ? host.server.currentTerm : -1
    const hasWon = () => hostLeads(host) && host.server.currentTerm > oldTerm
    for (let i = 0; i < MOST_TIMEOUTS && !hasWon(); i++) {
      this.act({ kind: 'TimeOut', server: id })
      this.until(hasWon, Math.max(world.settings.electionTimeoutMin / 2, roundTripMicros(world)))
    }
    return hasWon()
  }

  played(): Played {
    const { world, script, past, moment } = this
    return { script: script.slice(past), until: Math.max(world.now, moment.at) as Micros }
  }
}

const MOST_TIMEOUTS = 6

/** How long an RPC and its reply take over the slowest link, with a write to the slowest disk at each end. */
export function roundTripMicros(world: WorldState): number {
  const { settings, hosts } = world
  const links = [settings, ...linksOf(world).map((link) => link.settings)]
  const disks = hosts.map(({ writing }) => writing.latency ?? settings.diskLatency)
  return 2 * (Math.max(...links.map(({ latencyMax }) => latencyMax)) + Math.max(...disks))
}

/** The unit in which a search waits for something: an election timeout, or a round trip if that is longer. */
export const waitUnitMicros = (world: WorldState): number =>
  Math.max(world.settings.electionTimeoutMax, roundTripMicros(world))
