// Anyone can write a lesson, and reading or checking one simulates it on the page's thread. A budget keeps a lesson
// that waits for an hour, or that floods the network, from freezing the page.

/** Thrown by work that has used up the budget of `withEventBudget`. */
export class EventBudgetError extends Error {}

let remainingEvents = Number.POSITIVE_INFINITY

/**
 * Calls a synchronous function, whose simulations may execute `eventCount` events altogether. They also count against
 * any enclosing budget.
 * @throws EventBudgetError If they need more.
 */
export function withEventBudget<T>(eventCount: number, simulate: () => T): T {
  const reserved = remainingEvents - Math.min(eventCount, remainingEvents)
  remainingEvents = Math.min(eventCount, remainingEvents)
  try {
    return simulate()
  } finally {
    remainingEvents += reserved
  }
}

/**
 * Counts events, or work that takes about as long, against the current budget, if there is one.
 * @throws EventBudgetError If it is used up.
 */
export function spendEvents(count: number): void {
  remainingEvents -= count
  if (remainingEvents < 0) throw new EventBudgetError()
}
