import { createContext, useContext } from 'react'

/** Provided by the workbench. */
export const DebuggerOpenContext = createContext(false)

/**
 * Whether the component is in a workbench whose debugger is open, so that it may show expert detail. It is
 * false in lessons, present mode, comparisons and embeds.
 */
export const useIsDebuggerOpen = (): boolean => useContext(DebuggerOpenContext)
