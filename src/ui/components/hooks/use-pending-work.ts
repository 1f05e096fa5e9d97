import { useLayoutEffect } from 'react'
import { beginWork } from '#engine/client/pending-work.ts'

/**
 * Reports work in progress, such as a download, while the component is mounted and `isPending` is true. Browser tests
 * wait until no work is pending before they look at the page.
 */
export function usePendingWork(isPending: boolean): void {
  useLayoutEffect(() => (isPending ? beginWork() : undefined), [isPending])
}
