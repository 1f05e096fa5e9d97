import type { Micros } from '../../base/ids.ts'

/** The progress of a message that has reached its recipient. Progress is measured in millionths of the link. */
export const MESSAGE_PROGRESS_AT_ARRIVAL = 1_000_000
/** The progress at which a cut link drops messages: halfway between sender and recipient. */
export const MESSAGE_PROGRESS_AT_LINK_CUT = MESSAGE_PROGRESS_AT_ARRIVAL / 2

/** A message's motion at its current speed: it had reached `legFrom` at `legAt`, and arrives at `arrivesAt`. */
interface MessageMotion {
  readonly legAt: Micros
  readonly legFrom: number
  readonly arrivesAt: Micros
}

/** Returns how far a message has traveled at time `now`, from 0 (sender) to `MESSAGE_PROGRESS_AT_ARRIVAL` (recipient). */
export function messageProgressAt(flight: MessageMotion, now: Micros): number {
  const { legAt, legFrom, arrivesAt } = flight
  if (now >= arrivesAt) return MESSAGE_PROGRESS_AT_ARRIVAL
  return legFrom + Math.floor(((MESSAGE_PROGRESS_AT_ARRIVAL - legFrom) * (now - legAt)) / (arrivesAt - legAt))
}
