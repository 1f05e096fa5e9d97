import { countLeadingMatches } from '#core/base/count-while.ts'
import type { FactRecord, MessageRecord, ServerStatusChange } from '#core/simulation/history/records.ts'
import type { Frame } from '../../protocol/protocol.ts'
import type { PlaybackPosition } from '../schedule/playback-position.ts'
import { MAX_READING_MS } from '../schedule/reading-time.ts'
import type { PlaybackSchedule } from '../schedule/schedule.ts'
import { TRANSITION_MS } from '../schedule/schedule.ts'
import type { InnerStage, Stage } from '../schedule/stages.ts'
import { countFactsAfter, getFrameAfterStage } from './partial-frame.ts'
import type { RunRecordsCache } from './record-cache.ts'

/**
 * One position of playback, with everything that a scene may depend on. Playing, scrubbing and exporting to the
 * same position give equal moments, so they give the same picture.
 */
export interface PlaybackMoment {
  /** Inside an event, it shows the state after the stage of `position`. */
  readonly frame: Frame
  readonly position: PlaybackPosition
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
  /** The stage that the caption tells and the one before it, as far as those captions are stages. The latest is first. */
  readonly stages: readonly ShownStage[]
  /** The simulated time before which repairs are told in stages, in µs. */
  readonly repairsStagedUntil: number
}

/** A stage of a command or a repair that playback has reached. Times are in milliseconds of viewing time. */
export interface ShownStage {
  readonly kind: Stage
  /** The facts that it has told so far. The first is the one that makes it this stage. */
  readonly facts: readonly FactRecord[]
  readonly ageMs: number
  /** The age at which its caption ends. */
  readonly lifetimeMs: number
}

/** Whether a stage still has the caption. */
export const isStageCurrent = ({ ageMs, lifetimeMs }: ShownStage): boolean => ageMs < lifetimeMs

interface PlaybackMomentSource extends Pick<PlaybackMoment, 'frame' | 'now'> {
  readonly viewingMs: number
  readonly records: RunRecordsCache
  readonly schedule: PlaybackSchedule
}

/** Builds the moment of a frame that is shown at a viewing time of `schedule`. */
export function createPlaybackMoment(source: PlaybackMomentSource): PlaybackMoment {
  const { frame, now, viewingMs, records, schedule } = source
  const { eventCount } = frame
  const scheduled = schedule.positionAt(viewingMs)
  const { stage, transition } =
    scheduled.eventCount === eventCount ? scheduled : { stage: undefined, transition: 1 }
  const position = { at: now, eventCount, stage }
  return {
    frame: getFrameAfterStage(frame, stage),
    position,
    now,
    transition,
    stages: listShownStages(schedule, position, viewingMs),
    repairsStagedUntil: schedule.repairsStagedUntil,
    facts: records.facts,
    factCount: countShownFacts(records, eventCount, stage),
    messages: records.messages,
    statusChanges: records.statusChanges,
    ageOf: (record) => Math.max(0, viewingMs - schedule.viewingTimeOfEvent(record)),
  }
}

function countShownFacts(
  records: RunRecordsCache,
  eventCount: number,
  stage: InnerStage | undefined,
): number {
  const count = records.factsUpTo(eventCount)
  if (stage === undefined) return count
  const ofLastEvent = records.facts.slice(records.factsUpTo(eventCount - 1), count).map(({ fact }) => fact)
  return count - countFactsAfter(stage, ofLastEvent)
}

function listShownStages(
  schedule: PlaybackSchedule,
  position: PlaybackPosition & { readonly eventCount: number },
  viewingMs: number,
): ShownStage[] {
  const count = schedule.countGroupsUpTo(position)
  const groups = schedule.keyEventGroups.slice(Math.max(0, count - 2), count).reverse()
  return groups.flatMap((group, i) => {
    if (group.stage === undefined) return []
    const facts = group.facts.filter(({ event }) => event < position.eventCount)
    const expiryMs = schedule.viewingTimeOfEvent(facts.at(-1) ?? group) + MAX_READING_MS
    // A step can rest again once the cluster is quiet, and that rest is not about the stage.
    const { quietAt } = group
    const isQuiet = schedule.pacing === 'stepping' && quietAt !== null && position.at >= quietAt
    const quietMs = isQuiet ? schedule.viewingTimeOf({ at: quietAt - 1 }) : Infinity
    const endMs = Math.min(expiryMs, quietMs, groups[i - 1]?.viewingMs ?? Infinity)
    return {
      kind: group.stage,
      facts,
      ageMs: viewingMs - group.viewingMs,
      lifetimeMs: endMs - group.viewingMs,
    }
  })
}

/** Returns how far the change that an event or one of its facts made has been shown, from 0 to 1. */
export function getTransitionOf(moment: PlaybackMoment, record: Pick<FactRecord, 'event' | 'at'>): number {
  const { frame, transition } = moment
  if (transition === 1 || record.event !== frame.eventCount - 1) return 1
  const isOfEarlierStage = moment.ageOf(record) > TRANSITION_MS
  return isOfEarlierStage ? 1 : transition
}

/** Lists the facts that playback reached at most `maxAgeMs` of viewing time ago, oldest first. */
export function listRecentFacts(moment: PlaybackMoment, maxAgeMs: number): readonly FactRecord[] {
  const { facts, factCount } = moment
  const first = countLeadingMatches(facts, (record) => moment.ageOf(record) > maxAgeMs)
  return facts.slice(first, factCount)
}
