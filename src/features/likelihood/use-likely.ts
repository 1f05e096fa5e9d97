import { useStore } from 'zustand'
import { useRun } from '../../ui/hooks/run-context.ts'
import { type Likely, likelyOf } from './likely.ts'

export function useLikely<T>(selector: (state: Likely) => T): T {
  return useStore(likelyOf(useRun()), selector)
}
