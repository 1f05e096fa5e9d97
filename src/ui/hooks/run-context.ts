import { createContext, useContext } from 'react'
import { useStore } from 'zustand'
import { pacedOf } from '../../engine/client/run/paced.ts'
import type { Run } from '../../engine/client/run/run.ts'
import type { RunState } from '../../engine/client/run/state.ts'

/** The run that the views below show, and act on. */
export const RunContext = createContext<Run | null>(null)

export function useRun(): Run {
  const run = useContext(RunContext)
  if (run === null) throw new Error('no run is shown here')
  return run
}

type Select<T> = (state: RunState) => T

export function useRunState<T>(selector: Select<T>): T {
  return useStore(pacedOf(useRun()).live, selector)
}

/** As `useRunState`, for what is read rather than watched: new frames come at most ten times a second. */
export function useCalm<T>(selector: Select<T>): T {
  return useStore(pacedOf(useRun()).throttled, selector)
}
