// The timetable of playback. A vote or a crash takes no simulated time, but the viewer needs time to see it. The
// schedule therefore maps viewing time to positions in a run. It is a list of segments. For example:
//
// - Travel: simulated time passes, quickly while the cluster is idle and slowly while messages matter.
// - Hold: S1 times out, and simulated time stands still to show that. This key event gets a caption.
// - Travel: its RequestVotes cross the network.
// - Wait: the first vote is next, but simulated time stands still until the previous caption has been read.
// - Hold: S2 votes. The other votes join the same group, and share its caption.
//
// The schedule also works out each group's rest.

import type { Repair } from '#analysis/episodes/repairs.ts'
import { INNER_STAGES, type Stage } from '#analysis/episodes/stages.ts'
import { countLeadingMatches } from '#core/base/count-while.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import {
  type FactRecord,
  groupByEvent,
  type MessageRecord,
  type RunRecords,
} from '#core/simulation/history/records.ts'
import type { Fact } from '#core/simulation/model/facts.ts'
import { type EventPart, EventSplitter, type StagedEvents } from './event-parts.ts'
import { type KeyEventGroup, KeyEventGrouper, ROUND_MS } from './key-event-groups.ts'
import { getKeyEventTraits, type KeyEventCategory, needsCaption } from './key-event-topics.ts'
import { Pace, type Stretch } from './pace.ts'
import { comparePositions, type PlaybackPosition } from './playback-position.ts'
import { estimateReadingMs } from './reading-time.ts'

/** The viewing time in which a key event's change to the picture is animated, at the start of its hold. */
export const TRANSITION_MS = 600
/** The viewing time for which simulated time stands still at the first event of a group. */
export const HOLD_MS = 1200
/** The number of segments that a long run keeps. Older ones are merged into one. */
const MIN_RETAINED_SEGMENTS = 30_000
/** Travel stops this many µs before the next segment, so that rounding cannot run that segment's events early. */
const EPSILON_MICROS = 1e-3

/** Once a hold's animation is over, stepping passes the remainder of the hold this many times faster. */
const STEPPING_STILL_SPEEDUP = 30
/** Stepping passes idle time at least this many times faster than Auto speed. */
const MIN_STEPPING_IDLE_SPEEDUP = 2
/** Stepping covers most of what is left of an idle stretch in this much real time, however long the stretch. */
const IDLE_SKIP_MS = 200
/** The end of the last segment, which never ends. It is finite because speedups are computed from it. */
const END_OF_SCHEDULE_MS = Number.MAX_SAFE_INTEGER

/** The stages with which a follower can finish handling a repair's request. */
const ANSWERING_STAGES: readonly (Stage | undefined)[] = ['reject', 'copy', 'apply']

/** The fraction of its path that a message has covered when stepping stops to show it in flight. */
const UNDER_WAY_FRACTION = 0.45
/** The shortest wait before a new caption while stepping. See `waitForReader`. */
const MIN_STEPPING_WAIT_MS = 1

/**
 * How a schedule paces a run.
 * - `auto` hurries through repetition, and shows only the instructive commands and repairs in stages.
 * - `wholeEvents` is the same without stages. Lessons use it.
 * - `stepping` is for the ‹ and › buttons and for replays. It shows every stage, and has no limit on repetition.
 */
export type Pacing = 'auto' | 'wholeEvents' | 'stepping'

interface ScheduleOptions {
  readonly pacing?: Pacing
  /** The server that the user has selected. If several logs are repaired at once, playback shows this one's repair. */
  readonly selected?: number | null
  /** If false, no event is divided into stages, whatever the pacing. */
  readonly hasStages?: boolean
}

const STAGED_EVENTS: Readonly<Record<Pacing, StagedEvents>> = {
  auto: 'instructive',
  wholeEvents: 'none',
  stepping: 'all',
}

/**
 * A part of the schedule, which lasts until the next one starts. If simulated time stands still in it, its
 * `rate` is 0 and it has an `eventCount`.
 */
interface Segment extends Stretch, PlaybackPosition {
  /** The viewing time at which the segment starts. */
  readonly startMs: number
  /** Whether the segment animates an event that has just happened. False for travel, and for a wait before an event. */
  readonly isHold: boolean
}

type MutableGroup = { -readonly [Key in keyof KeyEventGroup]: KeyEventGroup[Key] }

/**
 * Converts between viewing time, in milliseconds, and positions in a run. Call `extend` as the run's records come in.
 *
 * The schedule up to a position depends only on the records before it and on the script's actions at that
 * instant, so neither simulating further nor editing the future changes it. Beyond its records, it assumes
 * that nothing more happens. Missing records count as idle time.
 */
