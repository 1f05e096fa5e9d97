// Lays out a schedule, event by event. Before a beat, simulated time stands still until the previous caption has been
// read (a wait). After it, time stands still to show it (a hold). In between, time passes as `Pace` says (travel).

import { group } from 'd3-array'
import { type Beat, isToldAt } from '#analysis/story/beat.ts'
import { type Cursor, compareCursors, cursorAt } from '#analysis/story/cursor.ts'
import { isCampaign } from '#analysis/story/elections.ts'
import type { Story, StorySource } from '#analysis/story/story.ts'
import { ELECTION_TOPICS, needsCaption } from '#analysis/story/topics.ts'
import { countLeadingMatches } from '#core/base/count-while.ts'
import { groupByEvent, type MessageRecord } from '#core/simulation/history/records.ts'
import { type Fact, isForcedTimeout } from '#core/simulation/model/facts.ts'
import type { Settings } from '#core/simulation/model/settings.ts'
import { chooseHoldMs, TRANSITION_MS } from './holds.ts'
import { Pace, type Stretch } from './pace.ts'
import { estimateReadingMs, MAX_READING_MS, STATUS_READING_MS } from './reading-time.ts'
import type { Telling, TimedBeat } from './telling.ts'

/** The number of segments that a long run keeps. Older ones are merged into one. */
const MIN_RETAINED_SEGMENTS = 30_000
/** If a request has this many new entries, commands are coming in faster than they commit at the usual pace. */
const BACKLOG_ENTRIES = 10
/** The shortest wait before a beat of the `detail` level, so that a rest just before it has a viewing time of its own. */
const MIN_DETAIL_WAIT_MS = 1

/**
 * A part of the schedule, which lasts until the next one starts. If simulated time stands still in it, its
 * `rate` is 0. Otherwise, its `eventCount` is `ALL_EVENTS`.
 */
export interface Segment extends Stretch, Cursor {
  /** The viewing time at which the segment starts. */
  readonly startMs: number
  /** Whether the segment animates an event that has just happened. False for travel, and for a wait before an event. */
  readonly isHold: boolean
}

/** Where and when the picture turns to a beat. */
type BeatStart = Pick<TimedBeat, 'start' | 'startMs'>

/** Turns a story into the segments and timed beats that a `PlaybackSchedule` reads. */
export class ScheduleBuilder {
  /** The beats that are told, in order. `addBeat` appends one, and may then change the `endMs` of the one before. */
  readonly beats: TimedBeat[] = []
  /** The segments in order. Outside `extend`, the last is travel that never ends, so every viewing time has one. */
  readonly segments: Segment[] = []
  /** The viewing time of each fact that belongs to the second or a later stage of its event, in the order of the events. */
  private readonly laterStages: { readonly event: number; readonly fact: Fact; readonly ms: number }[] = []
  /** How many of the `segments` are final. The others are a forecast, which each `extend` replaces. */
  private finalSegmentCount = 0
  /** The index of the first event that has not been timed. Each `extend` raises it to the story's `finalEventCount`. */
  private nextEvent = -Infinity
  /** The simulated time at which the final segments end, in µs. Only travel raises it. */
  private endAt = 0
  /** The viewing time at which they end. Travel, waits and holds raise it. */
  private endMs = 0
  /**
   * The start of the beat that is under way. Of four votes, the first sets it, and the last adds the caption and
   * clears it. It is `null` between beats, and is also cleared if the beat is left out.
   */
  private pendingStart: BeatStart | null = null
  /** The beats that came while a caption was being read, oldest first. Each stays until a later caption includes it. */
  private postponed: Beat[] = []
  /** Chooses the rate of travel. It is told of each message, crash of a leader and hold, in order. */
  private readonly pace: Pace
  private readonly telling: Telling
  private readonly story: Story

  constructor(settings: Settings, telling: Telling, story: Story) {
    const { outlined, rate } = telling
    this.telling = telling
    this.story = story
    const outlinedTimes = outlined && { from: outlined.after.at, to: outlined.until?.at ?? Infinity }
    this.pace = new Pace(settings, outlinedTimes, rate)
    this.addTravel(this.pace.forecast())
  }

  /** Times the events whose beats have become final since the last call. Extend the story first. */
  extend(source: StorySource): void {
    if (this.story.finalEventCount <= this.nextEvent) return
    this.segments.length = this.finalSegmentCount
    this.timeNewEvents(source)
    this.mergeOldSegments()
    this.finalSegmentCount = this.segments.length
    this.addTravel(this.pace.forecast())
  }

