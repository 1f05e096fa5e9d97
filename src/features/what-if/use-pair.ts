import { createContext, useContext, useEffect, useState } from 'react'
import { useStore } from 'zustand'
import { pacedOf } from '../../engine/client/run/paced.ts'
import { startSimulationWorker } from '../../engine/client/workers/simulation-worker.ts'
import type { Comparison } from '../../services/ui-state/page.ts'
import { useRun } from '../../ui/hooks/run-context.ts'
import type { Compared } from './state/compared.ts'
import { type Pair, startPair } from './state/pair.ts'
import { keepRemembering } from './state/remember.ts'

export const PairContext = createContext<Pair | null>(null)

/** The two runs that are compared here. */
export function usePair(): Pair {
  const pair = useContext(PairContext)
  if (pair === null) throw new Error('nothing is compared here')
  return pair
}

export function useCompared<T>(selector: (compared: Compared) => T): T {
  return useStore(usePair().compared, selector)
}

/** Something told of both runs, in words or as text: it is looked at anew when either has changed. */
export function useBoth(tell: () => string): string {
  const { own, other } = usePair()
  useStore(pacedOf(own).throttled, tell)
  return useStore(pacedOf(other).throttled, tell)
}

/** Starts another run beside the viewer's. It ends with the view. */
export function useNewPair(whatIf: Comparison): Pair | null {
  const own = useRun()
  const [pair, setPair] = useState<Pair | null>(null)
  useEffect(() => {
    const made = startPair(own, whatIf, startSimulationWorker)
    const stop = keepRemembering(made, whatIf)
    setPair(made)
    return () => {
      setPair(null)
      stop()
      made.close()
    }
  }, [own, whatIf])
  return pair
}
