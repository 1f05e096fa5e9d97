// What the Raft paper's figures share: their options, and helpers that read a run's history for animations.
//
// A figure is a pure function of a moment. The run's records can reach beyond the moment, so the helpers here leave out
// the future. Sizes are in CSS pixels unless their name says that they are in ems.

import type { OmittableDetail } from '#content/lessons/lesson.ts'
import { countLeadingMatches } from '#core/base/count-while.ts'
import type { FactRecord } from '#core/simulation/history/records.ts'
import type { PlaybackMoment } from '#engine/client/playback/moment.ts'
import { TRANSITION_MS } from '#engine/client/schedule/holds.ts'
import type { Size } from '../../common/geometry.ts'
import { smoothstep } from '../../common/geometry.ts'
import type { PictureSubject } from '../../common/subject.ts'
import type { EventTime } from '../../logs/scene/timing.ts'
import type { CloseUpScene } from '../scene/scene.ts'
import type { FigureShape } from './figure-shapes.ts'

/** What every figure depends on. */
export interface FigureOptions extends Size {
  readonly moment: PlaybackMoment
  readonly minFontSize: number
  /** The servers and log entries to emphasize. */
  readonly subject: Pick<PictureSubject, 'servers' | 'entries'>
  /** The details, such as terms or timers, that the lesson leaves out. */
  readonly omitted: readonly OmittableDetail[]
  /** Labels the sides of a partition only with their sizes, so as not to answer an open question. */
  readonly hidesMajority?: boolean
  /** Whether animations skip to their end, as they do with reduced motion, or in a pause between two events. */
  readonly isStill: boolean
}

/** A figure at one moment. */
export type FigureScene = CloseUpScene<FigureShape>

/**
 * Returns the progress, from 0 to 1, of the animation that shows a recorded change. It is 1 without a record, and for
 * a record of the run's initial state, whose event index is negative.
 */
export function progressOf({ moment, isStill }: FigureOptions, record: EventTime | undefined): number {
  if (isStill || record === undefined || record.event < 0) return 1
  return smoothstep(moment.ageOf(record) / TRANSITION_MS)
}

/** Returns the term whose color to use for `term`. If the lesson omits terms, they all get the color of term 1. */
export const colorTermOf = ({ omitted }: FigureOptions, term: number): number =>
  omitted.includes('terms') ? 1 : term

/** A recorded fact of a known kind. */
export type FactRecordOf<Kind extends FactRecord['fact']['kind']> = FactRecord & {
  readonly fact: { readonly kind: Kind }
}

/** Lists the facts of some kinds in order, from the event with the index `fromEvent` up to the moment. */
export function listFacts<Kind extends FactRecord['fact']['kind']>(
  { facts }: PlaybackMoment,
  kinds: readonly Kind[],
  fromEvent = -Infinity,
): FactRecordOf<Kind>[] {
  const first = countLeadingMatches(facts, ({ event }) => event < fromEvent)
  return facts
    .slice(first)
    .filter((record): record is FactRecordOf<Kind> => kinds.includes(record.fact.kind as Kind))
}

/** Returns the index of the first event whose animation may still be running. */
export function findFirstMovingEvent(options: FigureOptions): number {
  const { facts, frame } = options.moment
  const isDone = (record: FactRecord) => progressOf(options, record) === 1
  return facts[countLeadingMatches(facts, isDone)]?.event ?? frame.eventCount
}
