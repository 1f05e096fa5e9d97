import { sum } from 'd3-array'
import { countLeadingMatches } from '#core/base/count-while.ts'
import type { InFlightMessage } from '#core/simulation/cluster/network.ts'
import type { FactRecord, MessageRecord } from '#core/simulation/history/records.ts'
import type { PlaybackMoment } from '#engine/client/run/moment.ts'
import { getTransitionOf } from '#engine/client/run/moment.ts'
import { smoothstep } from '../../scene/geometry.ts'
import { NO_SUBJECT, type PictureSubject } from '../../scene/subject.ts'
import { messageProgressFraction } from '../../selectors/messages.ts'
import type { LogsSceneOptions } from './options.ts'
import { type RepairStageInView, type StageInView, toRepairStage } from './stages.ts'

/** How long rows and columns take to move, and marks to fade, in milliseconds of viewing time. */
export const EASE_MS = 450
/** How many of the latest facts the logs look at, which bounds the work for each frame under heavy load. */
const MAX_RECENT_FACTS = 300

/** A message that has come less than this fraction of its way has only just left. */
export const JUST_LEFT = 0.2

/** When something happened: the event's index, and the simulated time in µs. */
export type EventTime = Pick<FactRecord, 'event' | 'at'>

/** A part of an animation, given by the fractions of the whole at which it starts and ends. */
export type Phase = readonly [from: number, to: number]

/** What a mark is about: a server, and perhaps its entry at one index. */
export interface Topic {
  readonly server: number
  readonly index?: number
}

/**
 * Decides when the marks of the logs are visible, by turning a playback moment into fractions from 0 to 1. With reduced
 * motion or at rest, every change is complete at once, so each fraction is 0 or 1.
 */
export class SceneTiming {
  /** The latest facts, oldest first. */
  readonly facts: readonly FactRecord[]
  readonly subject: PictureSubject
  /** The stage that the caption tells, and the one before while it fades. The latest is first. */
  readonly stages: readonly StageInView[]
  /** Those of them that belong to a repair. */
  readonly repairStages: readonly RepairStageInView[]
  /** For how many more milliseconds of viewing time all fractions returned so far hold, unless an event comes first. */
  steadyMs = Infinity
  private readonly moment: PlaybackMoment
  private readonly isAtRest: boolean
  private readonly isStill: boolean

  constructor(
    moment: PlaybackMoment,
    options: Pick<LogsSceneOptions, 'reducedMotion' | 'isAtRest' | 'subject'>,
  ) {
    const { reducedMotion = false, isAtRest = false, subject = NO_SUBJECT } = options
    this.moment = moment
    this.subject = subject
    this.isAtRest = isAtRest
    this.isStill = reducedMotion || isAtRest
    this.facts = moment.facts.slice(Math.max(0, moment.factCount - MAX_RECENT_FACTS), moment.factCount)
    this.stages = moment.stages
      .map(({ kind, facts, ageMs, lifetimeMs }) => ({
        kind,
        facts,
        opacity: this.rise(ageMs) - this.rise(ageMs - lifetimeMs),
      }))
      .filter(({ opacity }, i) => opacity > 0 || moment.stages[i]?.ageMs === 0)
    this.repairStages = this.stages.flatMap((stage) => toRepairStage(stage) ?? [])
  }

  /** How much a repair's stages are the subject, from 0 to 1. Other marks give way to them. */
  get repairStageOpacity(): number {
    return Math.min(
      1,
      sum(this.repairStages, ({ opacity }) => opacity),
    )
  }

  /** Whether a repair at a simulated time (µs) is told in stages. It then gets no lane, and erased entries stay in their row. */
  isToldInStages(at: number): boolean {
    return at < this.moment.repairsStagedUntil
  }

  /** Like `easeAfter` if a fact's request was sent while repairs had stages, so that no lane opened for it. Otherwise 1. */
  easeAfterStages(record: FactRecord | undefined): number {
    if (record === undefined || this.isToldInStages(record.at)) return 1
    const { messages } = this.moment
    const request = messages[countLeadingMatches(messages, ({ event }) => event < record.cause)]
    return request !== undefined && this.isToldInStages(request.sentAt) ? this.easeAfter(record) : 1
  }

