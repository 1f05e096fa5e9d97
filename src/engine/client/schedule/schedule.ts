import { countLeadingMatches } from '#core/base/count-while.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import type { FactRecord, MessageRecord, RunRecords } from '#core/simulation/history/records.ts'
import type { Fact } from '#core/simulation/model/facts.ts'
import { type EventPart, EventSplitter, type StagedEvents } from './event-parts.ts'
import { type KeyEventGroup, KeyEventGrouper, ROUND_MS } from './key-event-groups.ts'
import { getKeyEventTraits, type KeyEventSubject, mustBeTold } from './key-event-topics.ts'
import { Pace, type Stretch } from './pace.ts'
import { comparePositions, type PlaybackPosition } from './playback-position.ts'
import { estimateReadingMs } from './reading-time.ts'
import { INNER_STAGES } from './stages.ts'

/** The viewing time in which the transition into a key event runs from 0 to 1, at the start of its hold. */
export const TRANSITION_MS = 600
/** The viewing time for which simulated time stands still at the first event of a group. */
export const HOLD_MS = 1200
/** The number of segments that a long run keeps. Older ones are merged into one. */
const MIN_RETAINED_SEGMENTS = 30_000
/** How far travel stays short of the segment that follows it, in µs, so that rounding cannot reach its events. */
const EPSILON_MICROS = 1e-3

/** How many times as fast a step passes through a finished hold, and at least through idle time. */
const STEP_SPEEDUP = { still: 30, idle: 2 } as const
/** A step covers most of what is left of an idle stretch in this much real time, however long that is. */
const IDLE_SKIP_MS = 200

/** How much of their way the messages have come where a step rests to show them. */
const UNDER_WAY = 0.45

/**
 * How a schedule paces a run.
 * - `auto` hurries through repetition, and tells the first command and the first repair in stages.
 * - `wholeEvents` is the same without stages. Lessons play by it.
 * - `steps` is for the step buttons. It holds at every key event and stage.
 */
export type Pacing = 'auto' | 'wholeEvents' | 'stepping'

interface ScheduleOptions {
  readonly pacing?: Pacing
  /** The server whose repair is followed in preference to any other. */
  readonly selected?: number | null
  /** False tells all events whole, whatever the pacing. */
  readonly hasStages?: boolean
}

const STAGED_EVENTS: Readonly<Record<Pacing, StagedEvents>> = {
  auto: 'first',
  wholeEvents: 'none',
  stepping: 'all',
}

/** A part of the schedule that lasts until the next one starts. If time stands still, it has rate 0 and an event count. */
interface Segment extends Stretch, PlaybackPosition {
  readonly startMs: number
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
  readonly pacing: Pacing
  private readonly groups: { -readonly [Key in keyof KeyEventGroup]: KeyEventGroup[Key] }[] = []
  /** The settled segments, followed by a forecast. */
  private readonly segments: Segment[] = []
  private settledCount = 0
  private readonly pace: Pace
  private readonly grouper: KeyEventGrouper
  private readonly splitter: EventSplitter
  /** The viewing time of each fact that is shown only in a later part of its event. */
  private readonly delayedFacts = new WeakMap<Fact, number>()
  /** The index of the first event whose records have not been read. */
  private nextEvent = -Infinity
  /** Where the settled segments end, in simulated µs and in viewing time. */
  private at = 0
  private endMs = 0
  /** The viewing time for which simulated time has stood still. */
  private stillMs = 0
  /** The viewing time until which the latest group keeps the caption. */
  private subjectEndMs = 0
  /** The travel time at which the latest group began, which is the viewing time without holds. */
  private groupTravelMs = 0
  /** The simulated time at which the last of the news in flight arrives, in µs. */
  private significantMessagesArriveAt = 0

