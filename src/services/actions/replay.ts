import type { Episode } from '#analysis/episodes/episode.ts'
import { findEpisodes } from '#analysis/episodes/find-episodes.ts'
import type { Micros } from '#core/base/ids.ts'
import type { RunPosition } from '#core/simulation/history/position.ts'
import { memoizePerRun, type Run } from '#engine/client/run/run.ts'
import { isPlayingOn, pausePlayback, seekToViewingTime } from './playback.ts'

/** The viewing time before an episode with which its replay starts, so that the viewer can find their bearings. */
const LEAD_IN_MS = 900
/** The viewing time after an episode's last event in which the ring and the logs return to rest. */
const SETTLE_MS = 4000
/** A replay that would take longer than this is sped up. */
const MAX_REPLAY_MS = 45_000

const getEpisodeCache = memoizePerRun(() => ({
  facts: 0,
  rewriteCount: 0,
  episodes: [] as readonly Episode[],
}))

/** Lists the episodes of a run as far as it has been simulated. The list keeps its identity until facts arrive. */
export function listEpisodes(run: Run): readonly Episode[] {
  const { records } = run
  const cache = getEpisodeCache(run)
  const facts = records.evicted.facts + records.facts.length
  if (cache.facts !== facts || cache.rewriteCount !== records.rewriteCount)
    Object.assign(cache, { facts, rewriteCount: records.rewriteCount, episodes: findEpisodes(records) })
  return cache.episodes
}

/**
 * Plays from just before an episode until the picture has settled after it. A paused run then pauses again, and a
 * playing one goes on. Resolves then, or when it is interrupted.
 */
export async function replayEpisode(run: Run, { start, end }: Pick<Episode, 'start' | 'end'>): Promise<void> {
  const { player, state } = run
  const { scenario } = state.getState()
  const playsOn = isPlayingOn(run)
  const fromMs = Math.max(0, player.schedule.viewingTimeOfEvent(start) - LEAD_IN_MS)
  pausePlayback(run)
  await seekToViewingTime(run, fromMs)
  const { frame, scenario: current } = state.getState()
  // Another seek or an edit may have come first.
  const isPastStart = frame === null || (frame.eventCount > start.event + 1 && !player.isFollowing())
  if (current !== scenario || isPastStart) return
  await player.playTo(findSettledPosition(run, end), { maxMs: MAX_REPLAY_MS, playsOn })
}

/** Returns the position at which the marks of an episode that ends at `end` have faded, or the next episode is due. */
function findSettledPosition(run: Run, end: Episode['end']): RunPosition {
  const { schedule } = run.player
  const settledAt = schedule.positionAt(schedule.viewingTimeOfLastStage(end) + SETTLE_MS).at
  const next = listEpisodes(run).find(({ start }) => start.event > end.event)
  const at = Math.floor(Math.min(settledAt, (next?.start.at ?? Infinity) - 1)) as Micros
  return at > end.at ? { kind: 'time', at } : { kind: 'events', eventCount: end.event + 1 }
}
