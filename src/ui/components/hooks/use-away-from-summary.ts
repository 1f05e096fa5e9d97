import { useStore } from 'zustand'
import { getSeenSummaryStore, isAwayFromSummary } from '#services/summary/open-summary.ts'
import { useRun, useRunState } from './run-context.ts'

/** Returns `isAwayFromSummary` for the current run, and renders again when that changes. */
export function useIsAwayFromSummary(): boolean {
  const run = useRun()
  useStore(getSeenSummaryStore(run))
  return useRunState(() => isAwayFromSummary(run))
}
