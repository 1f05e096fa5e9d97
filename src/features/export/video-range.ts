import type { Episode } from '#analysis/episodes/episode.ts'
import { t } from '#core/i18n/translate.ts'
import type { RunState } from '#engine/client/run/state.ts'
import type { PlaybackSchedule } from '#engine/client/schedule/schedule.ts'

/** What a video shows: the events from `from` through `to`, in simulated µs, at one of the page's speeds. */
export interface VideoRange extends Pick<RunState, 'autoRate'> {
  readonly from: number
  readonly to: number
}

const DEFAULT_VIDEO_MS = 12_000
const MAX_VIDEO_SECONDS = 180
/** How long the last frame stays on screen. */
const FINAL_HOLD_SECONDS = 1
/** The viewing time before an episode with which its video starts. */
const LEAD_IN_MS = 900

/** Returns a video's duration in seconds, including the pause at the end. `schedule` must cover the range. */
export function getVideoDurationSeconds(range: VideoRange, schedule: PlaybackSchedule): number {
  const [startMs, endMs] = getViewingSpan(range, schedule)
  return (endMs - startMs) / range.autoRate / 1000 + FINAL_HOLD_SECONDS
}

/** Returns the viewing time, in milliseconds of `schedule`, that a video shows after playing for `seconds`. */
export function getViewingTimeInVideo(
  range: VideoRange,
  schedule: PlaybackSchedule,
  seconds: number,
): number {
  const [startMs, endMs] = getViewingSpan(range, schedule)
  return Math.min(startMs + 1000 * seconds * range.autoRate, endMs)
}

const getViewingSpan = ({ from, to }: VideoRange, schedule: PlaybackSchedule) =>
  [schedule.viewingTimeOfEvent({ event: -1, at: from }), schedule.viewingTimeOf({ at: to })] as const

/** Returns a user-facing error message if a range is empty or too long, or `null` if it is valid. */
export function validateVideoRange(range: VideoRange, schedule: PlaybackSchedule): string | null {
  if (!(range.from >= 0 && range.to > range.from)) return t('The end time must be after the start time.')
  if (getVideoDurationSeconds(range, schedule) > MAX_VIDEO_SECONDS)
    return t('A video can be at most three minutes long. Choose a shorter range or a higher speed.')
  return null
}

/**
 * Returns a short range at the page's speed that ends at the simulated time `now` (µs), or starts there if the run
 * or the step has only just begun.
 */
export function getDefaultVideoRange(
  { scenario, autoRate }: RunState,
  schedule: PlaybackSchedule,
  now: number,
): VideoRange {
  const timeAfter = (videoMs: number) =>
    schedule.positionAt(schedule.viewingTimeOf({ at: now }) + videoMs * autoRate).at
  const steps = scenario.steps.map(({ at }) => at)
  const from = Math.max(timeAfter(-DEFAULT_VIDEO_MS), ...steps.filter((at) => at < now))
  if (from < timeAfter(-DEFAULT_VIDEO_MS / 8)) return { from, to: now, autoRate }
  const to = Math.min(timeAfter(DEFAULT_VIDEO_MS), ...steps.filter((at) => at > now))
  return { from: now, to, autoRate }
}

/** Returns the simulated times (µs) from just before an episode to its end. */
export function getEpisodeRange(
  { start, end }: Episode,
  schedule: PlaybackSchedule,
): Pick<VideoRange, 'from' | 'to'> {
  const { at: from } = schedule.positionAt(schedule.viewingTimeOfEvent(start) - LEAD_IN_MS)
  return { from, to: Math.max(end.at, from + 1) }
}
