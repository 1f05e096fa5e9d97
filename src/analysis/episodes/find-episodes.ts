import type { FactRecord, MessageRecord } from '#core/simulation/history/records.ts'
import { findCommandEpisodes } from './commands.ts'
import { findElectionEpisodes } from './elections.ts'
import type { Episode } from './episode.ts'
import { findRepairEpisodes } from './repair-episodes.ts'

/**
 * Finds the episodes that the seek bar marks: the elections, commands, catch-ups, repairs, snapshot
 * transfers and membership changes of a simulated run or a recorded trace. They are ordered by their first
 * event.
 * @param records What happened in the run, and which messages were sent. Both lists are in event order, and
 *   may lack the beginning of the run.
 */
export function findEpisodes(records: {
  readonly facts: readonly FactRecord[]
  readonly messages: readonly MessageRecord[]
}): Episode[] {
  const { facts, messages } = records
  return [
    ...findElectionEpisodes(facts),
    ...findCommandEpisodes(facts),
    ...findRepairEpisodes(facts, messages),
  ].sort((a, b) => a.start.event - b.start.event)
}
