import type { Beat } from '#analysis/story/beat.ts'
import type { Cursor } from '#analysis/story/cursor.ts'
import { getTraits, isFaultTopic } from '#analysis/story/topics.ts'
import type { Stage } from '#core/scenario/stages.ts'
import { estimateReadingMs } from './reading-time.ts'

/** The viewing time in which an event's change to the picture is animated, at the start of its hold. */
export const TRANSITION_MS = 600
/** The viewing time for which simulated time stands still when a caption appears. */
export const HOLD_MS = 1200

/** The stages with which a follower can finish handling a repair's request. */
const ANSWERING_STAGES: readonly (Stage | undefined)[] = ['reject', 'copy', 'apply']

/**
 * Returns the viewing time for which simulated time stands still just after one of a beat's changes, which may be 0.
 * @param previous The beat that was told before this one.
 */
export function chooseHoldMs(beat: Beat, position: Cursor, previous: Beat | undefined): number {
  const { showsEveryTransition, isBrief } = getTraits(beat.topic)
  const isLastChange = position === beat.position
  if (!isLastChange) return showsEveryTransition ? TRANSITION_MS : 0
  const isInsideEvent = position.stage !== undefined
  if (isInsideEvent) return HOLD_MS
  // The request stays in the picture only while time stands still, so hold for most of the caption.
  if (ANSWERING_STAGES.includes(beat.stage)) return estimateReadingMs(beat, []) - HOLD_MS
  // A fault that comes during another beat's hold, such as a second crash, adds only its animation.
  const isFurtherFault = isFaultTopic(beat.topic) && previous?.position.at === position.at
  return isBrief || isFurtherFault ? TRANSITION_MS : HOLD_MS
}
