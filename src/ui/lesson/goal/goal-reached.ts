import { createContext } from 'react'
import type { ScriptItem } from '#core/simulation/model/script.ts'

/**
 * Holds the function to call when the user reaches a goal (a task of steering the cluster into some state) without
 * being shown the solution. It receives the run's whole script of actions, and may be called again for the same
 * success.
 */
export const GoalReachedContext = createContext<((script: readonly ScriptItem[]) => void) | null>(null)
