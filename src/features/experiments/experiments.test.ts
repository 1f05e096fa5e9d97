import { csvParse } from 'd3'
import { expect, test } from 'vitest'
import { SCENARIO_LIBRARY } from '#content/library/library.ts'
import { validateScenario } from '#core/scenario/validate.ts'
import { BUILT_IN_EXPERIMENTS, DEFAULT_EXPERIMENT, figure16Variation } from './model/built-in.ts'
import { resolveExperiment } from './model/definition.ts'
import { measureSeries } from './model/experiment.ts'
import { parseExperimentFile, serializeExperiment } from './model/experiment-file.ts'
import { METRICS, type MetricId } from './model/metrics.ts'
import { buildRunTour } from './model/run-tour.ts'
import { layOutPlot } from './plot/plot-layout.ts'
import { formatResultsAsCsv, formatStatistic, toPlotData } from './results/statistics.ts'
import { createExperiment, withMetric, withParameter } from './state/edits.ts'
import { findParameter, listSeriesNames, PARAMETERS } from './state/parameters.ts'
import type { ExperimentResults } from './state/store.ts'

test('every parameter suggests series that can run, survive a file and lead back to it', () => {
  for (const parameter of PARAMETERS) {
    const definition = withParameter(DEFAULT_EXPERIMENT, parameter)
    expect(resolveExperiment(definition).series.length, parameter.name).toBeGreaterThan(1)
    expect(findParameter(parseExperimentFile(serializeExperiment(definition)))?.name).toBe(parameter.name)
  }
})

test('every library scenario can be measured with every metric, and its runs open as valid scenarios', () => {
  const metrics = Object.keys(METRICS) as MetricId[]
  for (const [i, { id, scenario }] of SCENARIO_LIBRARY.entries()) {
    const experiments = metrics.map((metric) =>
      resolveExperiment(withMetric(createExperiment(scenario), metric)),
    )
    // Simulating one metric per scenario keeps the test quick.
    const experiment = { ...(experiments[i % metrics.length] as (typeof experiments)[number]), runs: 2 }
    for (const series of experiment.series.slice(0, 1))
      for (const [run, measurement] of measureSeries(experiment, series).entries())
        expect(validateScenario(buildRunTour(experiment, series, run, measurement)), id).toMatchObject({
          ok: true,
        })
  }
})

test('a typed range of timeouts gives the series of Figure 16', () => {
  const parse = (text: string) =>
    findParameter(DEFAULT_EXPERIMENT)?.parse?.(text, DEFAULT_EXPERIMENT.scenario)
  expect(['12-24', ' 12 – 24 ms'].map(parse)).toEqual([figure16Variation(12, 24), figure16Variation(12, 24)])
  expect(['', '24-12', '1-2-3', '-5', 'abc', '1-999999'].map(parse)).toEqual(Array(6).fill(null))
  expect(listSeriesNames({ vary: [figure16Variation(12, 24)] })).toEqual(['12–24 ms'])
})

test('every built-in experiment has its own title, by which an unedited one is recognized', () => {
  expect(new Set(BUILT_IN_EXPERIMENTS.map(({ title }) => title)).size).toBe(BUILT_IN_EXPERIMENTS.length)
})

const MEASUREMENTS = [30, 10, 900, 20].map((value) => ({ value, isFinished: value < 900 }))

test('only the statistics that an unfinished run could raise are shown as lower bounds', () => {
  const format = (quantile: number | null) => formatStatistic('time-without-leader', MEASUREMENTS, quantile)
  expect([0, 0.5, null, 1].map(format)).toEqual(['10 ms', '20 ms', '≥ 240 ms', '≥ 900 ms'])
})

function resultsWithLabel(label: string): ExperimentResults {
  const definition = { ...DEFAULT_EXPERIMENT, vary: [{ label }] }
  return { definition, experiment: resolveExperiment(definition), measurements: [MEASUREMENTS] }
}

test('the CSV has every run with its seed, and no formulas', () => {
  const rows = csvParse(formatResultsAsCsv(resultsWithLabel('=1+1,"x"')).slice(1))
  expect(rows.map(({ seed, value, finished }) => [seed, value, finished].join())).toEqual([
    '1,30,true',
    '2,10,true',
    '3,900,false',
    '4,20,true',
  ])
  expect(rows[0]?.['series']).toBe(`'=1+1,"x"`)
})

test.for(['distribution', 'sweep'] as const)(
  'a %s has a point for every run, level with its axis',
  (kind) => {
    const { series, xAxis, yAxis, frame } = layOutPlot(
      { ...toPlotData(resultsWithLabel('a')), kind },
      900,
      500,
      12,
    )
    const [axis, coordinate] = kind === 'sweep' ? [yAxis, 'y' as const] : [xAxis, 'x' as const]
    const points = series[0]?.points ?? []
    expect(points.map(({ run }) => run)).toEqual([1, 3, 0, 2])
    expect(axis.ticks.find(({ label }) => label === '30 ms')?.at).toBe(points[2]?.[coordinate])
    // The curve ends at 75%, because one run in four is unfinished.
    if (kind === 'distribution')
      expect(Number(series[0]?.path.split(',').at(-1))).toBeCloseTo(
        frame.top + (frame.bottom - frame.top) / 4,
        0,
      )
  },
)
