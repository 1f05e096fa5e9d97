import type { Episode } from '#analysis/episodes/episode.ts'
import { findEpisodes } from '#analysis/episodes/find-episodes.ts'
import type { Micros } from '#core/base/ids.ts'
import { memoizePerRun, type Run } from '#engine/client/run/run.ts'

const getEpisodeCache = memoizePerRun(() => ({ facts: 0, rewrites: 0, episodes: [] as readonly Episode[] }))

/** Lists the episodes of a run as far as it has been simulated. The list keeps its identity until facts arrive. */
export function listEpisodes(run: Run): readonly Episode[] {
  const { records } = run
  const cache = getEpisodeCache(run)
  const facts = records.evicted.facts + records.facts.length
  if (cache.facts !== facts || cache.rewrites !== records.rewrites)
    Object.assign(cache, { facts, rewrites: records.rewrites, episodes: findEpisodes(records) })
  return cache.episodes
}

/** Returns the latest episode of a kind that began before the playhead, or `null` if there is none. */
export function findLatestEpisode(run: Run, kind: Episode['kind']): Episode | null {
  const events = run.state.getState().frame?.events ?? 0
  return (
    listEpisodes(run).findLast((episode) => episode.kind === kind && episode.start.event < events) ?? null
  )
}

/** Plays from just before an episode, and pauses after it. Resolves then, or when it is interrupted. */
export async function replayEpisode(run: Run, { start, end }: Pick<Episode, 'start' | 'end'>): Promise<void> {
  await run.player.seek({ kind: 'events', events: start.event })
  await run.player.playTo({ kind: 'time', at: (end.at + 1) as Micros, skip: null })
}
