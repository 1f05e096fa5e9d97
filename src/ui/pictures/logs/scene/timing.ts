// The clock of the logs picture: every fade and movement in it takes its progress from `SceneTiming`.
//
// Durations are in milliseconds of viewing time.

import { sum } from 'd3-array'
import { countLeadingMatches } from '#core/base/count-while.ts'
import { isRepairStage } from '#core/scenario/stages.ts'
import { isHeld } from '#core/simulation/cluster/message-progress.ts'
import type { InFlightMessage } from '#core/simulation/cluster/network.ts'
import type { FactRecord, MessageRecord } from '#core/simulation/history/records.ts'
import type { PlaybackMoment } from '#engine/client/playback/moment.ts'
import { getTransitionOf, isStageCurrent, type ShownStage } from '#engine/client/playback/moment.ts'
import { createSkipTest, type SkipTest } from '#engine/client/playback/skipped-commands.ts'
import { messageProgressFraction } from '../../../components/selectors/messages.ts'
import { smoothstep } from '../../common/geometry.ts'
import { NO_SUBJECT, type PictureSubject } from '../../common/subject.ts'
import type { LogsSceneOptions } from './options.ts'
import { type LogStageInView, type StageInView, toLogStage } from './stages.ts'

/** How long rows and columns take to move, and marks to fade, in milliseconds of viewing time. */
export const EASE_MS = 450
/** How many of the latest facts are read. It bounds the work under heavy load. */
const MAX_RECENT_FACTS = 300

/** A message that has traveled less than this fraction of its path has only just left. */
export const JUST_LEFT = 0.2

/** When something happened: the event's index, and the simulated time in µs. */
export type EventTime = Pick<FactRecord, 'event' | 'at'>

/** A part of an animation, given by the fractions of the whole at which it starts and ends. */
export type Phase = readonly [from: number, to: number]

/** What a mark, such as an arrow or a note, is about: a server, and perhaps its entry at one index. */
export interface Topic {
  readonly server: number
  readonly index?: number
}

/**
 * Turns one moment of playback into opacities and progress fractions, each from 0 to 1. With reduced motion, or at a
 * rest, animations skip to their end, so each is 0 or 1.
 */
export class SceneTiming {
  /** The latest facts, oldest first. */
  readonly facts: readonly FactRecord[]
  readonly isSkipped: SkipTest
  /** Whether playback has no stages, as in most of a lesson's steps. */
  readonly showsWholeEvents: boolean
  /** The servers, entries and messages that the picture emphasizes. */
  readonly subject: PictureSubject
  /** Latest first: the stage that the caption describes and the one that is fading, or those of whole events. */
  readonly stages: readonly StageInView[]
  /** The `stages` that set two logs side by side. */
  readonly logStages: readonly LogStageInView[]
  /**
   * How long the picture will stay still, in milliseconds, unless an event comes first. Each method that
   * returns a fraction also lowers this to the time until that fraction changes, through `rise` and `ease`.
   * So read it only after the whole picture has been built.
   */
  steadyMs = Infinity
  readonly request: PlaybackMoment['request']
  readonly findRepairOf: PlaybackMoment['findRepairOf']
  private readonly moment: PlaybackMoment
  private readonly isAtRest: boolean
  private readonly skipsAnimations: boolean
  private readonly skipsFades: boolean

