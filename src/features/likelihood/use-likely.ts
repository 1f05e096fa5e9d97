import { useStore } from 'zustand'
import { useRun } from '../../ui/hooks/run-context.ts'
import { getLikelihoodStore, type LikelihoodState } from './likely.ts'

export function useLikelihoodState<T>(selector: (state: LikelihoodState) => T): T {
  return useStore(getLikelihoodStore(useRun()), selector)
}
