// An episode is a span of the story's beats. The story has decided which facts are worth telling, and which repair
// each belongs to. What is left is to group those facts: by candidacy, by command and by round of repairs.

import type { FactRecord, MessageRecord } from '#core/simulation/history/records.ts'
import { type Beat, isToldAt } from '../story/beat.ts'
import type { Story } from '../story/story.ts'
import { listCommands } from './commands.ts'
import { listElections } from './elections.ts'
import type { Episode } from './episode.ts'
import { listRepairs } from './repair-episodes.ts'

/**
 * Returns the episodes of a simulated run or a recorded trace, ordered by their first event.
 * @param messages The run's messages, which say when the request that begins a repair was sent.
 * @param beats The part of the story to read. No episode names an outcome that comes after it.
 */
export function findEpisodes(
  story: Story,
  messages: readonly MessageRecord[],
  beats: readonly Beat[] = story.beats,
): Episode[] {
  // Several stages can be about one fact, and a beat can cover events from before the previous beat's.
  const facts = new Set<FactRecord>()
  for (const beat of beats) if (isToldAt('detail', beat)) for (const record of beat.facts) facts.add(record)
  const told = [...facts].sort((a, b) => a.event - b.event)
  return [...listElections(told), ...listCommands(told), ...listRepairs(told, story, messages)].sort(
    (a, b) => a.start.event - b.start.event,
  )
}
