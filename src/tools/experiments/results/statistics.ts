import { t, tInContext } from '#core/i18n/translate.ts'
import { translateStoredName } from '#core/scenario/stored-text.ts'
import { formatCsv } from '#services/persistence/csv.ts'
import type { ExperimentDefinition } from '../model/definition.ts'
import { findRunAtQuantile, getRunSeed, summarizeSeries } from '../model/experiment.ts'
import { formatMetricValue, METRIC_TEXT } from '../model/metric-text.ts'
import { METRICS, type Measurement, type MetricId } from '../model/metrics.ts'
import type { PlotData } from '../plot/plot-layout.ts'
import { findParameter, listSeriesNames } from '../state/parameters.ts'
import type { ExperimentResults } from '../state/store.ts'

/** The columns of the results table. The mean has no quantile. */
export const STATISTICS = [
  { id: 'Min', name: tInContext('statistic', 'Min'), quantile: 0 },
  { id: 'Median', name: tInContext('statistic', 'Median'), quantile: 0.5 },
  { id: 'Mean', name: tInContext('statistic', 'Mean'), quantile: null },
  { id: 'p90', name: 'p90', fullName: t('90th percentile'), quantile: 0.9 },
  { id: 'p99', name: 'p99', fullName: t('99th percentile'), quantile: 0.99 },
  { id: 'Max', name: tInContext('statistic', 'Max'), quantile: 1 },
] as const

/**
 * Formats the mean of a series, or its value at a quantile. The text starts with "≥" if the number could have been
 * higher had the unfinished runs continued.
 */
export function formatStatistic(
  metric: MetricId,
  measurements: readonly Measurement[],
  quantile: number | null,
): string {
  const value = computeStatistic(measurements, quantile)
  const isLowerBound =
    METRIC_TEXT[metric].isLowerBoundIfUnfinished &&
    measurements.some(({ isFinished }) => !isFinished) &&
    computeStatistic(measurements.map(assumeWorstIfUnfinished), quantile) > value
  return `${isLowerBound ? '≥ ' : ''}${formatMetricValue(metric, value)}`
}

/** Returns the value at `quantile`, or the mean if that is `null`. Returns NaN if there are no runs. */
function computeStatistic(runs: readonly Measurement[], quantile: number | null): number {
  if (quantile === null) return summarizeSeries('', runs).mean
  return runs[findRunAtQuantile(runs, quantile)]?.value ?? NaN
}

/** Larger than any measurement. It is finite, because sorting subtracts one value from another. */
const HUGE_VALUE = Number.MAX_SAFE_INTEGER

const assumeWorstIfUnfinished = (run: Measurement): Measurement =>
  run.isFinished ? run : { ...run, value: HUGE_VALUE }

/** Returns an experiment's title for display, or else one that names its metric and what it varies. */
export function getExperimentTitle(definition: ExperimentDefinition): string {
  if (definition.title !== '') return translateStoredName(definition.title)
  const metric = METRIC_TEXT[definition.metric].name
  const parameter = findParameter(definition)?.name
  return parameter === undefined ? metric : t('{parameter}: {metric}', { parameter, metric })
}

/** Converts results to the input of a plot. */
export function toPlotData({ definition, measurements }: ExperimentResults): PlotData {
  return {
    kind: definition.plot,
    series: listSeriesNames(definition).map((label, i) => ({ label, measurements: measurements[i] ?? [] })),
    valueTitle: METRIC_TEXT[definition.metric].name,
    seriesTitle: findParameter(definition)?.name ?? t('Series'),
    formatValue: (value) => formatMetricValue(definition.metric, value),
  }
}

/** Formats results as CSV with one row per run. Values are not rounded. */
export function formatResultsAsCsv({ definition, experiment, measurements }: ExperimentResults): string {
  const { metric } = experiment
  const labels = listSeriesNames(definition)
  const rows = experiment.series.flatMap((series, i) =>
    (measurements[i] ?? []).map(({ value, isFinished }, run) => [
      labels[i],
      run + 1,
      getRunSeed(series.scenario, run),
      metric,
      value,
      METRICS[metric].unit,
      isFinished,
    ]),
  )
  return formatCsv([['series', 'run', 'seed', 'metric', 'value', 'unit', 'finished'], ...rows])
}
