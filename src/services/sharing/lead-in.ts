// Chooses a link's lead-in. Lengths are chosen in milliseconds of viewing time, which is not proportional to simulated
// time.

import type { Episode } from '#analysis/episodes/episode.ts'
import type { Micros } from '#core/base/ids.ts'
import type { Run } from '#engine/client/run/run.ts'
import { listEpisodes } from '../actions/replay.ts'

/** The shortest lead-in. */
const MIN_LEAD_IN_MS = 4000
/** The most that a lead-in shows of an episode. A longer episode loses its beginning. */
const MAX_EPISODE_MS = 20_000
/** How long before its episode a lead-in starts. */
const MARGIN_MS = 500
/** Episodes of one kind count as one if the gap between them is shorter than this. */
const MERGE_GAP_MS = MIN_LEAD_IN_MS

/** Returns the episode that a lead-in shows: the latest that has begun, or `undefined` if there is none. */
export function findLeadInEpisode(run: Run): Episode | undefined {
  const eventCount = run.state.getState().frame?.eventCount ?? 0
  const begunEpisodes = listEpisodes(run).filter(({ start }) => start.event < eventCount)
  const { schedule } = run.player
  const latest = begunEpisodes.at(-1)
  if (latest === undefined) return undefined
  // Extend it back over closely preceding episodes of the same kind. The repairs of several followers, say,
  // are separate episodes that belong together.
  let { start } = latest
  for (const earlier of begunEpisodes.reverse()) {
    const gapMs = schedule.viewingTimeOfEvent(start) - schedule.viewingTimeOfLastStage(earlier.end)
    if (earlier.kind === latest.kind && gapMs < MERGE_GAP_MS) start = earlier.start
  }
  return { ...latest, start }
}

/**
 * Returns how much simulated time (µs) a recipient should watch before the displayed position. The lead-in
 * starts with the latest episode, however long ago that ended, and lasts at least a few seconds if the run is
 * that long.
 */
export function chooseLeadIn(run: Run): Micros {
  const { player } = run
  const startMs = Math.max(0, chooseStartViewingTime(run))
  const simulatedTime = Math.floor(player.schedule.positionAt(startMs).at)
  // Start one microsecond earlier, so that an event at exactly that time is still to come and gets its pause.
  const startAt = Math.max(0, simulatedTime - 1)
  return Math.max(0, Math.floor(player.now) - startAt) as Micros
}

/** Returns the viewing time (ms) at which the lead-in starts. It can be negative early in a run. */
function chooseStartViewingTime(run: Run): number {
  const { player } = run
  const nowMs = player.getViewingTime()
  const latestStartMs = nowMs - MIN_LEAD_IN_MS
  const episode = findLeadInEpisode(run)
  if (episode === undefined) return latestStartMs

  const episodeStartMs = player.schedule.viewingTimeOfEvent(episode.start)
  // An episode that is still in progress is shown only up to the displayed position.
  const episodeEndMs = Math.min(nowMs, player.schedule.viewingTimeOfEvent(episode.end))
  const startForEpisodeMs = Math.max(episodeStartMs - MARGIN_MS, episodeEndMs - MAX_EPISODE_MS)
  return Math.min(latestStartMs, startForEpisodeMs)
}
