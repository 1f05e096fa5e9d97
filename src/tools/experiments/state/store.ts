// The open experiment, its results so far, and the functions that start and stop its simulations. The state outlives
// the Experiments page, so that a user who leaves to watch one run finds the results again on returning.

import { dequal } from 'dequal'
import { useStore } from 'zustand'
import { createStore } from 'zustand/vanilla'
import { getErrorMessage } from '#services/ui-state/errors.ts'
import { type ExperimentDefinition, InvalidExperimentError, resolveExperiment } from '../model/definition.ts'
import type { Experiment } from '../model/experiment.ts'
import type { Measurement } from '../model/metrics.ts'
import { runExperiment } from '../runner/run-experiment.ts'

/** Measurements, by series and then by run, together with the experiment that they belong to. */
export interface ExperimentResults {
  readonly definition: ExperimentDefinition
  readonly experiment: Experiment
  readonly measurements: readonly (readonly Measurement[])[]
}

interface ExperimentState {
  /** `null` until the first experiment is opened. */
  readonly definition: ExperimentDefinition | null
  /** The latest results. After an edit, they belong to an earlier definition until new ones arrive. */
  readonly results: ExperimentResults | null
  /** It stays `running` while the runs are only suspended, which is how `resumeRuns` knows to continue. */
  readonly status: 'running' | 'stopped' | 'done'
  /** The number of runs completed, over all series. */
  readonly completed: number
  /** Why the definition cannot be run, as a sentence for the user. */
  readonly error: string | null
}

/** The open experiment. Change it only through the functions of this module. */
export const experimentStore = createStore<ExperimentState>()(() => ({
  definition: null,
  results: null,
  status: 'stopped',
  completed: 0,
  error: null,
}))

/** Subscribes a component to a slice of the open experiment's state. */
export const useExperimentState = <T>(selector: (state: ExperimentState) => T): T =>
  useStore(experimentStore, selector)

/** Partial results are shown when they have grown by this factor, since drawing them takes longer as they grow. */
const REDRAW_GROWTH = 1.2

/** Aborts the simulations that were started last. */
let controller = new AbortController()

/** Replaces the open experiment and runs it. */
export function setExperiment(definition: ExperimentDefinition): void {
  experimentStore.setState({ definition })
  void startRuns()
}

/** Stops simulating and keeps the results so far. */
export function stopRuns(): void {
  controller.abort()
  experimentStore.setState({ status: 'stopped' })
}

/** Resumes an experiment that was running when its page closed. */
export function resumeRuns(): void {
  if (experimentStore.getState().status === 'running' && controller.signal.aborted) void startRuns()
}

/** Stops simulating until `resumeRuns`. */
export const suspendRuns = (): void => controller.abort()

/** Simulates the runs of the open experiment that the latest results do not already cover. Never rejects. */
export async function startRuns(): Promise<void> {
  controller.abort()
  controller = new AbortController()
  const { signal } = controller
  const { definition, results: previous } = experimentStore.getState()
  if (definition === null) return
  try {
    const experiment = resolveExperiment(definition)
    // Measurements can be reused if only the presentation changed, or if the runs were stopped and are now resumed.
    const canReuse = previous !== null && dequal(previous.experiment, experiment)
    const earlier = canReuse ? previous.measurements : []
    const report = createProgressReporter(definition, experiment, signal)
    experimentStore.setState({ status: 'running', completed: 0, error: null })
    const isComplete = earlier[0]?.length === experiment.runs
    report(isComplete ? earlier : await runExperiment(experiment, { signal, onProgress: report, earlier }))
  } catch (error) {
    if (signal.aborted) return
    const isInvalid = error instanceof InvalidExperimentError
    experimentStore.setState({
      status: 'stopped',
      error: getErrorMessage(error),
      ...(isInvalid && { completed: 0 }),
    })
  }
}

/**
 * Returns a function that publishes the measurements so far. Every call updates the progress, but the results, which
 * redraw the plot, are replaced only when they are complete or have grown by `REDRAW_GROWTH`.
 */
function createProgressReporter(
  definition: ExperimentDefinition,
  experiment: Experiment,
  signal: AbortSignal,
) {
  let latest: ExperimentResults | null = null
  let drawnRuns = 0
  // When the runs are stopped, publish any results that were held back, so that the plot matches the progress.
  signal.addEventListener('abort', () => {
    if (latest !== null) experimentStore.setState({ results: latest })
  })
  return (measurements: ExperimentResults['measurements']): void => {
    const runs = measurements[0]?.length ?? 0
    const isDone = runs === experiment.runs
    const completed = measurements.reduce((sum, { length }) => sum + length, 0)
    const shouldDraw = isDone || runs >= drawnRuns * REDRAW_GROWTH
    if (shouldDraw) drawnRuns = runs
    latest = { definition, experiment, measurements }
    experimentStore.setState({
      status: isDone ? 'done' : 'running',
      completed,
      ...(shouldDraw && { results: latest }),
    })
  }
}
