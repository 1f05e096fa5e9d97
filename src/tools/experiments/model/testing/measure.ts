import type { Micros } from '#core/base/ids.ts'
import type { SimulationConfig } from '#core/simulation/model/script.ts'
import { buildRunScenario, type Experiment, type ExperimentSeries } from '../experiment.ts'
import { METRICS, type Measurement, type MetricId } from '../metrics.ts'
import { createTrialWorld } from '../trial-world.ts'

/** Simulates one run for at most `limit` µs and returns its value. */
export const measureRun = (metric: MetricId, run: SimulationConfig, limit: Micros): Measurement =>
  METRICS[metric].measure(createTrialWorld(run), limit)

/** Simulates every run of a series without workers or an event budget, and returns the measurements in run order. */
export const measureSeries = (experiment: Experiment, series: ExperimentSeries): Measurement[] =>
  Array.from({ length: experiment.runs }, (_, run) =>
    measureRun(experiment.metric, buildRunScenario(experiment, series, run), experiment.limit),
  )
