// The open experiment and its results. They outlive the page, so that returning from a run shows them at once.

import { useStore } from 'zustand'
import { createStore } from 'zustand/vanilla'
import { getErrorMessage } from '#services/ui-state/errors.ts'
import { type ExperimentDefinition, InvalidExperimentError, resolveExperiment } from '../model/definition.ts'
import type { Experiment, ExperimentSeries } from '../model/experiment.ts'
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
  /** Earlier definitions, most recent last. */
  readonly undoStack: readonly ExperimentDefinition[]
  /** The latest results. After an edit, they belong to an earlier definition until new ones arrive. */
  readonly results: ExperimentResults | null
  readonly status: 'running' | 'stopped' | 'done'
  /** The number of runs completed, over all series. */
  readonly completed: number
  /** Why the definition cannot be run, as a sentence for the user. */
  readonly error: string | null
}

/** The open experiment. Change it only through the functions of this module. */
export const experimentStore = createStore<ExperimentState>()(() => ({
  definition: null,
  undoStack: [],
  results: null,
  status: 'stopped',
  completed: 0,
  error: null,
}))

/** Subscribes a component to a slice of the open experiment's state. */
export const useExperimentState = <T>(selector: (state: ExperimentState) => T): T =>
  useStore(experimentStore, selector)

const MAX_UNDO_STEPS = 50
/** Partial results are shown when they have grown by this factor, since drawing them takes longer as they grow. */
const REDRAW_GROWTH = 1.2

let controller = new AbortController()
let lastControl: string | undefined

/**
 * Replaces the open experiment and runs it.
 * @param control Names a slider or field. Consecutive changes by the same one are undone together.
 */
export function setExperiment(definition: ExperimentDefinition, control?: string): void {
  const { definition: previous, undoStack } = experimentStore.getState()
  const isNewStep = previous !== null && (control === undefined || control !== lastControl)
  lastControl = control
  experimentStore.setState({
    definition,
    undoStack: isNewStep ? [...undoStack, previous].slice(-MAX_UNDO_STEPS) : undoStack,
  })
  void startRuns()
}

/** Returns to the experiment from before the last change, if there is one. */
export function undoExperimentEdit(): void {
  const { undoStack } = experimentStore.getState()
  const definition = undoStack.at(-1)
  if (definition === undefined) return
  lastControl = undefined
  experimentStore.setState({ definition, undoStack: undoStack.slice(0, -1) })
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
    const known = experiment.series.map((series) => findMeasurements(previous, experiment, series))
    const reused = known.map((runs) => (runs.length === experiment.runs ? runs : undefined))
    const earlier = known.filter((_, i) => reused[i] === undefined)
    const missing = experiment.series.filter((_, i) => reused[i] === undefined)
    let drawnRuns = 0
    const report = (fresh: ExperimentResults['measurements']) => {
      const measurements = experiment.series.map(
        (series, i) => reused[i] ?? fresh[missing.indexOf(series)] ?? [],
      )
      const runs = fresh[0]?.length ?? experiment.runs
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
    let latest: ExperimentResults | undefined
    // Whatever stops the runs, the results must then match the reported progress.
    signal.addEventListener('abort', () => latest && experimentStore.setState({ results: latest }))
    experimentStore.setState({ status: 'running', completed: 0, error: null })
    report(
      missing.length === 0
        ? []
        : await runExperiment({ ...experiment, series: missing }, { signal, onProgress: report, earlier }),
    )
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

/** Returns the first measurements of a series, as many as earlier results hold and the experiment needs. */
function findMeasurements(
  results: ExperimentResults | null,
  experiment: Experiment,
  series: ExperimentSeries,
): readonly Measurement[] {
  if (results === null) return []
  const key = seriesKey(experiment, series)
  const index = results.experiment.series.findIndex((other) => seriesKey(results.experiment, other) === key)
  return results.measurements[index]?.slice(0, experiment.runs) ?? []
}

/** Returns a string that is equal for series whose runs give equal measurements. */
const seriesKey = (
  { metric, limit, randomizeLastIntervention, original }: Experiment,
  { scenario }: ExperimentSeries,
) => JSON.stringify([metric, limit, randomizeLastIntervention, original, scenario])
