import { line, symbol, symbolCross, symbolsFill } from 'd3'
import { memo } from 'react'
import { termColor } from '#ui/components/format.ts'
import type { PlotLayout, PlotPoint } from './plot-layout.ts'
import './plot.css'

// Lengths in em are multiples of the plot's font size.
/** The baseline of the vertical axis's title, below the top of the plot. */
const Y_TITLE_BASELINE_EM = 1.1
/** The baselines of the horizontal axis's labels and title, below the axis. */
const X_LABEL_BASELINE_EM = 1.4
const X_TITLE_BASELINE_EM = 2.9
/** The area of a series' symbol, as a fraction of the square of its size. */
const SYMBOL_AREA_RATIO = 0.62
/** The opacity of the other series while one is emphasized. */
const DIMMED_OPACITY = 0.35

/**
 * Draws a plot's axes and series as an SVG group, without any interaction. An unfinished run is drawn as ×.
 * `emphasized` is the index of a series to bring forward.
 */
export const PlotDrawing = memo(function PlotDrawing({
  layout: { kind, fontSize, frame, xAxis, yAxis, series },
  emphasized = null,
}: {
  readonly layout: PlotLayout
  readonly emphasized?: number | null
}) {
  const medians = series.flatMap(({ median }): [number, number][] => (median ? [[median.x, median.y]] : []))
  const dotDiameter = fontSize / 3.2
  const curveWidth = fontSize / 5.5
  const crossRadius = fontSize / 3.5
  return (
    <g className="plot-drawing" data-kind={kind} fontSize={fontSize}>
      {yAxis.ticks.map(({ at, label }) => (
        <g key={at}>
          <line className="plot-grid" x1={frame.left} x2={frame.right} y1={at} y2={at} />
          <text x={frame.left - fontSize / 2} y={at + fontSize / 3} textAnchor="end">
            {label}
          </text>
        </g>
      ))}
      {xAxis.ticks.map(({ at, label }) => (
        <g key={at}>
          <line className="plot-grid" x1={at} x2={at} y1={frame.top} y2={frame.bottom} />
          <text x={at} y={frame.bottom + X_LABEL_BASELINE_EM * fontSize} textAnchor="middle">
            {label}
          </text>
        </g>
      ))}
      <text className="plot-title" x={0} y={Y_TITLE_BASELINE_EM * fontSize}>
        {yAxis.title}
      </text>
      <text
        className="plot-title"
        x={frame.right}
        y={frame.bottom + X_TITLE_BASELINE_EM * fontSize}
        textAnchor="end"
      >
        {xAxis.title}
      </text>
      {series.map(({ points, path }, i) => (
        <g
          key={i}
          color={seriesColor(i)}
          opacity={emphasized === null || emphasized === i ? 1 : DIMMED_OPACITY}
        >
          <path className="plot-series" d={path} strokeWidth={kind === 'sweep' ? dotDiameter : curveWidth} />
          <path className="plot-unfinished" d={traceCrosses(points, crossRadius)} />
        </g>
      ))}
      {kind === 'sweep' && <path className="plot-medians" d={line()(medians) ?? ''} />}
      {series.map(
        ({ median }, i) =>
          median && <SeriesSymbol key={i} series={i} x={median.x} y={median.y} size={fontSize} />,
      )}
    </g>
  )
})

/** Returns the CSS color of the series with a 0-based index. */
export const seriesColor = (series: number): string => termColor(series + 1)

/** The shape that marks a series' median and its legend entry, so that color is not the only cue. */
export function SeriesSymbol({ series, x, y, size }: { series: number; x: number; y: number; size: number }) {
  // The cross is left out, because it resembles the mark of an unfinished run.
  const shapes = symbolsFill.filter((shape) => shape !== symbolCross)
  const path = symbol(shapes[series % shapes.length], SYMBOL_AREA_RATIO * size * size)()
  return (
    <path
      className="plot-symbol"
      color={seriesColor(series)}
      transform={`translate(${x} ${y})`}
      d={path ?? ''}
    />
  )
}

/** Returns SVG path data with an × for the unfinished runs. To limit overlap, it draws one per cell of a grid. */
function traceCrosses(points: readonly PlotPoint[], radius: number): string {
  const cellSize = 3 * radius
  const cellOf = ({ x, y }: PlotPoint) => `${Math.round(x / cellSize)},${Math.round(y / cellSize)}`
  const unfinished = points.filter(({ isFinished }) => !isFinished)
  const pointByCell = new Map(unfinished.map((point) => [cellOf(point), point]))
  return [...pointByCell.values()].map((point) => traceCross(point, radius)).join('')
}

function traceCross({ x, y }: PlotPoint, radius: number): string {
  const side = (2 * radius).toFixed(1)
  const fromTopLeft = `M${(x - radius).toFixed(1)} ${(y - radius).toFixed(1)}l${side} ${side}`
  const fromTopRight = `m0 -${side}l-${side} ${side}`
  return fromTopLeft + fromTopRight
}
