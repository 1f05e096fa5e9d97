import { useEffect, useRef, useState } from 'react'
import type { Run } from '../../engine/client/run/run.ts'
import { seekToTime, stepPlaybackByEvent } from '../../services/actions/playback.ts'
import type { Tour } from '../../services/tour/tour.ts'
import { ServerStatusHistory } from '../cluster/timeline/model/lane-indexes.ts'
import { updateSliderAriaTime } from '../cluster/timeline/playhead.ts'
import { termColor } from '../components/format.ts'
import { useRun, useThrottledRunState } from '../hooks/run-context.ts'
import { useTour } from '../hooks/use-tour.ts'

/** The simulated time that the seek bar initially spans if the run has no tour. */
const DEFAULT_DURATION_MICROS = 300_000

/** The compact seek bar of present mode. Shows each term up to the playhead as a colored segment. */
export function TermSeekBar() {
  const run = useRun()
  const strip = useRef<HTMLDivElement>(null)
  const terms = useTermStarts()
  const planned = useTour(lastStepTime)
  const now = useThrottledRunState(({ frame }) => frame?.time ?? 0)
  const until = growDuration(planned || DEFAULT_DURATION_MICROS, now)
  useEffect(
    () =>
      run.player.onTick((now) => {
        const percentage = `${((100 * now) / until).toFixed(2)}%`
        const { current } = strip
        if (current === null) return
        if (current.style.getPropertyValue('--now') !== percentage)
          current.style.setProperty('--now', percentage)
        updateSliderAriaTime(run, current, now)
      }),
    [run, until],
  )
  const seekToPointer = ({ clientX, buttons, currentTarget }: React.PointerEvent<HTMLElement>) => {
    if (buttons !== 1) return
    const { left, width } = currentTarget.getBoundingClientRect()
    seekToTime(run, Math.max(0, Math.min(1, (clientX - left) / width)) * until)
  }
  return (
    <div
      className="presentation-strip"
      ref={strip}
      role="slider"
      tabIndex={0}
      aria-label="Simulated time"
      aria-valuemin={0}
      aria-valuenow={0}
      onPointerDown={seekToPointer}
      onPointerMove={seekToPointer}
      onKeyDown={(event) => handleArrowKey(run, event)}
    >
      <div className="presentation-terms">
        {terms.map(({ at, term }, i) => (
          <i
            key={at}
            style={{
              left: `${(100 * at) / until}%`,
              width: `${(100 * ((terms[i + 1]?.at ?? 2 * until) - at)) / until}%`,
              background: termColor(term),
            }}
          />
        ))}
      </div>
      <b />
    </div>
  )
}

/** Returns the time of the tour's latest step in µs, or 0 if there is no tour. */
const lastStepTime = ({ entries }: Tour): number => Math.max(0, ...entries.map(({ step }) => step.at))

/**
 * Returns how much time (µs) the seek bar covers. The span grows by half whenever the playhead passes its
 * end.
 */
function growDuration(planned: number, now: number): number {
  let until = planned
  while (until < now) until *= 1.5
  return until
}

function useTermStarts() {
  const run = useRun()
  const [index] = useState(() => new ServerStatusHistory())
  useThrottledRunState(() => run.records.version)
  index.update(run.records.statusChanges)
  return [...index.termStarts]
}

function handleArrowKey(run: Run, event: React.KeyboardEvent): void {
  const direction = { ArrowRight: 1, ArrowUp: 1, ArrowLeft: -1, ArrowDown: -1 }[event.key]
  if (direction === undefined) return
  event.preventDefault()
  event.stopPropagation()
  stepPlaybackByEvent(run, direction === 1 ? 1 : -1)
}
