import type { TimedItem } from '../base/heap.ts'
import type { Micros } from '../base/ids.ts'
import type { Message } from '../raft/messages.ts'
import type { MessageId } from './script.ts'

/** The progress of a message that has reached its recipient. Progress is measured in millionths of the link. */
export const ARRIVAL_PROGRESS = 1_000_000
/** The progress at which a cut link drops messages: halfway between sender and recipient. */
export const PARTITION_PROGRESS = ARRIVAL_PROGRESS / 2

/**
 * An immutable message in transit. Its progress grows linearly from `legFrom` at time `legAt` to
 * `ARRIVAL_PROGRESS` at `arrivesAt`. Delaying it restarts this interpolation from its current progress.
 */
export interface InFlightMessage extends TimedItem {
  /** When the message arrives or is lost. */
  readonly at: Micros
  readonly name: MessageId
  readonly message: Message
  readonly sentAt: Micros
  /** The index of the event that sent the message. */
  readonly cause: number
  /** The message's sequence number within the run, in sending order. */
  readonly serial: number
  /** The number of duplicates made so far, by the network or by interventions. */
  readonly copies: number
  readonly legAt: Micros
  readonly legFrom: number
  readonly arrivesAt: Micros
  /** The progress at which random loss drops the message, or 0 if it does not. */
  readonly lossPlace: number
  /** Why the message is lost at time `at`, or `null` if it arrives. */
  readonly lost: 'Loss' | 'Cut' | null
}

/** Returns when a message reaches the given progress, which it must not have passed yet. */
export function timeAtLinkProgress(flight: InFlightMessage, progress: number): Micros {
  const { legAt, legFrom, arrivesAt } = flight
  if (progress >= ARRIVAL_PROGRESS) return arrivesAt
  const share = Math.floor(((arrivesAt - legAt) * (progress - legFrom)) / (ARRIVAL_PROGRESS - legFrom))
  return (legAt + share) as Micros
}

/** Returns how far a message has traveled at time `now`, from 0 (sender) to `ARRIVAL_PROGRESS` (recipient). */
export function linkProgressAt(flight: InFlightMessage, now: Micros): number {
  const { legAt, legFrom, arrivesAt } = flight
  if (now >= arrivesAt) return ARRIVAL_PROGRESS
  return legFrom + Math.floor(((ARRIVAL_PROGRESS - legFrom) * (now - legAt)) / (arrivesAt - legAt))
}

/**
 * Returns the message with `at` and `lost` set to its next event. A cut link drops only messages that are not
 * yet halfway.
 */
export function scheduleArrivalOrLoss(flight: InFlightMessage, cut: boolean, now: Micros): InFlightMessage {
  const cutAt =
    cut && linkProgressAt(flight, now) < PARTITION_PROGRESS
      ? timeAtLinkProgress(flight, PARTITION_PROGRESS)
      : Infinity
  const loss = flight.lossPlace > 0 ? timeAtLinkProgress(flight, flight.lossPlace) : Infinity
  if (cutAt < loss) return withNextEvent(flight, cutAt as Micros, 'Cut')
  if (loss < Infinity) return withNextEvent(flight, loss as Micros, 'Loss')
  return withNextEvent(flight, flight.arrivesAt, null)
}

/** Reuses the object if nothing changed, so that keyframes can keep sharing it. */
function withNextEvent(flight: InFlightMessage, at: Micros, lost: InFlightMessage['lost']): InFlightMessage {
  return flight.at === at && flight.lost === lost ? flight : { ...flight, at, lost }
}

/**
 * Returns `flight` with the duplicate count of `copy` if both are the same message, and otherwise unchanged.
 */
export function withUpdatedCopyCount(flight: InFlightMessage, copy: InFlightMessage): InFlightMessage {
  const { from, to, n } = copy.name
  const isSame = flight.name.from === from && flight.name.to === to && flight.name.n === n
  return isSame ? { ...flight, copies: copy.copies } : flight
}

export const hasMessageId = (flight: InFlightMessage, name: MessageId): boolean =>
  flight.name.from === name.from &&
  flight.name.to === name.to &&
  flight.name.n === name.n &&
  flight.name.copy === name.copy
