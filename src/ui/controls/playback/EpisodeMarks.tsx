import { type KeyboardEvent, memo, useLayoutEffect, useMemo, useRef, useState } from 'react'
import type { Episode } from '#analysis/episodes/episode.ts'
import { t } from '#core/i18n/translate.ts'
import { HOLD_MS } from '#engine/client/schedule/holds.ts'
import { useThrottledRunState } from '../../components/hooks/run-context.ts'
import { lazyComponent } from '../../components/lazy/lazy-component.tsx'
import { type EpisodeMark, layOutEpisodeMarks } from './seek-bar-layout.ts'
import { useViewingTimes } from './seek-bar-state.ts'
import './seek-bar.css'

/** The smallest click target that WCAG 2.2 allows (2.5.8). */
const MIN_MARK_WIDTH_PX = 24

interface Props {
  readonly episodes: readonly Episode[]
  /** The viewing time that the bar covers. */
  readonly spanMs: number
  /** The width of the bar, in pixels. */
  readonly width: number
  readonly onReplay: (mark: EpisodeMark) => void
}

/**
 * The episodes of a run, as buttons above the seek bar that replay them. Their positions are in viewing time. They are
 * one tab stop, and the arrow keys move among them.
 */
export const EpisodeMarks = memo(function EpisodeMarks({ episodes, spanMs, width, onReplay }: Props) {
  const row = useRef<HTMLDivElement>(null)
  const [minWidth, setMinWidth] = useState(MIN_MARK_WIDTH_PX)
  // A mark is at least as wide as it is high, because present mode has taller marks with larger icons.
  useLayoutEffect(() => {
    if (width > 0) setMinWidth(Math.max(MIN_MARK_WIDTH_PX, row.current?.offsetHeight ?? 0))
  }, [width])
  const starts = useViewingTimes(episodes, (schedule, { start }) => schedule.viewingTimeOfEvent(start))
  // An episode ends after playback has paused for `HOLD_MS` on its last event.
  const ends = useViewingTimes(
    episodes,
    (schedule, { end }) => schedule.viewingTimeOfLastStage(end) + HOLD_MS,
  )
  const marks = useMemo(() => {
    const placed = episodes.map((episode, i) => ({
      episode,
      left: (width * (starts[i] as number)) / spanMs,
      right: (width * (ends[i] as number)) / spanMs,
    }))
    return layOutEpisodeMarks(placed, { width, minWidth })
  }, [episodes, starts, ends, spanMs, width, minWidth])
  // The last mark that playback has entered, or −1 before the first.
  const latestIndex = useThrottledRunState(({ frame }) =>
    marks.findLastIndex(({ start }) => start.event < (frame?.eventCount ?? 0)),
  )
  const isInLatest = useThrottledRunState(({ frame }) => {
    const latest = marks[latestIndex]
    return latest !== undefined && (frame?.eventCount ?? 0) <= latest.end.event + 1
  })
  const [focusedIndex, setFocusedIndex] = useState<number | null>(null)
  const preferredTabStop = focusedIndex ?? Math.max(0, latestIndex)
  const tabStop = Math.min(marks.length - 1, preferredTabStop)
  return (
    <div
      className="episode-marks"
      ref={row}
      role="toolbar"
      aria-label={t('Episodes')}
      onKeyDown={moveFocus}
      onBlur={() => setFocusedIndex(null)}
    >
      {marks.map((mark, i) => (
        <MarkButton
          key={i}
          mark={mark}
          isCurrent={i === latestIndex && isInLatest}
          isLatest={i === latestIndex}
          isTabStop={i === tabStop}
          isOnRight={mark.left > width / 2}
          onFocus={() => setFocusedIndex(i)}
          onClick={() => onReplay(mark)}
        />
      ))}
    </div>
  )
})

// The first picture has no episode yet, so the marks' icons and names are downloaded later.
const MarkButton = lazyComponent(() => import('./MarkButton.tsx').then((module) => module.MarkButton))

/** Moves the focus among the marks for the left and right arrows, Home and End. */
function moveFocus(event: KeyboardEvent<HTMLElement>): void {
  const buttons = [...event.currentTarget.querySelectorAll('button')]
  const index = buttons.indexOf(event.target as HTMLButtonElement)
  const next = { ArrowLeft: index - 1, ArrowRight: index + 1, Home: 0, End: buttons.length - 1 }[event.key]
  if (next === undefined || event.shiftKey || event.altKey || event.ctrlKey || event.metaKey) return
  event.preventDefault()
  event.stopPropagation()
  buttons[next]?.focus()
}
