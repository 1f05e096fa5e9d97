import { least } from 'd3-array'
import { Play } from 'lucide-react'
import { type KeyboardEvent, type MouseEvent, useLayoutEffect, useMemo, useRef, useState } from 'react'
import { joinPhrases } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { formatInteger } from '#ui/components/format.ts'
import { useElementSize } from '#ui/hooks/browser.ts'
import { PlotDrawing, seriesColor } from './PlotDrawing.tsx'
import { layOutPlot, type PlotData, type PlotLayout, type PlotPoint } from './plot-layout.ts'

interface Props {
  /** Must be memoized, because a new value is laid out again. */
  readonly data: PlotData
  /** The index of a series to bring forward. */
  readonly emphasized: number | null
  readonly onWatch: (series: number, run: number) => void
}

/** How far the pointer may be from a point and still pick it. */
const PICK_RADIUS_PX = 48

/**
 * A plot that fills its container, and in which the user picks a run to watch. A mouse picks by hovering and opens
 * with a click. A tap only picks, since it cannot be aimed as precisely. The arrow keys pick, and Enter opens.
 */
export function RunPlot({ data, emphasized, onWatch }: Props) {
  const box = useRef<HTMLDivElement>(null)
  const { width, height } = useElementSize(box, {})
  const [fontSize, setFontSize] = useState(12)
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
  return (
    <div className="plot" ref={box}>
      <div
        className="plot-area"
        role="slider"
        aria-valuenow={picked?.value ?? 0}
        aria-valuemax={Math.max(0, ...layout.series.map(({ points }) => points.at(-1)?.value ?? 0))}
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
        onClick={(event) => (isTouch ? select : watch)(findNearestPoint(layout, event))}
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
          style={{
            ...(picked.x < width / 2
              ? { left: picked.x + fontSize }
              : { right: width - picked.x + fontSize }),
            ...(picked.y < height / 2
              ? { top: picked.y + fontSize }
              : { bottom: height - picked.y + fontSize }),
          }}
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

function findNearestPoint({ series }: PlotLayout, { currentTarget, clientX, clientY }: MouseEvent) {
  const { left, top } = currentTarget.getBoundingClientRect()
  const distance = ({ x, y }: PlotPoint) => Math.hypot(left + x - clientX, top + y - clientY)
  const nearest = least(
    series.flatMap(({ points }) => points),
    distance,
  )
  return nearest !== undefined && distance(nearest) <= PICK_RADIUS_PX ? nearest : undefined
}

/** The keys that move by a percentile within a series, and those that move between series. */
const ARROW_KEYS = {
  distribution: { within: ['ArrowLeft', 'ArrowRight'], between: ['ArrowUp', 'ArrowDown'] },
  sweep: { within: ['ArrowDown', 'ArrowUp'], between: ['ArrowLeft', 'ArrowRight'] },
}

/** Returns the point that a key moves to, or `undefined` if it is not a navigation key. */
function movePoint(
  { kind, series }: PlotLayout,
  from: PlotPoint | undefined,
  key: string,
): PlotPoint | undefined {
  if (!/^(Arrow|Home|End)/.test(key)) return undefined
  if (from === undefined) return series[0]?.median
  const { within, between } = ARROW_KEYS[kind]
  const points = series[from.series]?.points ?? []
  if (between.includes(key))
    return series.at((from.series + (key === between[0] ? -1 : 1)) % series.length)?.median
  if (!within.includes(key)) return points.at(key === 'Home' ? 0 : -1)
  const step = Math.ceil(points.length / 100) * (key === within[0] ? -1 : 1)
  return points[Math.max(0, Math.min(points.length - 1, points.indexOf(from) + step))]
}