  /** @param listWholeEventStages Finds the stages to draw where playback has none. It gets the unfinished timing. */
  constructor(
    moment: PlaybackMoment,
    options: Pick<LogsSceneOptions, 'reducedMotion' | 'isAtRest' | 'isPaused' | 'subject'>,
    listWholeEventStages: (timing: SceneTiming) => StageInView[] = () => [],
  ) {
    const { reducedMotion = false, isAtRest = false, isPaused = false, subject = NO_SUBJECT } = options
    this.moment = moment
    this.request = moment.request
    this.findRepairOf = moment.findRepairOf
    this.subject = subject
    this.isSkipped = createSkipTest(moment)
    this.isAtRest = isAtRest
    this.skipsAnimations = reducedMotion || isAtRest
    this.skipsFades = this.skipsAnimations || (isPaused && moment.transition === 1)
    this.facts = moment.facts.slice(-MAX_RECENT_FACTS)
    const told = moment.stages
      .map(({ kind, facts, ageMs, lifetimeMs }) => {
        const fadedIn = this.rise(ageMs)
        // Fading out follows the same curve, and begins when the stage's lifetime ends.
        const fadedOut = this.rise(ageMs - lifetimeMs)
        return { kind, facts, opacity: fadedIn - fadedOut }
      })
      // A stage that begins at this very moment is kept, although it has not faded in yet.
      .filter(({ opacity }, i) => opacity > 0 || moment.stages[i]?.ageMs === 0)
    this.showsWholeEvents = moment.schedule.telling.unit === 'event'
    // Right after a switch to whole events, the last stages that were told are still in view.
    const lastToldEvent = moment.stages[0]?.event ?? -Infinity
    const ofWholeEvents = (this.showsWholeEvents ? listWholeEventStages(this) : []).filter(
      ({ facts, opacity }) =>
        facts.every(({ event }) => event > lastToldEvent) &&
        (opacity > 0 || facts.some((record) => moment.ageOf(record) === 0 && !this.skipsAnimations)),
    )
    this.stages = [...ofWholeEvents, ...told]
    this.logStages = this.stages.flatMap((stage) => toLogStage(stage, moment) ?? [])
  }

  /** The stage of a command that the caption describes, if it does. */
  get captionStage(): ShownStage | undefined {
    return this.moment.stages.find((stage) => isStageCurrent(stage) && !isRepairStage(stage.kind))
  }

  /** The combined opacity of the repair stages, from 0 to 1. Competing marks fade out as it rises. */
  get logStageOpacity(): number {
    return Math.min(
      1,
      sum(this.logStages, ({ opacity }) => opacity),
    )
  }

  /**
   * The progress of the short animation that shows an event's change, or of one phase of that animation. It is
   * 1 for all but the latest event.
   */
  transitionOf(record: EventTime, phase: Phase = [0, 1]): number {
    return this.skipsAnimations ? 1 : this.ease(getTransitionOf(this.moment, record), phase)
  }

  /** The progress of a message through one phase of its flight. */
  flightOf(flight: InFlightMessage, phase: Phase): number {
    return this.skipsAnimations ? 1 : this.ease(messageProgressFraction(flight, this.moment.now), phase)
  }

  /** Rises from 0 to 1 shortly after an event, or `delayMs` later. */
  easeAfter(record: EventTime, delayMs = 0): number {
    return this.rise(this.moment.ageOf(record) - delayMs)
  }

  /** Eases from 0 to 1 over `EASE_MS`. A negative `elapsedMs` means that the rise has yet to begin. */
  private rise(elapsedMs: number): number {
    if (elapsedMs >= 0) return this.skipsFades ? 1 : this.ease(elapsedMs, [0, EASE_MS])
    this.steadyMs = Math.min(this.steadyMs, -elapsedMs)
    return 0
  }

