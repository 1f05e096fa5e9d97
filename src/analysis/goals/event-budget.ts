// Anyone can write a lesson, and reading or checking one simulates it on the page's thread. A budget keeps a lesson
// that waits for an hour, or that floods the network, from freezing the page.

/** Thrown by a `WatchedRun` that has used up the budget of `withEventBudget`. */
export class EventBudgetError extends Error {}

let remainingEvents = Number.POSITIVE_INFINITY

/**
 * Calls a synchronous function, whose `WatchedRun`s may execute `events` events altogether.
 * @throws EventBudgetError If they need more.
 */
export function withEventBudget<T>(events: number, simulate: () => T): T {
  remainingEvents = events
  try {
    return simulate()
  } finally {
    remainingEvents = Number.POSITIVE_INFINITY
  }
}

/**
 * Counts one event against the current budget, if there is one.
 * @throws EventBudgetError If it is used up.
 */
export function spendEvent(): void {
  if (--remainingEvents < 0) throw new EventBudgetError()
}