  constructor(
    scenario: Pick<Scenario, 'settings' | 'script'>,
    { pacing = 'auto', selected = null, hasStages = true }: ScheduleOptions = {},
  ) {
    this.pacing = pacing
    this.grouper = new KeyEventGrouper({ wearsOff: pacing !== 'stepping' })
    this.splitter = new EventSplitter(scenario, {
      staged: hasStages ? STAGED_EVENTS[pacing] : 'none',
      selected,
    })
    this.pace = new Pace(scenario.settings)
    this.addForecast()
  }

  /** The groups of key events that playback holds at, in order. Some may lie ahead of the displayed position. */
  get keyEventGroups(): readonly KeyEventGroup[] {
    return this.groups
  }

  /** The simulated time before which repairs are told in stages, in µs. */
  get repairsStagedUntil(): number {
    return this.splitter.repairsStagedUntil
  }

  /** Returns how many of the `keyEventGroups` have started at a position. */
  countGroupsUpTo(position: PlaybackPosition): number {
    return countLeadingMatches(this.groups, ({ start }) => comparePositions(start, position) <= 0)
  }

  /** Returns the latest group that has started at a position, or `null`. */
  findKeyEventGroup(position: PlaybackPosition): KeyEventGroup | null {
    return this.groups[this.countGroupsUpTo(position) - 1] ?? null
  }

  /** Whether no further event can move a rest, given the records up to `knownTo` µs. */
  isRestFinal(rest: PlaybackPosition, knownTo: number): boolean {
    if (this.countGroupsUpTo(rest) < this.groups.length) return true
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
    return rate === 0 && this.positionAt(fromMs).transition === 1 ? hurry(STEP_SPEEDUP.still) : elapsedMs
  }

  /** Returns the position at a viewing time, and how far the transition into it has run, from 0 to 1. */
  positionAt(viewingMs: number): PlaybackPosition & { readonly transition: number } {
    const ms = Math.max(0, viewingMs)
    const index = countLeadingMatches(this.segments, ({ startMs }) => startMs <= ms) - 1
    const { at, rate, startMs, eventCount, stage, isHold } = this.segments[index] as Segment
    const latest = Math.max(at, (this.segments[index + 1]?.at ?? Infinity) - EPSILON_MICROS)
    // Adding and subtracting viewing times must not leave a finished transition just short of 1.
    const transition = isHold && ms < startMs + TRANSITION_MS ? (ms - startMs) / TRANSITION_MS : 1
    return { at: Math.min(at + (ms - startMs) * rate, latest), eventCount, stage, transition }
  }

  /** Returns the viewing time at which an event, or one of its facts, happens. Any hold for it starts then. */
  viewingTimeOfEvent({
    event,
    at,
    fact,
  }: {
    readonly event: number
    readonly at: number
    readonly fact?: Fact
  }): number {
    const beginning = { at, eventCount: event + 1, stage: INNER_STAGES[0] }
    return (fact && this.delayedFacts.get(fact)) ?? this.findArrivalMs(beginning)
  }

  /** Like `viewingTimeOfEvent`, but for the last stage of an event that has several. */
  viewingTimeOfLastStage({ event, at }: { readonly event: number; readonly at: number }): number {
    return this.findArrivalMs({ at, eventCount: event + 1 })
  }

  /** Returns the first viewing time that shows a position, with its transition finished. */
  viewingTimeOf(position: PlaybackPosition): number {
    const ms = this.findArrivalMs(position)
    const { eventCount, transition } = this.positionAt(ms)
    return eventCount === position.eventCount && transition < 1 ? ms + TRANSITION_MS : ms
  }

  /** Returns the viewing time at which playback has passed all that comes before a position. */
  private findArrivalMs(position: PlaybackPosition): number {
    const { segments } = this
    const { at, eventCount } = position
    const count = countLeadingMatches(segments, (segment) =>
      eventCount === undefined ? segment.at <= at : comparePositions(segment, position) < 0,
    )
    const last = segments[count - 1]
    if (last === undefined) return 0
    const end = segments[count]
    return end !== undefined && end.at <= at ? end.startMs : last.startMs + (at - last.at) / last.rate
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
      const firstMessage = nextMessage
      // The messages of a trace are not strictly in event order.
      while ((messages[nextMessage]?.event ?? Infinity) <= event) nextMessage++
      const sent = messages.slice(firstMessage, nextMessage)
      this.readEvent(facts.slice(firstFact, nextFact), sent)
      for (const message of sent) this.readMessage(message)
      this.nextEvent = event + 1
    }
    this.mergeOldSegments()

