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

/** The two runs that are compared here. */
export function useRunComparison(): RunComparison {
  const pair = useContext(RunComparisonContext)
  if (pair === null) throw new Error('nothing is compared here')
  return pair
}

export function useRunDifferences<T>(selector: (compared: DifferenceState) => T): T {
  return useStore(useRunComparison().compared, selector)
}

/** Something told of both runs, in words or as text: it is looked at anew when either has changed. */
export function useBothRunsSelector(selector: () => string): string {
  const { original, variant } = useRunComparison()
  useStore(getThrottledRunStores(original).throttled, selector)
  return useStore(getThrottledRunStores(variant).throttled, selector)
}

/** Starts another run beside the viewer's. It ends with the view. */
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
