// The timetable of playback. A vote or a crash takes no simulated time, but the viewer needs time to see it. The
// schedule therefore maps viewing time to positions in a run. It is a list of segments. For example:
//
// - Travel: simulated time passes, quickly while the cluster is idle and slowly while messages matter.
// - Hold: S1 times out, and simulated time stands still to show that. Its beat gets a caption.
// - Travel: its RequestVotes cross the network.
// - Wait: the first vote is next, but simulated time stands still until the previous caption has been read.
// - Travel: the servers vote, one after another.
// - Hold: the last of them has voted, and one caption names them all.

import { dequal } from 'dequal'
import { ALL_EVENTS, type Cursor, compareCursors } from '#analysis/story/cursor.ts'
import { Story, type StorySource } from '#analysis/story/story.ts'
import { countLeadingMatches } from '#core/base/count-while.ts'
import { INNER_STAGES } from '#core/scenario/stages.ts'
import type { Fact } from '#core/simulation/model/facts.ts'
import type { Settings } from '#core/simulation/model/settings.ts'
import { TRANSITION_MS } from './holds.ts'
import { MAX_READING_MS } from './reading-time.ts'
import { findCaptionEndMs, findViewingMsInTravel, ScheduleBuilder, type Segment } from './schedule-builder.ts'
import { AUTO_TELLING, type Telling, type TimedBeat } from './telling.ts'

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

/** A viewing time in milliseconds, and the schedule in which it counts. */
export interface ViewingTime {
  readonly schedule: PlaybackSchedule
  readonly viewingMs: number
}

/** An event's index, and its time in µs. */
interface TimedEvent {
  readonly event: number
  readonly at: number
}

/**
 * Times the beats of one level of a story, and converts between viewing time, in milliseconds, and positions in the
 * run. Call `extend` as the run's records come in. Beyond the final beats, it assumes that nothing more happens.
 */
export class PlaybackSchedule {
  readonly telling: Telling
  readonly story: Story
  /** The beats that are told, in order. Some lie ahead of the displayed position. */
  readonly beats: readonly TimedBeat[]
  /** The travel, waits and holds, in order. The last segment never ends. */
  private readonly segments: readonly Segment[]
  /** Owns both lists, and changes them in place during `extend`. */
  private readonly builder: ScheduleBuilder

  /** @param story Can be shared by the schedules whose tellings differ only in their level. */
  constructor(settings: Settings, telling = AUTO_TELLING, story = new Story(settings, telling)) {
    this.telling = telling
    this.story = story
    this.builder = new ScheduleBuilder(settings, telling, story)
    this.beats = this.builder.beats
    this.segments = this.builder.segments
  }

  /** Extends the story and the schedule with the records that have come in since the last call. */
  extend(source: StorySource): void {
    this.story.extend(source)
    this.builder.extend(source)
  }

  /** Returns a schedule that can be extended without changing this one. The two share their story. */
  copy(): PlaybackSchedule {
    const builder = this.builder.copy()
    const { beats, segments } = builder
    return Object.assign(Object.create(PlaybackSchedule.prototype), this, { builder, beats, segments })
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
  viewingTimeOfEvent({ event, at, fact }: TimedEvent & { readonly fact?: Fact }): number {
    const [earliestStage] = INNER_STAGES
    const laterStageMs = fact && this.builder.findLaterStageMs(event, fact)
    return laterStageMs ?? this.findArrivalMs({ at, eventCount: event + 1, stage: earliestStage })
  }

  /** Like `viewingTimeOfEvent`, but for the last stage of an event that has several. */
  viewingTimeOfLastStage({ event, at }: TimedEvent): number {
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
    // A position does not say how much of its hold has passed. So keep the viewing time, if both schedules show the same then.
    if (dequal(this.positionAt(viewingMs), shown)) return viewingMs
    return this.viewingTimeOf(position ?? shown, shown.transition)
  }

  /** Returns the viewing time at which playback leaves a position at which an event has ended. */
  viewingTimeOfLeaving({ at, eventCount }: Cursor): number {
    return this.viewingTimeOfEvent({ event: eventCount, at })
  }

  /** Returns a copy of another schedule's beat, timed as if this one had told it `offsetMs` later. */
  retimeBeat(beat: TimedBeat, offsetMs: number): TimedBeat {
    const viewingMs = beat.viewingMs + offsetMs
    const next = this.beats[this.countBeatsUpTo(beat.position)]
    const retimed = {
      ...beat,
      startMs: beat.startMs + offsetMs,
      viewingMs,
      readMs: beat.readMs + offsetMs,
      endMs: viewingMs + MAX_READING_MS,
    }
    return next === undefined ? retimed : { ...retimed, endMs: findCaptionEndMs(retimed, next) }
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
}
