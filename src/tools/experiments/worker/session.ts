// The messages between the page and a worker that simulates an experiment, and the worker's handling of them. The page
// loads an experiment and then asks for batches of trials. Every request gets exactly one response.

import { assert } from '#core/base/assert.ts'
import { InvalidExperimentError } from '../model/definition.ts'
import type { Experiment } from '../model/experiment.ts'
import type { Measurement } from '../model/metrics.ts'
import { TrialMeasurer } from '../model/trial-measurer.ts'

/** A request to a trial worker. `load` must precede `measure`. */
export type TrialRequest =
  | { readonly kind: 'load'; readonly experiment: Experiment }
  /** Measures `count` consecutive trials, numbered as in `TrialMeasurer`. */
  | { readonly kind: 'measure'; readonly first: number; readonly count: number }

/** A trial worker's response: `loaded` answers `load`, and `measured` or `refused` answers `measure`. */
export type TrialResponse =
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

/** Handles the requests of one trial worker. Throws if a batch arrives before its experiment. */
export class TrialWorkerSession {
  private measurer: TrialMeasurer | null = null

  handle(request: TrialRequest): TrialResponse {
    if (request.kind === 'measure') return this.measure(request.first, request.count)
    this.measurer = new TrialMeasurer(request.experiment)
    return { kind: 'loaded' }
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
