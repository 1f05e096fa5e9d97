import { getSearchHints, listViolationKindsExpectedFromBugs } from '#analysis/search/bugs.ts'
import type { SearchableViolationKind } from '#analysis/search/counterexample.ts'
import { CounterexampleSearch, RecoverySearch } from '#analysis/search/search.ts'
import { shrinkCounterexampleStepwise, shrinkRecoveryFailureStepwise } from '#analysis/search/shrink.ts'
import {
  buildCounterexampleScenario,
  type CounterexampleScenario,
  encodeCounterexampleLink,
} from '#content/counterexample/counterexample-scenario.ts'
import { buildRecoveryScenario, encodeRecoveryLink } from '#content/counterexample/recovery-scenario.ts'
import { listActiveBugs } from '#core/scenario/bugs/catalog.ts'
import type { SimulationConfig } from '#core/simulation/model/script.ts'
import type { ViolationSearchRequest, ViolationSearchTarget } from './search-messages.ts'

/**
 * One worker's search, and the function that shrinks what it finds. The worker treats both kinds of search alike: for a
 * safety violation, and for a cluster that does not recover after its faults stop.
 */
export interface SearchJob {
  readonly search: CounterexampleSearch | RecoverySearch
  /** The kinds of violation that it looks for, or `null` if it does not look for particular ones. */
  readonly targets: readonly SearchableViolationKind[] | null
  /** Starts shrinking the counterexample. Returns `null` if none has been found. */
  shrink(): ShrinkAttempts | null
}

/** Yields the smallest counterexample so far after each attempt to shrink it, and returns the last one. */
export type ShrinkAttempts = Generator<SmallestCounterexample, SmallestCounterexample>

interface SmallestCounterexample {
  /** The number of interventions. */
  readonly size: number
  /** Builds the scenario and its link, which is `null` if the scenario cannot be encoded. */
  publish(): Promise<{ readonly found: CounterexampleScenario; readonly link: string | null }>
}

/** Sets up the search that a request asks for. */
export function createSearchJob(task: Extract<ViolationSearchRequest, { kind: 'search' }>): SearchJob {
  const { settings, clocks, wanted, seed, first, stride, optionalFaults } = task
  const bugs = listActiveBugs(settings, clocks)
  // The counterexample is named after the rule that the user has broken, if there is exactly one.
  const title = bugs.length === 1 ? (bugs[0]?.label ?? '') : ''
  const extraFaults = bugs.flatMap((bug) => getSearchHints(bug).extraFaults)
  const options = { settings, seed, first, stride, extraFaults, optionalFaults }
  if (wanted === 'recovery') {
    const search = new RecoverySearch(options)
    const shrink = () => {
      const { found } = search.progress()
      if (found === null) return null
      return toShrinkAttempts(
        shrinkRecoveryFailureStepwise(found, options),
        title,
        buildRecoveryScenario,
        encodeRecoveryLink,
      )
    }
    return { search, targets: null, shrink }
  }
  const targets = listTargets(wanted, bugs)
  const search = new CounterexampleSearch({ ...options, wanted: targets })
  const shrink = () => {
    const { found } = search.progress()
    if (found === null) return null
    return toShrinkAttempts(
      shrinkCounterexampleStepwise(found, options),
      title,
      buildCounterexampleScenario,
      encodeCounterexampleLink,
    )
  }
  return { search, targets, shrink }
}

/** Returns the kinds of violation to look for, or `null` for all of them. */
function listTargets(
  wanted: Exclude<ViolationSearchTarget, 'recovery'>,
  bugs: ReturnType<typeof listActiveBugs>,
): readonly SearchableViolationKind[] | null {
  if (wanted === 'any') return null
  if (wanted === 'best') return listViolationKindsExpectedFromBugs(bugs)
  return [wanted]
}

/** Wraps each result of either search's shrinker with its size and a function that turns it into a scenario. */
function* toShrinkAttempts<Found extends { readonly setup: SimulationConfig }>(
  shrinker: Generator<Found, Found>,
  title: string,
  build: (best: Found, title: string) => CounterexampleScenario,
  encode: (best: Found, scenario: CounterexampleScenario) => Promise<string>,
): ShrinkAttempts {
  for (;;) {
    const { done, value: best } = shrinker.next()
    const publish = async () => {
      const found = build(best, title)
      return { found, link: await encode(best, found).catch(() => null) }
    }
    const smallest = { size: best.setup.script.length, publish }
    if (done === true) return smallest
    yield smallest
  }
}
