import { useLayoutEffect } from 'react'
import { beginWork } from '#engine/client/pending-work.ts'

/** Keeps the page from counting as settled while the component is mounted and `isPending` is true. */
export function usePendingWork(isPending: boolean): void {
  useLayoutEffect(() => (isPending ? beginWork() : undefined), [isPending])
}
