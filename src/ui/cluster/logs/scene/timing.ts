import { countLeadingMatches } from '#core/base/count-while.ts'
import type { InFlightMessage } from '#core/simulation/cluster/network.ts'
import type { FactRecord, MessageRecord } from '#core/simulation/history/records.ts'
import type { PlaybackMoment } from '#engine/client/run/moment.ts'
import { smoothstep } from '../../scene/geometry.ts'
import { clamp } from './shapes.ts'

/** How long rows and columns take to move, and marks to fade, in milliseconds of viewing time. */
const EASE_MS = 450
/** How many of the latest facts the logs look at, which bounds the work for each frame under heavy load. */
const MAX_RECENT_FACTS = 300
/** A message's progress is given in millionths of its link. */
const FULL_PROGRESS = 1_000_000

/** When something happened: the event's index, and the simulated time in µs. */
export type EventTime = Pick<FactRecord, 'event' | 'at'>

/**
 * Turns a playback moment into the fractions, from 0 to 1, that animate the logs. With reduced motion, every
 * change is complete at once and messages stand still.
 */
export class SceneTiming {
  /** The latest facts, oldest first. */
  readonly facts: readonly FactRecord[]
  readonly isStill: boolean
  private readonly moment: PlaybackMoment

  constructor(moment: PlaybackMoment, reducedMotion: boolean) {
    this.moment = moment
    this.isStill = reducedMotion
    this.facts = moment.facts.slice(Math.max(0, moment.factCount - MAX_RECENT_FACTS), moment.factCount)
  }

  ageOf(record: EventTime): number {
    return this.moment.ageOf(record)
  }

  /** How far the change that an event made has been shown. It runs between two points of the transition. */
  transitionOf({ event }: Pick<EventTime, 'event'>, from = 0, to = 1): number {
    const { frame, transition } = this.moment
    return this.isStill || event !== frame.events - 1 ? 1 : smoothstep((transition - from) / (to - from))
  }

  /** Rises from 0 to 1 shortly after an event, or `delayMs` later. */
  easeAfter(record: EventTime, delayMs = 0): number {
    const elapsed = this.ageOf(record) - delayMs
    return this.isStill ? Number(elapsed >= 0) : smoothstep(elapsed / EASE_MS)
  }

  /** The opacity of a mark that an event leaves for `lifetimeMs`. */
  opacityOf(record: EventTime, lifetimeMs: number): number {
    return 1 - this.easeAfter(record, lifetimeMs)
  }

  /** Returns when the message that a server sent in an event arrives, or the event's own time if none does. */
  findReplyTime({ event, at }: EventTime, server: number): EventTime {
    const { messages } = this.moment
    const reply = messages[countLeadingMatches(messages, (message) => message.event < event)]
    const arrives =
      reply?.event === event && reply.from === server && !reply.lost && reply.unseen === undefined
    return { event, at: arrives ? reply.endsAt : at }
  }

  /** Returns the message whose loss a fact reports. */
  findLostMessage({ fact, at }: FactRecord): MessageRecord | undefined {
    if (fact.kind !== 'MessageLost') return undefined
    return this.moment.messages.findLast(
      ({ lost, endsAt, from, to }) => lost && endsAt === at && from === fact.from && to === fact.to,
    )
  }

  /** How far `easeAfter` had risen for one event when a later one happened. */
  easeBetween(earlier: EventTime, later: EventTime): number {
    return smoothstep((this.ageOf(earlier) - this.ageOf(later)) / EASE_MS)
  }

  /** How far a message has come. With reduced motion, it rests at `restingProgress`. */
  progressOf(flight: InFlightMessage, restingProgress: number): number {
    return this.isStill ? restingProgress : this.progressAt(flight, this.moment.now)
  }

  /** Falls to 0 as a message nears the place where it is lost. */
  survivalOf(flight: InFlightMessage): number {
    if (flight.lost === null || this.isStill) return 1
    return smoothstep((this.progressAt(flight, flight.at) - this.progressOf(flight, 0)) / 0.1)
  }

  /** Rises from 0 when a message is sent to 1 well before it arrives. */
  easeDuring(flight: InFlightMessage): number {
    const sending = { event: flight.cause, at: flight.sentAt }
    return Math.max(this.easeAfter(sending), smoothstep(this.progressOf(flight, 1) / 0.5))
  }

  private progressAt({ legAt, legFrom, arrivesAt }: InFlightMessage, now: number): number {
    const start = legFrom / FULL_PROGRESS
    return now >= arrivesAt ? 1 : clamp(start + ((1 - start) * (now - legAt)) / (arrivesAt - legAt), 0, 1)
  }
}