  /** Rises from 0 when a message is sent. It reaches 1 after `EASE_MS`, or when the message is halfway if sooner. */
  easeDuring(flight: InFlightMessage): number {
    return Math.max(
      this.easeAfter({ event: flight.sentIn, at: flight.sentAt }),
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

  /** The opacity of an event's mark: 1 for `lifetimeMs` after the event, and then fading to 0. */
  opacityOf(record: EventTime, lifetimeMs: number): number {
    return 1 - this.easeAfter(record, lifetimeMs)
  }

  /** Like `opacityOf`, but if the fact belongs to a stage, its mark stays at least as long as that stage. */
  stageOpacityOf(record: FactRecord, lifetimeMs: number): number {
    const stage = this.stages.find(({ facts }) => facts.some(({ fact }) => fact === record.fact))
    return Math.max(stage?.opacity ?? 0, this.opacityOf(record, lifetimeMs))
  }

  /**
   * Like `opacityOf`, but a mark does not time out while a lesson step emphasizes its server or entry, since the step's
   * text relies on the mark. The election of another leader ends this exception.
   */
  evidenceOpacityOf(record: EventTime, lifetimeMs: number, topic: Topic): number {
    const isOutdated = () =>
      this.facts.some(({ event, fact }) => event > record.event && fact.kind === 'BecameLeader')
    return this.isSubject(topic) && !isOutdated() ? 1 : this.opacityOf(record, lifetimeMs)
  }

  /**
   * While the user is stepping, only the current caption's events keep their marks. Returns 1 for those, a
   * fading opacity for the events of the previous caption, and 0 for older ones. Without stepping, it is
   * always 1.
   */
  opacityUntilNextCaption({ event }: EventTime): number {
    const { caption } = this.subject
    const isStepping = caption !== null
    if (!isStepping || event >= caption.start.event) return 1
    const isOfPreviousCaption = event >= caption.previousEvent
    return isOfPreviousCaption ? 1 - this.easeAfter(caption.start) : 0
  }

  /** Whether a lesson's author chose what to emphasize, and included this server or entry. */
  isSubject(topic: Topic): boolean {
    const { isChosenByLesson, servers } = this.subject
    return this.isSubjectEntry(topic) || (isChosenByLesson && servers.some((id) => id === topic.server))
  }

  /** Like `isSubject`, but it is not enough that the entry's server is included. */
  isSubjectEntry({ server, index }: Topic): boolean {
    const { isChosenByLesson, entries } = this.subject
    return (
      isChosenByLesson &&
      entries.some((entry) => (entry.server ?? server) === server && entry.index === index)
    )
  }

  /** Whether a lesson's step names a server, one of its entries, or a link or message to it. True if it names nothing. */
  isAboutLogOf(server: number): boolean {
    const { entries, links, messages } = this.subject
    return (
      !this.isLeftOut({ server }) ||
      entries.some((entry) => entry.server === server) ||
      links.some(({ from, to }) => from === server || to === server) ||
      messages.some(({ to }) => to === server)
    )
  }

  /** Whether to hide the marks on a server or entry, because a lesson's author chose to emphasize others. */
  isLeftOut(topic: Topic): boolean {
    return this.subject.isChosenByLesson && !this.isSubject(topic)
  }

  /** Whether stepping has stopped with a message barely out of its sender. Callers leave such a message out. */
  hasJustLeftAtRest(flight: InFlightMessage): boolean {
    // The result of `ease` is below 1 until the message has passed `JUST_LEFT`. The call also updates `steadyMs`.
    return this.isAtRest && this.ease(messageProgressFraction(flight, this.moment.now), [0, JUST_LEFT]) < 1
  }

  /**
   * Returns the given event with the time at which the reply that `server` sent in it arrives. If no reply
   * arrives, the time stays that of the event.
   */
  findReplyTime({ event, at }: EventTime, server: number): EventTime {
    const reply = findFirstMessageSince(this.moment, event)
    const isReply = reply?.event === event && reply.from === server
    const arrives = isReply && !reply.lossReason && !isHeld(reply) && reply.unseen === undefined
    return { event, at: arrives ? reply.endsAt : at }
  }

  /** Returns the record of a message in flight, unless it has been evicted. */
  findMessageRecord({ serial }: InFlightMessage): MessageRecord | undefined {
    const { messages } = this.moment
    const record = messages[countLeadingMatches(messages, (message) => message.serial < serial)]
    return record?.serial === serial ? record : undefined
  }

  /** Returns the message whose loss a fact reports. */
  findLostMessage({ fact, at }: FactRecord): MessageRecord | undefined {
    if (fact.kind !== 'MessageLost') return undefined
    return this.moment.messages.findLast(
      ({ lossReason, endsAt, from, to }) =>
        lossReason && endsAt === at && from === fact.from && to === fact.to,
    )
  }

  /**
   * Maps a value that grows with time from the range `from`–`to` onto 0–1, smoothly. Until the value has
   * passed that range, the picture counts as moving, so `steadyMs` drops to 0.
   */
  private ease(value: number, [from, to]: readonly [from: number, to: number]): number {
    if (value < to) this.steadyMs = 0
    return smoothstep((value - from) / (to - from))
  }
}

/** Returns the first message that was sent in the given event or a later one. The messages are in that order. */
const findFirstMessageSince = ({ messages }: PlaybackMoment, event: number): MessageRecord | undefined =>
  messages[countLeadingMatches(messages, (message) => message.event < event)]