    this.settledCount = this.segments.length
    this.addForecast()
  }

  private readMessage(message: MessageRecord): void {
    const { sentAt, significantTransitTime = 0 } = message
    this.splitter.repairs.readMessage(message)
    this.restWhileUnderWay(message)
    if (significantTransitTime <= 0) return
    this.travelTo(sentAt)
    this.pace.addSignificantMessage(significantTransitTime)
    this.significantMessagesArriveAt = Math.max(
      this.significantMessagesArriveAt,
      sentAt + significantTransitTime,
    )

    const group = this.groups.at(-1)
    if (group?.quietAt == null || sentAt >= group.quietAt) return
    group.quietAt = Math.max(group.quietAt, this.significantMessagesArriveAt + 1)
    if (getKeyEventTraits(group.topic).restsWhen === 'delivered')
      group.rest = { at: this.significantMessagesArriveAt }
  }

  /** If the latest group is about sending a message, moves its rest to where its fastest message is well under way. */
  private restWhileUnderWay({ event, sentAt, endsAt, significantTransitTime }: MessageRecord): void {
    const group = this.groups.at(-1)
    if (group?.event !== event || getKeyEventTraits(group.topic).restsWhen !== 'underWay') return
    const transitTime = significantTransitTime ?? endsAt - sentAt
    const at = sentAt + Math.floor(UNDER_WAY * transitTime)
    if (at > sentAt && (group.rest === group.start || at < group.rest.at)) group.rest = { at }
    group.quietAt = Math.max(group.quietAt ?? 0, sentAt + transitTime + 1)
  }

  /** Reads all the facts of one event, given the messages that it sent. */
  private readEvent(facts: FactRecord[], sent: readonly MessageRecord[]): void {
    const parts = this.splitter.split(facts, sent)
    const first = parts[0]?.facts[0]
    if (first === undefined) return
    const { event, at } = first
    this.travelTo(at)
    for (const { fact } of facts) {
      if (fact.kind === 'SettingsChanged') this.pace.changeSettings(fact.settings)
      if (fact.kind === 'ServerCrashed' && fact.wasLeader) this.pace.addTimerRace()
    }
    let before: PlaybackPosition = { at, eventCount: event }
    for (const part of parts) {
      const after = { at, eventCount: event + 1, stage: part.endsAfter }
      this.readPart(part, before, after)
      before = after
    }
  }

  /** Adds a part of an event, which leads from one position to another, to its group, and holds for it. */
  private readPart(part: EventPart, before: PlaybackPosition, after: PlaybackPosition): void {
    const { subject, facts } = part
    const isJoining = this.grouper.join(subject, facts, this.travelMs)
    if (isJoining) this.moveRest(part, after)
    else if (!this.startGroup(part, before, after)) return
    if (isJoining && this.isFirstRival(subject, facts[0]?.event ?? 0)) this.waitForReader(before)
    if (before.stage !== undefined) for (const { fact } of facts) this.delayedFacts.set(fact, this.endMs)
    // An event that must be told adds to its group's caption, whose time then starts again.
    if (!isJoining || mustBeTold(subject, facts))
      this.subjectEndMs = Math.max(this.subjectEndMs, this.endMs + estimateReadingMs(subject, facts))
    const holdMs = this.chooseHoldMs(part, after, isJoining)
    if (holdMs === 0) return
    this.standStill({ ...after, isHold: true }, holdMs)
    this.pace.restartAfterHold()
  }

  private chooseHoldMs(
    { subject, facts }: EventPart,
    position: PlaybackPosition,
    isJoining: boolean,
  ): number {
    // A rest inside an event needs a viewing time of its own, since only that tells it from the event's end.
    if (position.stage !== undefined && position === this.groups.at(-1)?.rest) return HOLD_MS
    const { showsEveryTransition, isBrief } = getKeyEventTraits(subject.topic)
    const movesServers = facts.some(({ sidesBefore }) => sidesBefore !== undefined)
    if (isJoining) return showsEveryTransition || movesServers ? TRANSITION_MS : 0
    return isBrief ? TRANSITION_MS : HOLD_MS
  }

  /** Gives a part a caption of its own. Returns false if it is too minor for that, or its topic has worn off. */
  private startGroup(part: EventPart, before: PlaybackPosition, start: PlaybackPosition): boolean {
    const { subject } = part
    const facts = [...part.facts]
    if (getKeyEventTraits(subject.topic).isMinor && this.getRemainingSubjectMs() > 0) return false
    if (!this.grouper.start(subject, facts, this.travelMs)) return false
    this.endLatestGroup(before)
    this.waitForReader(before)
    const { event, at } = facts[0] as FactRecord
    const quietAt = Math.max(at, this.significantMessagesArriveAt) + 1
    this.groups.push({ ...subject, event, at, viewingMs: this.endMs, facts, start, rest: start, quietAt })
    this.groupTravelMs = this.travelMs
    return true
  }

  /** Keeps the rests of the latest group from lying beyond the position at which the next group takes over. */
  private endLatestGroup(end: PlaybackPosition): void {
    const group = this.groups.at(-1)
    if (group === undefined) return
    if (group.rest.eventCount === undefined && group.rest.at >= end.at) group.rest = end
    if (group.quietAt === null || group.quietAt <= end.at) return
    // On a slow network, elections can repeat without any quiet between them.
    const startsElection = group.topic === 'timeout' || group.topic === 'preVote'
    group.quietAt = startsElection && group.rest.at < end.at ? group.rest.at + 1 : null
  }

  /** Moves the latest group's rest past a part that has joined it. A straggler is seen on the way to the next rest. */
  private moveRest({ facts }: EventPart, position: PlaybackPosition): void {
    const group = this.groups.at(-1)
    if (group === undefined || group.facts.at(-1) !== facts.at(-1)) return
    if (this.travelMs - this.groupTravelMs > ROUND_MS || position.at < group.rest.at) return
    group.rest = position
    group.quietAt = Math.max(position.at, this.significantMessagesArriveAt) + 1
  }

  /** The viewing time so far, not counting holds. */
  private get travelMs(): number {
    return this.endMs - this.stillMs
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

  /** The previous hold could not know how soon the next caption would come, so the rest of its time is spent here. */
  private waitForReader(position: PlaybackPosition): void {
    // A step can rest just before the next one, and finds that position only if it has a viewing time of its own.
    const waitMs = Math.max(this.getRemainingSubjectMs(), this.pacing === 'stepping' ? 1 : 0)
    if (waitMs > 0) this.standStill({ ...position, isHold: false }, waitMs)
  }

  private getRemainingSubjectMs(): number {
    return this.subjectEndMs - this.endMs
  }

  private standStill(position: PlaybackPosition & Pick<Segment, 'isHold'>, ms: number): void {
    this.segments.push({ ...position, at: this.at, rate: 0, startMs: this.endMs })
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
      this.segments.push({ at, rate, isIdle, startMs, isHold: false })
    }
  }

  /** Bounds the memory of a long run without changing the viewing time of its recent positions. */
  private mergeOldSegments(): void {
    const { segments, groups } = this
    if (segments.length < 2 * MIN_RETAINED_SEGMENTS) return
    const count = segments.length - MIN_RETAINED_SEGMENTS
    const { at, startMs } = segments[count] as Segment
    segments.splice(0, count, { at: 0, rate: at / startMs, startMs: 0, isHold: false })
    groups.splice(
      0,
      countLeadingMatches(groups, ({ viewingMs }) => viewingMs < startMs),
    )
  }
}
