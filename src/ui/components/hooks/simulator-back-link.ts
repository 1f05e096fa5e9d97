import { createStore } from 'zustand/vanilla'

/** A labeled way back to where the user came from. */
export interface BackAction {
  readonly label: string
  readonly onSelect: () => void
}

/** The simulator's button that returns to the page or the run from which the user came. */
export const simulatorBackLinkStore = createStore<{
  readonly action: BackAction | null
  /** The ID of the scenario that was opened from there. The button is shown only with that scenario. */
  readonly scenarioId?: string
}>()(() => ({ action: null }))
