// A moment is all that is on screen. Most of this file decides which beat it is about. A beat, such as four votes, has
// three places in a run:
//
//   start: the picture turns to it → position: its caption appears → rest: stepping stops
//   (the first vote)                 (the last vote)                 (there, or once its messages are under way)

import type { Beat } from '#analysis/story/beat.ts'
import { type Cursor, compareCursors, cursorAt } from '#analysis/story/cursor.ts'
import type { Repair } from '#analysis/story/repair-tracker.ts'
import { countLeadingMatches } from '#core/base/count-while.ts'
import type { Stage } from '#core/scenario/stages.ts'
import type { InFlightMessage } from '#core/simulation/cluster/network.ts'
import type { FactRecord, MessageRecord } from '#core/simulation/history/records.ts'
import type { Frame } from '../../protocol/protocol.ts'
import { TRANSITION_MS } from '../schedule/holds.ts'
import { MAX_READING_MS } from '../schedule/reading-time.ts'
import type { PlaybackSchedule } from '../schedule/schedule.ts'
import type { TimedBeat } from '../schedule/telling.ts'
import { getFrameAfterStage } from './partial-frame.ts'
import type { RunRecordsCache, ShownRecords } from './record-cache.ts'

/** What playback shows at a rest. */
export type RestKind =
  /** A beat, such as a round of votes. */
  | 'beat'
  /** A problem that will not go away by itself, such as the lack of a majority. */
  | 'stuck'
  /** One round of heartbeats, when nothing else will happen. */
  | 'heartbeats'

/**
 * One position of playback, with everything that a picture or a caption may depend on. In one telling, playing,
 * scrubbing and exporting to the same position give equal moments, so they give the same picture.
 */
export interface PlaybackMoment extends ShownRecords {
  /** The cluster's state. If only part of an event has been shown, the event's later changes are undone. */
  readonly frame: Frame
  /** The same state after all of the last event. */
  readonly wholeFrame: Frame
  /** The place in the run that is shown. Its time is `now`. */
  readonly position: Cursor
  /** Set if ‹ or › has stopped here. */
  readonly rest: RestKind | null
  /** The simulated time in µs. It may be fractional, and stands still while playback shows an event. */
  readonly now: number
  /**
   * How far the animation of `frame.lastEvent` has run, from 0 to 1. Pictures use it to blend the states
   * before and after that event. It stays at 1 until the next animation begins.
   */
  readonly transition: number
  /** Returns how long ago playback reached an earlier event, in milliseconds of viewing time. */
  ageOf(record: { readonly event: number; readonly at: number }): number
  /** The viewing time in `schedule`, in milliseconds. */
  readonly viewingMs: number
  /** The schedule of the current telling. It includes beats that have not been shown yet. */
  readonly schedule: PlaybackSchedule
  /** The beat whose caption came last. After a switch of telling, it can be one that `schedule` does not tell. */
  readonly beat: TimedBeat | null
  /**
   * What has become of that caption.
   * - `new`: it is on screen.
   * - `past`: its time is over, so the cluster's status is shown.
   * - `stuck`: stepping has stopped after it, to say why the cluster is stuck.
   * - `event`: a jump has landed right on an event, which is described by itself.
   */
  readonly phase: 'new' | 'past' | 'stuck' | 'event'
  /** The last two beats to which the picture has turned, latest first. It turns to one shortly before its caption. */
  readonly beatsInView: readonly TimedBeat[]
  /** The `beatsInView` that are stages, latest first. */
  readonly stages: readonly ShownStage[]
  /** The message that has just arrived, while the stages of a repair or an election show what it causes. */
  readonly request: InFlightMessage | null
  /** Returns the repair that a fact or a request is part of, if any. Its mutable fields may describe the future. */
  findRepairOf(record: FactRecord | MessageRecord): Readonly<Repair> | undefined
}

/** A stage that playback has reached. Times are in milliseconds of viewing time. */
export interface ShownStage extends Pick<Beat, 'event'> {
  readonly kind: Stage
  /** The stage's facts that have happened so far. The first one determines its kind. */
  readonly facts: readonly FactRecord[]
  /** How long ago the stage began. */
  readonly ageMs: number
  /** The age at which its caption ends. */
  readonly lifetimeMs: number
}

