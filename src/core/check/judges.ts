import type { World } from '../simulation/world.ts'
import { ClientWatch } from './client-watch.ts'
import type { JudgeMark } from './linearizability-judge.ts'
import type { Note, Violation } from './properties.ts'
import { type Mark, Watch } from './watch.ts'

/** A moment of a judged run, to come back to. */
export interface JudgingMark {
  readonly servers: Mark
  readonly clients: JudgeMark
}

/** All that is promised, judged after every event: by the servers' states, and by what clients see. */
export class Judges {
  /** What was wrong before anything happened. */
  readonly atStart: Violation | null
  /** What else there is to say of the last event: the run goes on after it. */
  noted: readonly Note[] = []
  private readonly servers: Watch
  private readonly clients: ClientWatch

  constructor(world: World) {
    this.servers = new Watch(world)
    this.clients = new ClientWatch(world)
    this.atStart = this.servers.atStart
  }

  /** The first property found broken by the event of those without which nothing after it would mean anything. */
  after(world: World): Violation | null {
    const violation = this.servers.after(world)
    const { noted } = this.servers
    const seen = this.clients.after(world)
    this.noted = seen.length === 0 ? noted : [...noted, ...seen]
    return violation
  }

  /** To be taken together with a snapshot of the world. */
  mark(): JudgingMark {
    return { servers: this.servers.mark(), clients: this.clients.mark() }
  }

  /** Forgets all that was seen since the mark; `world` is back at that moment already. */
  backTo({ servers, clients }: JudgingMark, world: World): void {
    this.noted = []
    this.servers.backTo(servers, world)
    this.clients.backTo(clients, world)
  }
}
