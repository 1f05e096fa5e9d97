// Converts between beats and the stages that a lesson's steps and links name.

import { isElectionStage } from '#analysis/episodes/stages.ts'
import type { StepStage } from '#analysis/episodes/step-stages.ts'
import type { Beat } from '#analysis/story/beat.ts'
import { comparePositions, type PlaybackPosition } from '#analysis/story/position.ts'
import type { PlaybackSchedule } from './schedule.ts'

/** Returns the `stage` with which a step at a beat's rest shows that rest. */
export function getStepStage({ stage, topic, rest }: Pick<Beat, 'stage' | 'topic' | 'rest'>): StepStage {
  if (stage !== undefined) return stage === 'copy' ? 'append' : stage
  if (topic === 'reply' || topic === 'stepDown') return topic
  return rest.stage === 'roleChange' ? 'roleChange' : 'event'
}

/** In version 1.4, elections had no stages, so their rests also keep the names that they had then. */
const hasStage = (beat: Beat, stage: string): boolean =>
  getStepStage(beat) === stage ||
  (isElectionStage(beat.stage) && getStepStage({ ...beat, stage: undefined }) === stage)

/**
 * Returns where playback stops to show a stage at the time of `position`, or `null` if it does not occur then. The
 * result is `position` itself unless the rest lies before it.
 */
export function findStageRest(
  schedule: PlaybackSchedule,
  position: PlaybackPosition,
  stage: string,
): PlaybackPosition | null {
  // These states last, so the position's own time will do.
  if (stage === 'stuck' || stage === 'heartbeats') return position
  const isReached = (other: PlaybackPosition) => comparePositions(other, position) <= 0
  for (const beat of schedule.beats.filter((other) => hasStage(other, stage)).reverse()) {
    // Once its messages are under way, any time up to the rest shows a beat.
    if (beat.position.at < beat.rest.at && isReached(beat.position) && position.at <= beat.rest.at)
      return position
    const change = beat.changes.findLast((other) => other.at === position.at && isReached(other))
    if (change !== undefined) return change
  }
  return null
}