  /** Returns a builder that goes on from here by itself, with the same story. */
  copy(): ScheduleBuilder {
    const beats = [...this.beats]
    // Only the latest beat can still change.
    beats.push(...beats.splice(-1).map((beat) => ({ ...beat })))
    return Object.assign(Object.create(ScheduleBuilder.prototype), this, {
      beats,
      segments: [...this.segments],
      laterStages: [...this.laterStages],
      postponed: [...this.postponed],
      pace: this.pace.copy(),
    })
  }

  /** Returns the viewing time of an event's fact, unless it belongs to the first stage. */
  findLaterStageMs(event: number, fact: Fact): number | undefined {
    const countBefore = (end: number) => countLeadingMatches(this.laterStages, (other) => other.event < end)
    const ofEvent = this.laterStages.slice(countBefore(event), countBefore(event + 1))
    return ofEvent.findLast((other) => other.fact === fact)?.ms
  }

  private timeNewEvents(source: StorySource): void {
    const { finalEventCount } = this.story
    const changesByEvent = group(this.listNewChanges(), ({ position }) => position.eventCount - 1)
    for (const { event, at, facts, sent } of groupByEvent(source, this.nextEvent)) {
      if (event >= finalEventCount) break
      for (const { fact } of facts) this.adjustPaceToFact(fact, at)
      for (const [i, { beat, position }] of changesByEvent.get(event)?.entries() ?? [])
        this.timeChange(beat, position, i > 0)
      // A candidate keeps asking unreachable servers for their votes. That has no facts, and is not worth slowing down for.
      for (const message of sent)
        if (facts.length > 0 || !isUnreachable(message)) this.adjustPaceToMessage(message)
    }
    this.nextEvent = finalEventCount
  }

  /** Lists the changes of the beats that have not been timed yet, in order. */
  private listNewChanges(): { readonly beat: Beat; readonly position: Cursor }[] {
    const changes = new Map<Cursor, Beat>()
    let lastTold = this.beats.at(-1)?.position
    const isAfterLastTold = (position: Cursor) =>
      lastTold === undefined || compareCursors(position, lastTold) > 0
    for (const beat of this.story.listBeatsFrom(this.nextEvent)) {
      const isTold = isToldAt(this.telling.level, beat)
      // A summary comes after the beats that it stands in for, and takes over their changes.
      if (beat.isSummary && !isTold) continue
      for (const position of beat.changes)
        if (position === beat.position || isAfterLastTold(position)) changes.set(position, beat)
      if (isTold) lastTold = beat.position
    }
    return Array.from(changes, ([position, beat]) => ({ beat, position })).sort((a, b) =>
      compareCursors(a.position, b.position),
    )
  }

  private adjustPaceToFact(fact: Fact, at: number): void {
    if (fact.kind !== 'SettingsChanged' && fact.kind !== 'ServerCrashed') return
    this.travelTo(at)
    if (fact.kind === 'SettingsChanged') this.pace.changeSettings(fact.settings)
    else if (fact.wasLeader) this.pace.slowDownForElectionTimers()
  }

  private adjustPaceToMessage({ sentAt, significantTransitTime = 0, entries, gap }: MessageRecord): void {
    if (significantTransitTime <= 0) return
    this.travelTo(sentAt)
    const hasBacklog = entries && !gap && entries.last - entries.first + 1 >= BACKLOG_ENTRIES
    if (hasBacklog) this.pace.hurry()
    this.pace.addSignificantMessage(significantTransitTime)
  }

