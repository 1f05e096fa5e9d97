import { csvParse } from 'd3'
import { expect, test } from 'vitest'
import { SCENARIO_LIBRARY } from '#content/library/library.ts'
import { micros, millis } from '#core/base/ids.ts'
import { validateScenario } from '#core/scenario/validate.ts'
import { BUILT_IN_EXPERIMENTS, DEFAULT_EXPERIMENT, figure16Variation } from './model/built-in.ts'
import { resolveExperiment } from './model/definition.ts'
import { explainRun } from './model/explain-run.ts'
import { METRICS, type MetricId } from './model/metrics.ts'
import { measureSeries } from './model/testing/measure.ts'
import { layOutPlot } from './plot/plot-layout.ts'
import { formatResultsAsCsv, formatStatistic, toPlotData } from './results/statistics.ts'
import { findParameter, listSeriesNames } from './state/parameters.ts'
import type { ExperimentResults } from './state/store.ts'

test.for([
  [figure16Variation(12, 24), 'Election timeout', '12–24 ms'],
  [{ label: '5-10', settings: { latencyMax: millis(10) } }, 'One-way latency', '5–10 ms'],
  [{ label: 'fast', settings: { heartbeatInterval: millis(10) } }, 'Heartbeat interval', 'fast'],
  [{ label: '7', servers: 7 }, 'Number of servers', '7 servers'],
  [{ label: '7', servers: 7, settings: { preVote: true } }, undefined, '7'],
] as const)('the series %j varies %s and is named %s', ([variation, parameter, name]) => {
  expect(findParameter({ vary: [variation] })?.name).toBe(parameter)
  expect(listSeriesNames({ vary: [variation] })).toEqual([name])
})

test('every library scenario can be measured, and its runs open as valid scenarios', { tags: 'slow' }, () => {
  const metrics = Object.keys(METRICS) as MetricId[]
  for (const [i, { id, scenario }] of SCENARIO_LIBRARY.entries()) {
    // Simulating one metric per scenario keeps the test quick.
    const metric = metrics[i % metrics.length] as MetricId
    const experiment = resolveExperiment({
      ...DEFAULT_EXPERIMENT,
      scenario,
      metric,
      runs: 2,
      limit: micros((scenario.script.at(-1)?.at ?? 0) + millis(2000)),
      vary: [{ label: 'a', settings: METRICS[metric].needsCommands ? { clientRate: 20 } : {} }],
    })
    for (const series of experiment.series)
      for (const [run, measurement] of measureSeries(experiment, series).entries())
        expect(validateScenario(explainRun(experiment, series, run, measurement)), id).toMatchObject({
          ok: true,
        })
  }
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
