import type { StoreApi } from 'zustand/vanilla'
import type { Run } from '../run.ts'
import type { RunState } from '../state.ts'

/** Writes to a run's store behind its player's back, to test a subscriber with states that are hard to simulate. */
export const fakeRunState = (run: Run, changes: Partial<RunState>): void =>
  (run.state as StoreApi<RunState>).setState(changes)
