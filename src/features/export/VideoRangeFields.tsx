import { useId } from 'react'
import { t } from '#core/i18n/translate.ts'
import { PLAYBACK_SLOWDOWNS } from '#core/scenario/scenario.ts'
import { getFixedSlowdown } from '#engine/client/run/fixed-speed.ts'
import type { Run } from '#engine/client/run/run.ts'
import { formatPlaybackSpeed } from '#ui/components/format.ts'
import { getVideoDurationSeconds } from './video.ts'

/** The range of simulated time (µs) to export as a video, and the factor by which the video slows it down. */
export interface VideoTimeRange {
  readonly from: number
  readonly to: number
  readonly slowdown: number
}

const DEFAULT_VIDEO_SECONDS = 8
const MAX_VIDEO_SECONDS = 180

/**
 * Returns the default time range for a video export: a short period that ends at the current time (µs), or
 * starts there if the run or tour step has only just begun.
 */
export function getDefaultVideoRange(run: Run, now: number): VideoTimeRange {
  const { scenario } = run.state.getState()
  const slowdown = getFixedSlowdown(run.state.getState())
  const defaultDuration = (DEFAULT_VIDEO_SECONDS * 1e6) / slowdown
  const times = scenario.stops.map(({ at }) => at)
  const from = Math.max(0, now - defaultDuration, ...times.filter((at) => at < now))
  if (now - from > defaultDuration / 8) return { from, to: now, slowdown }
  return { from: now, to: Math.min(now + defaultDuration, ...times.filter((at) => at > now)), slowdown }
}

/** Returns a user-facing error message if a video range is empty or too long, or `null` if it is valid. */
export function validateVideoRange({ from, to, slowdown }: VideoTimeRange): string | null {
  if (!(from >= 0 && to > from)) return t('The end time must be after the start time.')
  if (getVideoDurationSeconds({ from, to, slowdown }) > MAX_VIDEO_SECONDS)
    return t('A video can be at most three minutes long. Choose a shorter range or a higher speed.')
  return null
}

/** Form fields for a video's start, end and speed, with the resulting duration or a validation error. */
export function VideoRangeFields({
  range,
  onChange,
}: {
  range: VideoTimeRange
  onChange: (range: VideoTimeRange) => void
}) {
  const id = useId()
  const error = validateVideoRange(range)
  const field = (name: 'from' | 'to', label: string) => (
    <label>
      {label}
      <input
        className="field"
        type="number"
        min={0}
        step="any"
        defaultValue={Math.round(range[name] / 100) / 10}
        aria-invalid={error !== null}
        onChange={({ currentTarget }) => onChange({ ...range, [name]: currentTarget.valueAsNumber * 1000 })}
      />
    </label>
  )
  return (
    <div className="export-option">
      <div className="export-range">
        {field('from', t('From (ms)'))}
        {field('to', t('To (ms)'))}
        <label htmlFor={id}>
          {t('Speed')}
          <select
            id={id}
            className="field"
            value={range.slowdown}
            onChange={({ currentTarget }) => onChange({ ...range, slowdown: Number(currentTarget.value) })}
          >
            {[...new Set([...PLAYBACK_SLOWDOWNS, range.slowdown])]
              .sort((a, b) => a - b)
              .map((slowdown) => (
                <option key={slowdown} value={slowdown}>
                  {formatPlaybackSpeed(slowdown)}
                </option>
              ))}
          </select>
        </label>
      </div>
      <p className="export-note" role="status">
        {error ??
          t('The video will be {seconds, plural, one {# second} other {# seconds}} long.', {
            seconds: Math.round(getVideoDurationSeconds(range)),
          })}
      </p>
    </div>
  )
}