  /** How far the change that an event made has been shown. It runs during one phase of the transition. */
  transitionOf(record: EventTime, phase: Phase = [0, 1]): number {
    return this.isStill ? 1 : this.ease(getTransitionOf(this.moment, record), phase)
  }

  /** How far a message has come through one phase of its flight. */
  flightOf(flight: InFlightMessage, phase: Phase): number {
    return this.isStill ? 1 : this.ease(messageProgressFraction(flight, this.moment.now), phase)
  }

  /** Rises from 0 to 1 shortly after an event, or `delayMs` later. */
  easeAfter(record: EventTime, delayMs = 0): number {
    return this.rise(this.moment.ageOf(record) - delayMs)
  }

  /** Rises from 0 to 1 once `elapsed`, a viewing time in milliseconds, is no longer negative. */
  private rise(elapsed: number): number {
    if (elapsed >= 0) return this.isStill ? 1 : this.ease(elapsed, [0, EASE_MS])
    this.steadyMs = Math.min(this.steadyMs, -elapsed)
    return 0
  }

  /** Rises from 0 when a message is sent to 1 by the time it is halfway. */
  easeDuring(flight: InFlightMessage): number {
    return Math.max(
      this.easeAfter({ event: flight.cause, at: flight.sentAt }),
      this.flightOf(flight, [0, 1 / 2]),
    )
  }

  /** How far `easeAfter` had risen for one event when a later one happened. */
  easeBetween(earlier: EventTime, later: EventTime): number {
    return smoothstep(this.timeBetween(earlier, later) / EASE_MS)
  }

  /** Returns the viewing time from one event to another, in milliseconds. */
  timeBetween(earlier: EventTime, later: EventTime): number {
    return this.moment.ageOf(earlier) - this.moment.ageOf(later)
  }

  /** The opacity of a mark that an event leaves for `lifetimeMs`. */
  opacityOf(record: EventTime, lifetimeMs: number): number {
    return 1 - this.easeAfter(record, lifetimeMs)
  }

  /** Like `opacityOf`, but the mark of a stage stays for as long as its caption. */
  stageOpacityOf(record: FactRecord, lifetimeMs: number): number {
    const stage = this.stages.find(({ facts }) => facts.some(({ fact }) => fact === record.fact))
    return Math.max(stage?.opacity ?? 0, this.opacityOf(record, lifetimeMs))
  }

  /** Like `opacityOf`, but in a step about its topic, the mark stays until another leader is elected. */
  evidenceOpacityOf(record: EventTime, lifetimeMs: number, topic: Topic): number {
    const isOutdated = () =>
      this.facts.some(({ event, fact }) => event > record.event && fact.kind === 'BecameLeader')
    return this.isSubject(topic) && !isOutdated() ? 1 : this.opacityOf(record, lifetimeMs)
  }

  /** While the user is stepping, the mark of an event fades when the next caption comes. Otherwise, this is 1. */
  untilNextCaption({ event }: EventTime): number {
    const { caption } = this.subject
    if (caption === null || event >= caption.start.event) return 1
    return event >= (caption.before[0]?.event ?? 0) ? 1 - this.easeAfter(caption.start) : 0
  }

  /** Whether a step is about a topic's server or entry. */
  isSubject({ server, index }: Topic): boolean {
    const { isExclusive, servers, entries } = this.subject
    const isEntry = entries.some((entry) => (entry.server ?? server) === server && entry.index === index)
    return isExclusive && (isEntry || servers.some((id) => id === server))
  }

  /** Whether marks about a topic are left out, because a step is about something else. */
  isLeftOut(topic: Topic): boolean {
    return this.subject.isExclusive && !this.isSubject(topic)
  }

  /** Whether playback came to rest before anything of a message was to be seen. It then stays out of the picture. */
  restsBefore(flight: InFlightMessage): boolean {
    return this.isAtRest && this.ease(messageProgressFraction(flight, this.moment.now), [0, JUST_LEFT]) < 1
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

  /** Eases a value that grows with time. Until it has passed its range, the picture is in motion. */
  private ease(value: number, [from, to]: Phase): number {
    if (value < to) this.steadyMs = 0
    return smoothstep((value - from) / (to - from))
  }
}
