import type { Micros } from '../base/ids.ts'
import type { InvariantViolation, RaftFact } from './facts.ts'
import type { Message } from './messages.ts'
import type { Server } from './server.ts'
import type { RaftSettings } from './settings.ts'

/** How a server acts on the world around it. The core does no I/O of its own. */
export interface RaftEffects {
  /** Hands a message to the network, which may lose, delay, duplicate or reorder it. */
  send(message: Message): void
  /** Writes currentTerm, votedFor, log and snapshot to disk, before any message sent after this leaves (§5.1). */
  persist(server: Server): void
  fact(fact: RaftFact): void
}

/** Everything else that a transition may depend on, besides the server and its input. */
export interface RaftContext {
  /** The server's own clock. */
  now: Micros
  readonly settings: RaftSettings
  readonly out: RaftEffects
  /** A random election timeout within the limits of the settings. */
  electionTimeout(): Micros
}

/** Thrown when a server would have to do something that Raft rules out. The simulation stops there. */
export class InvariantViolationError extends Error {
  readonly server: Server
  readonly what: InvariantViolation

  constructor(server: Server, what: InvariantViolation) {
    super(`S${server.id}: ${what.kind}`)
    this.server = server
    this.what = what
  }
}
