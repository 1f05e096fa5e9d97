import type { TimedItem } from '../base/heap.ts'
import type { Micros } from '../base/ids.ts'
import type { Message } from '../raft/messages.ts'
import type { MessageId } from './script.ts'

/** The whole way from sender to receiver, in the units that places on the way are told in. */
export const ARRIVAL_PROGRESS = 1_000_000
/** Where a partition's wall stands on every link. */
export const PARTITION_PROGRESS = ARRIVAL_PROGRESS / 2

/**
 * A message on its way. Never changed: an intervention replaces it. It moves evenly from place `legFrom` at `legAt`
 * to the whole way at `arrivesAt`; a message that is delayed starts a new leg where it is.
 */
export interface InFlightMessage extends TimedItem {
  /** When its next event is: it arrives, or it is lost on the way. */
  readonly at: Micros
  readonly name: MessageId
  readonly message: Message
  readonly sentAt: Micros
  /** The event in which it was sent. */
  readonly cause: number
  /** Counts all messages of a run, in the order of sending. */
  readonly serial: number
  /** How many copies of it have been made, by chance or by hand: the number of the latest. */
  readonly copies: number
  readonly legAt: Micros
  readonly legFrom: number
  readonly arrivesAt: Micros
  /** The place where chance loses it; 0 if it does not. */
  readonly lossPlace: number
  /** Why `at` is a loss; `null` if it is the arrival. */
  readonly lost: 'Loss' | 'Cut' | null
}

/** When a flight reaches a place on its way that it has not passed. */
export function timeAtMessageProgress(flight: InFlightMessage, progress: number): Micros {
  const { legAt, legFrom, arrivesAt } = flight
  if (progress >= ARRIVAL_PROGRESS) return arrivesAt
  const share = Math.floor(((arrivesAt - legAt) * (progress - legFrom)) / (ARRIVAL_PROGRESS - legFrom))
  return (legAt + share) as Micros
}

/** How far a flight has come at a time between its leg's start and its arrival. */
export function messageProgressAt(flight: InFlightMessage, now: Micros): number {
  const { legAt, legFrom, arrivesAt } = flight
  if (now >= arrivesAt) return ARRIVAL_PROGRESS
  return legFrom + Math.floor(((ARRIVAL_PROGRESS - legFrom) * (now - legAt)) / (arrivesAt - legAt))
}

/** The flight with its next event settled, given whether its link is cut now: the wall stops what has not passed it. */
export function scheduleArrivalOrLoss(flight: InFlightMessage, cut: boolean, now: Micros): InFlightMessage {
  const cutAt =
    cut && messageProgressAt(flight, now) < PARTITION_PROGRESS
      ? timeAtMessageProgress(flight, PARTITION_PROGRESS)
      : Infinity
  const loss = flight.lossPlace > 0 ? timeAtMessageProgress(flight, flight.lossPlace) : Infinity
  if (cutAt < loss) return withNextEvent(flight, cutAt as Micros, 'Cut')
  if (loss < Infinity) return withNextEvent(flight, loss as Micros, 'Loss')
  return withNextEvent(flight, flight.arrivesAt, null)
}

/** Most walls concern few messages: the others stay the objects they are. */
function withNextEvent(flight: InFlightMessage, at: Micros, lost: InFlightMessage['lost']): InFlightMessage {
  return flight.at === at && flight.lost === lost ? flight : { ...flight, at, lost }
}

/** The flight, which knows how many copies there are if `copy` is one of its message. */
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
