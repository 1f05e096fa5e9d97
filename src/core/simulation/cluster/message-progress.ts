import type { Micros } from '../../base/ids.ts'

/**
 * The progress of a message that has reached its recipient. Progress is measured in millionths of the link, so that the
 * UI can draw a message traveling or being lost.
 */
export const MESSAGE_PROGRESS_AT_ARRIVAL = 1_000_000
/** The progress at which a cut link drops messages: halfway between sender and recipient. */
export const MESSAGE_PROGRESS_AT_LINK_CUT = MESSAGE_PROGRESS_AT_ARRIVAL / 2

/** The current *leg* of a message's trip: a stretch at constant speed. Delaying a message starts a new leg. */
interface MessageMotion {
  /** When the leg began. */
  readonly legStartsAt: Micros
  /** The message's progress when the leg began. */
  readonly legStartProgress: number
  readonly arrivesAt: Micros
}

/** Returns a message's progress at time `now`, from 0 (sender) to `MESSAGE_PROGRESS_AT_ARRIVAL` (recipient). */
export function messageProgressAt(flight: MessageMotion, now: Micros): number {
  const { legStartsAt, legStartProgress, arrivesAt } = flight
  if (now >= arrivesAt) return MESSAGE_PROGRESS_AT_ARRIVAL
  const legLength = MESSAGE_PROGRESS_AT_ARRIVAL - legStartProgress
  const legDuration = arrivesAt - legStartsAt
  return legStartProgress + Math.floor((legLength * (now - legStartsAt)) / legDuration)
}
