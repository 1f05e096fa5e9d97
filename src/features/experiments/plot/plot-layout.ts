// Computes the geometry of a plot in which every point is one simulated run. All positions are in pixels.

import {
  curveStepAfter,
  extent,
  line,
  range,
  type ScaleContinuousNumeric,
  scaleLinear,
  scaleLog,
  scalePoint,
  sort,
} from 'd3'
import { t } from '#core/i18n/translate.ts'
import type { ExperimentDefinition } from '../model/definition.ts'
import { findRunAtQuantile } from '../model/experiment.ts'
import type { Measurement } from '../model/metrics.ts'

/** What to plot. */
export interface PlotData {
  /** A distribution has one cumulative curve per series. A sweep has one column of points per series. */
  readonly kind: ExperimentDefinition['plot']
  readonly series: readonly { readonly label: string; readonly measurements: readonly Measurement[] }[]
  /** The name of the measured quantity. */
  readonly valueTitle: string
  /** The name of what differs between the series. */
  readonly seriesTitle: string
  readonly formatValue: (value: number) => string
}

/** One run in a plot. `series` and `run` are indexes into `PlotData.series` and its measurements. */
export interface PlotPoint extends Measurement {
  readonly series: number
  readonly run: number
  readonly x: number
  readonly y: number
}

interface Axis {
  readonly title: string
  readonly ticks: readonly { readonly at: number; readonly label: string }[]
}

/** Everything that is needed to draw a plot. */
export interface PlotLayout {
  readonly kind: PlotData['kind']
  readonly fontSize: number
  readonly frame: {
    readonly left: number
    readonly right: number
    readonly top: number
    readonly bottom: number
  }
  readonly xAxis: Axis
  readonly yAxis: Axis
  readonly series: readonly {
    /** The finished runs by ascending value, and then the unfinished ones. */
    readonly points: readonly PlotPoint[]
    readonly median: PlotPoint | undefined
    /** SVG path data: a distribution's curve, or a sweep's dots as lines of zero length. */
    readonly path: string
  }[]
}

/** Larger series are thinned to evenly spaced ranks. That is still finer than the pixels of a plot. */
const MAX_POINTS_PER_SERIES = 2000
/** Values get a logarithmic axis if the largest is this many times the smallest. */
const MIN_LOG_SCALE_RATIO = 30
/** The typical width of a character, as a fraction of the font size. */
const CHARACTER_WIDTH = 0.6
/** Multiples of this number spread evenly over [0, 1), which keeps a sweep's dots apart. */
const GOLDEN_RATIO = 0.618_034

/** Lays out a plot of the given size. `fontSize` determines the margins and the number of ticks. */
export function layOutPlot(data: PlotData, width: number, height: number, fontSize: number): PlotLayout {
  const { kind, formatValue } = data
  const [low = 0, high = 1] = extent(
    data.series.flatMap((each) => extent(each.measurements, ({ value }) => value) as number[]),
  )
  const isLog = low > 0 && high / low >= MIN_LOG_SCALE_RATIO
  const valueTitle = isLog ? t('{valueTitle} (log scale)', { valueTitle: data.valueTitle }) : data.valueTitle
  const valueLabelWidth = (formatValue(Math.ceil(high)).length + 1) * CHARACTER_WIDTH * fontSize
  const frame = {
    left: fontSize + (kind === 'sweep' ? valueLabelWidth : 4 * CHARACTER_WIDTH * fontSize),
    right: width - fontSize,
    top: 2.4 * fontSize,
    bottom: height - 3.3 * fontSize,
  }
  const horizontal = [frame.left, frame.right]
  const vertical = [frame.bottom, frame.top]
  const valueScale = createValueScale(low, high, isLog).range(kind === 'sweep' ? vertical : horizontal)
  const tickSpacing = kind === 'sweep' ? 3 * fontSize : valueLabelWidth + fontSize
  const valueAxis = {
    title: valueTitle,
    ticks: listTicks(valueScale, isLog, tickSpacing)
      .map((value) => ({ at: valueScale(value), label: formatValue(value) }))
      .filter(({ at }) => kind === 'sweep' || at + valueLabelWidth / 2 - fontSize / 2 <= width),
  }
  if (kind === 'distribution') {
    const share = scaleLinear().range(vertical)
    return {
      kind,
      fontSize,
      frame,
      xAxis: valueAxis,
      yAxis: {
        title: t('Runs at or below this value'),
        ticks: [0, 25, 50, 75, 100].map((percent) => ({ at: share(percent / 100), label: `${percent}%` })),
      },
      series: data.series.map(({ measurements }, series) => {
        const located = locateRuns(measurements, series, ({ value }, _, rank) => [
          valueScale(value),
          share((rank + 1) / measurements.length),
        ])
        return { ...located, path: traceCurve(located.points, frame.bottom) }
      }),
    }
  }
  const column = scalePoint<number>().domain(range(data.series.length)).range(horizontal).padding(0.5)
  const spread = Math.min(column.step() / 2, 6 * fontSize)
  const labelsPerTick = Math.ceil(
    (Math.max(...data.series.map(({ label }) => label.length)) * CHARACTER_WIDTH * fontSize) / column.step(),
  )
  return {
    kind,
    fontSize,
    frame,
    xAxis: {
      title: data.seriesTitle,
      ticks: data.series.map(({ label }, i) => ({
        at: column(i) ?? 0,
        label: i % labelsPerTick === 0 ? label : '',
      })),
    },
    yAxis: valueAxis,
    series: data.series.map(({ measurements }, series) => {
      const located = locateRuns(measurements, series, ({ value }, run, _, isMedian) => [
        (column(series) ?? 0) + (isMedian ? 0 : (((run * GOLDEN_RATIO) % 1) - 0.5) * spread),
        valueScale(value),
      ])
      const dots = located.points.filter(({ isFinished }) => isFinished)
      return { ...located, path: dots.map(({ x, y }) => `M${x.toFixed(1)} ${y.toFixed(1)}h0`).join('') }
    }),
  }
}

