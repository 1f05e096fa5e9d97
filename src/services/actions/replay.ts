// Lets the user watch an episode again. Durations here are in milliseconds of viewing time, and positions (`at`) are in
// simulated microseconds.

import type { Episode } from '#analysis/episodes/episode.ts'
import { findEpisodes } from '#analysis/episodes/find-episodes.ts'
import type { Beat } from '#analysis/story/beat.ts'
import { compareCursors } from '#analysis/story/cursor.ts'
import { HORIZON_EVENTS } from '#analysis/story/look-ahead.ts'
import { countLeadingMatches } from '#core/base/count-while.ts'
import type { Micros } from '#core/base/ids.ts'
import type { RunPosition } from '#core/simulation/history/position.ts'
import type { Run } from '#engine/client/run/run.ts'
import type { PlaybackSchedule } from '#engine/client/schedule/schedule.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import { isPlayingOn, pausePlayback, seekToViewingTime } from './playback.ts'

/** A replay starts this long before its episode, so that the viewer can get oriented. */
const LEAD_IN_MS = 900
/** A replay continues this long after its episode, so that the last caption can be read. */
const SETTLE_MS = 5000
/** A replay that would take longer than this is sped up. */
const MAX_REPLAY_MS = 90_000

/** The share of the records by which the episodes may lag, where that is allowed. */
const MAX_LAG_SHARE = 0.02
const NO_EPISODES: readonly Episode[] = []

/** A run's latest episodes, with the schedule, the last beat and the end of the records that they were found for. */
const knownEpisodes = new WeakMap<
  Run,
  { schedule: PlaybackSchedule; last: Beat; endEvent: number; episodes: readonly Episode[] }
>()

/**
 * Lists the episodes of the beats that playback has reached, even if it has been rewound since. The same array is
 * returned until it reaches another beat, or the run is edited.
 * @param mayLag Whether a slightly older list will do. Finding the episodes reads the whole run, so doing that less often
 * as the run grows keeps the average cost of a click level.
 */
export function listEpisodes(run: Run, mayLag = false): readonly Episode[] {
  const { player, records } = run
  const { endEvent, completeFromEvent } = records
  const latest = knownEpisodes.get(run)
  const maxLag = mayLag ? MAX_LAG_SHARE * (endEvent - completeFromEvent) : 0
  if (latest && Math.abs(endEvent - latest.endEvent) < maxLag) return latest.episodes
  const { schedule } = player
  const { story } = schedule
  const shown = player.getMoment()?.position
  // The records end with a whole event, whose later stages may be yet to come.
  const isInLastEvent = shown?.stage !== undefined && shown.eventCount === endEvent
  const count = countLeadingMatches(story.beats, ({ position }) =>
    isInLastEvent ? compareCursors(position, shown) <= 0 : position.eventCount <= endEvent,
  )
  const last = story.beats[count - 1]
  // An edit replaces the schedule.
  const known = latest?.schedule === schedule ? latest : undefined
  if (last === undefined || (known && compareCursors(last.position, known.last.position) <= 0))
    return known?.episodes ?? NO_EPISODES
  // The story of a long run keeps beats whose records have been evicted.
  const beats = story.beats.slice(0, count).filter(({ event }) => event >= completeFromEvent)
  const episodes = findEpisodes(story, records.messages, beats)
  knownEpisodes.set(run, { schedule, last, endEvent, episodes })
  return episodes
}

/**
 * Returns the latest log repair that playback has shown by `frame`. It is `null` if there is none, and while a repair
 * is under way.
 */
export function findRepairToReplay(
  run: Run,
  frame: Frame,
  episodes = listEpisodes(run),
): Pick<Episode, 'start' | 'end'> | null {
  const hasHappened = ({ event }: Episode['start']) => event < frame.eventCount
  const repair = episodes.findLast(({ kind, start }) => kind === 'repair' && hasHappened(start))
  if (repair === undefined) return null
  // An episode has only the repairs that have begun, but the story knows what is coming.
  const coming = run.player.schedule.story.listBeatsFrom(frame.eventCount)
  if (coming.some(({ topic, event }) => topic === 'erasure' && event < frame.eventCount + HORIZON_EVENTS))
    return null
  const { start, end, isComplete } = repair
  // A repair that has been cut short never completes. A working leader would have gone on within an election timeout.
  const isOver = isComplete || frame.lastEventAt > end.at + frame.settings.electionTimeoutMax
  return isOver && hasHappened(end) ? { start, end } : null
}

/**
 * Plays from just before an episode until its animations have finished, with every stage. A run that was paused
 * then pauses again, and one that was playing keeps playing. Resolves at the end of the replay, or when the replay is
 * interrupted.
 */
export async function replayEpisode(run: Run, { start, end }: Pick<Episode, 'start' | 'end'>): Promise<void> {
  const { player, state } = run
  const { scenario } = state.getState()
  const playsOn = isPlayingOn(run)
  const fromMs = Math.max(0, player.schedule.viewingTimeOfEvent(start) - LEAD_IN_MS)
  pausePlayback(run)
  await seekToViewingTime(run, fromMs)
  const { frame, scenario: current } = state.getState()
  // Give up if the user edited the scenario or moved into the episode during the seek. When another clock
  // drives this run (`isFollowing`), the frame lags behind the seek, so its position proves nothing.
  const isPastStart = frame === null || (frame.eventCount > start.event + 1 && !player.isFollowing())
  if (current !== scenario || isPastStart) return
  await player.playTo(findSettledPosition(run, end), { maxMs: MAX_REPLAY_MS, playsOn, level: 'detail' })
}

/**
 * Returns where to stop the replay of an episode: `SETTLE_MS` after its `end`, or just before the next
 * episode if that comes first. It is never before the episode's last event has run.
 */
function findSettledPosition(run: Run, end: Episode['end']): RunPosition {
  const schedule = run.player.steppingSchedule
  const settled = schedule.positionAt(schedule.viewingTimeOfLastStage(end) + SETTLE_MS)
  // A stage that has begun by then is shown to its end, as when the followers learn of a commit.
  const beat = schedule.beats.findLast(({ start }) => start.at <= settled.at)
  const settledAt = Math.max(settled.at, beat?.stage === undefined ? 0 : beat.rest.at)
  const next = listEpisodes(run).find(({ start }) => start.event > end.event)
  const justBeforeNext = next === undefined ? Infinity : next.start.at - 1
  const at = Math.floor(Math.min(settledAt, justBeforeNext)) as Micros
  return at > end.at ? { kind: 'time', at } : { kind: 'events', eventCount: end.event + 1 }
}

/** Returns the simulated time at which the replay of an episode ends. */
export function findReplayEndTime(run: Run, { end }: Episode): Micros {
  const position = findSettledPosition(run, end)
  return position.kind === 'time' ? position.at : end.at
}
