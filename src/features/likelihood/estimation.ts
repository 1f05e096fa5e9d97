import { useStore } from 'zustand'
import { createStore } from 'zustand/vanilla'
import {
  findProbabilityCurveJump,
  ProbabilityCurveEstimator,
  type ProbabilityCurveJump,
  type ProbabilityCurvePoint,
} from '#analysis/likelihood/curve.ts'
import type { MonteCarloOutcomeKind } from '#analysis/likelihood/outcome.ts'
import type { MonteCarloStartPosition } from '#analysis/likelihood/sampling.ts'
import type { Micros } from '#core/base/ids.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import { memoizePerRun, type Run } from '#engine/client/run/run.ts'
import { notifyChunkLoadError } from '#services/ui-state/ui-store.ts'
import { useRun } from '#ui/hooks/run-context.ts'
import { TrialRunner } from '../experiments/runner/trial-runner.ts'
import { startTrialWorker } from '../experiments/runner/trial-workers.ts'
import type { TrialResponse } from '../experiments/worker/session.ts'

/** Progress and results of a Monte Carlo estimate of an outcome's probability at several points of a run. */
export interface ProbabilityEstimateState {
  readonly outcome: MonteCarloOutcomeKind
  /**
   * The status of the probability estimate. `outdated` means that its results were discarded because the
   * scenario was edited.
   */
  readonly phase: 'none' | 'running' | 'stopped' | 'done' | 'failed' | 'outdated'
  readonly points: readonly ProbabilityCurvePoint[]
  readonly turningPoint: ProbabilityCurveJump | null
  /** The number of random simulations run so far. */
  readonly trialCount: number
  /** The wall-clock time spent on the estimate so far. */
  readonly seconds: number
  /** The simulated time at which each trial ends. */
  readonly horizon: Micros
  /** The most recent worker error, if any. */
  readonly failure: string | null
}

const NO_RESULTS = {
  points: [],
  turningPoint: null,
  trialCount: 0,
  seconds: 0,
  horizon: 0 as Micros,
  failure: null,
} as const

/** Owns a run's probability estimate and its store, and discards the results when the scenario changes. */
class LikelihoodController {
  readonly state = createStore<ProbabilityEstimateState>()(() => ({
    outcome: 'violation',
    phase: 'none',
    ...NO_RESULTS,
  }))
  estimation: Estimation | null = null

  constructor(run: Run) {
    run.state.subscribe(({ scenario }) => {
      if (this.estimation !== null && !this.estimation.matches(scenario))
        clearProbabilityEstimate(run, 'outdated')
    })
  }
}

const controllerOf = memoizePerRun((run) => new LikelihoodController(run))

/** Returns the store with the progress and results of a run's Monte Carlo probability estimate. */
export const getProbabilityEstimateStore = (run: Run) => controllerOf(run).state

/** The probability curve covers at least this much simulated time. */
const MIN_HISTORY_MICROS = 1_000_000

/** A Monte Carlo job that runs batches of trials in the background and writes the results to the store. */
class Estimation {
  private readonly setup: Scenario
  private readonly store: ReturnType<typeof getProbabilityEstimateStore>
  private readonly startedAt = performance.now()
  private readonly runner: TrialRunner
  private estimator: ProbabilityCurveEstimator | null = null
  private isStopped = false

  constructor(run: Run, setup: Scenario, outcome: MonteCarloOutcomeKind) {
    this.setup = setup
    this.store = getProbabilityEstimateStore(run)
    const until = Math.max(MIN_HISTORY_MICROS, run.records.knownTo, Math.floor(run.player.now)) as Micros
    const { seed, servers, settings, initial, script } = setup
    const config = { seed, servers, settings, initial, script }
    this.runner = new TrialRunner({
      startWorker: () => startTrialWorker(notifyChunkLoadError),
      load: { kind: 'load', setup: config, outcome, until },
      nextBatch: () => {
        const batch = this.estimator?.next()
        return batch ? { kind: 'sample', batch } : null
      },
      onResponse: (response) => this.handleResponse(response),
      onProgress: () => this.publish(),
      onFailure: (message, workersLeft) => this.handleFailure(message, workersLeft),
    })
  }

  matches({ seed, servers, settings, initial, script }: Scenario): boolean {
    const { setup } = this
    return (
      seed === setup.seed &&
      servers === setup.servers &&
      settings === setup.settings &&
      initial === setup.initial &&
      script === setup.script
    )
  }

  sampleAt(position: MonteCarloStartPosition): void {
    this.estimator?.sampleAt(position)
    this.runner.assignBatches()
  }

