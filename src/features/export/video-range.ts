// The part of a run that an exported video shows, and how long the video lasts. The `PlaybackSchedule` converts between
// simulated time (µs) and viewing time (ms). The video's own clock is viewing time divided by the speed, `autoRate`.

import type { Episode } from '#analysis/episodes/episode.ts'
import { cursorAt } from '#analysis/story/cursor.ts'
import { t } from '#core/i18n/translate.ts'
import type { Player } from '#engine/client/run/player.ts'
import type { RunState } from '#engine/client/run/state.ts'
import type { PlaybackSchedule } from '#engine/client/schedule/schedule.ts'

/** What a video shows: the events from `from` through `to`, in simulated µs, at one of the page's speeds. */
export interface VideoRange extends Pick<RunState, 'autoRate'> {
  readonly from: number
  readonly to: number
  /** Set if the video is a replay of this episode. It can then start among the events at `from`. */
  readonly episode?: Episode | undefined
}

/** Returns the schedule by which the page plays a range. The other functions in this file expect that one. */
export const getVideoSchedule = ({ episode }: VideoRange, player: Player): PlaybackSchedule =>
  episode === undefined ? player.schedule : player.steppingSchedule

/** The longest that the default range plays for. */
const DEFAULT_VIDEO_MS = 12_000
/** If the default range would play for no longer than this up to the playhead, it starts at the playhead instead. */
const MIN_DEFAULT_VIDEO_MS = DEFAULT_VIDEO_MS / 8
const MAX_VIDEO_SECONDS = 180
/** The last frame stays at least this long, and until its caption has been read. */
const MIN_FINAL_HOLD_MS = 1000
/** How long before an episode its video starts, in viewing time. */
const LEAD_IN_MS = 900
/** An event number that precedes every real one. With a time, it means "before any event at that time". */
const BEFORE_ALL_EVENTS = -1

/** Returns a video's duration in seconds, including the pause at the end. `schedule` must cover the range. */
export function getVideoDurationSeconds(range: VideoRange, schedule: PlaybackSchedule): number {
  const { startMs, endMs } = getViewingSpan(range, schedule)
  const last = schedule.findBeat(schedule.positionAt(endMs))
  const unreadMs = last === null ? 0 : last.readMs - endMs
  return ((endMs - startMs) / range.autoRate + Math.max(MIN_FINAL_HOLD_MS, unreadMs / range.autoRate)) / 1000
}

/** Returns the viewing time, in milliseconds of `schedule`, that a video shows after playing for `seconds`. */
export function getViewingTimeInVideo(
  range: VideoRange,
  schedule: PlaybackSchedule,
  seconds: number,
): number {
  const { startMs, endMs } = getViewingSpan(range, schedule)
  return Math.min(startMs + 1000 * seconds * range.autoRate, endMs)
}

/** Returns the viewing times from before the episode or the events at `from`, until after the events at `to`. */
const getViewingSpan = ({ from, to, episode }: VideoRange, schedule: PlaybackSchedule) => ({
  startMs: episode
    ? findLeadInStart(episode, schedule)
    : schedule.viewingTimeOfEvent({ event: BEFORE_ALL_EVENTS, at: from }),
  endMs: schedule.viewingTimeOf(cursorAt(to)),
})

const findLeadInStart = ({ start }: Episode, schedule: PlaybackSchedule): number =>
  Math.max(0, schedule.viewingTimeOfEvent(start) - LEAD_IN_MS)

/** Returns a user-facing error message if a range starts before 0, is empty or is too long, or else `null`. */
export function validateVideoRange(range: VideoRange, schedule: PlaybackSchedule): string | null {
  // An empty input field gives NaN, which fails these comparisons too.
  const hasValidStart = range.from >= 0
  if (!hasValidStart) return t('Enter a start time of 0 ms or later.')
  const isOrdered = range.to > range.from
  if (!isOrdered) return t('The end time must be after the start time.')
  if (getVideoDurationSeconds(range, schedule) > MAX_VIDEO_SECONDS)
    return t('A video can be at most three minutes long. Choose a shorter range or a higher speed.')
  return null
}

/**
 * Returns a short range at the page's speed that ends at the playhead, the simulated time `now` (µs). The range never
 * crosses one of the scenario's steps. If the run's start or the previous step is so recent that there is little to
 * show, the range starts at `now` instead.
 */
export function getDefaultVideoRange(
  { scenario, autoRate }: RunState,
  schedule: PlaybackSchedule,
  now: number,
): VideoRange {
  /** Returns the simulated time that is `videoMs` of video after `now`, or before it if that is negative. */
  const timeAfter = (videoMs: number) =>
    schedule.positionAt(schedule.viewingTimeOf(cursorAt(now)) + videoMs * autoRate).at
  const stepTimes = scenario.steps.map(({ at }) => at)
  const from = Math.max(timeAfter(-DEFAULT_VIDEO_MS), ...stepTimes.filter((at) => at < now))
  const isLongEnough = from < timeAfter(-MIN_DEFAULT_VIDEO_MS)
  if (isLongEnough) return { from, to: now, autoRate }
  const to = Math.min(timeAfter(DEFAULT_VIDEO_MS), ...stepTimes.filter((at) => at > now))
  return { from: now, to, autoRate }
}

/** Returns the range from just before an episode until `to` (µs), given the schedule for stepping. It is never empty. */
export function getEpisodeRange(
  episode: Episode,
  to: number,
  schedule: PlaybackSchedule,
): Omit<VideoRange, 'autoRate'> {
  const from = schedule.positionAt(findLeadInStart(episode, schedule)).at
  return { episode, from, to: Math.max(to, from + 1) }
}

/** A run gets this many of the longest election timeouts after its script to settle. */
const SETTLING_TIMEOUTS = 2

/**
 * Returns the range from the start through the last step or the script's aftermath, and every beat that has been shown.
 * @param schedule The schedule of Auto speed.
 * @param now The playhead in µs. Once it is past that end, the range stops at the last beat, instead of idling.
 */
export function getWholeRunRange(
  { script, steps, settings }: RunState['scenario'],
  schedule: PlaybackSchedule,
  now: number,
): Omit<VideoRange, 'autoRate'> {
  const scriptEnd = script.at(-1)?.at ?? 0
  const settledAt = scriptEnd + SETTLING_TIMEOUTS * settings.electionTimeoutMax
  const lastStepAt = steps.at(-1)?.at ?? -1
  // The author of steps that cover the script has chosen where the story ends.
  const unplayedEnd = lastStepAt >= scriptEnd ? lastStepAt : settledAt
  const to =
    Math.max(unplayedEnd >= now ? unplayedEnd : 0, schedule.beats.at(-1)?.rest.at ?? 0) +
    settings.heartbeatInterval
  return { episode: undefined, from: 0, to }
}
