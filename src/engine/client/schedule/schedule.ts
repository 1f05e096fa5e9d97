// The timetable of playback. A vote or a crash takes no simulated time, but the viewer needs time to see it. The
// schedule therefore maps viewing time to positions in a run. It is a list of segments. For example:
//
// - Travel: simulated time passes, quickly while the cluster is idle and slowly while messages matter.
// - Hold: S1 times out, and simulated time stands still to show that. Its beat gets a caption.
// - Travel: its RequestVotes cross the network.
// - Wait: the first vote is next, but simulated time stands still until the previous caption has been read.
// - Travel: the servers vote, one after another.
// - Hold: the last of them has voted, and one caption names them all.

import { group } from 'd3-array'
import { dequal } from 'dequal'
import { type Beat, isToldAt, type Level, type StoryOptions } from '#analysis/story/beat.ts'
import { ALL_EVENTS, type Cursor, compareCursors, cursorAt } from '#analysis/story/cursor.ts'
import { isCampaign } from '#analysis/story/elections.ts'
import { Story, type StorySource } from '#analysis/story/story.ts'
import { ELECTION_TOPICS, getTraits, isFaultTopic, needsCaption } from '#analysis/story/topics.ts'
import { countLeadingMatches } from '#core/base/count-while.ts'
import { INNER_STAGES, type Stage } from '#core/scenario/stages.ts'
import { groupByEvent, type MessageRecord } from '#core/simulation/history/records.ts'
import type { Fact } from '#core/simulation/model/facts.ts'
import type { Settings } from '#core/simulation/model/settings.ts'
import { Pace, type Stretch } from './pace.ts'
import { estimateReadingMs, MAX_READING_MS } from './reading-time.ts'

/** The viewing time in which an event's change to the picture is animated, at the start of its hold. */
export const TRANSITION_MS = 600
/** The viewing time for which simulated time stands still when a caption appears. */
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

/** If a request has this many new entries, commands are coming in faster than they commit at the usual pace. */
const BACKLOG_ENTRIES = 10

/** The shortest wait before a beat of the `detail` level, so that a rest just before it has a viewing time of its own. */
const MIN_DETAIL_WAIT_MS = 1
/** A caption gives way to the cluster's status only if that can stay this long. */
export const STATUS_READING_MS = 4000

/** Which of a run's beats playback shows, and how finely the run is divided into them. */
export interface Telling extends StoryOptions {
  readonly level: Level
  /** The part of the run in which only the outline is told, because a click is waiting. It has no end until that is over. */
  readonly outlined?: { readonly after: Cursor; readonly until?: Cursor }
  /** Set at a constant speed, in simulated µs per ms. Nothing then waits, and a caption only follows what happens. */
  readonly rate?: number
}

/** The telling of Auto speed. */
export const AUTO_TELLING: Telling = { level: 'main', unit: 'stage', selected: null }
/** The telling of a lesson's step without a stage, and of moving by single events. */
export const WHOLE_EVENTS: Telling = { ...AUTO_TELLING, unit: 'event' }

/** Returns the telling of stepping and replays, which follow the `selected` server wherever there is a choice. */
export const getSteppingTelling = (selected: number | null): Telling => ({
  level: 'detail',
  unit: 'stage',
  selected,
})

/** Returns the telling of a constant speed, which is given as a fraction of real time. */
export const getConstantTelling = (fraction: number): Telling => ({
  ...WHOLE_EVENTS,
  level: 'outline',
  rate: 1000 * fraction,
})

/** A viewing time in milliseconds, and the schedule in which it counts. */
export interface ViewingTime {
  readonly schedule: PlaybackSchedule
  readonly viewingMs: number
}

/** A beat with its times, in milliseconds of viewing time. */
export interface TimedBeat extends Beat {
  /** The telling that it comes from. */
  readonly telling: Telling
  /** Where and when the picture turns to it: at its first change after the previous caption appeared. */
  readonly start: Cursor
  readonly startMs: number
  /** When its caption appears. */
  readonly viewingMs: number
  /** When its caption has been read. */
  readonly readMs: number
  /** When its caption gives way to the next, or to the cluster's status. */
  endMs: number
}

