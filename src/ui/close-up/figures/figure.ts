// What the paper's figures share. All sizes are in CSS pixels unless their name says that they are in ems.

import type { OmittableDetail } from '#content/lessons/lesson.ts'
import { countLeadingMatches } from '#core/base/count-while.ts'
import type { FactRecord, ServerStatusChange } from '#core/simulation/history/records.ts'
import type { PlaybackMoment } from '#engine/client/run/moment.ts'
import { TRANSITION_MS } from '#engine/client/schedule/schedule.ts'
import type { EventTime } from '../../cluster/logs/scene/timing.ts'
import type { Size } from '../../cluster/scene/geometry.ts'
import { smoothstep } from '../../cluster/scene/geometry.ts'
import type { PictureSubject } from '../../cluster/scene/subject.ts'
import type { CloseUpScene } from '../scene/scene.ts'
import type { FigureShape } from './figure-shapes.ts'

/** What every figure depends on. */
export interface FigureOptions extends Size {
  readonly moment: PlaybackMoment
  readonly minFontSize: number
  readonly subject: Pick<PictureSubject, 'servers' | 'entries'>
  readonly omitted: readonly OmittableDetail[]
  /** Labels the sides of a partition only with their sizes, so as not to answer an open question. */
  readonly hidesMajority?: boolean
  /** Whether every change is complete at once, as it is at rest and with reduced motion. */
  readonly isStill: boolean
}

/** A figure at one moment. */
export type FigureScene = CloseUpScene<FigureShape>

/** Returns how far the change that an event made has been shown, from 0 to 1. Without an event, it is complete. */
export const progressOf = ({ moment, isStill }: FigureOptions, record: EventTime | undefined): number =>
  isStill || record === undefined || record.event < 0 ? 1 : smoothstep(moment.ageOf(record) / TRANSITION_MS)

/** Returns the term whose color stands for `term`. Where terms are omitted, they all look alike. */
export const colorTermOf = ({ omitted }: FigureOptions, term: number): number =>
  omitted.includes('terms') ? 1 : term

/** Lists each server's first status and its changes up to the moment, in order. */
export const listStatusChanges = ({ statusChanges, frame }: PlaybackMoment): ServerStatusChange[] =>
  statusChanges.slice(
    0,
    countLeadingMatches(statusChanges, ({ event }) => event < frame.eventCount),
  )

/** A recorded fact of a known kind. */
export type FactRecordOf<Kind extends FactRecord['fact']['kind']> = FactRecord & {
  readonly fact: { readonly kind: Kind }
}

/** Lists the facts of some kinds up to the moment, in order. It starts at the event `from`. */
export function listFacts<Kind extends FactRecord['fact']['kind']>(
  { facts, factCount }: PlaybackMoment,
  kinds: readonly Kind[],
  from = -Infinity,
): FactRecordOf<Kind>[] {
  const first = countLeadingMatches(facts, ({ event }) => event < from)
  return facts
    .slice(first, factCount)
    .filter((record): record is FactRecordOf<Kind> => kinds.includes(record.fact.kind as Kind))
}

/** Returns the first event whose change may still be under way. */
export function findFirstMovingEvent(options: FigureOptions): number {
  const { facts, frame } = options.moment
  const isDone = (record: FactRecord) => record.event < frame.eventCount && progressOf(options, record) === 1
  return facts[countLeadingMatches(facts, isDone)]?.event ?? frame.eventCount
}
