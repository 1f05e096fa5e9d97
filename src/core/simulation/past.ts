import type { Micros } from '../base/ids.ts'
import type { FactRecord } from './columns.ts'
import type { Fact } from './facts.ts'
import { weightOf } from './notable.ts'
import type { Happening } from './trace.ts'

/** What one can jump to: an event worth a stop, or of one of these kinds. */
export type Landmark = 'beat' | 'election' | 'commit' | 'act'

/** An event, told whole. */
export interface Happened {
  readonly event: number
  readonly at: Micros
  readonly cause: number
  readonly what: Happening
  readonly facts: readonly Fact[]
}

/** What is remembered at a moment of all that came before it. */
export interface Past {
  /** The last event; `null` at the start. */
  happened: Happened | null
  /** The last event worth a stop. */
  told: Happened | null
  /** The last event of each kind; −1 where there was none. */
  readonly last: Record<Landmark, number>
}

export const NOTHING_YET: Past = {
  happened: null,
  told: null,
  last: { beat: -1, election: -1, commit: -1, act: -1 },
}

export const copyPast = (past: Past): Past => ({ ...past, last: { ...past.last } })

/** What an event told beyond routine, as it is put on record. */
export function factsOf({ event, at, cause, facts }: Happened): FactRecord[] {
  return facts.flatMap((fact) => (weightOf(fact) === 'quiet' ? [] : [{ event, at, cause, fact }]))
}