/** Whether a stage's caption is still on screen. */
export const isStageCurrent = ({ ageMs, lifetimeMs }: ShownStage): boolean => ageMs < lifetimeMs

interface PlaybackMomentSource extends Pick<PlaybackMoment, 'frame' | 'now'> {
  readonly viewingMs: number
  readonly records: RunRecordsCache
  readonly schedule: PlaybackSchedule
  /** The rest that stepping is at or heads for. A replay has the same schedule, but no rests. */
  readonly stepping?: RestKind | null
  /** Whether it is at that rest. */
  readonly isAtRest?: boolean
  /** The moment that playback has moved on from, if it has not jumped. */
  readonly previous?: PlaybackMoment | undefined
  /** The last beat to tell, if that is not simply the latest. */
  readonly lastBeat?: TimedBeat | undefined
}

/** Builds the moment of a frame that is shown at a viewing time of `schedule`. */
export function createPlaybackMoment(source: PlaybackMomentSource): PlaybackMoment {
  const { frame, now, viewingMs, records, schedule, stepping = null, isAtRest = false } = source
  const { eventCount } = frame
  const scheduled = schedule.positionAt(viewingMs)
  // If the schedule is not stopped at this frame's last event, that event is shown as complete.
  const { stage, transition } =
    scheduled.eventCount === eventCount ? scheduled : { stage: undefined, transition: 1 }
  const position = { at: now, eventCount, stage }
  const beatsInView = listBeatsInView(source, position)
  const beat = beatsInView.find((other) => includesChange(position, other.position)) ?? null
  return {
    frame: getFrameAfterStage(frame, stage),
    wholeFrame: frame,
    position,
    rest: isAtRest ? stepping : null,
    now,
    transition,
    viewingMs,
    schedule,
    beat,
    phase: isAtSingleEvent(source, position, beatsInView[0]) ? 'event' : findPhase(source, beat),
    beatsInView,
    stages: listShownStages(source, beatsInView),
    request: findHandledRequest(source, beatsInView[0]),
    findRepairOf: (record) => schedule.story.findRepairOf(record),
    ...records.getRecordsUpTo(eventCount, stage),
    ageOf: (record) => Math.max(0, viewingMs - schedule.viewingTimeOfEvent(record)),
  }
}

/** Whether a change has happened by a cursor. Times are ignored, since a run's last frame is also shown after its end. */
const includesChange = (cursor: Cursor, change: Cursor): boolean =>
  compareCursors({ ...change, at: cursor.at }, cursor) <= 0

const BEATS_IN_VIEW = 2

/**
 * Returns `PlaybackMoment.beatsInView`. If the user steps to a vote and presses Play, the vote's caption stays, although
 * Auto speed may have no such beat. So the beats already told come from the previous moment, and only later ones from
 * the schedule.
 */
function listBeatsInView(
  { schedule, previous, lastBeat }: PlaybackMomentSource,
  position: Cursor,
): readonly TimedBeat[] {
  const { beats } = schedule
  const begunCount = countLeadingMatches(beats, ({ start }) =>
    includesChange(lastBeat?.position ?? position, start),
  )
  const latest = beats.slice(Math.max(0, begunCount - BEATS_IN_VIEW), begunCount).reverse()
  if (previous === undefined) return latest
  const wasTold = (beat: Beat) => includesChange(previous.position, beat.position)
  const offsetMs = schedule.convert(previous, previous.position) - previous.viewingMs
  const kept = previous.beatsInView
    .filter(wasTold)
    .map((beat) => (previous.schedule === schedule ? beat : schedule.retimeBeat(beat, offsetMs)))
  return [...latest.filter((beat) => !wasTold(beat)), ...kept].slice(0, BEATS_IN_VIEW)
}

/** Returns `PlaybackMoment.phase`. A caption that has given way does not come back as playback moves on. */
function findPhase(
  { viewingMs, stepping = null, isAtRest, previous, lastBeat }: PlaybackMomentSource,
  beat: TimedBeat | null,
): PlaybackMoment['phase'] {
  if (beat === null || stepping === 'heartbeats') return 'past'
  if (stepping === 'stuck' && isAtRest) return 'stuck'
  if (lastBeat !== undefined) return 'new'
  // While stepping, the user sets the pace, so a caption's time does not run out.
  if (stepping === null && viewingMs >= beat.endMs) return 'past'
  const wasAlreadyTold = previous !== undefined && includesChange(previous.position, beat.position)
  if (!wasAlreadyTold) return 'new'
  if (previous.phase !== 'event') return previous.phase
  // Playback moves on from a single event. The beat's caption appears only if the beat ends with that event.
  return beat.position.eventCount === previous.position.eventCount ? 'new' : 'past'
}

