import { createContext } from 'react'
import type { ScriptItem } from '#core/simulation/model/script.ts'

/**
 * Holds the function to call when the user reaches a goal without being shown the solution. It receives the run's whole
 * script, and may be called again for the same success.
 */
export const GoalReachedContext = createContext<((script: readonly ScriptItem[]) => void) | null>(null)
