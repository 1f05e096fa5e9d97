import type { Repair } from '#analysis/episodes/repairs.ts'
import type { InnerStage, Stage } from '#analysis/episodes/stages.ts'
import type { Beat, EventPosition } from '#analysis/story/beat.ts'
import { comparePositions, type PlaybackPosition } from '#analysis/story/position.ts'
import { countLeadingMatches } from '#core/base/count-while.ts'
import type { InFlightMessage } from '#core/simulation/cluster/network.ts'
import type { FactRecord, MessageRecord, ServerStatusChange } from '#core/simulation/history/records.ts'
import type { Frame } from '../../protocol/protocol.ts'
import { MAX_READING_MS } from '../schedule/reading-time.ts'
import { type PlaybackSchedule, type TimedBeat, TRANSITION_MS } from '../schedule/schedule.ts'
import { countFactsAfter, getFrameAfterStage } from './partial-frame.ts'
import type { RunRecordsCache } from './record-cache.ts'

/**
 * One position of playback, with everything that a picture may depend on. Playing, scrubbing and exporting to
 * the same position give equal moments, so they give the same picture.
 */
export interface PlaybackMoment {
  /** The cluster's state. If only part of an event has been shown, the event's later changes are undone. */
  readonly frame: Frame
  readonly position: PlaybackPosition
  /** The simulated time in µs. It may be fractional, and stands still while playback shows an event. */
  readonly now: number
  /**
   * How far the animation of `frame.lastEvent` has run, from 0 to 1. Pictures use it to blend the states
   * before and after that event. It stays at 1 until the next animation begins.
   */
  readonly transition: number
  /** The facts, in event order. Those from `factCount` on lie in the future and must not be drawn. */
  readonly facts: readonly FactRecord[]
  readonly factCount: number
  /** The recorded messages, in sending order. Those with `event >= frame.eventCount` lie in the future. */
  readonly messages: readonly MessageRecord[]
  /**
   * Each server's first status and its changes, in event order. Those with `event >= frame.eventCount` lie in
   * the future.
   */
  readonly statusChanges: readonly ServerStatusChange[]
  /** Returns how long ago playback reached an earlier event, in milliseconds of viewing time. */
  ageOf(record: { readonly event: number; readonly at: number }): number
  /** The viewing time in `schedule`, in milliseconds. */
  readonly viewingMs: number
  /** Its later beats lie in the future. */
  readonly schedule: PlaybackSchedule
  /** The latest beat that has had its caption. */
  readonly beat: TimedBeat | null
  /** The last two beats to which the picture has turned, latest first. It turns to one shortly before its caption. */
  readonly beatsInView: readonly TimedBeat[]
  /** Those of them that are stages. */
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
  /** Whether the user is stepping. A replay has the same schedule, but does not stop where the cluster is stuck. */
  readonly isStepping?: boolean
}

/** Builds the moment of a frame that is shown at a viewing time of `schedule`. */
export function createPlaybackMoment(source: PlaybackMomentSource): PlaybackMoment {
  const { frame, now, viewingMs, records, schedule } = source
  const { eventCount } = frame
  const scheduled = schedule.positionAt(viewingMs)
  // If the schedule is not stopped at this frame's last event, that event is shown as complete.
  const { stage, transition } =
    scheduled.eventCount === eventCount ? scheduled : { stage: undefined, transition: 1 }
  const position = { at: now, eventCount, stage }
  // Only the events count, because the clock of a compared run can be ahead of its frame.
  const isReached = (other: EventPosition) => comparePositions({ ...other, at: now }, position) <= 0
  const begunCount = countLeadingMatches(schedule.beats, ({ start }) => isReached(start))
  const beatsInView = schedule.beats.slice(Math.max(0, begunCount - 2), begunCount).reverse()
  return {
    frame: getFrameAfterStage(frame, stage),
    position,
    now,
    transition,
    viewingMs,
    schedule,
    beat: beatsInView.find((beat) => isReached(beat.position)) ?? null,
    beatsInView,
    stages: listShownStages(source, beatsInView),
    request: findHandledRequest(source, beatsInView[0]),
    findRepairOf: (record) => schedule.story.findRepairOf(record),
    facts: records.facts,
    factCount: countShownFacts(records, eventCount, stage),
    messages: records.messages,
    statusChanges: records.statusChanges,
    ageOf: (record) => Math.max(0, viewingMs - schedule.viewingTimeOfEvent(record)),
  }
}

const CAUSED_BY_MESSAGE: readonly (Stage | undefined)[] = ['newTerm', 'compare', 'announce']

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

/**
 * Counts the facts of the first `eventCount` events that have been shown.
 * @param stage The stage at which playback stands inside the last event, or `undefined` if that event is complete.
 */
function countShownFacts(
  records: RunRecordsCache,
  eventCount: number,
  stage: InnerStage | undefined,
): number {
  const count = records.factsUpTo(eventCount)
  if (stage === undefined) return count
  const lastEventFacts = records.facts.slice(records.factsUpTo(eventCount - 1), count).map(({ fact }) => fact)
  return count - countFactsAfter(stage, lastEventFacts)
}

function listShownStages(
  { schedule, frame, now, viewingMs, isStepping }: PlaybackMomentSource,
  beats: readonly TimedBeat[],
): ShownStage[] {
  return beats.flatMap((beat, i) => {
    const { stage: kind, event, startMs, quietAt } = beat
    if (kind === undefined) return []
    // Stepping can stop at `quietAt` to explain that the cluster is stuck. The stage must be over by then.
    const isQuiet = isStepping && quietAt !== null && now >= quietAt
    const endMs = Math.min(
      beat.viewingMs + MAX_READING_MS,
      isQuiet ? schedule.viewingTimeOf({ at: quietAt - 1 }) : Infinity,
      beats[i - 1]?.startMs ?? Infinity,
    )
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
  const { facts, factCount } = moment
  const first = countLeadingMatches(facts, (record) => moment.ageOf(record) > maxAgeMs)
  return facts.slice(first, factCount)
}
