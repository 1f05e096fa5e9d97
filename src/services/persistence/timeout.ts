/** Storage that takes longer than this is reported as not responding. The request itself stays open. */
export const STORAGE_TIMEOUT_MS = 3000

/** Settles like `promise`, or resolves to `onTimeout()` if that takes more than `ms`. Does not cancel `promise`. */
export function withTimeout<T, F>(promise: Promise<T>, ms: number, onTimeout: () => F): Promise<T | F> {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => resolve(onTimeout()), ms)
    void promise.then(resolve, reject).finally(() => clearTimeout(timer))
  })
}
