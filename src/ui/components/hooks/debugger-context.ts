import { createContext, useContext } from 'react'

/** Whether the debugger of the surrounding workbench is open, or `null` outside a workbench. */
export const DebuggerOpenContext = createContext<boolean | null>(null)

/** Whether the component is in the simulator or the trace viewer, which have a debugger to open. */
export const useIsInWorkbench = (): boolean => useContext(DebuggerOpenContext) !== null

/**
 * Whether the component is in a workbench whose debugger is open, so that it may show expert detail. It is
 * false in lessons, present mode, comparisons and embeds.
 */
export const useIsDebuggerOpen = (): boolean => useContext(DebuggerOpenContext) === true
