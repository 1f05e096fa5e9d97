import type { MonteCarloOutcomeKind } from '../../../analysis/likelihood/outcome.ts'
import {
  createMonteCarloSamplingPlan,
  type MonteCarloBatch,
  type MonteCarloBatchResult,
  MonteCarloSampler,
  type MonteCarloSamplingPlan,
} from '../../../analysis/likelihood/sampling.ts'
import { assert, unreachable } from '../../../core/base/assert.ts'
import type { Micros } from '../../../core/base/ids.ts'
import type { SimulationConfig } from '../../../core/simulation/script.ts'

/** A request to a Monte Carlo worker: `load` loads a scenario, and `sample` runs a batch of trials. */
export type MonteCarloWorkerRequest =
  /** Loads a scenario and chooses the positions at which to estimate the probability. */
  | {
      readonly kind: 'load'
      readonly setup: SimulationConfig
      readonly outcome: MonteCarloOutcomeKind
      readonly until: Micros
    }
  | { readonly kind: 'sample'; readonly batch: MonteCarloBatch }

/** A Monte Carlo worker's response: the positions to sample (`plan`) or a batch's results (`result`). */
export type MonteCarloWorkerResponse =
  | { readonly kind: 'plan'; readonly plan: MonteCarloSamplingPlan }
  | { readonly kind: 'result'; readonly result: MonteCarloBatchResult }

/** Handles the requests of one Monte Carlo worker. Throws if `sample` arrives before `load`. */
export class MonteCarloWorkerSession {
  private sampler: MonteCarloSampler | null = null

  handle(job: MonteCarloWorkerRequest): MonteCarloWorkerResponse {
    switch (job.kind) {
      case 'load': {
        const { setup, outcome, until } = job
        const plan = createMonteCarloSamplingPlan(setup, outcome, until)
        this.sampler = new MonteCarloSampler(setup, outcome, plan.horizon)
        return { kind: 'plan', plan }
      }
      case 'sample':
        assert(this.sampler !== null, 'a scenario is loaded before trials run')
        return { kind: 'result', result: this.sampler.runBatch(job.batch) }
      default:
        return unreachable(job)
    }
  }
}
