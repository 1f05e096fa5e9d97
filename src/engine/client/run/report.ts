/** What was reported already: a fault that comes back with every frame is told once. */
const reported = new Set<string>()

/** Lets others go on although something threw, and still has the fault seen: as an uncaught error. */
export function reportErrorOnce(error: unknown): void {
  const what = error instanceof Error ? (error.stack ?? error.message) : String(error)
  if (reported.has(what)) return
  reported.add(what)
  queueMicrotask(() => {
    throw error
  })
}
