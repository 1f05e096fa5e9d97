import { createContext, useContext } from 'react'
import { useStore } from 'zustand'
import type { Run } from '#engine/client/run/run.ts'
import type { RunState } from '#engine/client/run/state.ts'
import { getThrottledRunStores } from '#engine/client/run/throttled-stores.ts'

/** Provides the run that descendant components display and control. */
export const RunContext = createContext<Run | null>(null)

/**
 * Returns the run from the nearest `RunContext`.
 * @throws Error if there is no provider.
 */
export function useRun(): Run {
  const run = useContext(RunContext)
  if (run === null) throw new Error('useRun requires a RunContext provider')
  return run
}

type Select<T> = (state: RunState) => T

/** Selects a value from the current run's state and re-renders when it changes. */
export function useRunState<T>(selector: Select<T>): T {
  return useStore(getThrottledRunStores(useRun()).live, selector)
}

/** Like `useRunState`, but delivers new frames at most ten times per second. Use it for text and tables. */
export function useThrottledRunState<T>(selector: Select<T>): T {
  return useStore(getThrottledRunStores(useRun()).throttled, selector)
}
