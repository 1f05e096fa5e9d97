import { AssertionFailedError } from '../../../core/base/assert.ts'
import type { Micros } from '../../../core/base/ids.ts'
import type { RaftContext } from '../../../core/raft/model/effects.ts'
import { InvariantViolationError } from '../../../core/raft/model/effects.ts'
import type { RaftFact } from '../../../core/raft/model/facts.ts'
import type { Message } from '../../../core/raft/model/messages.ts'
import { copyServer, type Server } from '../../../core/raft/model/server.ts'
import { BASIC_RAFT_SETTINGS } from '../../../core/raft/model/settings.ts'
import { type ServerInput, stepServer } from '../../../core/raft/step.ts'

/** The new state, facts and outgoing messages from one step of the built-in Raft implementation. */
export interface ReferenceStepResult {
  readonly server: Server
  readonly facts: readonly RaftFact[]
  readonly sent: readonly Message[]
}

/**
 * Runs one step of the built-in Raft on a copy of a recorded server state. Returns `null` if the step hits an
 * invariant violation, which means that the recorded state was already invalid.
 */
export function stepReferenceRaft(state: Server, input: ServerInput): ReferenceStepResult | null {
  const server = copyServer(state)
  const facts: RaftFact[] = []
  const sent: Message[] = []
  const context: RaftContext = {
    now: 0 as Micros,
    settings: BASIC_RAFT_SETTINGS,
    out: {
      send: (message) => sent.push(message),
      persist: () => {},
      fact: (fact) => facts.push(fact),
    },
    electionTimeout: () => BASIC_RAFT_SETTINGS.electionTimeoutMin,
  }
  try {
    stepServer(server, input, context)
  } catch (error) {
    if (error instanceof InvariantViolationError || error instanceof AssertionFailedError) return null
    throw error
  }
  return { server, facts, sent }
}

/** Returns the first fact of the given kind that the step emitted, if any. */
export function findReferenceFact<Kind extends RaftFact['kind']>(
  { facts }: ReferenceStepResult,
  kind: Kind,
): Extract<RaftFact, { kind: Kind }> | undefined {
  return facts.find((fact): fact is Extract<RaftFact, { kind: Kind }> => fact.kind === kind)
}
