import type { Micros } from '../../base/ids.ts'
import type { RaftProcedures } from '../procedures.ts'
import type { InvariantViolation, RaftFact } from './facts.ts'
import type { Message } from './messages.ts'
import type { RuleReporter } from './rules.ts'
import type { Server } from './server.ts'
import type { RaftSettings } from './settings.ts'

/** The side effects that a server can request. The Raft core performs no I/O itself. */
export interface RaftEffects {
  /** Hands a message to the network, which may lose, delay, duplicate or reorder it. */
  send(message: Message): void
  /**
   * Writes currentTerm, votedFor, log and snapshot to disk. Messages that depend on the write wait for it
   * (§5.1).
   */
  persist(server: Server): void
  fact(fact: RaftFact): void
}

/** The environment of one server transition: clock, settings, randomness and side effects. */
export interface RaftContext {
  /** The current time on the server's local clock. */
  now: Micros
  readonly settings: RaftSettings
  /** The procedures of the algorithm that can be replaced. For Raft itself, this is `CORRECT_PROCEDURES`. */
  readonly procedures: RaftProcedures
  readonly out: RaftEffects
  /**
   * Receives each rule that the server evaluates. Call it as `rules?.report(…)`, so that a run without a
   * reporter does not even build the arguments.
   */
  readonly rules?: RuleReporter | undefined
  /** Whether an unsafe edit has been made, which can put a matchIndex or an acknowledgment past a leader's log. */
  readonly wasStateEdited?: boolean
  /** Draws a random election timeout from the configured range. */
  electionTimeout(): Micros
}

/**
 * Thrown when a server reaches a state that correct Raft rules out. The simulator catches it and halts the
 * run.
 */
export class InvariantViolationError extends Error {
  readonly server: Server
  readonly what: InvariantViolation

  constructor(server: Server, what: InvariantViolation) {
    super(`S${server.id}: ${what.kind}`)
    this.server = server
    this.what = what
  }
}