function createValueScale(low: number, high: number, isLog: boolean): ScaleContinuousNumeric<number, number> {
  if (isLog) return scaleLog().domain([low / 1.15, high * 1.15])
  // Starting at zero keeps small differences from looking large.
  return scaleLinear()
    .domain([0, high || 1])
    .nice()
}

/** Returns round values that are at least about `spacing` pixels apart. */
function listTicks(scale: ScaleContinuousNumeric<number, number>, isLog: boolean, spacing: number): number[] {
  const [start = 0, end = 0] = scale.range()
  const count = Math.max(1, Math.min(8, Math.abs(end - start) / spacing / 1.5))
  // Values are shown with one decimal, so finer ticks would repeat their labels.
  if (!isLog) return scale.ticks(count).filter((value) => Number(value.toFixed(1)) === value)
  const [low = 0, high = 0] = scale.domain()
  const multiples = Math.abs(scale(3) - scale(1)) >= spacing ? [1, 3] : [1]
  return range(-1, Math.log10(high))
    .flatMap((power) => multiples.map((multiple) => multiple * 10 ** power))
    .filter((value) => value >= low && value <= high)
}

type Locator = (
  measurement: Measurement,
  run: number,
  rank: number,
  isMedian: boolean,
) => [x: number, y: number]

function locateRuns(measurements: readonly Measurement[], series: number, locate: Locator) {
  const medianRun = findRunAtQuantile(measurements, 0.5)
  const stride = Math.ceil(measurements.length / MAX_POINTS_PER_SERIES)
  const ranked = sort(
    measurements.entries(),
    ([, { isFinished }]) => !isFinished,
    ([, { value }]) => value,
  )
  const points = ranked.flatMap(([run, measurement], rank): PlotPoint[] => {
    const isLastOfItsKind = ranked[rank + 1]?.[1].isFinished !== measurement.isFinished
    if (rank % stride !== 0 && run !== medianRun && !isLastOfItsKind) return []
    const [x, y] = locate(measurement, run, rank, run === medianRun)
    return [{ ...measurement, series, run, x, y }]
  })
  return { points, median: points.find(({ run }) => run === medianRun) }
}

/** Traces the finished runs only, so that the curve of a series with unfinished runs stays below 100%. */
function traceCurve(points: readonly PlotPoint[], bottom: number): string {
  const finished = points.filter(({ isFinished }) => isFinished).map(({ x, y }): [number, number] => [x, y])
  const [first] = finished
  if (first === undefined) return ''
  return line().curve(curveStepAfter).digits(1)([[first[0], bottom], ...finished]) ?? ''
}
