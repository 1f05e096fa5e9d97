import type { SearchableViolationKind } from '#analysis/search/counterexample.ts'
import type { OptionalFaultGroup } from '#analysis/search/optional-faults.ts'
import type { CounterexampleScenario } from '#content/counterexample/counterexample-scenario.ts'
import type { Settings } from '#core/simulation/model/settings.ts'

/**
 * What a counterexample search looks for: one kind of violation, the kinds that the enabled Raft bugs are known to
 * cause (`best`), all kinds (`any`), or a run that does not recover after its faults stop (`recovery`).
 */
export type ViolationSearchTarget = SearchableViolationKind | 'best' | 'any' | 'recovery'

/** A message from the page to a counterexample search worker. */
export type ViolationSearchRequest =
  | {
      readonly kind: 'search'
      readonly settings: Settings
      /** Each server's clock rate, where 1000 is normal speed. */
      readonly clocks: readonly number[]
      readonly wanted: ViolationSearchTarget
      /** The kinds of fault that the user has asked for besides the usual ones. */
      readonly optionalFaults: readonly OptionalFaultGroup[]
      readonly seed: number
      /** This worker tries the scenarios with index `first`, `first + stride`, and so on. */
      readonly first: number
      readonly stride: number
    }
  /** Another worker found a violation at this scenario index, so only lower indexes remain to be searched. */
  | { readonly kind: 'upTo'; readonly scenario: number }
  /** Tells the worker that its counterexample was chosen, so it should shrink it and report the result. */
  | { readonly kind: 'shrink' }
  /** Tells the worker to stop shrinking its counterexample and report the best result so far. */
  | { readonly kind: 'stopShrinking' }

/** A message from a counterexample search worker to the page. Counts are cumulative. */
export type ViolationSearchWorkerMessage =
  /** The search has started. `targets` lists the targeted kinds of violation, or is `null` for all of them. */
  | { readonly kind: 'started'; readonly targets: readonly SearchableViolationKind[] | null }
  | { readonly kind: 'progress'; readonly scenarioCount: number; readonly eventCount: number }
  /** The scenario with index `scenario` is a counterexample. `size` is its number of interventions. */
  | { readonly kind: 'found'; readonly scenario: number; readonly size: number }
  /** The worker has searched its share of the remaining scenarios without finding a violation. */
  | { readonly kind: 'done' }
  /** Shrinking progress. `size` is the number of interventions left. */
  | { readonly kind: 'shrinking'; readonly size: number }
  /** The minimized counterexample. `link` is its URL fragment including `#`, or `null` if encoding failed. */
  | {
      readonly kind: 'shrunk'
      readonly found: CounterexampleScenario
      readonly size: number
      readonly link: string | null
    }
