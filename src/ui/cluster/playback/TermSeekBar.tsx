import { type PointerEvent, useEffect, useRef, useState } from 'react'
import { t } from '#core/i18n/translate.ts'
import { onThrottledTick } from '#engine/client/run/throttled-stores.ts'
import { seekToTime } from '#services/actions/playback.ts'
import type { Tour } from '#services/tour/tour.ts'
import { termColor } from '../../components/format.ts'
import { useRun, useThrottledRunState } from '../../hooks/run-context.ts'
import { useTour } from '../../hooks/use-tour.ts'
import { ServerStatusHistory } from '../timeline/model/lane-indexes.ts'
import { handleTimeSliderKey, updateSliderAriaTime } from '../timeline/playhead.ts'
import './seek-bar.css'

/** The simulated time that the seek bar initially spans if the run has no tour. */
const DEFAULT_DURATION_MICROS = 300_000
/** The most segments to draw. Terms that are too short to see are left out. */
const MAX_SEGMENTS = 300

/** A slider for simulated time that shows each term up to the playhead as a colored segment. */
export function TermSeekBar() {
  const run = useRun()
  const bar = useRef<HTMLDivElement>(null)
  const planned = useTour(lastStepTime) || DEFAULT_DURATION_MICROS
  const needed = useThrottledRunState(({ frame }) =>
    growDuration(planned, Math.max(frame?.time ?? 0, run.records.knownTo)),
  )
  // The scale must not change under the pointer during a drag.
  const [dragged, setDragged] = useState<number | null>(null)
  const duration = dragged ?? needed
  const terms = useTermStarts(duration / MAX_SEGMENTS)
  useEffect(
    () =>
      onThrottledTick(run, (now) => {
        if (bar.current === null) return
        bar.current.style.setProperty('--now', `${Math.min(100, (100 * now) / duration).toFixed(1)}%`)
        updateSliderAriaTime(run, bar.current, now)
      }),
    [run, duration],
  )
  const seekToPointer = ({ clientX, currentTarget }: PointerEvent<HTMLElement>) => {
    const { left, width } = currentTarget.getBoundingClientRect()
    seekToTime(run, Math.max(0, Math.min(1, (clientX - left) / width)) * duration)
  }
  return (
    <div
      className="seek-bar"
      ref={bar}
      role="slider"
      tabIndex={0}
      aria-label={t('Simulated time')}
      aria-valuemin={0}
      aria-valuenow={0}
      onPointerDown={(event) => {
        if (event.button !== 0) return
        event.currentTarget.setPointerCapture(event.pointerId)
        setDragged(duration)
        seekToPointer(event)
      }}
      onPointerMove={dragged === null ? undefined : seekToPointer}
      onLostPointerCapture={() => setDragged(null)}
      // A presenter's clicker sends the Page keys, which must still advance the presentation.
      onKeyDown={(event) => event.key.startsWith('Page') || handleTimeSliderKey(run, event)}
    >
      <div className="seek-bar-terms">
        {terms.map(({ at, term }) => (
          <i key={at} style={{ left: `${(100 * at) / duration}%`, background: termColor(term) }} />
        ))}
      </div>
    </div>
  )
}

/** Returns the time of the tour's latest step in µs, or 0 if there is no tour. */
const lastStepTime = ({ entries }: Tour): number => Math.max(0, ...entries.map(({ step }) => step.at))

/** Returns how much time (µs) the seek bar covers. The span grows by half whenever the run passes its end. */
function growDuration(planned: number, reached: number): number {
  let duration = planned
  while (duration < reached) duration *= 1.5
  return duration
}

/** Returns when each term starts, keeping only the last of those that start within one `resolution` (µs). */
function useTermStarts(resolution: number) {
  const { records } = useRun()
  const [history] = useState(() => new ServerStatusHistory())
  useThrottledRunState(() => {
    history.update(records.statusChanges)
    return `${history.termStarts.length} ${history.termStarts.at(-1)?.at}`
  })
  const slotOf = (at = Infinity) => Math.floor(at / resolution)
  return history.termStarts.filter(({ at }, i, all) => slotOf(at) !== slotOf(all[i + 1]?.at))
}