/**
 * A part of the schedule, which lasts until the next one starts. If simulated time stands still in it, its
 * `rate` is 0. Otherwise, its `eventCount` is `ALL_EVENTS`.
 */
interface Segment extends Stretch, Cursor {
  /** The viewing time at which the segment starts. */
  readonly startMs: number
  /** Whether the segment animates an event that has just happened. False for travel, and for a wait before an event. */
  readonly isHold: boolean
}

/**
 * Times the beats of one level of a story, and converts between viewing time, in milliseconds, and positions in the
 * run. Call `extend` as the run's records come in. Beyond the final beats, it assumes that nothing more happens.
 */
export class PlaybackSchedule {
  readonly telling: Telling
  readonly story: Story
  /** The beats that are told, in order. Some lie ahead of the displayed position. */
  readonly beats: TimedBeat[] = []
  /** The first `settledCount` segments are final. The others are a forecast, which `extend` replaces. */
  private readonly segments: Segment[] = []
  private settledCount = 0
  private readonly pace: Pace
  /** The viewing time of each fact that belongs to the second or a later stage of its event. */
  private readonly delayedFacts = new WeakMap<Fact, number>()
  /** The index of the first event whose records have not been read. */
  private nextEvent = -Infinity
  /** Where the settled segments end, in simulated µs and in viewing time. */
  private at = 0
  private endMs = 0
  /** Where and when the picture turned to the beat whose caption comes next, if it has. */
  private upcoming: Pick<TimedBeat, 'start' | 'startMs'> | null = null
  /** The beats that have been passed without a caption, because they can wait for a later one. */
  private postponed: Beat[] = []

  /** @param story Can be shared by the schedules whose tellings differ only in their level. */
  constructor(settings: Settings, telling = AUTO_TELLING, story = new Story(settings, telling)) {
    this.telling = telling
    this.story = story
    const { after, until } = telling.outlined ?? {}
    this.pace = new Pace(settings, { from: after?.at ?? Infinity, to: until?.at ?? Infinity }, telling.rate)
    this.addForecast()
  }

  /** Returns how many of the `beats` have had their caption at a position. */
  countBeatsUpTo(position: Cursor): number {
    return countLeadingMatches(this.beats, (beat) => compareCursors(beat.position, position) <= 0)
  }

