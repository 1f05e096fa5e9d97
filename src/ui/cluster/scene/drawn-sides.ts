import { createStore } from 'zustand/vanilla'
import type { ServerId } from '#core/base/ids.ts'
import { memoizePerRun } from '#engine/client/run/run.ts'

/** The sides of a partition from left to right, as the ring draws them. It is empty without a partition. */
export type DrawnSides = readonly { readonly servers: readonly ServerId[] }[]

/** Returns the store in which a run's ring publishes its sides, so that controls can be laid out to match. */
export const getDrawnSidesStore = memoizePerRun(() =>
  createStore<{ sides: DrawnSides }>(() => ({ sides: [] })),
)
