const reported = new Set<string>()

/**
 * Rethrows `error` asynchronously, so that global error handlers see it and the caller can continue. Repeats
 * with the same stack trace are ignored.
 */
export function reportErrorOnce(error: unknown): void {
  const key = error instanceof Error ? (error.stack ?? error.message) : String(error)
  if (reported.has(key)) return
  reported.add(key)
  queueMicrotask(() => {
    throw error
  })
}