  /**
   * Adds the travel to one of a beat's changes, the wait before it, and the caption and hold after it.
   * @param isLaterStage Whether another change of the same event comes before it.
   */
  private timeChange(beat: Beat, position: Cursor, isLaterStage: boolean): void {
    const { level, outlined, rate } = this.telling
    const isOfLevel = isToldAt(level, beat)
    this.travelTo(position.at)
    if (rate !== undefined) {
      // A constant speed skips routine outcomes, such as the workload's commits, or its caption would change all the time.
      if (isOfLevel && needsCaption(beat)) this.tellOrPostpone(beat, position)
      return
    }

    const isTold = isOfLevel && !this.isLeftOutOfOutline(beat, position)
    if (isTold && beat.canWait) return this.tellOrPostpone(beat, position)

    // Playback switches to this schedule at the click, so up to there it has the usual waits, even for a beat left out.
    const isAtClick = isOfLevel && position.at === outlined?.after.at
    const isFirstOrLastChange = this.pendingStart === null || position === beat.position
    if ((isTold || isAtClick) && isFirstOrLastChange) this.waitForReader(beat, position)
    if (isLaterStage) this.recordLaterStage(beat, position)
    if (isTold) return this.tellWithHold(beat, position)

    // The beat is not told, so it gets no caption and no hold.
    if (isOfLevel) this.pendingStart = null
    if (beat.topic === 'request') this.showInCurrentHold(position)
    if (isCampaign(beat)) this.endCaptionAtCampaign(beat, position)
  }

  /**
   * Whether a change falls in the outlined part and is not told there. Of an election, that part tells only who wins, or
   * else the campaign that shows it to have failed, and a campaign that the user has started.
   */
  private isLeftOutOfOutline({ level, topic, stage, failedTerm, facts }: Beat, position: Cursor): boolean {
    const { outlined } = this.telling
    if (outlined === undefined) return false
    const { after, until = cursorAt(Infinity) } = outlined
    const isInOutlinedPart = compareCursors(after, position) < 0 && compareCursors(position, until) <= 0
    const isOutline = (level === 'outline' && !ELECTION_TOPICS.includes(topic)) || failedTerm !== undefined
    const endsRepair = stage === 'copy'
    // A reply is news unless it follows the caption of its commit, which an action may have cut short.
    const isNewsToClient = topic === 'reply' && this.beats.at(-1)?.topic !== 'commit'
    const isForced = facts.some(({ fact }) => isForcedTimeout(fact))
    return isInOutlinedPart && !(isOutline || endsRepair || isNewsToClient || isForced)
  }

  /** Stands still before a change, so that the current caption has been read by the time that the beat's own appears. */
  private waitForReader(beat: Beat, { at, eventCount }: Cursor): void {
    const latest = this.beats.at(-1)
    const unreadMs = (latest?.readMs ?? 0) - this.endMs - this.pace.estimateMsUntil(beat.position.at)
    const minWaitMs = this.telling.level === 'detail' && this.pendingStart === null ? MIN_DETAIL_WAIT_MS : 0
    const waitMs = Math.max(unreadMs, minWaitMs)
    const isInsideEvent = latest?.position.eventCount === eventCount
    const before = isInsideEvent ? latest.position : { at, eventCount: eventCount - 1 }
    if (waitMs > 0) this.standStill({ ...before, isHold: false }, waitMs)
  }

  private recordLaterStage({ facts }: Beat, { eventCount }: Cursor): void {
    for (const { event, fact } of facts)
      if (event === eventCount - 1) this.laterStages.push({ event, fact, ms: this.endMs })
  }

  /** Turns the picture to a beat at its first change, adds its caption at the last, and holds after each as needed. */
  private tellWithHold(beat: Beat, position: Cursor): void {
    this.pendingStart ??= { start: position, startMs: this.endMs }
    const holdMs = chooseHoldMs(beat, position, this.beats.at(-1))
    if (position === beat.position) this.addBeat(beat, this.pendingStart)
    if (holdMs === 0) return
    this.standStill({ ...position, isHold: true }, holdMs)
    this.pace.restartAfterHold()
  }

  /** Tells a beat without a hold, or postpones it if the previous caption is still being read. */
  private tellOrPostpone(beat: Beat, position: Cursor): void {
    if (position !== beat.position) return
    const isStillReading = this.endMs < (this.beats.at(-1)?.readMs ?? 0)
    if (isStillReading) return void this.postponed.push(beat)
    this.addBeat(beat, { start: position, startMs: this.endMs })
    // A segment begins here, so that rounding cannot put the caption's time just before its event.
    const last = this.segments.at(-1)
    if (last !== undefined && last.rate > 0)
      this.segments.push({ ...last, at: this.endAt, startMs: this.endMs })
    this.pace.restartAfterHold()
  }