  /** Returns the latest beat that has had its caption at a position, or `null`. */
  findBeat(position: Cursor): TimedBeat | null {
    return this.beats[this.countBeatsUpTo(position) - 1] ?? null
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
  positionAt(viewingMs: number): Cursor & { readonly transition: number } {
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

  /**
   * Returns the first viewing time that shows a position. If the schedule does not stop there, it is the time at which
   * playback passes it.
   * @param transition How far the transition into the position has run by then, from 0 to 1.
   */
  viewingTimeOf(position: Cursor, transition = 1): number {
    const ms = this.findArrivalMs(position)
    const reached = this.positionAt(ms)
    const isAnimated =
      reached.eventCount === position.eventCount && reached.stage === position.stage && reached.transition < 1
    return isAnimated ? ms + transition * TRANSITION_MS : ms
  }

  /**
   * Returns the viewing time at which this schedule shows the same as another schedule of the run.
   * @param position What the other one shows, if that is known more exactly than its viewing time says.
   */
  convert({ schedule, viewingMs }: ViewingTime, position?: Cursor): number {
    if (schedule === this) return viewingMs
    const shown = schedule.positionAt(viewingMs)
    // All of a hold has one position. Keep the time within it, if the two schedules agree that far.
    if (dequal(this.positionAt(viewingMs), shown)) return viewingMs
    return this.viewingTimeOf(position ?? shown, shown.transition)
  }

  /** Returns the viewing time at which playback leaves a position at which an event has ended. */
  viewingTimeOfLeaving({ at, eventCount }: Cursor): number {
    return this.viewingTimeOfEvent({ event: eventCount, at })
  }

  /** Times a beat of another schedule as if this one had told it, `offsetMs` later than that one did. */
  adopt(beat: TimedBeat, offsetMs: number): TimedBeat {
    const viewingMs = beat.viewingMs + offsetMs
    const next = this.beats[this.countBeatsUpTo(beat.position)]
    const adopted = {
      ...beat,
      startMs: beat.startMs + offsetMs,
      viewingMs,
      readMs: beat.readMs + offsetMs,
      endMs: viewingMs + MAX_READING_MS,
    }
    if (next !== undefined) endCaptionBefore(adopted, next)
    return adopted
  }

  /** Returns the viewing time at which playback has passed all that comes before a position. */
  private findArrivalMs(position: Cursor): number {
    const { segments } = this
    const { at, eventCount } = position
    const startedCount = countLeadingMatches(segments, (segment) =>
      eventCount === ALL_EVENTS ? segment.at <= at : compareCursors(segment, position) < 0,
    )
    const current = segments[startedCount - 1]
    if (current === undefined) return 0
    const next = segments[startedCount]
    return next !== undefined && next.at <= at ? next.startMs : findViewingMsInTravel(current, at)
  }

  /** Extends the story and the schedule with the records that have come in since the last call. */
  extend(source: StorySource): void {
    const { story } = this
    story.extend(source)
    if (story.finalEventCount <= this.nextEvent) return
    this.segments.length = this.settledCount
    const changes = group(this.listChanges(), ({ position }) => position.eventCount - 1)
    for (const { event, at, facts, sent } of groupByEvent(source, this.nextEvent)) {
      if (event >= story.finalEventCount) break
      for (const { fact } of facts) this.readFact(fact, at)
      for (const [i, { beat, position }] of changes.get(event)?.entries() ?? [])
        this.readChange(beat, position, i > 0)
      // A candidate keeps asking unreachable servers for their votes, which has no facts and is not worth the wait.
      for (const message of sent) if (facts.length > 0 || !isUnreachable(message)) this.readMessage(message)
    }
    this.nextEvent = story.finalEventCount
    this.mergeOldSegments()
    this.settledCount = this.segments.length
    this.addForecast()
  }

  /** Lists the changes of the beats that have not been timed yet, in order. */
  private listChanges(): { readonly beat: Beat; readonly position: Cursor }[] {
    const changes = new Map<Cursor, Beat>()
    let previous = this.beats.at(-1)?.position ?? cursorAt(-1)
    for (const beat of this.story.listBeatsFrom(this.nextEvent)) {
      const isTold = isToldAt(this.telling.level, beat)
      // A summary comes after the beats that it stands in for, and takes over their changes.
      if (beat.isSummary && !isTold) continue
      for (const position of beat.changes)
        if (position === beat.position || compareCursors(position, previous) > 0) changes.set(position, beat)
      if (isTold) previous = beat.position
    }
    return Array.from(changes, ([position, beat]) => ({ beat, position })).sort((a, b) =>
      compareCursors(a.position, b.position),
    )
  }

  private readFact(fact: Fact, at: number): void {
    if (fact.kind !== 'SettingsChanged' && fact.kind !== 'ServerCrashed') return
    this.travelTo(at)
    if (fact.kind === 'SettingsChanged') this.pace.changeSettings(fact.settings)
    else if (fact.wasLeader) this.pace.slowDownForElectionTimers()
  }

  private readMessage({ sentAt, significantTransitTime = 0, entries, gap }: MessageRecord): void {
    if (significantTransitTime <= 0) return
    this.travelTo(sentAt)
    if (entries && !gap && entries.last - entries.first + 1 >= BACKLOG_ENTRIES) this.pace.hurry()
    this.pace.addSignificantMessage(significantTransitTime)
  }

  /** Adds the wait before one of a beat's changes, and the hold after it. */
  private readChange(beat: Beat, position: Cursor, isLaterStage: boolean): void {
    this.travelTo(position.at)
    const { level, outlined, rate } = this.telling
    const isOfLevel = isToldAt(level, beat)
    // Routine outcomes, such as the workload's commits, would keep the caption from standing still.
    if (rate !== undefined)
      return isOfLevel && needsCaption(beat) ? this.addBeatIfRead(beat, position) : undefined
    const isTold = isOfLevel && !this.isLeftOut(beat, position)
    if (isTold && beat.canWait) return this.addBeatIfRead(beat, position)
    // Up to the click, nothing may differ from the usual schedule, not even a wait for a beat that is then left out.
    const waits = isTold || (isOfLevel && position.at === outlined?.after.at)
    if (waits && (this.upcoming === null || position === beat.position)) this.waitForReader(beat, position)
    if (isOfLevel && !isTold) this.upcoming = null
    for (const { event, fact } of isLaterStage ? beat.facts : [])
      if (event === position.eventCount - 1) this.delayedFacts.set(fact, this.endMs)
    if (!isTold) return this.passOver(beat, position)
    this.upcoming ??= { start: position, startMs: this.endMs }
    const holdMs = chooseHoldMs(beat, position, this.beats.at(-1))
    if (position === beat.position) this.addBeat({ ...this.takePostponed(beat), ...this.upcoming })
    if (holdMs === 0) return
    this.standStill({ ...position, isHold: true }, holdMs)
    this.pace.restartAfterHold()
  }

  /** Tells a beat that can wait, without a hold, or postpones it if the previous caption is still being read. */
  private addBeatIfRead(beat: Beat, position: Cursor): void {
    if (position !== beat.position) return
    if (this.endMs < (this.beats.at(-1)?.readMs ?? 0)) return void this.postponed.push(beat)
    this.addBeat({ ...this.takePostponed(beat), start: position, startMs: this.endMs })
    // A segment begins here, so that rounding cannot put the caption's time just before its event.
    const last = this.segments.at(-1)
    if (last !== undefined && last.rate > 0) this.segments.push({ ...last, at: this.at, startMs: this.endMs })
    this.pace.restartAfterHold()
  }

  /** Returns a beat with the postponed ones that its caption sums up, or else adds. Another stage has no room for them. */
  private takePostponed(beat: Beat): Beat {
    const take = (isTaken: (other: Beat) => boolean) => {
      const facts = this.postponed.filter(isTaken).flatMap((other) => other.facts)
      this.postponed = this.postponed.filter((other) => !isTaken(other))
      return facts
    }
    const similar = take(({ topic, reason }) => topic === beat.topic && reason === beat.reason)
    if (similar.length > 0) return { ...beat, facts: [...similar, ...beat.facts], isSummary: true }
    const commits = take(({ topic }) => topic === 'commit' && beat.stage === undefined)
    const recap = commits.filter(({ fact }) => fact.kind === 'Committed')
    return recap.length === 0 ? beat : { ...beat, recap, level: 'outline' }
  }

  /**
   * Whether a change falls in the outlined part and is not told there. Of an election, that part tells only who wins, or
   * else the campaign that shows it to have failed.
   */
  private isLeftOut({ level, topic, stage, failedTerm }: Beat, position: Cursor): boolean {
    if ((level === 'outline' && !ELECTION_TOPICS.includes(topic)) || failedTerm !== undefined) return false
    // The copying is how the repair that the story follows ends.
    if (stage === 'copy') return false
    // A reply is news unless it follows the caption of its commit, which an action may have cut short.
    if (topic === 'reply' && this.beats.at(-1)?.topic !== 'commit') return false
    const { after, until = cursorAt(Infinity) } = this.telling.outlined ?? {}
    return after !== undefined && compareCursors(after, position) < 0 && compareCursors(position, until) <= 0
  }

  /** An untold campaign makes the caption about an election obsolete, so it waits until that has been read. */
  private passOver(beat: Beat, position: Cursor): void {
    if (beat.topic === 'request') this.shareHold(position)
    const latest = this.beats.at(-1)
    if (latest === undefined || !isCampaign(beat)) return
    if (ELECTION_TOPICS.includes(latest.topic)) this.waitForReader({ ...beat, position }, position)
    latest.endMs = Math.min(latest.endMs, Math.max(latest.readMs, this.endMs))
  }

  /** A command that is sent during a hold has none of its own. It shows for the rest of that one, after its transition. */
  private shareHold(position: Cursor): void {
    const { rate, at, startMs = 0, isHold } = this.segments.at(-1) ?? {}
    if (rate === 0 && at === position.at)
      this.segments.push({
        ...position,
        rate,
        startMs: startMs + (isHold ? TRANSITION_MS : 0),
        isHold: false,
      })
  }

  private addBeat(beat: Beat & Pick<TimedBeat, 'start' | 'startMs'>): void {
    const { endMs: viewingMs, beats, telling } = this
    const latest = beats.at(-1)
    if (latest !== undefined) endCaptionBefore(latest, { startMs: beat.startMs, viewingMs })
    const readMs = viewingMs + (telling.rate === undefined ? estimateReadingMs(beat, beats) : 0)
    beats.push({ ...beat, telling, viewingMs, readMs, endMs: viewingMs + MAX_READING_MS })
    this.upcoming = null
  }

  /** Stands still before a change, so that the current caption has been read by the time that the beat's own appears. */
  private waitForReader(beat: Beat, { at, eventCount }: Cursor): void {
    const latest = this.beats.at(-1)
    const unreadMs = (latest?.readMs ?? 0) - this.endMs - this.pace.estimateMsUntil(beat.position.at)
    const minWaitMs = this.telling.level === 'detail' && this.upcoming === null ? MIN_DETAIL_WAIT_MS : 0
    const waitMs = Math.max(unreadMs, minWaitMs)
    const isInsideEvent = latest?.position.eventCount === eventCount
    const before = isInsideEvent ? latest.position : { at, eventCount: eventCount - 1 }
    if (waitMs > 0) this.standStill({ ...before, isHold: false }, waitMs)
  }

  private standStill(position: Cursor & Pick<Segment, 'isHold'>, ms: number): void {
    this.segments.push({ ...position, at: this.at, rate: 0, startMs: this.endMs })
    this.endMs += ms
  }

  /** Lets simulated time pass until `at` µs, unless the schedule has already reached that time. */
  private travelTo(at: number): void {
    if (at <= this.at) return
    this.addTravel(this.pace.advanceTo(at))
    const last = this.segments.at(-1) as Segment
    this.endMs = findViewingMsInTravel(last, at)
    this.at = at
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
      this.segments.push({ ...cursorAt(at), rate, isIdle, startMs, isHold: false })
    }
  }

  /**
   * Bounds the memory of a long run by replacing its old segments with one at their average rate, and
   * dropping their beats. Recent positions keep their viewing times.
   */
  private mergeOldSegments(): void {
    const { segments, beats } = this
    if (segments.length < 2 * MIN_RETAINED_SEGMENTS) return
    const count = segments.length - MIN_RETAINED_SEGMENTS
    const { at, startMs } = segments[count] as Segment
    segments.splice(0, count, { ...cursorAt(0), rate: at / startMs, startMs: 0, isHold: false })
    beats.splice(
      0,
      countLeadingMatches(beats, ({ viewingMs }) => viewingMs < startMs),
    )
  }
}

const isUnreachable = ({ lossReason }: MessageRecord): boolean =>
  lossReason === 'ServerDown' || lossReason === 'Cut'

/** Keeps a caption up to the next one, unless the cluster's status can be read in between. */
function endCaptionBefore(beat: TimedBeat, next: Pick<TimedBeat, 'startMs' | 'viewingMs'>): void {
  if (next.startMs < beat.endMs + STATUS_READING_MS) beat.endMs = next.viewingMs
}

/** Returns how long to hold just after one of a beat's changes, or 0 for no hold. */
function chooseHoldMs(beat: Beat, position: Cursor, previous: Beat | undefined): number {
  const { showsEveryTransition, isBrief } = getTraits(beat.topic)
  if (position !== beat.position) return showsEveryTransition ? TRANSITION_MS : 0
  if (position.stage !== undefined) return HOLD_MS
  // The request stays in the picture only while time stands still, so hold for most of the caption.
  if (ANSWERING_STAGES.includes(beat.stage)) return estimateReadingMs(beat, []) - HOLD_MS
  // A fault that comes during another beat's hold does not restart all of it.
  const isFurtherFault = isFaultTopic(beat.topic) && previous?.position.at === position.at
  return isBrief || isFurtherFault ? TRANSITION_MS : HOLD_MS
}

/** Returns the viewing time at which a travel segment reaches the simulated time `at`, in µs. */
const findViewingMsInTravel = (segment: Segment, at: number): number =>
  segment.startMs + (at - segment.at) / segment.rate
