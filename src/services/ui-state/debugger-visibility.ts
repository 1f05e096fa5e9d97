import { createStore } from 'zustand/vanilla'
import type { Run } from '#engine/client/run/run.ts'
import { declareStored } from '../storage/stored-value.ts'

const stored = declareStored({ key: 'whitewater.debugger' })

/**
 * Whether the debugger is open on each of the two pages. The simulator remembers the choice in localStorage.
 * The trace viewer always starts with it open, because it lists the problems of a trace there.
 */
export const debuggerVisibilityStore = createStore(() => ({
  simulation: stored.get() === 'open',
  trace: true,
}))

/** Whether the page that shows `run` has its debugger open. */
export const isDebuggerOpen = (run: Run, visibility = debuggerVisibilityStore.getState()): boolean =>
  run.capabilities.canEdit ? visibility.simulation : visibility.trace

/** Opens or closes the debugger of the page that shows `run`. */
export function setDebuggerOpen(run: Run, isOpen: boolean): void {
  if (!run.capabilities.canEdit) return debuggerVisibilityStore.setState({ trace: isOpen })
  stored.set(isOpen ? 'open' : 'closed')
  debuggerVisibilityStore.setState({ simulation: isOpen })
}
