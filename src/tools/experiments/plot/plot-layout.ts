// Computes the geometry of the plot of an experiment's results. Positions are in pixels, and lengths in em are
// multiples of the font size.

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
  /** `at` is the tick's coordinate along the axis. */
  readonly ticks: readonly { readonly at: number; readonly label: string }[]
}

/** Everything that is needed to draw a plot. */
export interface PlotLayout {
  readonly kind: PlotData['kind']
  readonly fontSize: number
  /** The rectangle inside the axes. */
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
/** Values get a logarithmic axis if the largest is at least this many times the smallest. */
const MIN_LOG_SCALE_RATIO = 30
/** The typical width of a character, as a fraction of the font size. */
const CHARACTER_WIDTH = 0.6
/** The fractional parts of this number's multiples spread evenly over [0, 1), which keeps a sweep's dots apart. */
const GOLDEN_RATIO = 0.618_034
/** The space for the vertical axis's title. */
const TOP_MARGIN_EM = 2.4
/** The space for the horizontal axis's labels and title. */
const BOTTOM_MARGIN_EM = 3.3
const VERTICAL_TICK_SPACING_EM = 3
/** The greatest width of a sweep's column of dots. */
const MAX_COLUMN_WIDTH_EM = 6
/** A logarithmic axis extends beyond the extreme values by this factor. */
const LOG_SCALE_PADDING = 1.15
const MAX_TICK_COUNT = 8
/** d3 may return more ticks than it is asked for, so it is asked for fewer by this factor. */
const TICK_COUNT_SAFETY_FACTOR = 1.5

type ValueScale = ScaleContinuousNumeric<number, number>
type AxesAndSeries = Pick<PlotLayout, 'xAxis' | 'yAxis' | 'series'>

/** What both kinds of plot start from. `valueScale` maps a measured value to its coordinate along `valueAxis`. */
interface PlotBasis {
  readonly frame: PlotLayout['frame']
  readonly valueScale: ValueScale
  readonly valueAxis: Axis
}

/** Lays out a plot of the given size. `fontSize` determines the margins and the number of ticks. */
export function layOutPlot(data: PlotData, width: number, height: number, fontSize: number): PlotLayout {
  const { kind } = data
  const basis = layOutBasis(data, width, height, fontSize)
  const axesAndSeries =
    kind === 'sweep' ? layOutSweep(data, basis, fontSize) : layOutDistribution(data, basis)
  return { kind, fontSize, frame: basis.frame, ...axesAndSeries }
}

/** Lays out the margins and the axis of the measured value, which is vertical in a sweep and otherwise horizontal. */
function layOutBasis(data: PlotData, width: number, height: number, fontSize: number): PlotBasis {
  const isVertical = data.kind === 'sweep'
  // The lowest and highest value of any run.
  const [low = 0, high = 1] = extent(
    data.series.flatMap(({ measurements }) => extent(measurements, ({ value }) => value) as number[]),
  )
  const isLog = low > 0 && high / low >= MIN_LOG_SCALE_RATIO
  const valueLabelWidth = (data.formatValue(Math.ceil(high)).length + 1) * CHARACTER_WIDTH * fontSize
  const percentLabelWidth = '100%'.length * CHARACTER_WIDTH * fontSize
  const frame = {
    left: fontSize + (isVertical ? valueLabelWidth : percentLabelWidth),
    right: width - fontSize,
    top: TOP_MARGIN_EM * fontSize,
    bottom: height - BOTTOM_MARGIN_EM * fontSize,
  }

  const pixelRange = isVertical ? [frame.bottom, frame.top] : [frame.left, frame.right]
  const valueScale = createValueScale(low, high, isLog).range(pixelRange)
  const tickSpacing = isVertical ? VERTICAL_TICK_SPACING_EM * fontSize : valueLabelWidth + fontSize
  const values = isLog ? listLogTicks(valueScale, tickSpacing) : listLinearTicks(valueScale, tickSpacing)
  // A label is centered on its tick, so the last label of a horizontal axis can run past the right edge.
  const doesLabelFit = (x: number) => x + valueLabelWidth / 2 - fontSize / 2 <= width
  const ticks = values
    .map((value) => ({ at: valueScale(value), label: data.formatValue(value) }))
    .filter(({ at }) => isVertical || doesLabelFit(at))
  const title = isLog ? t('{valueTitle} (log scale)', { valueTitle: data.valueTitle }) : data.valueTitle
  return { frame, valueScale, valueAxis: { title, ticks } }
}

/** Lays out one cumulative curve per series: a run's value across, and the share of runs at or below it upward. */
function layOutDistribution(data: PlotData, { frame, valueScale, valueAxis }: PlotBasis): AxesAndSeries {
  const shareScale = scaleLinear().range([frame.bottom, frame.top])
  return {
    xAxis: valueAxis,
    yAxis: {
      title: t('Runs at or below this value'),
      ticks: [0, 25, 50, 75, 100].map((percent) => ({ at: shareScale(percent / 100), label: `${percent}%` })),
    },
    series: data.series.map(({ measurements }, series) => {
      const { points, median } = locateRuns(measurements, series, ({ value, rank }) => ({
        x: valueScale(value),
        y: shareScale((rank + 1) / measurements.length),
      }))
      return { points, median, path: traceCurve(points, frame.bottom) }
    }),
  }
}

/** Lays out one column of dots per series. The median is centered, and the other runs are scattered sideways. */
function layOutSweep(
  data: PlotData,
  { frame, valueScale, valueAxis }: PlotBasis,
  fontSize: number,
): AxesAndSeries {
  const columnScale = scalePoint<number>()
    .domain(range(data.series.length))
    .range([frame.left, frame.right])
    .padding(0.5)
  const columnWidth = Math.min(columnScale.step() / 2, MAX_COLUMN_WIDTH_EM * fontSize)
  const scatter = (run: number) => (((run * GOLDEN_RATIO) % 1) - 0.5) * columnWidth
  // If the labels are wider than the distance between columns, only every nth column is labeled.
  const labelWidth = Math.max(...data.series.map(({ label }) => label.length)) * CHARACTER_WIDTH * fontSize
  const columnsPerLabel = Math.ceil(labelWidth / columnScale.step())
  return {
    xAxis: {
      title: data.seriesTitle,
      ticks: data.series.map(({ label }, i) => ({
        at: columnScale(i) ?? 0,
        label: i % columnsPerLabel === 0 ? label : '',
      })),
    },
    yAxis: valueAxis,
    series: data.series.map(({ measurements }, series) => {
      const centerX = columnScale(series) ?? 0
      const { points, median } = locateRuns(measurements, series, ({ value, run, isMedian }) => ({
        x: isMedian ? centerX : centerX + scatter(run),
        y: valueScale(value),
      }))
      return { points, median, path: traceDots(points) }
    }),
  }
}

function createValueScale(low: number, high: number, isLog: boolean): ValueScale {
  if (isLog) return scaleLog().domain([low / LOG_SCALE_PADDING, high * LOG_SCALE_PADDING])
  // Starting at zero keeps small differences from looking large.
  return scaleLinear()
    .domain([0, high || 1])
    .nice()
}

/** Returns round values that are at least about `spacing` pixels apart. */
function listLinearTicks(scale: ValueScale, spacing: number): number[] {
  const [start = 0, end = 0] = scale.range()
  const countThatFits = Math.abs(end - start) / spacing / TICK_COUNT_SAFETY_FACTOR
  const count = Math.max(1, Math.min(MAX_TICK_COUNT, countThatFits))
  // Values are shown with one decimal, so finer ticks would repeat their labels.
  return scale.ticks(count).filter((value) => Number(value.toFixed(1)) === value)
}

/** Returns those of 0.1, 1, 10, … that are on the axis, and also 0.3, 3, 30, … if that leaves `spacing` pixels. */
function listLogTicks(scale: ValueScale, spacing: number): number[] {
  const [low = 0, high = 0] = scale.domain()
  const multiples = Math.abs(scale(3) - scale(1)) >= spacing ? [1, 3] : [1]
  return range(-1, Math.log10(high))
    .flatMap((power) => multiples.map((multiple) => multiple * 10 ** power))
    .filter((value) => value >= low && value <= high)
}

interface RankedRun {
  readonly value: number
  /** The run's index among the measurements of its series. */
  readonly run: number
  /** The run's index after sorting: finished runs come first, and each group is ordered by value. */
  readonly rank: number
  readonly isMedian: boolean
}

/**
 * Returns the points of a series in order of rank, at the positions that `locate` gives them. Thinning a large series
 * always keeps the median, the last finished run and the last unfinished one.
 */
function locateRuns(
  measurements: readonly Measurement[],
  series: number,
  locate: (run: RankedRun) => { x: number; y: number },
) {
  const medianRun = findRunAtQuantile(measurements, 0.5)
  const stride = Math.ceil(measurements.length / MAX_POINTS_PER_SERIES)
  const ranked = sort(
    measurements.entries(),
    ([, { isFinished }]) => !isFinished,
    ([, { value }]) => value,
  )
  const points = ranked.flatMap(([run, measurement], rank): PlotPoint[] => {
    const nextMeasurement = ranked[rank + 1]?.[1]
    const isLastOfGroup = nextMeasurement?.isFinished !== measurement.isFinished
    const isMedian = run === medianRun
    const isKept = rank % stride === 0 || isMedian || isLastOfGroup
    if (!isKept) return []
    const { x, y } = locate({ value: measurement.value, run, rank, isMedian })
    return [{ ...measurement, series, run, x, y }]
  })
  return { points, median: points.find(({ run }) => run === medianRun) }
}

/** Traces each finished run as a line of zero length, which a round line cap turns into a dot. */
const traceDots = (points: readonly PlotPoint[]): string =>
  points
    .filter(({ isFinished }) => isFinished)
    .map(({ x, y }) => `M${x.toFixed(1)} ${y.toFixed(1)}h0`)
    .join('')

/** Traces the finished runs only, so that the curve of a series with unfinished runs stays below 100%. */
function traceCurve(points: readonly PlotPoint[], bottom: number): string {
  const finished = points.filter(({ isFinished }) => isFinished).map(({ x, y }): [number, number] => [x, y])
  const [first] = finished
  if (first === undefined) return ''
  return line().curve(curveStepAfter).digits(1)([[first[0], bottom], ...finished]) ?? ''
}
