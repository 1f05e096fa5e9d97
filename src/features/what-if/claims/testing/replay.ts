// What the oracles know about a run. It comes from a simulation of its own, and from the servers' states rather than
// from facts, records or frames, so it shares nothing with the code that chooses the sentences.

import { RunChecker } from '#core/check/run-checker.ts'
import type { Host } from '#core/simulation/cluster/host.ts'
import type { SimulationConfig } from '#core/simulation/model/script.ts'
import { World } from '#core/simulation/world.ts'

export interface ServerState {
  readonly id: number
  readonly state: 'up' | 'down' | 'paused'
  /** Whether it has the role, even if it is paused. */
  readonly isInOffice: boolean
  readonly term: number
  readonly logLength: number
}

/** The state after an event that has changed it. */
export interface Moment {
  readonly at: number
  readonly servers: readonly ServerState[]
  readonly committed: number
  /** The messages that servers handled in that event. */
  readonly received: readonly { readonly to: number; readonly from: number; readonly term: number }[]
}

export class Replay {
  readonly setup: SimulationConfig
  /** The whole run, including what comes after `now`. */
  readonly moments: Moment[] = []
  readonly violations: { readonly at: number; readonly kind: string }[] = []
  endsAt = Infinity
  /** The time that is being checked, in µs, the moments up to it, and the simulation at that time. */
  now = 0
  past: readonly Moment[] = []
  readonly world: World
  private eventCount = 0

  constructor(setup: SimulationConfig, until: number) {
    this.setup = setup
    this.world = new World(setup)
    this.record(new World(setup), until)
  }

  /** Moves forward to a time, with all of its events. */
  goTo(now: number): void {
    this.now = now
    this.past = this.moments.filter(({ at }) => at <= now)
    while (this.world.eventCount < this.eventCount && this.world.nextAt() <= now) this.world.advance()
  }

  get present(): Moment {
    return this.past.at(-1) as Moment
  }

  server(id: number): ServerState | undefined {
    return this.present.servers[id - 1]
  }

  private record(world: World, until: number): void {
    const checker = new RunChecker(world)
    let received: Moment['received'] = []
    world.observer = {
      input(to, input) {
        if (input.kind === 'Message' && 'term' in input.message)
          received = [...received, { to, from: input.message.from, term: input.message.term }]
        return { report: () => undefined }
      },
    }
    let [fatal, lastKey] = [checker.initialViolation, '']
    for (;;) {
      const [at, servers, committed] = [world.now, world.hosts.map(readServer), world.highestCommitIndex]
      const key = JSON.stringify([servers, committed])
      if (key !== lastKey) this.moments.push({ at, servers, committed, received })
      ;[lastKey, received] = [key, []]
      for (const { kind } of [...checker.findings, ...(fatal ? [fatal] : [])])
        this.violations.push({ at, kind })
      if (fatal !== null || world.halted !== null) this.endsAt = at
      if (this.endsAt === at || world.nextAt() > until) break
      world.advance()
      fatal = checker.afterEvent(world)
    }
    this.eventCount = world.eventCount
  }
}

function readServer({ id, up, paused, server }: Host): ServerState {
  const state = paused ? 'paused' : 'up'
  return {
    id,
    state: up ? state : 'down',
    isInOffice: up && server.role === 'leader',
    term: server.currentTerm,
    logLength: server.log.length,
  }
}
