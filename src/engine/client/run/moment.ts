import { countLeadingMatches } from '#core/base/count-while.ts'
import type { FactRecord, MessageRecord, ServerStatusChange } from '#core/simulation/history/records.ts'
import type { Frame } from '../../protocol/protocol.ts'
import type { PlaybackSchedule } from '../schedule/schedule.ts'
import type { RunRecordsCache } from './record-cache.ts'

/**
 * One position of playback, with everything that a scene may depend on. Playing, scrubbing and exporting to the
 * same position give equal moments, so they give the same picture.
 */
export interface PlaybackMoment {
  readonly frame: Frame
  /** The simulated time in µs. It may be fractional, and stands still while playback holds at an event. */
  readonly now: number
  /**
   * How far the transition into `frame.lastEvent` has run, from 0 to 1. It is 1 except during the first part of a
   * hold, so a change that must be seen to happen is drawn between its states before and after that event.
   */
  readonly transition: number
  /** The recorded facts, in event order. Those from `factCount` on lie in the future and must not be drawn. */
  readonly facts: readonly FactRecord[]
  readonly factCount: number
  /** The recorded messages, in sending order. Those with `event >= frame.eventCount` lie in the future. */
  readonly messages: readonly MessageRecord[]
  /** Each server's first status and its changes, in event order. Those with `event >= frame.eventCount` lie in the future. */
  readonly statusChanges: readonly ServerStatusChange[]
  /** Returns how long ago playback at Auto speed reached an earlier event, in milliseconds of viewing time. */
  ageOf(record: { readonly event: number; readonly at: number }): number
}

interface PlaybackMomentSource extends Pick<PlaybackMoment, 'frame' | 'now' | 'transition'> {
  readonly viewingMs: number
  readonly records: RunRecordsCache
  readonly schedule: PlaybackSchedule
}

/** Builds the moment of a frame that is shown at a viewing time of `schedule`. */
export function createPlaybackMoment(source: PlaybackMomentSource): PlaybackMoment {
  const { frame, now, transition, viewingMs, records, schedule } = source
  return {
    frame,
    now,
    transition,
    facts: records.facts,
    factCount: records.factsUpTo(frame.eventCount),
    messages: records.messages,
    statusChanges: records.statusChanges,
    ageOf: (record) => Math.max(0, viewingMs - schedule.viewingTimeOfEvent(record)),
  }
}

/** Lists the facts that playback reached at most `maxAgeMs` of viewing time ago, oldest first. */
export function listRecentFacts(moment: PlaybackMoment, maxAgeMs: number): readonly FactRecord[] {
  const { facts, factCount } = moment
  const first = countLeadingMatches(facts, (record) => moment.ageOf(record) > maxAgeMs)
  return facts.slice(first, factCount)
}
