import { useStore } from 'zustand'
import { useRun } from '../../ui/hooks/run-context.ts'
import { getLikelihoodStore, type LikelihoodState } from './likely.ts'

/** Subscribes to a slice of the current run's likelihood estimate. */
export function useLikelihoodState<T>(selector: (state: LikelihoodState) => T): T {
  return useStore(getLikelihoodStore(useRun()), selector)
}
