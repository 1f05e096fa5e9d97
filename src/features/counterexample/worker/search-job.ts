// Gives the search for a violation and the search for a failure to recover one interface.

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
import type { ViolationSearchRequest } from './search-messages.ts'

/** One worker's search, and the way to shrink what it finds. */
export interface SearchJob {
  readonly search: CounterexampleSearch | RecoverySearch
  /** The kinds of violation that it looks for, or `null` if it does not look for particular ones. */
  readonly targets: readonly SearchableViolationKind[] | null
  /** Starts shrinking the counterexample. Returns `null` if none has been found. */
  shrink(): ShrinkSteps | null
}

/** Yields the smallest counterexample so far after each attempt to shrink it, and returns the last one. */
export type ShrinkSteps = Generator<ShrinkStep, ShrinkStep>

interface ShrinkStep {
  /** The number of interventions. */
  readonly size: number
  /** Builds the scenario and its link, which is `null` if the scenario cannot be encoded. */
  publish(): Promise<{ readonly found: CounterexampleScenario; readonly link: string | null }>
}

/** Sets up the search that a request asks for. */
export function createSearchJob(task: Extract<ViolationSearchRequest, { kind: 'search' }>): SearchJob {
  const { settings, clocks, wanted, seed, first, stride, optionalFaults } = task
  const bugs = listActiveBugs(settings, clocks)
  const title = bugs.length === 1 ? (bugs[0]?.label ?? '') : ''
  const extraFaults = bugs.flatMap((bug) => getSearchHints(bug).extraFaults)
  const options = { settings, seed, first, stride, extraFaults, optionalFaults }
  if (wanted === 'recovery') {
    const search = new RecoverySearch(options)
    const shrink = () => {
      const { found } = search.progress()
      if (found === null) return null
      return toSteps(
        shrinkRecoveryFailureStepwise(found, options),
        title,
        buildRecoveryScenario,
        encodeRecoveryLink,
      )
    }
    return { search, targets: null, shrink }
  }
  const targets =
    wanted === 'any' ? null : wanted === 'best' ? listViolationKindsExpectedFromBugs(bugs) : [wanted]
  const search = new CounterexampleSearch({ ...options, wanted: targets })
  const shrink = () => {
    const { found } = search.progress()
    if (found === null) return null
    return toSteps(
      shrinkCounterexampleStepwise(found, options),
      title,
      buildCounterexampleScenario,
      encodeCounterexampleLink,
    )
  }
  return { search, targets, shrink }
}

function* toSteps<Found extends { readonly setup: SimulationConfig }>(
  steps: Generator<Found, Found>,
  title: string,
  build: (best: Found, title: string) => CounterexampleScenario,
  encode: (best: Found, scenario: CounterexampleScenario) => Promise<string>,
): ShrinkSteps {
  for (;;) {
    const { done, value: best } = steps.next()
    const publish = async () => {
      const found = build(best, title)
      return { found, link: await encode(best, found).catch(() => null) }
    }
    const step = { size: best.setup.script.length, publish }
    if (done === true) return step
    yield step
  }
}
