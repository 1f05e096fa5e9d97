import type { World } from '../simulation/world.ts'
import { ClientChecker } from './client-watch.ts'
import type { LinearizabilityCheckpoint } from './linearizability-judge.ts'
import type { CheckerNote, SafetyViolation } from './properties.ts'
import { SafetyChecker, type SafetyCheckpoint } from './watch.ts'

/** A moment of a judged run, to come back to. */
export interface RunCheckerCheckpoint {
  readonly servers: SafetyCheckpoint
  readonly clients: LinearizabilityCheckpoint
}

/** All that is promised, judged after every event: by the servers' states, and by what clients see. */
export class RunChecker {
  /** What was wrong before anything happened. */
  readonly initialViolation: SafetyViolation | null
  /** What else there is to say of the last event: the run goes on after it. */
  notes: readonly CheckerNote[] = []
  private readonly servers: SafetyChecker
  private readonly clients: ClientChecker

  constructor(world: World) {
    this.servers = new SafetyChecker(world)
    this.clients = new ClientChecker(world)
    this.initialViolation = this.servers.initialViolation
  }

  /** The first property found broken by the event of those without which nothing after it would mean anything. */
  afterEvent(world: World): SafetyViolation | null {
    const violation = this.servers.afterEvent(world)
    const { notes } = this.servers
    const seen = this.clients.afterEvent(world)
    this.notes = seen.length === 0 ? notes : [...notes, ...seen]
    return violation
  }

  /** To be taken together with a snapshot of the world. */
  checkpoint(): RunCheckerCheckpoint {
    return { servers: this.servers.checkpoint(), clients: this.clients.checkpoint() }
  }

  /** Forgets all that was seen since the mark; `world` is back at that moment already. */
  restore({ servers, clients }: RunCheckerCheckpoint, world: World): void {
    this.notes = []
    this.servers.restore(servers, world)
    this.clients.restore(clients, world)
  }
}
