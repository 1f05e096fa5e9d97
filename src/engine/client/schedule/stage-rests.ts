// Converts between beats and the stages that bookmarks name.

import type { Beat } from '#analysis/story/beat.ts'
import { type Cursor, compareCursors } from '#analysis/story/cursor.ts'
import { isElectionStage, type Stage } from '#core/scenario/stages.ts'
import type { PlaybackSchedule } from './schedule.ts'

/**
 * Returns the stage with which a bookmark shows a beat's rest. A repair's `copy` is called `append` there, as in Figure 2.
 * No event has both kinds of append.
 */
export function getRestStage({ stage, topic, rest }: Pick<Beat, 'stage' | 'topic' | 'rest'>): Stage {
  if (stage !== undefined) return stage === 'copy' ? 'append' : stage
  if (topic === 'reply' || topic === 'stepDown') return topic
  return rest.stage === 'roleChange' ? 'roleChange' : 'event'
}

/** Whether a bookmark's stage names a beat. A stored link may also name an election's beat as if it had no stage. */
export const isNamedBy = (beat: Beat, stage: Stage): boolean =>
  getRestStage(beat) === stage ||
  (isElectionStage(beat.stage) && getRestStage({ ...beat, stage: undefined }) === stage)

/**
 * Returns where playback stops to show a stage at the time of `position`, or `null` if it does not occur then. The
 * result is `position` itself unless the rest lies before it.
 */
export function findStageRest(schedule: PlaybackSchedule, position: Cursor, stage: Stage): Cursor | null {
  // Being stuck and sending heartbeats go on for a while, so playback can stop at the position itself.
  if (stage === 'stuck' || stage === 'heartbeats') return position
  const isReached = (other: Cursor) => compareCursors(other, position) <= 0
  for (const beat of schedule.beats.filter((other) => isNamedBy(other, stage)).reverse()) {
    // Once its messages are under way, any time up to the rest shows a beat.
    const restsLater = beat.position.at < beat.rest.at
    if (restsLater && isReached(beat.position) && position.at <= beat.rest.at) return position
    const change = beat.changes.findLast((other) => other.at === position.at && isReached(other))
    if (change !== undefined) return change
  }
  return null
}
