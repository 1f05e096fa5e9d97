const FIRST_DELAY_MS = 2000
const MAX_DELAY_MS = 60_000

/**
 * Calls `attempt` until it resolves to `true`. After each `false` or rejection it waits twice as long as
 * before, up to a minute. A wait ends early if the browser comes back online.
 */
export async function retryWithBackoff(attempt: () => Promise<boolean>): Promise<void> {
  let delayMs = FIRST_DELAY_MS
  while (!(await attempt().catch(() => false))) {
    await waitUnlessReconnected(delayMs)
    delayMs = Math.min(2 * delayMs, MAX_DELAY_MS)
  }
}

function waitUnlessReconnected(ms: number): Promise<void> {
  return new Promise((resolve) => {
    const finish = () => {
      clearTimeout(timer)
      removeEventListener('online', finish)
      resolve()
    }
    const timer = setTimeout(finish, ms)
    addEventListener('online', finish)
  })
}
