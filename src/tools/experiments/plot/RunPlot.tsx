import { least } from 'd3-array'
import { Play } from 'lucide-react'
import { type KeyboardEvent, type MouseEvent, useLayoutEffect, useMemo, useRef, useState } from 'react'
import { joinPhrases } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { formatInteger } from '#ui/components/format.ts'
import { useElementSize } from '#ui/components/hooks/browser.ts'
import { PlotDrawing, seriesColor } from './PlotDrawing.tsx'
import { layOutPlot, type PlotData, type PlotLayout, type PlotPoint } from './plot-layout.ts'
import './plot.css'

interface Props {
  /** Must be memoized, because the plot is laid out again whenever this object changes. */
  readonly data: PlotData
  /** The index of a series to bring forward. */
  readonly emphasized: number | null
  /** Called with the indexes of the series and the run that the user opened. */
  readonly onWatch: (series: number, run: number) => void
}

/** How far the pointer may be from a point and still pick it. */
const PICK_RADIUS_PX = 48

/**
 * A plot that fills its container, and in which the user picks a run to watch. A picked run's value appears in a
 * tooltip. A mouse picks by hovering and opens with a click. A tap only picks, since it cannot be aimed as precisely.
 * The arrow keys pick, and Enter opens.
 */
export function RunPlot({ data, emphasized, onWatch }: Props) {
  const box = useRef<HTMLDivElement>(null)
  const { width, height } = useElementSize(box, {})
  const [fontSize, setFontSize] = useState(12)
  // The layout depends on the font size, which CSS sets and present mode changes, so read it after every render.
  useLayoutEffect(() => {
    if (box.current !== null && width > 0)
      setFontSize(Number.parseFloat(getComputedStyle(box.current).fontSize))
  })
  const layout = useMemo(() => layOutPlot(data, width, height, fontSize), [data, width, height, fontSize])
  const [selection, select] = useState<Pick<PlotPoint, 'series' | 'run'>>()
  const [isTouch, setTouch] = useState(false)
  const picked = selection && layout.series[selection.series]?.points.find(({ run }) => run === selection.run)
  const watch = (point: PlotPoint | undefined) => point && onWatch(point.series, point.run)
  const describeValue = ({ value, isFinished }: PlotPoint) =>
    isFinished ? data.formatValue(value) : t('{value} (unfinished)', { value: data.formatValue(value) })
  const describeRun = ({ series, run }: PlotPoint) =>
    t('{series}, run {number}', { series: data.series[series]?.label ?? '', number: formatInteger(run + 1) })
  const onKeyDown = (event: KeyboardEvent) => {
    const next = movePoint(layout, picked, event.key)
    if (event.key === 'Enter' && picked !== undefined) watch(picked)
    else if (event.key === 'Escape' && picked !== undefined) select(undefined)
    else if (next !== undefined) select(next)
    else return
    event.preventDefault()
  }
  const onClick = (event: MouseEvent) => {
    const point = findNearestPoint(layout, event)
    if (isTouch) select(point)
    else watch(point)
  }
  const maxValue = Math.max(0, ...layout.series.map(({ points }) => points.at(-1)?.value ?? 0))
  return (
    <div className="plot" ref={box}>
      <div
        className="plot-area"
        role="slider"
        aria-valuenow={picked?.value ?? 0}
        aria-valuemax={maxValue}
        aria-valuetext={
          picked ? joinPhrases(describeValue(picked), describeRun(picked)) : t('No run selected')
        }
        aria-label={t(
          'Plot: {valueTitle}. Use the arrow keys to select a run, and press Enter to watch it.',
          { valueTitle: data.valueTitle },
        )}
        tabIndex={0}
        data-pointing={picked !== undefined || undefined}
        onKeyDown={onKeyDown}
        onPointerDown={({ pointerType }) => setTouch(pointerType === 'touch')}
        onPointerMove={(event) => event.pointerType !== 'touch' && select(findNearestPoint(layout, event))}
        onPointerLeave={({ pointerType }) => pointerType !== 'touch' && select(undefined)}
        onClick={onClick}
      >
        <svg width={width} height={height} aria-hidden="true">
          {width > 0 && <PlotDrawing layout={layout} emphasized={picked?.series ?? emphasized} />}
          {picked && (
            <circle
              className="plot-picked"
              cx={picked.x}
              cy={picked.y}
              r={fontSize / 2}
              color={seriesColor(picked.series)}
            />
          )}
        </svg>
      </div>
      {picked && (
        <div
          className="plot-tooltip"
          data-touch={isTouch || undefined}
          style={placeTooltip(picked, { width, height }, fontSize)}
        >
          <b>{describeValue(picked)}</b>
          <span>{describeRun(picked)}</span>
          <button type="button" className="text-button" tabIndex={-1} onClick={() => watch(picked)}>
            <Play aria-hidden="true" /> {t('Watch this run')}
          </button>
        </div>
      )}
    </div>
  )
}

/** Returns the CSS offsets that put the tooltip `gap` pixels from a point, on the side toward the plot's center. */
function placeTooltip(
  { x, y }: PlotPoint,
  { width, height }: { width: number; height: number },
  gap: number,
) {
  const horizontal = x < width / 2 ? { left: x + gap } : { right: width - x + gap }
  const vertical = y < height / 2 ? { top: y + gap } : { bottom: height - y + gap }
  return { ...horizontal, ...vertical }
}

/** Returns the point nearest to the pointer, or `undefined` if none is close enough. */
function findNearestPoint({ series }: PlotLayout, { currentTarget, clientX, clientY }: MouseEvent) {
  const { left, top } = currentTarget.getBoundingClientRect()
  const distance = ({ x, y }: PlotPoint) => Math.hypot(left + x - clientX, top + y - clientY)
  const nearest = least(
    series.flatMap(({ points }) => points),
    distance,
  )
  return nearest !== undefined && distance(nearest) <= PICK_RADIUS_PX ? nearest : undefined
}

/**
 * What each arrow key does in each kind of plot. Values grow to the right in a distribution, and upward in a sweep, so
 * the keys along that axis move within a series, and the other two move between series.
 */
const ARROW_KEYS = {
  distribution: {
    lower: 'ArrowLeft',
    higher: 'ArrowRight',
    previousSeries: 'ArrowUp',
    nextSeries: 'ArrowDown',
  },
  sweep: { lower: 'ArrowDown', higher: 'ArrowUp', previousSeries: 'ArrowLeft', nextSeries: 'ArrowRight' },
}

/**
 * Returns the point that a key moves to, or `undefined` if it is not a navigation key. A move within a series covers
 * one percentile. A move between series wraps around, and goes to the median. If no point is picked yet, every
 * navigation key goes to the median of the first series.
 */
function movePoint(
  { kind, series }: PlotLayout,
  from: PlotPoint | undefined,
  key: string,
): PlotPoint | undefined {
  if (!/^(Arrow|Home|End)/.test(key)) return undefined
  if (from === undefined) return series[0]?.median
  const keys = ARROW_KEYS[kind]
  const points = series[from.series]?.points ?? []
  const index = points.indexOf(from)
  const pointsPerPercentile = Math.ceil(points.length / 100)
  switch (key) {
    case keys.previousSeries:
      return series.at(from.series - 1)?.median
    case keys.nextSeries:
      return series[(from.series + 1) % series.length]?.median
    case keys.lower:
      return points[Math.max(0, index - pointsPerPercentile)]
    case keys.higher:
      return points[Math.min(points.length - 1, index + pointsPerPercentile)]
    case 'Home':
      return points[0]
    default: // End
      return points.at(-1)
  }
}
