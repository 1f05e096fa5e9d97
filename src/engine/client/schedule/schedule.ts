import { countLeadingMatches } from '#core/base/count-while.ts'
import type { FactRecord, MessageRecord, RunRecords } from '#core/simulation/history/records.ts'
import { type KeyEventGroup, KeyEventGrouper, ROUND_MS } from './key-event-groups.ts'
import {
  findKeyEventSubject,
  getKeyEventTraits,
  type KeyEventSubject,
  mustBeTold,
} from './key-event-topics.ts'
import { Pace, type PaceSettings, type Stretch } from './pace.ts'
import { type PlaybackStep, PlaybackStepRecorder, type RestPosition } from './playback-steps.ts'
import { estimateReadingMs } from './reading-time.ts'

/** The viewing time in which the transition into a key event runs from 0 to 1, at the start of its hold. */
export const TRANSITION_MS = 600
/** The viewing time for which simulated time stands still at the first event of a group. */
export const HOLD_MS = 1200
/** The number of segments that a long run keeps. Older ones are merged into one. */
const MIN_RETAINED_SEGMENTS = 30_000
/** How far travel stays short of the segment that follows it, in µs, so that rounding cannot reach its events. */
const EPSILON_MICROS = 1e-3

/** How many times as fast a step passes through a finished hold, and at least through idle time. */
const STEP_SPEEDUP = { still: 10, idle: 2 } as const
/** A step covers most of what is left of an idle stretch in this much real time, however long that is. */
const IDLE_SKIP_MS = 200

/** What playback shows at one viewing time. */
export interface SchedulePoint {
  /** The simulated time in µs. It may be fractional. */
  readonly now: number
  /** While time stands still, the number of events that have happened. Otherwise `null`: all up to `now` have. */
  readonly eventCount: number | null
  /** How far the transition into the last event has run, from 0 to 1. */
  readonly transition: number
}

/** A part of the schedule that lasts until the next one starts. Time stands still if its rate is 0. */
interface Segment extends Stretch {
  readonly startMs: number
  /** The number of events that have happened, if time stands still. */
  readonly eventCount: number | null
  /** Whether it starts with the transition into its last event, as opposed to waiting before the next. */
  readonly isHold: boolean
}

/**
 * Maps viewing time, the milliseconds that playback takes at Auto speed, to positions in a run and back. It hurries
 * through idle stretches, slows down for messages with news, and holds at key events.
 *
 * The schedule up to a position depends only on the records before it, so neither simulating further nor editing the
 * future changes it. Beyond its records, it assumes that nothing more happens. Missing records count as idle time.
 */
export class PlaybackSchedule {
  private readonly groups: KeyEventGroup[] = []
  /** The settled segments, followed by a forecast. */
  private readonly segments: Segment[] = []
  private settledCount = 0
  private readonly pace: Pace
  private readonly grouper = new KeyEventGrouper({ wearsOff: true })
  private readonly stepRecorder = new PlaybackStepRecorder()
  /** The index of the first event whose records have not been read. */
  private nextEvent = -Infinity
  /** Where the settled segments end, in simulated µs and in viewing time. */
  private at = 0
  private endMs = 0
  /** The viewing time for which simulated time has stood still. */
  private stillMs = 0
  /** The viewing time until which the latest group keeps the caption. */
  private subjectEndMs = 0
  /** The latest probe of the follower with the most to repair, and by when the next one will have left, in µs. */
  private mainProbe = { to: 0, repairSize: 0, dueAt: -1 }

  /** @param settings The settings at the start of the run. */
  constructor(settings: PaceSettings) {
    this.pace = new Pace(settings)
    this.addForecast()
  }

  /** The groups of key events that playback holds at, in order. Some may lie ahead of the displayed position. */
  get keyEventGroups(): readonly KeyEventGroup[] {
    return this.groups
  }

  /** Returns the latest group that has started once the given number of events have happened, or `null`. */
  findKeyEventGroup(eventCount: number): KeyEventGroup | null {
    return this.groups[countLeadingMatches(this.groups, ({ event }) => event < eventCount) - 1] ?? null
  }

  /** The steps of the recorded part of the run, in order. */
  get steps(): readonly PlaybackStep[] {
    return this.stepRecorder.steps
  }

  /** Returns the latest step that has started once the given number of events have happened, or `null`. */
  findStep(eventCount: number): PlaybackStep | null {
    return this.steps[countLeadingMatches(this.steps, ({ event }) => event < eventCount) - 1] ?? null
  }

  /** Whether no further event can join the step that rests here, given the records up to `knownTo` µs. */
  isRestFinal(rest: RestPosition, knownTo: number): boolean {
    if (rest !== this.steps.at(-1)?.rest) return true
    return this.viewingTimeOf({ at: knownTo }) - this.viewingTimeOf(rest) > HOLD_MS + ROUND_MS
  }

