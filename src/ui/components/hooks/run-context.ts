import { createContext, useContext, useRef } from 'react'
import { useStore } from 'zustand'
import type { Run } from '#engine/client/run/run.ts'
import type { RunState } from '#engine/client/run/state.ts'
import { getThrottledRunStores } from '#engine/client/run/throttled-stores.ts'
import type { Frame } from '#engine/protocol/protocol.ts'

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

/**
 * Returns the first frame that was shown after the latest edit or intervention, or `null` while the run loads. Controls
 * that are laid out from this frame do not move under the pointer as time passes.
 */
export function useFrameAtLastIntervention(): Frame | null {
  const heldFrame = useRef<Frame | null>(null)
  return useRunState(({ frame }) => {
    const isOtherRevision = frame?.epoch !== heldFrame.current?.epoch
    const hasCrossedIntervention = frame?.interventionCount !== heldFrame.current?.interventionCount
    if (isOtherRevision || hasCrossedIntervention) heldFrame.current = frame
    return heldFrame.current
  })
}
