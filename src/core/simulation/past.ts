import type { Micros } from '../base/ids.ts'
import type { FactRecord } from './columns.ts'
import type { Fact } from './facts.ts'
import { factImportance } from './notable.ts'
import type { EventTrigger } from './trace.ts'

/**
 * A kind of event that playback can jump to: any notable event (`beat`), an election win, a commit or an
 * intervention.
 */
export type LandmarkKind = 'beat' | 'election' | 'commit' | 'act'

/**
 * One simulation event, with its index, time, trigger and facts. `cause` is the index of the event that led
 * to it, or -1.
 */
export interface ExecutedEvent {
  readonly event: number
  readonly at: Micros
  readonly cause: number
  readonly what: EventTrigger
  readonly facts: readonly Fact[]
}

/** The most recent events as of some position in a run. Each keyframe stores a copy. */
export interface LatestEvents {
  /** The last event; `null` at the start. */
  lastEvent: ExecutedEvent | null
  /** The last notable event, or `null` if there has been none. */
  notable: ExecutedEvent | null
  /** The index of the last event of each kind, or -1 if there has been none. */
  readonly last: Record<LandmarkKind, number>
}

export const INITIAL_LATEST_EVENTS: LatestEvents = {
  lastEvent: null,
  notable: null,
  last: { beat: -1, election: -1, commit: -1, act: -1 },
}

export const copyLatestEvents = (past: LatestEvents): LatestEvents => ({ ...past, last: { ...past.last } })

/** Converts an event's facts to records, leaving out routine (`quiet`) ones. */
export function toFactRecords({ event, at, cause, facts }: ExecutedEvent): FactRecord[] {
  return facts.flatMap((fact) => (factImportance(fact) === 'quiet' ? [] : [{ event, at, cause, fact }]))
}
