import { line, symbol, symbolsFill } from 'd3'
import { memo } from 'react'
import { termColor } from '#ui/components/format.ts'
import type { PlotLayout, PlotPoint } from './plot-layout.ts'
import './plot.css'

/** Draws a plot's axes and series as an SVG group. `emphasized` is the index of a series to bring forward. */
export const PlotDrawing = memo(function PlotDrawing({
  layout: { kind, fontSize, frame, xAxis, yAxis, series },
  emphasized = null,
}: {
  readonly layout: PlotLayout
  readonly emphasized?: number | null
}) {
  const medians = series.flatMap(({ median }): [number, number][] => (median ? [[median.x, median.y]] : []))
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
          <text x={at} y={frame.bottom + 1.4 * fontSize} textAnchor="middle">
            {label}
          </text>
        </g>
      ))}
      <text className="plot-title" x={0} y={1.1 * fontSize}>
        {yAxis.title}
      </text>
      <text className="plot-title" x={frame.right} y={frame.bottom + 2.9 * fontSize} textAnchor="end">
        {xAxis.title}
      </text>
      {series.map(({ points, path }, i) => (
        <g key={i} color={seriesColor(i)} opacity={emphasized === null || emphasized === i ? 1 : 0.35}>
          <path className="plot-series" d={path} strokeWidth={fontSize / (kind === 'sweep' ? 3.2 : 5.5)} />
          <path className="plot-unfinished" d={traceCrosses(points, fontSize / 3.5)} />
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
  const shapes = symbolsFill.filter((_, i) => i !== 1)
  const path = symbol(shapes[series % shapes.length], 0.62 * size * size)()
  return (
    <path
      className="plot-symbol"
      color={seriesColor(series)}
      transform={`translate(${x} ${y})`}
      d={path ?? ''}
    />
  )
}

/** Returns path data with an × for the unfinished runs, leaving out those that would overlap another. */
function traceCrosses(points: readonly PlotPoint[], radius: number): string {
  const cellOf = ({ x, y }: PlotPoint) => [x, y].map((at) => Math.round(at / (3 * radius))).join()
  const byCell = new Map(
    points.filter(({ isFinished }) => !isFinished).map((point) => [cellOf(point), point]),
  )
  const side = (2 * radius).toFixed(1)
  return [...byCell.values()]
    .map(
      ({ x, y }) =>
        `M${(x - radius).toFixed(1)} ${(y - radius).toFixed(1)}l${side} ${side}m0 -${side}l-${side} ${side}`,
    )
    .join('')
}
