// Each kind of beat has one function that returns its sentences. This file finds that function.

import type { Claim } from '#content/narration/facts/claim.ts'
import type { PlaybackMoment } from '#engine/client/playback/moment.ts'
import type { FactSubject } from '../subject/caption-subject.ts'
import { COMMAND_DESCRIBERS } from './commands.ts'
import { ELECTION_DESCRIBERS } from './elections.ts'
import { REPAIR_DESCRIBERS } from './repairs.ts'
import { describeWholeEvents } from './whole-events.ts'

const DESCRIBERS = [ELECTION_DESCRIBERS, COMMAND_DESCRIBERS, REPAIR_DESCRIBERS]

/** Returns the sentences about a beat, headline first. One that has no words of its own is told by its facts. */
export function describeBeat(subject: FactSubject, moment: PlaybackMoment): readonly Claim[] {
  const { stage, topic } = subject
  // Where playback has no stages, every beat is told by its facts.
  const hasStages = moment.beat?.telling.unit === 'stage'
  const [describe] = DESCRIBERS.flatMap(
    ({ stages, topics }) => (stage ? stages[stage] : hasStages && topic && topics?.[topic]) || [],
  )
  return describe?.(subject, moment) ?? describeWholeEvents(subject, moment)
}
