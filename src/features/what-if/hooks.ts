import { createContext, useContext, useEffect, useMemo, useState } from 'react'
import { useStore } from 'zustand'
import { t } from '#core/i18n/translate.ts'
import { getThrottledRunStores } from '#engine/client/run/throttled-stores.ts'
import { startSimulationWorker } from '#engine/client/workers/simulation-client.ts'
import { keepEdits, nameAfterSlide } from '#services/lesson-player/improvised-runs.ts'
import { sanitizeNameInput } from '#services/persistence/names.ts'
import type { ComparisonOptions } from '#services/ui-state/ui-store.ts'
import { useRun } from '#ui/components/hooks/run-context.ts'
import { useDeep } from '#ui/components/hooks/use-deep.ts'
import { type Changes, describeChanges } from './claims/changes.ts'
import type { Outcome, RunDifferencesSoFar } from './claims/outcome.ts'
import { hasOwnChanges } from './state/actions.ts'
import { autosaveRunComparison, closeIfOutdated } from './state/autosave.ts'
import { describeShownOutcomes, type RunComparison, startRunComparison } from './state/comparison.ts'

/** Provides the two compared runs to the components of the what-if view. */
export const RunComparisonContext = createContext<RunComparison | null>(null)

/**
 * Returns the active what-if comparison: the original run and its modified copy.
 * @throws Error outside a `RunComparisonContext` provider.
 */
export function useRunComparison(): RunComparison {
  const comparison = useContext(RunComparisonContext)
  if (comparison === null) throw new Error('useRunComparison requires a RunComparisonContext provider')
  return comparison
}

/** Subscribes to a slice of the differences between the two compared runs. */
export function useRunDifferences<T>(selector: (differences: RunDifferencesSoFar) => T): T {
  return useStore(useRunComparison().differences, selector)
}

/** Returns a value computed from the two compared runs. Re-renders at a limited rate when it changes. */
export function useComparedRunsSelector<T>(selector: () => T): T {
  const { original, variant } = useRunComparison()
  // The selector reads both runs, so subscribe to both. The first subscription only triggers renders.
  useStore(getThrottledRunStores(original).throttled, useDeep(selector))
  return useStore(getThrottledRunStores(variant).throttled, useDeep(selector))
}

/** Starts a what-if comparison on mount and closes it on unmount. Returns it, or `null` until it has started. */
export function useStartRunComparison(whatIf: ComparisonOptions): RunComparison | null {
  const original = useRun()
  const [comparison, setComparison] = useState<RunComparison | null>(null)
  useEffect(() => {
    if (whatIf.savedState !== undefined && closeIfOutdated(original)) return
    const started = startRunComparison(original, whatIf, startSimulationWorker)
    const stopAutosave = autosaveRunComparison(started, whatIf)
    const getName = () => sanitizeNameInput(t('What if: {name}', { name: nameAfterSlide(original) }))
    keepEdits(started.variant, () => hasOwnChanges(started.variant), getName)
    setComparison(started)
    return () => {
      setComparison(null)
      stopAutosave()
      started.close()
    }
  }, [original, whatIf])
  return comparison
}

/**
 * Returns the caption of one of the compared runs, or `undefined` until both have a frame.
 * @param side The index of the run's pane: 0 for the original run, 1 for the what-if run.
 */
export function useOutcome(side: 0 | 1): Outcome | undefined {
  const comparison = useRunComparison()
  const differences = useRunDifferences((all) => all)
  return useComparedRunsSelector(() => describeShownOutcomes(comparison, differences)?.[side])
}

/** Returns what the user has changed in the what-if scenario. */
export function useChanges(): Changes {
  const { original, variant } = useRunComparison()
  const originalScenario = useStore(original.state, ({ scenario }) => scenario)
  const variantScenario = useStore(variant.state, ({ scenario }) => scenario)
  return useMemo(
    () => describeChanges(originalScenario, variantScenario),
    [originalScenario, variantScenario],
  )
}
