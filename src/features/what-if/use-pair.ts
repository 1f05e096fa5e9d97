import { createContext, useContext, useEffect, useState } from 'react'
import { useStore } from 'zustand'
import { getThrottledRunStores } from '../../engine/client/run/paced.ts'
import { startSimulationWorker } from '../../engine/client/workers/simulation-worker.ts'
import type { ComparisonOptions } from '../../services/ui-state/page.ts'
import { useRun } from '../../ui/hooks/run-context.ts'
import type { DifferenceState } from './state/compared.ts'
import { type RunComparison, startRunComparison } from './state/pair.ts'
import { autosaveComparison } from './state/remember.ts'

export const RunComparisonContext = createContext<RunComparison | null>(null)

/**
 * Returns the active comparison.
 * @throws Error outside a `RunComparisonContext` provider.
 */
export function useRunComparison(): RunComparison {
  const pair = useContext(RunComparisonContext)
  if (pair === null) throw new Error('nothing is compared here')
  return pair
}

/** Subscribes to a slice of the differences between the two compared runs. */
export function useRunDifferences<T>(selector: (compared: DifferenceState) => T): T {
  return useStore(useRunComparison().compared, selector)
}

/** Returns the result of `selector`, reevaluated at a throttled rate whenever either run changes. */
export function useBothRunsSelector(selector: () => string): string {
  const { original, variant } = useRunComparison()
  useStore(getThrottledRunStores(original).throttled, selector)
  return useStore(getThrottledRunStores(variant).throttled, selector)
}

/** Runs a comparison for as long as the component is mounted. Returns `null` until it has started. */
export function useStartRunComparison(whatIf: ComparisonOptions): RunComparison | null {
  const own = useRun()
  const [pair, setPair] = useState<RunComparison | null>(null)
  useEffect(() => {
    const started = startRunComparison(own, whatIf, startSimulationWorker)
    const stop = autosaveComparison(started, whatIf)
    setPair(started)
    return () => {
      setPair(null)
      stop()
      started.close()
    }
  }, [own, whatIf])
  return pair
}
