// Counts the work that stands between a user's action and its result: downloading code, opening a link,
// seeking and saving. Browser tests wait for it to finish. Playback never finishes, so it is not counted.

let pendingCount = 0
let listener: ((isSettled: boolean) => void) | null = null

/** Counts one piece of work as pending until the returned function is called. Call that function exactly once. */
export function beginWork(): () => void {
  if (++pendingCount === 1) listener?.(false)
  return () => {
    if (--pendingCount === 0) listener?.(true)
  }
}

/** Counts `work` as pending until it resolves or rejects, and passes its outcome on. */
export const trackWork = <T>(work: Promise<T>): Promise<T> => work.finally(beginWork())

/** Whether any work is pending. */
export const hasPendingWork = (): boolean => pendingCount > 0

/** Sets the function that is called with `false` when work begins, and with `true` when all of it has finished. */
export function setSettledListener(next: (isSettled: boolean) => void): void {
  listener = next
}