  /**
   * Returns how much viewing time a step covers from `fromMs` on in `elapsedMs`. Messages and transitions take as long
   * as at Auto speed. A step hurries through the rest, because its user reads while it rests.
   */
  measureStepAdvance(fromMs: number, elapsedMs: number): number {
    const index = countLeadingMatches(this.segments, ({ startMs }) => startMs <= fromMs) - 1
    const { rate, isIdle } = this.segments[index] as Segment
    const leftMs = (this.segments[index + 1]?.startMs ?? Number.MAX_SAFE_INTEGER) - fromMs
    const hurry = (speedup: number) => Math.max(elapsedMs, Math.min(leftMs, elapsedMs * speedup))
    if (isIdle) return hurry(Math.max(STEP_SPEEDUP.idle, leftMs / IDLE_SKIP_MS))
    return rate === 0 && this.pointAt(fromMs).transition === 1 ? hurry(STEP_SPEEDUP.still) : elapsedMs
  }

  /** Returns what playback shows at a viewing time. */
  pointAt(viewingMs: number): SchedulePoint {
    const ms = Math.max(0, viewingMs)
    const index = countLeadingMatches(this.segments, ({ startMs }) => startMs <= ms) - 1
    const { at, rate, startMs, eventCount, isHold } = this.segments[index] as Segment
    const latest = Math.max(at, (this.segments[index + 1]?.at ?? Infinity) - EPSILON_MICROS)
    // Adding and subtracting viewing times must not leave a finished transition just short of 1.
    const transition = isHold && ms < startMs + TRANSITION_MS ? (ms - startMs) / TRANSITION_MS : 1
    return { now: Math.min(at + (ms - startMs) * rate, latest), eventCount, transition }
  }

  /** Returns the viewing time at which an event happens. For a key event, that is the start of its hold. */
  viewingTimeOfEvent({ event, at }: { readonly event: number; readonly at: number }): number {
    const { segments } = this
    const count = countLeadingMatches(
      segments,
      (segment) => segment.at < at || (segment.at === at && (segment.eventCount ?? Infinity) <= event),
    )
    const last = segments[count - 1]
    if (last === undefined) return 0
    const end = segments[count]
    return end !== undefined && end.at <= at ? end.startMs : last.startMs + (at - last.at) / last.rate
  }

  /**
   * Returns the first viewing time that shows a position with its transition finished.
   * @param position.events The number of events that have happened. By default, all those up to `at` (µs).
   */
  viewingTimeOf({
    at,
    eventCount = Infinity,
  }: {
    readonly at: number
    readonly eventCount?: number
  }): number {
    const ms = this.viewingTimeOfEvent({ event: eventCount - 1, at })
    const point = this.pointAt(ms)
    return point.eventCount === eventCount && point.transition < 1 ? ms + TRANSITION_MS : ms
  }

  /** Extends the schedule with the records that were appended since the last call. Events must be whole. */
  extend({ facts, messages }: Pick<RunRecords, 'facts' | 'messages'>): void {
    const isRead = ({ event }: { readonly event: number }) => event < this.nextEvent
    let nextFact = countLeadingMatches(facts, isRead)
    let nextMessage = countLeadingMatches(messages, isRead)
    this.segments.length = this.settledCount
    while (nextFact < facts.length || nextMessage < messages.length) {
      const event = Math.min(facts[nextFact]?.event ?? Infinity, messages[nextMessage]?.event ?? Infinity)
      const firstFact = nextFact
      while (facts[nextFact]?.event === event) nextFact++
      if (nextFact > firstFact) this.readFacts(facts.slice(firstFact, nextFact))
      // The messages of a trace are not strictly in event order.
      while (nextMessage < messages.length && (messages[nextMessage] as MessageRecord).event <= event)
        this.readMessage(messages[nextMessage++] as MessageRecord)
      this.nextEvent = event + 1
    }
    this.mergeOldSegments()
    this.stepRecorder.dropBefore(facts[0]?.event ?? 0)
    this.settledCount = this.segments.length
    this.addForecast()
  }

  private readMessage({ to, sentAt, newsTransitTime = 0, repairSize = 0 }: MessageRecord): void {
    if (newsTransitTime <= 0) return
    this.travelTo(sentAt)
    this.pace.addNews(newsTransitTime)
    const { mainProbe } = this
    const isMain = repairSize > mainProbe.repairSize || to === mainProbe.to || sentAt > mainProbe.dueAt
    if (repairSize > 0 && isMain) this.mainProbe = { to, repairSize, dueAt: sentAt + 3 * newsTransitTime }
  }

