import type { SafetyPropertyId } from '#core/check/properties.ts'
import type { InitialServerState, Intervention } from '#core/simulation/model/script.ts'
import type { Settings } from '#core/simulation/model/settings.ts'

/**
 * A short scripted run that shows what happens without one rule. Every message takes 10 ms, so a server that times
 * out at 1 ms leads from 21 ms, and a command sent at t is appended at t + 10 and committed at t + 30.
 */
export interface Demonstration {
  /** Defaults to the length of `initial`, or to 3. */
  readonly servers?: number
  /** Changes to basic Raft, apart from the broken rule. */
  readonly settings?: Partial<Settings>
  readonly initial?: readonly InitialServerState[]
  /** The interventions, grouped by their time in milliseconds. */
  readonly steps: readonly (readonly [ms: number, ...interventions: Intervention[]])[]
  readonly outcome: DemonstrationOutcome
}

/** The facts whose absence shows a stall. The tour has a sentence for each. */
export type ProgressFactKind = 'BecameLeader' | 'Committed'

/** What a demonstration has shown by `atMs`. With the rule intact, the same script shows no harm. */
export type DemonstrationOutcome = { readonly atMs: number } & (
  | { readonly kind: 'violation'; readonly property: SafetyPropertyId }
  /** No fact of the `missing` kind occurs from `fromMs` on. */
  | { readonly kind: 'stall'; readonly missing: ProgressFactKind; readonly fromMs: number }
  /** An election starts after `fromMs`, although nothing has failed. */
  | { readonly kind: 'disruption'; readonly fromMs: number }
  /** The rule is broken, and a client's command succeeds all the same. */
  | { readonly kind: 'harmless' }
)
