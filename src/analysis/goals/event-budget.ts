// Anyone can write a lesson, and reading or checking one simulates it on the page's thread. A budget keeps a
// lesson that waits for an hour, or that floods the network, from freezing the page.

/** Thrown by work that has used up the budget of `withEventBudget`. */
export class EventBudgetError extends Error {}

/** What is left of the innermost budget. Outside `withEventBudget`, there is no limit. */
let remainingEvents = Number.POSITIVE_INFINITY

/**
 * Calls a synchronous function, whose simulations may execute `eventCount` events altogether. They also
 * count against any enclosing budget.
 * @throws EventBudgetError If they need more.
 */
export function withEventBudget<T>(eventCount: number, simulate: () => T): T {
  const granted = Math.min(eventCount, remainingEvents)
  // The part of the enclosing budget that this call may not use is set aside, and added back afterward.
  const reserved = remainingEvents - granted
  remainingEvents = granted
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
