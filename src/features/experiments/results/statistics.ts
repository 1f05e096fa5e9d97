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
 * Formats the mean of a series, or its value at a quantile. The text starts with "≥" if the figure could have been
 * higher had the unfinished runs continued.
 */
export function formatStatistic(
  metric: MetricId,
  measurements: readonly Measurement[],
  quantile: number | null,
): string {
  const statistic = (runs: readonly Measurement[]) =>
    quantile === null
      ? summarizeSeries('', runs).mean
      : (runs[findRunAtQuantile(runs, quantile)]?.value ?? NaN)
  const value = statistic(measurements)
  const isLowerBound =
    METRIC_TEXT[metric].isLowerBoundIfUnfinished &&
    measurements.some(({ isFinished }) => !isFinished) &&
    statistic(
      measurements.map((run) => (run.isFinished ? run : { ...run, value: Number.MAX_SAFE_INTEGER })),
    ) > value
  return `${isLowerBound ? '≥ ' : ''}${formatMetricValue(metric, value)}`
}

/** Returns an experiment's title for display, or else one that names its metric and what it varies. */
export function getExperimentTitle(definition: ExperimentDefinition): string {
  const [metric, parameter] = [METRIC_TEXT[definition.metric].name, findParameter(definition)?.name]
  if (definition.title !== '') return translateStoredName(definition.title)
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
