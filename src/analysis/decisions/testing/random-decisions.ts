import * as fc from 'fast-check'
import { safeFuzzPlans } from '#core/check/testing/fuzz-plans.ts'
import { runFuzzPlan } from '#core/check/testing/fuzz-run.ts'
import { copyServer } from '#core/raft/model/server.ts'
import { DECISION_KINDS } from '#core/scenario/step.ts'
import type { Host } from '#core/simulation/cluster/host.ts'
import { type Decision, decide } from '../decision.ts'

/** Lists every decision that any server makes in `numRuns` random runs of correct Raft. */
export async function listRandomDecisions(numRuns: number): Promise<Decision[]> {
  const decisions: Decision[] = []
  for (const plan of await fc.sample(safeFuzzPlans, { seed: 1, numRuns }))
    runFuzzPlan(plan, {
      trace: (world) => ({
        input(id, input) {
          if (input.kind === 'Message' && input.message.kind !== 'ClientRequest') {
            const host = world.hostOf(id) as Host
            const { now } = world.forServer(host)
            const { settings } = world
            const delivery = { server: copyServer(host.server), message: input.message, settings, now }
            decisions.push(...DECISION_KINDS.flatMap((kind) => decide(kind, delivery) ?? []))
          }
          return { report() {} }
        },
      }),
    })
  return decisions
}
