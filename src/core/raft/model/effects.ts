// The interface between the Raft core and whatever runs it, such as the simulator. The core reads the time and the
// settings from a `RaftContext`, and sends messages and writes to disk through it.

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
  /** Writes currentTerm, votedFor, log and snapshot to disk. Messages that depend on that wait for it (Figure 2). */
  persist(server: Server): void
  /** Records what the server did and why. Captions and the event log are written from these facts. */
  fact(fact: RaftFact): void
}

/** What a server needs to handle one input: clock, settings, randomness and side effects. */
export interface RaftContext {
  /** The current time on the server's local clock. */
  now: Micros
  readonly settings: RaftSettings
  /**
   * The functions of the algorithm that a deliberate bug can replace. A call runs the function of that name unless it
   * has been replaced. Correct Raft uses `CORRECT_PROCEDURES`.
   */
  readonly procedures: RaftProcedures
  readonly out: RaftEffects
  /**
   * Receives each rule that the server evaluates, for the Algorithm panel. It never affects the algorithm. Call it as
   * `rules?.report(…)`, so that a run without a reporter does not even build the arguments.
   */
  readonly rules?: RuleReporter | undefined
  /**
   * Whether the user has edited a server's state in a way that Raft does not tolerate. A follower may then
   * acknowledge an index past the end of the leader's log, so the leader does not treat that as a violation.
   */
  readonly wasStateEdited?: boolean
  /** Draws a random election timeout from the configured range. */
  electionTimeout(): Micros
}

/** Thrown when a server reaches a state that correct Raft rules out. The simulator catches it and halts the run. */
export class InvariantViolationError extends Error {
  readonly server: Server
  readonly invariant: InvariantViolation

  constructor(server: Server, invariant: InvariantViolation) {
    super(`S${server.id}: ${invariant.kind}`)
    this.server = server
    this.invariant = invariant
  }
}
