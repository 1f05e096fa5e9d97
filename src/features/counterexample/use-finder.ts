import { useStore } from 'zustand'
import { useRun } from '../../ui/hooks/run-context.ts'
import { type Finder, finderOf } from './find.ts'

export function useFinder<T>(selector: (state: Finder) => T): T {
  return useStore(finderOf(useRun()), selector)
}
