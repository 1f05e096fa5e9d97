import { millis } from '#core/base/ids.ts'
import { FRESH_SCENARIO } from '#core/scenario/scenario.ts'
import type { FactRecord } from '#core/simulation/history/records.ts'
import type { Fact, FactKind } from '#core/simulation/model/facts.ts'
import type { SimulationConfig } from '#core/simulation/model/script.ts'
import { type Act, ELECT_S1, shortRun } from '#core/simulation/testing/short-scripts.ts'
import type { Frame } from '../../protocol/protocol.ts'
import { SimulationWorkerSession } from '../session.ts'

/** Returns the frame of a run at `ms`. */
export function frameOfRun(setup: SimulationConfig, ms: number): Frame {
  const session = new SimulationWorkerSession(() => 0)
  session.load({ scenario: { ...FRESH_SCENARIO, ...setup }, epoch: 1 })
  const position = { kind: 'time', at: millis(ms) } as const
  return session.frame({ position, window: { first: 'head', columns: 12 }, lastDelta: 0 })
}

/** S1 leads three servers in term 1 when `acts` happen. Returns the frame `laterMs` after that. */
export const frameUnderS1 = (acts: readonly Act[], laterMs = 0): Frame =>
  frameOfRun(shortRun({}, ELECT_S1, [50, ...acts]), 50 + laterMs)

/** A fact with only the fields that an example is about. */
export type FactSketch = { readonly kind: FactKind; readonly [field: string]: unknown }

/** Returns a record of a fact in the first event. */
export const recordOf = (fact: FactSketch): FactRecord => ({
  event: 0,
  at: millis(0),
  cause: -1,
  fact: fact as unknown as Fact,
})

export const isolate = (server: number): Act => ({ kind: 'Isolate', server })
export const stall = (server: number): Act => ({ kind: 'StallDisk', server, duration: millis(1000) })
export const changeSettings = (settings: Extract<Act, { kind: 'Change' }>['settings']): Act => ({
  kind: 'Change',
  settings,
})
