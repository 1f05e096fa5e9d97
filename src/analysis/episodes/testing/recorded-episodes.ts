import type { RunRecords } from '#core/simulation/history/records.ts'
import type { Settings } from '#core/simulation/model/settings.ts'
import type { StoryOptions } from '../../story/beat.ts'
import { Story } from '../../story/story.ts'
import type { Episode } from '../episode.ts'
import { findEpisodes } from '../find-episodes.ts'

/** Returns the episodes of a run that ends where its records do. */
export function findRecordedEpisodes(
  { facts, messages }: Pick<RunRecords, 'facts' | 'messages'>,
  settings: Settings,
  unit: StoryOptions['unit'] = 'stage',
): Episode[] {
  const story = new Story(settings, { unit, selected: null })
  story.extend({ facts, messages, knownEventCount: Infinity })
  return findEpisodes(story, messages)
}
