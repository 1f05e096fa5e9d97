import { createStore } from 'zustand/vanilla'
import type { Run } from '#engine/client/run/run.ts'
import { safeLocalStorage } from '../storage/safe-storage.ts'

const STORAGE_KEY = 'whitewater.debugger'

/**
 * Whether the workbench shows the debugger: the side panel and the variables. The simulator remembers the
 * choice in localStorage. The trace viewer always starts with it open, because its findings are there.
 */
export const debuggerVisibilityStore = createStore(() => ({
  simulation: safeLocalStorage.get(STORAGE_KEY) === 'open',
  trace: true,
}))

/** Whether the workbench that shows `run` has its debugger open. */
export const isDebuggerOpen = (run: Run, visibility = debuggerVisibilityStore.getState()): boolean =>
  run.isRecorded ? visibility.trace : visibility.simulation

/** Opens or closes the debugger of the workbench that shows `run`. */
export function setDebuggerOpen(run: Run, isOpen: boolean): void {
  if (run.isRecorded) return debuggerVisibilityStore.setState({ trace: isOpen })
  safeLocalStorage.set(STORAGE_KEY, isOpen ? 'open' : 'closed')
  debuggerVisibilityStore.setState({ simulation: isOpen })
}
