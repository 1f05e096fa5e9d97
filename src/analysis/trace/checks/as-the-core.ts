import { AssertionFailed } from '../../../core/base/assert.ts'
import type { Micros } from '../../../core/base/ids.ts'
import type { Context } from '../../../core/raft/effects.ts'
import { Impossible } from '../../../core/raft/effects.ts'
import type { RaftFact } from '../../../core/raft/facts.ts'
import type { Message } from '../../../core/raft/messages.ts'
import { copyServer, type Server } from '../../../core/raft/server.ts'
import { section5Settings } from '../../../core/raft/settings.ts'
import { type Input, step } from '../../../core/raft/step.ts'

/** What the core does in a server's place. */
export interface ReferenceStepResult {
  readonly server: Server
  readonly facts: readonly RaftFact[]
  readonly sent: readonly Message[]
}

/**
 * Gives the core the recorded state and the recorded input. `null` where the core would not go on: then the state is one
 * that Raft rules out already, and there is nothing to compare.
 */
export function stepReferenceRaft(state: Server, input: Input): ReferenceStepResult | null {
  const server = copyServer(state)
  const facts: RaftFact[] = []
  const sent: Message[] = []
  const context: Context = {
    now: 0 as Micros,
    settings: section5Settings,
    out: {
      send: (message) => sent.push(message),
      persist: () => {},
      fact: (fact) => facts.push(fact),
    },
    electionTimeout: () => section5Settings.electionTimeoutMin,
  }
  try {
    step(server, input, context)
  } catch (error) {
    if (error instanceof Impossible || error instanceof AssertionFailed) return null
    throw error
  }
  return { server, facts, sent }
}

export function findReferenceFact<Kind extends RaftFact['kind']>(
  { facts }: ReferenceStepResult,
  kind: Kind,
): Extract<RaftFact, { kind: Kind }> | undefined {
  return facts.find((fact): fact is Extract<RaftFact, { kind: Kind }> => fact.kind === kind)
}
