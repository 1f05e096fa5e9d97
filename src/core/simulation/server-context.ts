import type { Micros } from '../base/ids.ts'
import { RandomPurpose, randomIntBetween } from '../base/random.ts'
import type { RaftContext, RaftEffects } from '../raft/effects.ts'
import { annotateFact } from './annotate-fact.ts'
import { toLocalTime } from './clock.ts'
import { persistServerState } from './disk.ts'
import type { EventContext } from './event-context.ts'
import type { Host } from './host.ts'
import type { Settings } from './settings.ts'

/** Connects the Raft core to the simulated network, disk and clock. One instance is reused for all servers. */
export class ServerContext implements RaftContext {
  now = 0 as Micros
  settings: Settings
  readonly out: RaftEffects
  private readonly world: EventContext
  private host: Host | null = null

  constructor(world: EventContext) {
    this.world = world
    this.settings = world.settings
    this.out = {
      send: (message) => world.send(message),
      persist: (server) =>
        persistServerState(
          world.hosts[server.id - 1] as Host,
          server,
          world.settings,
          world.now,
          world.event,
        ),
      fact: (fact) => world.observer?.fact(annotateFact(fact, world)),
    }
  }

  forHost(host: Host): this {
    this.host = host
    this.now = toLocalTime(host.clock, this.world.now)
    this.settings = this.world.settings
    return this
  }

  electionTimeout(): Micros {
    const { electionTimeoutMin: low, electionTimeoutMax: high } = this.settings
    const host = this.host as Host
    const n = host.timeouts++
    const { seed } = this.world
    return randomIntBetween(
      seed,
      RandomPurpose.ElectionTimeout,
      host.id,
      n,
      low,
      Math.max(low, high),
    ) as Micros
  }
}
