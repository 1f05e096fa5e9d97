import type { SimulationHistory } from '#core/simulation/history/history.ts'

/** Returns how many events have run once the event with this index has. A history's positions are such counts. */
export const eventCountAfter = (event: number): number => event + 1

/** Moves the history to just after the event with this index, or to the start of the run for `NO_EVENT`. */
export function seekAfter(history: SimulationHistory<unknown>, event: number): void {
  history.seek(eventCountAfter(event))
}
