import type { Micros } from '#core/base/ids.ts'
import { RandomPurpose, randomIntBetween } from '#core/base/random.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import type { ScriptItem } from '#core/simulation/model/script.ts'
import { followLeader } from './follow-leader.ts'
import type { Measurement, MetricId } from './metrics.ts'

/** Variants of a scenario, each simulated with many seeds and measured in the same way. */
export interface Experiment {
  readonly metric: MetricId
  /** The number of seeds per series. */
  readonly runs: number
  /** The simulated time at which each run is stopped. */
  readonly limit: Micros
  /** Delays the last intervention of each run by a random part of the heartbeat interval, as §9.3 does. */
  readonly randomizeLastIntervention: boolean
  readonly series: readonly ExperimentSeries[]
  /**
   * The scenario for which the script was written. If it is given, an intervention that targets the leader there
   * targets the leader in every run (see `followLeader`). Otherwise, interventions keep their servers and times.
   */
  readonly original?: Scenario
}

/** One of the variants that an experiment compares, such as "5 servers". */
export interface ExperimentSeries {
  readonly label: string
  readonly scenario: Scenario
}

/** The distribution of a series, in its metric's unit. The statistics include the unfinished runs. */
export interface SeriesSummary {
  readonly label: string
  readonly runs: number
  /** The number of runs that were stopped before the metric had a final value. */
  readonly unfinished: number
  readonly median: number
  readonly mean: number
  readonly p99: number
  readonly max: number
}

/**
 * Returns the seed of one run (0-based). Every series uses the same seeds, which count up from the scenario's own and
 * wrap around at 32 bits.
 */
export const getRunSeed = ({ seed }: Scenario, run: number): number => (seed + run) >>> 0

/**
 * Returns the scenario of one run (0-based) of a series, which replays that run when opened. This can be slow:
 * to find out which server leads at each intervention, it may simulate the run up to the last one.
 */
export function buildRunScenario(
  experiment: Experiment,
  { scenario }: ExperimentSeries,
  run: number,
): Scenario {
  const { original, limit, randomizeLastIntervention } = experiment
  const seeded = { ...scenario, seed: getRunSeed(scenario, run), steps: [] }
  if (scenario.script.length === 0) return seeded
  const script = original === undefined ? [...scenario.script] : followLeader(original, seeded, limit)
  return { ...seeded, script: randomizeLastIntervention ? delayLastIntervention(script, seeded) : script }
}

/** Delays the script's last item by less than one heartbeat interval. The run's seed determines the delay. */
function delayLastIntervention(
  script: readonly ScriptItem[],
  { seed, settings }: Scenario,
): readonly ScriptItem[] {
  const last = script.at(-1)
  if (last === undefined) return script
  // A run needs only one random number for this purpose: the first number of the first stream.
  const stream = 0
  const drawNumber = 0
  const delay = randomIntBetween(
    seed,
    RandomPurpose.Experiment,
    stream,
    drawNumber,
    0,
    settings.heartbeatInterval - 1,
  )
  return [...script.slice(0, -1), { ...last, at: (last.at + delay) as Micros }]
}

/**
 * Returns the index of the run at a quantile (0 to 1) of the values. It uses the nearest-rank method, so that
 * every percentile is the value of an actual run. Like `findIndex`, it returns -1 if there are no runs.
 */
export function findRunAtQuantile(measurements: readonly Measurement[], quantile: number): number {
  const ranked = measurements.map(({ value }, run) => ({ value, run })).sort((a, b) => a.value - b.value)
  const rank = Math.max(1, Math.ceil(quantile * ranked.length))
  return ranked[rank - 1]?.run ?? -1
}

/** Summarizes the measurements of a series. The statistics are NaN if there are none. */
export function summarizeSeries(label: string, measurements: readonly Measurement[]): SeriesSummary {
  const valueAt = (quantile: number) => measurements[findRunAtQuantile(measurements, quantile)]?.value ?? NaN
  return {
    label,
    runs: measurements.length,
    unfinished: measurements.filter(({ isFinished }) => !isFinished).length,
    median: valueAt(0.5),
    mean: measurements.reduce((sum, { value }) => sum + value, 0) / measurements.length,
    p99: valueAt(0.99),
    max: valueAt(1),
  }
}
