import type { Micros } from '../base/ids.ts'
import type { FactRecord } from './columns.ts'
import type { Fact } from './facts.ts'
import { factImportance } from './notable.ts'
import type { EventTrigger } from './trace.ts'

/** What one can jump to: an event worth a stop, or of one of these kinds. */
export type LandmarkKind = 'beat' | 'election' | 'commit' | 'act'

/** An event, told whole. */
export interface ExecutedEvent {
  readonly event: number
  readonly at: Micros
  readonly cause: number
  readonly what: EventTrigger
  readonly facts: readonly Fact[]
}

/** What is remembered at a moment of all that came before it. */
export interface LatestEvents {
  /** The last event; `null` at the start. */
  happened: ExecutedEvent | null
  /** The last event worth a stop. */
  notable: ExecutedEvent | null
  /** The last event of each kind; −1 where there was none. */
  readonly last: Record<LandmarkKind, number>
}

export const INITIAL_LATEST_EVENTS: LatestEvents = {
  happened: null,
  notable: null,
  last: { beat: -1, election: -1, commit: -1, act: -1 },
}

export const copyLatestEvents = (past: LatestEvents): LatestEvents => ({ ...past, last: { ...past.last } })

/** What an event told beyond routine, as it is put on record. */
export function toFactRecords({ event, at, cause, facts }: ExecutedEvent): FactRecord[] {
  return facts.flatMap((fact) => (factImportance(fact) === 'quiet' ? [] : [{ event, at, cause, fact }]))
}
