// Converts between the groups of the `stepping` schedule and the stages that a lesson's steps name.

import type { StepStage } from '#analysis/episodes/step-stages.ts'
import type { KeyEventGroup } from './key-event-groups.ts'
import { getKeyEventTraits } from './key-event-topics.ts'
import { comparePositions, type PlaybackPosition } from './playback-position.ts'
import type { PlaybackSchedule } from './schedule.ts'

/** Returns the `stage` with which a step at a group's rest shows that rest. */
export function getStepStage({ stage, topic, rest }: KeyEventGroup): StepStage {
  if (stage !== undefined) return stage === 'copy' ? 'append' : stage
  if (topic === 'reply' || topic === 'stepDown') return topic
  return rest.stage === 'roleChange' ? 'roleChange' : 'event'
}

/**
 * Returns where playback stops to show a stage at the time of `position`, or `null` if it does not occur then. The
 * result is `position` itself unless the rest lies before it, so the schedule need not reach any further.
 */
export function findStageRest(
  schedule: PlaybackSchedule,
  position: PlaybackPosition,
  stage: StepStage,
): PlaybackPosition | null {
  // A stuck state lasts, so the step's own time will do.
  if (stage === 'stuck') return position
  const group = schedule.keyEventGroups
    .slice(0, schedule.countGroupsUpTo(position))
    .findLast((group) => getStepStage(group) === stage)
  if (group === undefined || group.rest.at < position.at) return null
  const showsMessages = getKeyEventTraits(group.topic).steppingStopsWhen !== undefined
  if (!showsMessages && !group.facts.some(({ at }) => at === position.at)) return null
  const hasReachedRest = group.rest.eventCount !== undefined && comparePositions(group.rest, position) <= 0
  return hasReachedRest ? group.rest : position
}
