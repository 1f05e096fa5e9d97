// A trial is one of many simulations that differ only in their seed. Experiments and probability estimates
// both run theirs in this worker. Every request gets exactly one response.

import type { MonteCarloOutcomeKind } from '#analysis/likelihood/outcome.ts'
import {
  createMonteCarloSamplingPlan,
  type MonteCarloBatch,
  type MonteCarloBatchResult,
  MonteCarloSampler,
  type MonteCarloSamplingPlan,
} from '#analysis/likelihood/sampling.ts'
import { assert, unreachable } from '#core/base/assert.ts'
import type { Micros } from '#core/base/ids.ts'
import type { SimulationConfig } from '#core/simulation/model/script.ts'
import { InvalidExperimentError } from '../model/definition.ts'
import type { Experiment } from '../model/experiment.ts'
import type { Measurement } from '../model/metrics.ts'
import { TrialMeasurer } from '../model/trial-measurer.ts'

/** A request to a trial worker. `load` must precede `sample`, and `loadExperiment` must precede `measure`. */
export type TrialRequest =
  /** Loads a scenario and chooses the positions at which to estimate the probability of an outcome. */
  | {
      readonly kind: 'load'
      readonly setup: SimulationConfig
      readonly outcome: MonteCarloOutcomeKind
      readonly until: Micros
    }
  | { readonly kind: 'sample'; readonly batch: MonteCarloBatch }
  | { readonly kind: 'loadExperiment'; readonly experiment: Experiment }
  /** Measures `count` consecutive trials, numbered as in `TrialMeasurer`. */
  | { readonly kind: 'measure'; readonly first: number; readonly count: number }

/** A trial worker's response, in the order of the kinds of `TrialRequest`. */
export type TrialResponse =
  | { readonly kind: 'plan'; readonly plan: MonteCarloSamplingPlan }
  | { readonly kind: 'result'; readonly result: MonteCarloBatchResult }
  | { readonly kind: 'loaded' }
  | {
      readonly kind: 'measured'
      readonly first: number
      readonly measurements: readonly Measurement[]
      /** The wall-clock time that the batch took. */
      readonly elapsedMs: number
    }
  /** The answer to `measure` if the experiment turns out to be too large. The message is for the user. */
  | { readonly kind: 'refused'; readonly message: string }

/** Handles the requests of one trial worker. Throws if a batch arrives before its scenario or experiment. */
export class TrialWorkerSession {
  private sampler: MonteCarloSampler | null = null
  private measurer: TrialMeasurer | null = null

  handle(job: TrialRequest): TrialResponse {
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
      case 'loadExperiment':
        this.measurer = new TrialMeasurer(job.experiment)
        return { kind: 'loaded' }
      case 'measure':
        return this.measure(job.first, job.count)
      default:
        return unreachable(job)
    }
  }

  private measure(first: number, count: number): TrialResponse {
    const { measurer } = this
    assert(measurer !== null, 'an experiment is loaded before trials run')
    const startedAt = performance.now()
    try {
      const measurements = Array.from({ length: count }, (_, i) => measurer.measure(first + i))
      return { kind: 'measured', first, measurements, elapsedMs: performance.now() - startedAt }
    } catch (error) {
      if (!(error instanceof InvalidExperimentError)) throw error
      return { kind: 'refused', message: error.message }
    }
  }
}