  /** Reads all the facts of one event. */
  private readFacts(facts: FactRecord[]): void {
    const subject = findKeyEventSubject(facts)
    if (subject === null) return this.stepRecorder.awaitTally(facts)
    const { event, at } = facts[0] as FactRecord
    this.travelTo(at)
    for (const { fact } of facts) {
      if (fact.kind === 'SettingsChanged') this.pace.changeSettings(fact.settings)
      if (fact.kind === 'ServerCrashed' && fact.wasLeader) this.pace.addTimerRace()
    }
    const travelMs = this.endMs - this.stillMs
    const isJoining = this.grouper.join(subject, facts, travelMs)
    if (!isJoining && getKeyEventTraits(subject.topic).isMinor && this.getRemainingSubjectMs() > 0) return
    const startsGroup = !isJoining && this.grouper.start(subject, facts, travelMs)
    this.stepRecorder.add(subject, facts, { travelMs: this.pace.unhurriedMs, startsGroup })
    if (startsGroup) this.startGroup(subject, facts)
    else if (!isJoining) return
    else if (this.isFirstRival(subject, event)) this.waitForReader(event)
    // An event that must be told adds to its group's caption, whose time then starts again.
    if (!isJoining || mustBeTold(subject, facts))
      this.subjectEndMs = Math.max(this.subjectEndMs, this.endMs + estimateReadingMs(subject.topic, facts))
    const holdMs = this.chooseHoldMs(subject, facts, isJoining)
    if (holdMs > 0) this.hold(event, holdMs)
  }

  private chooseHoldMs({ topic }: KeyEventSubject, facts: readonly FactRecord[], isJoining: boolean): number {
    const { to, dueAt } = this.mainProbe
    // A round of probes holds where the eye is: at the follower with the most to repair, even if others refuse first.
    if (topic === 'appendRefused' && this.at <= dueAt)
      return facts.some(({ fact }) => fact.kind === 'AppendRefused' && fact.server === to) ? HOLD_MS : 0
    const { showsEveryTransition, isBrief } = getKeyEventTraits(topic)
    if (isJoining) return showsEveryTransition ? TRANSITION_MS : 0
    return isBrief ? TRANSITION_MS : HOLD_MS
  }

  private startGroup(subject: KeyEventSubject, facts: readonly FactRecord[]): void {
    const { event, at } = facts[0] as FactRecord
    this.waitForReader(event)
    this.groups.push({ ...subject, event, at, viewingMs: this.endMs, facts })
  }

  /**
   * Whether an event adds a second candidate to a repeated election, which replaces both sentences of its caption. In a
   * first election, the reason only becomes plural.
   */
  private isFirstRival({ topic }: KeyEventSubject, event: number): boolean {
    const group = this.groups.at(-1)
    if (topic !== 'timeout' || group === undefined) return false
    if (!group.facts.some(({ fact }) => fact.kind === 'BecameCandidate' && fact.again)) return false
    return group.facts.every((record) => record.event === group.event || record.event === event)
  }

  /** The previous hold could not know how soon this event would come, so the rest of its time is spent before it. */
  private waitForReader(event: number): void {
    const waitMs = this.getRemainingSubjectMs()
    if (waitMs > 0) this.standStill({ eventCount: event, isHold: false }, waitMs)
  }

  private getRemainingSubjectMs(): number {
    return this.subjectEndMs - this.endMs
  }

  private hold(event: number, ms: number): void {
    this.standStill({ eventCount: event + 1, isHold: true }, ms)
    this.pace.restartAfterHold()
  }

  private standStill(position: Pick<Segment, 'eventCount' | 'isHold'>, ms: number): void {
    this.segments.push({ at: this.at, rate: 0, startMs: this.endMs, ...position })
    this.endMs += ms
    this.stillMs += ms
  }

  private travelTo(at: number): void {
    if (at <= this.at) return
    this.addTravel(this.pace.advanceTo(at))
    const last = this.segments.at(-1) as Segment
    this.endMs = last.startMs + (at - last.at) / last.rate
    this.at = at
    this.grouper.renewAfterIdle(this.pace.idleMs)
  }

  private addForecast(): void {
    this.addTravel(this.pace.forecast())
  }

  private addTravel(stretches: readonly Stretch[]): void {
    for (const { at, rate, isIdle = false } of stretches) {
      const last = this.segments.at(-1)
      if (last?.rate === rate && last.isIdle === isIdle) continue
      const startMs =
        last === undefined || last.rate === 0 ? this.endMs : last.startMs + (at - last.at) / last.rate
      this.segments.push({ at, rate, isIdle, startMs, eventCount: null, isHold: false })
    }
  }

  /** Bounds the memory of a long run without changing the viewing time of its recent positions. */
  private mergeOldSegments(): void {
    const { segments, groups } = this
    if (segments.length < 2 * MIN_RETAINED_SEGMENTS) return
    const count = segments.length - MIN_RETAINED_SEGMENTS
    const { at, startMs } = segments[count] as Segment
    segments.splice(0, count, { at: 0, rate: at / startMs, startMs: 0, eventCount: null, isHold: false })
    groups.splice(
      0,
      countLeadingMatches(groups, ({ viewingMs }) => viewingMs < startMs),
    )
  }
}