export class PlaybackSchedule {
  readonly pacing: Pacing
  /** Whether commands and repairs can have stages. */
  readonly hasStages: boolean
  private readonly groups: MutableGroup[] = []
  /** The first `settledCount` segments are final. The others are a forecast, which `extend` replaces. */
  private readonly segments: Segment[] = []
  private settledCount = 0
  private readonly pace: Pace
  private readonly grouper: KeyEventGrouper
  private readonly splitter: EventSplitter
  /** The viewing time of each fact that belongs to the second or a later stage of its event. */
  private readonly delayedFacts = new WeakMap<Fact, number>()
  /** The index of the first event whose records have not been read. */
  private nextEvent = -Infinity
  /** Where the settled segments end, in simulated µs and in viewing time. */
  private at = 0
  private endMs = 0
  /** The total viewing time for which simulated time has stood still. */
  private stillMs = 0
  /** The viewing time until which the latest group's caption stays, so that it can be read. */
  private captionEndMs = 0
  /** The hold that unfinished parts have left to the part that finishes them. */
  private deferredHoldMs = 0
  /** The value of `travelMs` when the latest group began. */
  private groupTravelMs = 0
  /** The simulated time at which the last significant message in flight arrives, in µs. */
  private significantMessagesArriveAt = 0

  constructor(
    scenario: Pick<Scenario, 'settings' | 'script'>,
    { pacing = 'auto', selected = null, hasStages = true }: ScheduleOptions = {},
  ) {
    this.pacing = pacing
    this.hasStages = hasStages && pacing !== 'wholeEvents'
    this.grouper = new KeyEventGrouper({ isStepping: pacing === 'stepping' })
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

  /** Returns the repair that a fact is part of, if any. */
  findRepairOf(record: FactRecord): Readonly<Repair> | undefined {
    return this.splitter.repairs.findRepairOf(record)
  }

  /** Returns how many of the `keyEventGroups` have started at a position. */
  countGroupsUpTo(position: PlaybackPosition): number {
    return countLeadingMatches(this.groups, ({ start }) => comparePositions(start, position) <= 0)
  }

  /** Returns the latest group that has started at a position, or `null`. */
  findKeyEventGroup(position: PlaybackPosition): KeyEventGroup | null {
    return this.groups[this.countGroupsUpTo(position) - 1] ?? null
  }

  /**
   * Whether a rest can no longer move, given the records up to `simulatedTo` µs. That is so once a later group
   * has started, or once it is too late for another event to join the rest's group.
   */
  isRestFinal(rest: PlaybackPosition, simulatedTo: number): boolean {
    if (this.countGroupsUpTo(rest) < this.groups.length) return true
    return this.viewingTimeOf({ at: simulatedTo }) - this.viewingTimeOf(rest) > HOLD_MS + ROUND_MS
  }

  /**
   * Returns how much viewing time stepping covers in `elapsedMs`, starting at `fromMs`. Messages and
   * transitions take as long as at Auto speed. Idle time and the remainder of a hold are sped up, because the
   * user can read the caption once stepping has stopped.
   */
  measureSteppingAdvance(fromMs: number, elapsedMs: number): number {
    const index = this.findSegmentIndex(fromMs)
    const { rate, isIdle } = this.segments[index] as Segment
    const remainingMs = (this.segments[index + 1]?.startMs ?? END_OF_SCHEDULE_MS) - fromMs
    const speedUpWithinSegment = (speedup: number) => {
      const hurriedMs = Math.min(remainingMs, elapsedMs * speedup)
      return Math.max(elapsedMs, hurriedMs)
    }
    if (isIdle) return speedUpWithinSegment(Math.max(MIN_STEPPING_IDLE_SPEEDUP, remainingMs / IDLE_SKIP_MS))
    const isPictureStill = rate === 0 && this.positionAt(fromMs).transition === 1
    return isPictureStill ? speedUpWithinSegment(STEPPING_STILL_SPEEDUP) : elapsedMs
  }

  /** Returns the position at a viewing time, and how far the transition into it has run, from 0 to 1. */
  positionAt(viewingMs: number): PlaybackPosition & { readonly transition: number } {
    const ms = Math.max(0, viewingMs)
    const index = this.findSegmentIndex(ms)
    const { at, rate, startMs, eventCount, stage, isHold } = this.segments[index] as Segment
    const latestAt = Math.max(at, (this.segments[index + 1]?.at ?? Infinity) - EPSILON_MICROS)
    // Compare `ms` with the end of the transition. Clamping the quotient could leave it just short of 1, by
    // rounding.
    const transition = isHold && ms < startMs + TRANSITION_MS ? (ms - startMs) / TRANSITION_MS : 1
    return { at: Math.min(at + (ms - startMs) * rate, latestAt), eventCount, stage, transition }
  }

  private findSegmentIndex(viewingMs: number): number {
    return countLeadingMatches(this.segments, ({ startMs }) => startMs <= viewingMs) - 1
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
    const [earliestStage] = INNER_STAGES
    const firstPositionInEvent = { at, eventCount: event + 1, stage: earliestStage }
    return (fact && this.delayedFacts.get(fact)) ?? this.findArrivalMs(firstPositionInEvent)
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
    const startedCount = countLeadingMatches(segments, (segment) =>
      eventCount === undefined ? segment.at <= at : comparePositions(segment, position) < 0,
    )
    const current = segments[startedCount - 1]
    if (current === undefined) return 0
    const next = segments[startedCount]
    return next !== undefined && next.at <= at ? next.startMs : findViewingMsInTravel(current, at)
  }

  /**
   * Extends the schedule with the records that were appended since the last call. They must not end in the
   * middle of an event.
   */
  extend(records: Pick<RunRecords, 'facts' | 'messages'>): void {
    this.segments.length = this.settledCount
    for (const { event, facts, sent } of groupByEvent(records, this.nextEvent)) {
      this.readEvent(facts, sent, records.messages)
      for (const message of sent) this.readMessage(message)
      this.nextEvent = event + 1
    }
    this.mergeOldSegments()

    this.settledCount = this.segments.length
    this.addForecast()
  }

  /** Slows playback down for a significant message. Only such a message has a `significantTransitTime`. */
  private readMessage(message: MessageRecord): void {
    const { sentAt, significantTransitTime = 0 } = message
    this.restWhileUnderWay(message)
    if (significantTransitTime <= 0) return
    this.travelTo(sentAt)
    this.pace.addSignificantMessage(significantTransitTime)
    this.significantMessagesArriveAt = Math.max(
      this.significantMessagesArriveAt,
      sentAt + significantTransitTime,
    )
    this.postponeQuiet(sentAt)
  }

  /** If a significant message is sent before the latest group's `quietAt`, this postpones that time. */
  private postponeQuiet(sentAt: number): void {
    const group = this.groups.at(-1)
    if (group?.quietAt == null || sentAt >= group.quietAt) return
    group.quietAt = Math.max(group.quietAt, justAfter(this.significantMessagesArriveAt))
    // For some groups, such as a split vote, stepping stops only once the messages have arrived.
    if (getKeyEventTraits(group.topic).steppingStopsWhen === 'delivered')
      group.rest = { at: this.significantMessagesArriveAt }
  }

  /** If the latest group shows messages being sent, moves its rest to where the fastest of them is well under way. */
  private restWhileUnderWay({ event, sentAt, endsAt, significantTransitTime }: MessageRecord): void {
    const group = this.groups.at(-1)
    if (group?.event !== event || getKeyEventTraits(group.topic).steppingStopsWhen !== 'underWay') return
    const transitTime = significantTransitTime ?? endsAt - sentAt
    const at = sentAt + Math.floor(UNDER_WAY_FRACTION * transitTime)
    // `group.rest` is the very object `group.start` until something moves it.
    const isRestUnmoved = group.rest === group.start
    const isFastestSoFar = isRestUnmoved || at < group.rest.at
    if (at > sentAt && isFastestSoFar) group.rest = { at }
    group.quietAt = Math.max(group.quietAt ?? 0, justAfter(sentAt + transitTime))
  }

  /** Reads all the facts of one event, given the messages that it sent and those of the whole run. */
  private readEvent(
    facts: FactRecord[],
    sent: readonly MessageRecord[],
    messages: readonly MessageRecord[],
  ): void {
    const parts = this.splitter.split(facts, sent)
    if (parts.length === 0) parts.push(...this.splitter.listResending(sent, messages))
    const first = parts[0]?.facts[0]
    if (first === undefined) return
    const { event, at } = first
    this.travelTo(at)
    for (const { fact } of facts) {
      if (fact.kind === 'SettingsChanged') this.pace.changeSettings(fact.settings)
      if (fact.kind === 'ServerCrashed' && fact.wasLeader) this.pace.slowDownForElectionTimers()
    }
    let before: PlaybackPosition = { at, eventCount: event }
    for (const part of parts) {
      const after = { at, eventCount: event + 1, stage: part.endsAfter }
      this.readPart(part, before, after)
      before = after
    }
  }

  /**
   * Adds a part of an event (the whole event, or one stage) to a group, and holds for it if need be.
   * @param before The position just before the part.
   * @param after The position just after it.
   */
  private readPart(part: EventPart, before: PlaybackPosition, after: PlaybackPosition): void {
    const { category, facts } = part
    const hasJoined = this.grouper.join(category, facts, this.travelMs)
    if (hasJoined) {
      this.moveRest(part, after)
      if (this.isSecondCandidateInRepeatedElection(category, facts[0]?.event ?? 0)) this.waitForReader(before)
    } else if (!this.startGroup(part, before, after)) return

    const isLaterStage = before.stage !== undefined
    if (isLaterStage) for (const { fact } of facts) this.delayedFacts.set(fact, this.endMs)

    // The reading time starts when a caption appears, and again when an event adds to the caption.
    if (!hasJoined || needsCaption(category, facts))
      this.captionEndMs = Math.max(this.captionEndMs, this.endMs + estimateReadingMs(category, facts))

    const holdMs = Math.max(this.deferredHoldMs, this.chooseHoldMs(part, after, hasJoined))
    this.deferredHoldMs = part.isUnfinished ? holdMs : 0
    if (holdMs === 0 || part.isUnfinished) return
    this.standStill({ ...after, isHold: true }, holdMs)
    this.pace.restartAfterHold()
  }

  /** Returns how long to hold at `position`, just after a part of an event, or 0 for no hold. */
  private chooseHoldMs(
    { category, facts }: EventPart,
    position: PlaybackPosition,
    hasJoined: boolean,
  ): number {
    // Always hold at a rest inside an event. Without a hold, it would have the same viewing time as the
    // event's end.
    if (position.stage !== undefined && position === this.groups.at(-1)?.rest) return HOLD_MS
    // The request stays in the picture only while time stands still, so hold for most of the caption.
    if (ANSWERING_STAGES.includes(category.stage)) return estimateReadingMs(category, facts) - HOLD_MS
    const { showsEveryTransition, isBrief } = getKeyEventTraits(category.topic)
    // A fact has `sidesBefore` if a partition begins, changes or ends. The picture then regroups the servers.
    const movesServers = facts.some(({ sidesBefore }) => sidesBefore !== undefined)
    if (hasJoined) return showsEveryTransition || movesServers ? TRANSITION_MS : 0
    return isBrief ? TRANSITION_MS : HOLD_MS
  }

  /**
   * Starts a group, and so a new caption, with a part of an event. Returns false if the part is too minor to
   * replace a caption that is still being read, or if its topic has exceeded its repetition limit.
   */
  private startGroup(part: EventPart, before: PlaybackPosition, start: PlaybackPosition): boolean {
    const { category } = part
    const facts = [...part.facts]
    if (getKeyEventTraits(category.topic).isMinor && this.getRemainingCaptionMs() > 0) return false
    if (!this.grouper.start(category, facts, this.travelMs)) return false
    this.endLatestGroup(before)
    this.waitForReader(before)
    const { event, at } = facts[0] as FactRecord
    const quietAt = justAfter(Math.max(at, this.significantMessagesArriveAt))
    this.groups.push({ ...category, event, at, viewingMs: this.endMs, facts, start, rest: start, quietAt })
    this.groupTravelMs = this.travelMs
    return true
  }

  /** Keeps the latest group's `rest` and `quietAt` from lying beyond `end`, where the next group starts. */
  private endLatestGroup(end: PlaybackPosition): void {
    const group = this.groups.at(-1)
    if (group === undefined) return
    const restsDuringTravel = group.rest.eventCount === undefined
    if (restsDuringTravel && group.rest.at >= end.at) group.rest = end
    if (group.quietAt === null || group.quietAt <= end.at) return
    // The next group starts before the network falls quiet, so this group normally gets no `quietAt`. But stepping
    // looks for a stuck cluster only at those times, and on a slow network, endless elections never fall quiet. The
    // start of an election therefore keeps a `quietAt`, right after its `rest`.
    const startsElection = group.topic === 'timeout' || group.topic === 'preVote'
    group.quietAt = startsElection && group.rest.at < end.at ? justAfter(group.rest.at) : null
  }

  /**
   * Moves the latest group's rest to `position`, just after a part that has joined the group. A part that
   * comes more than a round after the group's start leaves the rest alone, and is seen on the way to the
   * next one.
   */
  private moveRest({ category, facts }: EventPart, position: PlaybackPosition): void {
    const group = this.groups.at(-1)
    // The part may have joined an earlier group instead. But no rest follows the news of a commit, so the last one
    // waits for all the followers.
    const isSameNews = category.stage === 'learn' && group?.stage === 'learn'
    if (group === undefined || (group.facts.at(-1) !== facts.at(-1) && !isSameNews)) return
    if (this.travelMs - this.groupTravelMs > ROUND_MS || position.at < group.rest.at) return
    group.rest = position
    group.quietAt = justAfter(Math.max(position.at, this.significantMessagesArriveAt))
  }

  /** The viewing time so far, not counting holds and waits. */
  private get travelMs(): number {
    return this.endMs - this.stillMs
  }

  /**
   * Whether `event`, which has just joined the latest group, adds the second candidate to a repeated election. That
   * rewrites the whole caption, so the reader must get time to finish the old one. In a first election, the caption
   * hardly changes.
   */
  private isSecondCandidateInRepeatedElection({ topic }: KeyEventCategory, event: number): boolean {
    const group = this.groups.at(-1)
    if (topic !== 'timeout' || group === undefined) return false
    const isRepeatedElection = group.facts.some(
      ({ fact }) => fact.kind === 'BecameCandidate' && fact.isRepeat,
    )
    if (!isRepeatedElection) return false
    const firstCandidacy = group.event
    const hasThirdCandidate = group.facts.some(
      (record) => record.event !== firstCandidacy && record.event !== event,
    )
    return !hasThirdCandidate
  }

  /**
   * Stands still at `position` until the current caption has had its reading time. The wait comes here, just
   * before the next caption, because the previous hold could not know how soon that caption would come.
   */
  private waitForReader(position: PlaybackPosition): void {
    // A rest can lie just before the next group. Stepping finds it only if it has a viewing time of its own.
    const minWaitMs = this.pacing === 'stepping' ? MIN_STEPPING_WAIT_MS : 0
    const waitMs = Math.max(this.getRemainingCaptionMs(), minWaitMs)
    if (waitMs > 0) this.standStill({ ...position, isHold: false }, waitMs)
  }

  private getRemainingCaptionMs(): number {
    return this.captionEndMs - this.endMs
  }

  private standStill(position: PlaybackPosition & Pick<Segment, 'isHold'>, ms: number): void {
    this.segments.push({ ...position, at: this.at, rate: 0, startMs: this.endMs })
    this.endMs += ms
    this.stillMs += ms
  }

  /** Lets simulated time pass until `at` µs, unless the schedule has already reached that time. */
  private travelTo(at: number): void {
    if (at <= this.at) return
    this.addTravel(this.pace.advanceTo(at))
    const last = this.segments.at(-1) as Segment
    this.endMs = findViewingMsInTravel(last, at)
    this.at = at
    this.grouper.resetAfterIdle(this.pace.idleMs)
  }

  private addForecast(): void {
    this.addTravel(this.pace.forecast())
  }

  /** Appends a segment for each stretch, except one that merely continues the last segment. */
  private addTravel(stretches: readonly Stretch[]): void {
    for (const { at, rate, isIdle = false } of stretches) {
      const last = this.segments.at(-1)
      if (last?.rate === rate && last.isIdle === isIdle) continue
      const startMs = last === undefined || last.rate === 0 ? this.endMs : findViewingMsInTravel(last, at)
      this.segments.push({ at, rate, isIdle, startMs, isHold: false })
    }
  }

  /**
   * Bounds the memory of a long run by replacing its old segments with one at their average rate, and
   * dropping their groups. Recent positions keep their viewing times.
   */
  private mergeOldSegments(): void {
    const { segments, groups } = this
    if (segments.length < 2 * MIN_RETAINED_SEGMENTS) return
    const count = segments.length - MIN_RETAINED_SEGMENTS
    const { at, startMs } = segments[count] as Segment
    segments.splice(0, count, { at: 0, rate: at / startMs, startMs: 0, isHold: false })
    const oldGroupCount = countLeadingMatches(groups, ({ viewingMs }) => viewingMs < startMs)
    groups.splice(0, oldGroupCount)
  }
}

/** Returns the next instant of simulated time, one µs later. */
const justAfter = (at: number): number => at + 1

/** Returns the viewing time at which a travel segment reaches the simulated time `at`, in µs. */
const findViewingMsInTravel = (segment: Segment, at: number): number =>
  segment.startMs + (at - segment.at) / segment.rate
