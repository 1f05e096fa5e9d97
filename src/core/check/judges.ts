import type { World } from '../simulation/world.ts'
import { ClientChecker } from './client-watch.ts'
import type { LinearizabilityCheckpoint } from './linearizability-judge.ts'
import type { CheckerNote, SafetyViolation } from './properties.ts'
import { SafetyChecker, type SafetyCheckpoint } from './watch.ts'

/** A saved position of a `RunChecker`, to be passed to its `restore` method. */
export interface RunCheckerCheckpoint {
  readonly servers: SafetyCheckpoint
  readonly clients: LinearizabilityCheckpoint
}

/**
 * Checks a simulated run after every event: the safety properties on the servers, and linearizability on the
 * clients.
 */
export class RunChecker {
  /** A violation in the initial state, or `null`. */
  readonly initialViolation: SafetyViolation | null
  /** The non-fatal findings of the last event. */
  notes: readonly CheckerNote[] = []
  private readonly servers: SafetyChecker
  private readonly clients: ClientChecker

  constructor(world: World) {
    this.servers = new SafetyChecker(world)
    this.clients = new ClientChecker(world)
    this.initialViolation = this.servers.initialViolation
  }

  /** Call after every event. Returns the event's first fatal violation, or `null`, and updates `notes`. */
  afterEvent(world: World): SafetyViolation | null {
    const violation = this.servers.afterEvent(world)
    const { notes } = this.servers
    const seen = this.clients.afterEvent(world)
    this.notes = seen.length === 0 ? notes : [...notes, ...seen]
    return violation
  }

  /** Take a checkpoint together with each snapshot of the world. */
  checkpoint(): RunCheckerCheckpoint {
    return { servers: this.servers.checkpoint(), clients: this.clients.checkpoint() }
  }

  /** Rolls back to a checkpoint. `world` must already be restored to the same position. */
  restore({ servers, clients }: RunCheckerCheckpoint, world: World): void {
    this.notes = []
    this.servers.restore(servers, world)
    this.clients.restore(clients, world)
  }
}
