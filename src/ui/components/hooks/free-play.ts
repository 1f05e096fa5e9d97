// The user may act freely on a run wherever it has an action bar. Controls outside the bar, such as Retry, follow that,
// so they stay out of lessons, embeds, thumbnails and printed slides.

import { useLayoutEffect } from 'react'
import { createStore, useStore } from 'zustand'
import { memoizePerRun } from '#engine/client/run/run.ts'
import { useRun } from './run-context.ts'

const getBarCountStore = memoizePerRun(() => createStore(() => 0))

/** Returns whether the current run has an action bar. */
export const useCanActFreely = (): boolean => useStore(getBarCountStore(useRun())) > 0

/** Counts the calling component as an action bar of the current run, while it is mounted and `isShown`. */
export function useCountAsActionBar(isShown: boolean): void {
  const barCount = getBarCountStore(useRun())
  useLayoutEffect(() => {
    if (!isShown) return
    barCount.setState((count) => count + 1)
    return () => barCount.setState((count) => count - 1)
  }, [barCount, isShown])
}
