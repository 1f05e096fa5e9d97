import { type Micros, NEVER } from '../../base/ids.ts'

/**
 * The progress of a message that has reached its recipient. Progress is measured in millionths of the link, so that the
 * UI can draw a message traveling or being lost.
 */
export const MESSAGE_PROGRESS_AT_ARRIVAL = 1_000_000
/** The progress at which a cut link drops messages: halfway between sender and recipient. */
export const MESSAGE_PROGRESS_AT_LINK_CUT = MESSAGE_PROGRESS_AT_ARRIVAL / 2

/**
 * The longest delay that a script can store. It would end after the last time that a scenario can refer to, so it
 * stands for "until a `Deliver` or a `Drop`".
 */
export const HOLD_DELAY = 1_000_000_000_000 as Micros

/** Whether a message, or its record, is *held*: it stays where it is, and neither arrives nor is lost by itself. */
export const isHeld = ({ endsAt }: { readonly endsAt: Micros }): boolean => endsAt === NEVER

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
