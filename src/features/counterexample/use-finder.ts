import { useStore } from 'zustand'
import { useRun } from '../../ui/hooks/run-context.ts'
import { getViolationSearchStore, type ViolationSearchState } from './find.ts'

export function useSearchState<T>(selector: (state: ViolationSearchState) => T): T {
  return useStore(getViolationSearchStore(useRun()), selector)
}