  /** Shows a beat's caption from now on, in place of the previous one. */
  private addBeat(beat: Beat, { start, startMs }: BeatStart): void {
    const { endMs: viewingMs, beats, telling } = this
    const { merged, included } = mergePostponed(beat, this.postponed)
    const latest = beats.at(-1)
    if (latest !== undefined) latest.endMs = findCaptionEndMs(latest, { startMs, viewingMs })
    const readMs = viewingMs + (telling.rate === undefined ? estimateReadingMs(merged, beats) : 0)
    beats.push({ ...merged, start, startMs, telling, viewingMs, readMs, endMs: viewingMs + MAX_READING_MS })
    this.postponed = this.postponed.filter((other) => !included.includes(other))
    this.pendingStart = null
  }

  /** A command that is sent during a hold has none of its own. It shows for the rest of that one, after its transition. */
  private showInCurrentHold(position: Cursor): void {
    const last = this.segments.at(-1)
    if (last?.rate !== 0 || last.at !== position.at) return
    const startMs = last.startMs + (last.isHold ? TRANSITION_MS : 0)
    this.segments.push({ ...position, rate: 0, startMs, isHold: false })
  }

  /**
   * Ends the latest caption, once it has been read, at a campaign that is not told. A caption about an election would no
   * longer match the picture, so the campaign waits for that one.
   */
  private endCaptionAtCampaign(campaign: Beat, position: Cursor): void {
    const latest = this.beats.at(-1)
    if (latest === undefined) return
    if (ELECTION_TOPICS.includes(latest.topic)) this.waitForReader({ ...campaign, position }, position)
    latest.endMs = Math.min(latest.endMs, Math.max(latest.readMs, this.endMs))
  }

  private standStill(position: Cursor & Pick<Segment, 'isHold'>, ms: number): void {
    this.segments.push({ ...position, at: this.endAt, rate: 0, startMs: this.endMs })
    this.endMs += ms
  }

  /** Lets simulated time pass until `at` µs, unless the schedule has already reached that time. */
  private travelTo(at: number): void {
    if (at <= this.endAt) return
    this.addTravel(this.pace.advanceTo(at))
    const last = this.segments.at(-1) as Segment
    this.endMs = findViewingMsInTravel(last, at)
    this.endAt = at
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
    const { segments, beats, laterStages } = this
    if (segments.length < 2 * MIN_RETAINED_SEGMENTS) return
    const oldSegmentCount = segments.length - MIN_RETAINED_SEGMENTS
    const { at, startMs } = segments[oldSegmentCount] as Segment
    const oldBeatCount = countLeadingMatches(beats, ({ viewingMs }) => viewingMs < startMs)
    segments.splice(0, oldSegmentCount, { ...cursorAt(0), rate: at / startMs, startMs: 0, isHold: false })
    beats.splice(0, oldBeatCount)
    laterStages.splice(
      0,
      countLeadingMatches(laterStages, ({ ms }) => ms < startMs),
    )
  }
}

const isUnreachable = ({ lossReason }: MessageRecord): boolean =>
  lossReason === 'ServerDown' || lossReason === 'Cut'

/**
 * Returns a beat whose caption includes some postponed beats, and which those are. A commit counts the commits before
 * it. Another beat, such as a crash, mentions them in a recap, unless it is a stage, whose caption has no room for one.
 */
function mergePostponed(beat: Beat, postponed: readonly Beat[]): { merged: Beat; included: Beat[] } {
  const similar = postponed.filter(({ topic, reason }) => topic === beat.topic && reason === beat.reason)
  if (similar.length > 0) {
    const facts = [...similar, beat].flatMap((each) => each.facts)
    return { merged: { ...beat, facts, isSummary: true }, included: similar }
  }
  const commits = beat.stage === undefined ? postponed.filter(({ topic }) => topic === 'commit') : []
  const recap = commits.flatMap(({ facts }) => facts).filter(({ fact }) => fact.kind === 'Committed')
  return { merged: recap.length === 0 ? beat : { ...beat, recap, level: 'outline' }, included: commits }
}

/** Returns when a caption ends. It stays up to the next one, unless the cluster's status can be read in between. */
export const findCaptionEndMs = (
  { endMs }: Pick<TimedBeat, 'endMs'>,
  next: Pick<TimedBeat, 'startMs' | 'viewingMs'>,
): number => (next.startMs < endMs + STATUS_READING_MS ? next.viewingMs : endMs)

/** Returns the viewing time at which a travel segment reaches the simulated time `at`, in µs. */
export const findViewingMsInTravel = (segment: Segment, at: number): number =>
  segment.startMs + (at - segment.at) / segment.rate