/**
 * Whether the caption describes the last event by itself. It does if a jump has landed right on that event, and either
 * the user moves by single events or the event comes after the `latest` beat, as a routine heartbeat does.
 */
function isAtSingleEvent(
  { frame, schedule, stepping = null, isAtRest, lastBeat }: PlaybackMomentSource,
  position: Cursor,
  latest: Beat | undefined,
): boolean {
  const isAtEvent = frame.lastEvent !== null && position.at === frame.lastEventAt
  if (!isAtRest || !isAtEvent || lastBeat !== undefined) return false
  const isByEvents = stepping === null && schedule.telling.unit === 'event'
  return isByEvents || latest === undefined || compareCursors(position, latest.rest) > 0
}

/** The stages of an election in which a server reacts to a message that has just arrived. */
const CAUSED_BY_MESSAGE: readonly (Stage | undefined)[] = ['newTerm', 'compare', 'announce']

/** Returns `PlaybackMoment.request`. `beat` is the latest one in view. */
function findHandledRequest(
  { frame, now, records, schedule }: PlaybackMomentSource,
  beat: Beat | undefined,
): PlaybackMoment['request'] {
  const { lastEventAt, eventCount, lastEvent } = frame
  const flight = lastEvent?.delivered
  if (schedule.telling.unit === 'event' || now !== lastEventAt || flight === undefined) return null
  if (beat?.event === eventCount - 1 && CAUSED_BY_MESSAGE.includes(beat.stage)) return flight
  if (flight.message.kind !== 'AppendEntries') return null
  const facts = records.facts.slice(records.factsUpTo(eventCount - 1), records.factsUpTo(eventCount))
  const isInCaption = beat?.facts.some((record) => facts.includes(record))
  return isInCaption && facts.some((record) => schedule.story.findRepairOf(record)) ? flight : null
}

/** Returns `PlaybackMoment.stages`. A stage ends when its time is over, or when the picture turns to the next beat. */
function listShownStages(
  { schedule, frame, now, viewingMs, stepping = null }: PlaybackMomentSource,
  beats: readonly TimedBeat[],
): ShownStage[] {
  return beats.flatMap((beat, i) => {
    const { stage: kind, event, startMs, quietAt } = beat
    if (kind === undefined) return []
    // Stepping can stop at `quietAt` to explain that the cluster is stuck. The stage must be over by then.
    const isQuiet = stepping !== null && quietAt !== null && now >= quietAt
    const quietMs = isQuiet ? schedule.viewingTimeOf(cursorAt(quietAt - 1)) : Infinity
    const nextBeatMs = beats[i - 1]?.startMs ?? Infinity
    const endMs = Math.min(beat.viewingMs + MAX_READING_MS, quietMs, nextBeatMs)
    const facts = beat.facts.filter((record) => record.event < frame.eventCount)
    return { kind, event, facts, ageMs: viewingMs - startMs, lifetimeMs: endMs - startMs }
  })
}

/** Returns how far the animation of an event, or of one of its facts, has run, from 0 to 1. */
export function getTransitionOf(moment: PlaybackMoment, record: Pick<FactRecord, 'event' | 'at'>): number {
  const { frame, transition } = moment
  if (transition === 1 || record.event !== frame.eventCount - 1) return 1
  // Each stage of an event has its own animation, which lasts `TRANSITION_MS`. A record that is older than that
  // has finished its animation, so the one that is running now belongs to a later stage.
  const isOfEarlierStage = moment.ageOf(record) > TRANSITION_MS
  return isOfEarlierStage ? 1 : transition
}

/** Lists the facts that playback reached at most `maxAgeMs` of viewing time ago, oldest first. */
export function listRecentFacts(moment: PlaybackMoment, maxAgeMs: number): readonly FactRecord[] {
  const { facts } = moment
  const first = countLeadingMatches(facts, (record) => moment.ageOf(record) > maxAgeMs)
  return facts.slice(first)
}
