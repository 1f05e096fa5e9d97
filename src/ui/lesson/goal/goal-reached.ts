import { createContext } from 'react'
import type { ScriptItem } from '#core/simulation/model/script.ts'

/** Called with the whole script when the user reaches a goal by themselves. It may be called again for the same one. */
export const GoalReachedContext = createContext<((script: readonly ScriptItem[]) => void) | null>(null)
