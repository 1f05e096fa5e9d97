import { ascending } from 'd3-array'
import { INNER_STAGES, type InnerStage } from '#core/scenario/stages.ts'

/** A place in a run while it is open. Unlike a `RunPosition`, it can lie inside an event, and be compared with another. */
export interface Cursor {
  /** The simulated time in µs. It may be fractional. */
  readonly at: number
  /** The number of events that have begun, or `ALL_EVENTS`. It orders the places that share a time. */
  readonly eventCount: number
  /** Set inside an event that is shown in stages, such as "delete, then append": the last stage shown so far. */
  readonly stage?: InnerStage | undefined
}

/** The event count of a cursor that comes after every event at its time, however many there are. */
export const ALL_EVENTS = Infinity

/** Returns the last cursor at a time, in µs. */
export const cursorAt = (at: number): Cursor => ({ at, eventCount: ALL_EVENTS })

/** Orders the cursors of one run. The order is total: the result is 0 only if all their fields are equal. */
export const compareCursors = (a: Cursor, b: Cursor): number =>
  ascending(a.at, b.at) || ascending(a.eventCount, b.eventCount) || ascending(rankStage(a), rankStage(b))

/** Orders the places within one event. The end of the event, which has no stage, comes last. */
const rankStage = ({ stage }: Cursor): number =>
  stage === undefined ? INNER_STAGES.length : INNER_STAGES.indexOf(stage)
