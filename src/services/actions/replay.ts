// Lets the user watch an episode again. Durations here are in milliseconds of viewing time, and positions (`at`) are in
// simulated microseconds.

import type { Episode } from '#analysis/episodes/episode.ts'
import { findEpisodes } from '#analysis/episodes/find-episodes.ts'
import type { Micros } from '#core/base/ids.ts'
import type { RunPosition } from '#core/simulation/history/position.ts'
import { memoizePerRun, type Run } from '#engine/client/run/run.ts'
import { isPlayingOn, pausePlayback, seekToViewingTime } from './playback.ts'

/** A replay starts this long before its episode, so that the viewer can get oriented. */
const LEAD_IN_MS = 900
/** A replay continues this long after its episode, so that the last caption can be read. */
const SETTLE_MS = 5000
/** A replay that would take longer than this is sped up. */
const MAX_REPLAY_MS = 90_000

const getEpisodeCache = memoizePerRun(() => ({
  factCount: 0,
  rewriteCount: 0,
  episodes: [] as readonly Episode[],
}))

/**
 * Lists the episodes of a run as far as it has been simulated. The same array is returned until facts are added or an
 * edit rewrites them.
 */
export function listEpisodes(run: Run): readonly Episode[] {
  const { records } = run
  const cache = getEpisodeCache(run)
  const factCount = records.evicted.facts + records.facts.length
  const { rewriteCount } = records
  if (cache.factCount !== factCount || cache.rewriteCount !== rewriteCount)
    Object.assign(cache, { factCount, rewriteCount, episodes: findEpisodes(records) })
  return cache.episodes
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