  stop(): void {
    this.isStopped = true
    this.runner.stop()
  }

  private handleResponse(response: TrialResponse): void {
    if (response.kind === 'result') this.estimator?.addResult(response.result)
    else if (response.kind === 'plan' && this.estimator === null) {
      this.store.setState({ horizon: response.plan.horizon })
      this.estimator = new ProbabilityCurveEstimator(response.plan)
    }
  }

  private handleFailure(message: string, workersLeft: number): void {
    this.store.setState({ failure: message })
    if (workersLeft > 0) return
    this.isStopped = true
    this.store.setState({ phase: 'failed' })
  }

  publish(): void {
    const { estimator } = this
    if (estimator === null || this.isStopped) return
    const isDone = estimator.isDone && this.runner.isIdle
    const points = estimator.points()
    const seconds = (performance.now() - this.startedAt) / 1000
    this.store.setState(({ phase, seconds: before }) => ({
      points,
      turningPoint: estimator.isFirstPassDone ? findProbabilityCurveJump(points) : null,
      trialCount: estimator.trialCount,
      seconds: phase === 'running' ? seconds : before,
      phase: isDone ? 'done' : phase,
    }))
  }
}

/** Starts estimating the selected outcome's probability for the run's scenario, discarding earlier results. */
export function startProbabilityEstimate(run: Run): void {
  const { scenario } = run.state.getState()
  const controller = controllerOf(run)
  controller.estimation?.stop()
  controller.estimation = null
  getProbabilityEstimateStore(run).setState({ ...NO_RESULTS, phase: 'running' })
  run.state.setState({ showsProbabilityCurve: true })
  controller.estimation = new Estimation(run, scenario, getProbabilityEstimateStore(run).getState().outcome)
}

/** Stops a running probability estimate and keeps its partial results. */
export function stopProbabilityEstimate(run: Run): void {
  const { estimation } = controllerOf(run)
  estimation?.publish()
  estimation?.stop()
  const { phase, points } = getProbabilityEstimateStore(run).getState()
  if (phase !== 'running') return
  if (points.length === 0) clearProbabilityEstimate(run)
  else getProbabilityEstimateStore(run).setState({ phase: 'stopped' })
}

/** Stops the probability estimate, discards its results and hides its chart. */
export function clearProbabilityEstimate(run: Run, phase: 'none' | 'outdated' = 'none'): void {
  const controller = controllerOf(run)
  controller.estimation?.stop()
  controller.estimation = null
  getProbabilityEstimateStore(run).setState({ ...NO_RESULTS, phase })
  run.state.setState({ showsProbabilityCurve: false })
}

/**
 * Selects the outcome whose probability is estimated. Discards earlier results, and restarts an estimate that
 * was running or complete.
 */
export function setOutcomeToEstimate(run: Run, outcome: MonteCarloOutcomeKind): void {
  const { phase } = getProbabilityEstimateStore(run).getState()
  getProbabilityEstimateStore(run).setState({ outcome })
  if (phase === 'running' || phase === 'done') startProbabilityEstimate(run)
  else if (phase !== 'none') clearProbabilityEstimate(run)
}

/** Requests the outcome's probability at one more position. Ignored unless an estimate is running or done. */
export function requestProbabilityAtPosition(run: Run, position: MonteCarloStartPosition): void {
  const { phase } = getProbabilityEstimateStore(run).getState()
  if (phase === 'running' || phase === 'done') controllerOf(run).estimation?.sampleAt(position)
}

/** Subscribes to the selected part of the current run's probability estimate. */
export function useProbabilityEstimate<T>(selector: (state: ProbabilityEstimateState) => T): T {
  return useStore(getProbabilityEstimateStore(useRun()), selector)
}

/** The z-score of a two-sided 95% confidence interval. */
const Z_95 = 1.96

/** Returns the 95% confidence interval (Wilson score) for a success rate. Both bounds are from 0 to 1. */
export function wilsonConfidenceInterval(
  hits: number,
  trialCount: number,
): { readonly low: number; readonly high: number } {
  if (trialCount === 0) return { low: 0, high: 1 }
  const probability = hits / trialCount
  const z = (Z_95 * Z_95) / trialCount
  const middle = (probability + z / 2) / (1 + z)
  const halfWidth =
    (Z_95 * Math.sqrt((probability * (1 - probability)) / trialCount + z / (4 * trialCount))) / (1 + z)
  return { low: hits === 0 ? 0 : middle - halfWidth, high: hits === trialCount ? 1 : middle + halfWidth }
}
