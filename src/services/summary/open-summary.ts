// Where a run has a summary, and how it opens. The first screen needs only this much of it.

import { createStore } from 'zustand/vanilla'
import type { Bookmark } from '#core/scenario/bookmark.ts'
import type { Scenario, ScenarioViewState } from '#core/scenario/scenario.ts'
import type { StoredPosition } from '#core/simulation/history/position.ts'
import type { SimulationConfig } from '#core/simulation/model/script.ts'
import { memoizePerRun, type Run } from '#engine/client/run/run.ts'
import { pausePlayback } from '../actions/playback.ts'
import { getWhyPlaceCountStore } from '../actions/why.ts'
import { getCurrentStep, getLessonStore } from '../lesson-player/lesson-state.ts'
import { isQuestionOpen } from '../lesson-player/questions.ts'
import { activeComparison, openDialog } from '../ui-state/ui-store.ts'

/**
 * Whether a run has a summary now. That takes the built-in Raft, by itself and on screen. It is also withheld wherever
 * "Why?" is: at an open question or goal, and in a view without a place for answers, such as unfinished homework.
 */
export const canSummarize = (run: Run): boolean =>
  run.capabilities.areRulesKnown &&
  activeComparison() === null &&
  getCurrentStep(getLessonStore(run).getState())?.scene !== null &&
  getWhyPlaceCountStore(run).getState() > 0 &&
  !isQuestionOpen(run)

/**
 * Pauses, and opens the summary. It may be called before the page has rendered, since the dialog itself closes unless
 * `canSummarize`. The page must mount `ActiveDialog`, register `summaryFeatureModule`, and show a `SummaryButton` or
 * `BackToSummaryButton`, which is the way back from a panel's part.
 */
export function openSummary(run: Run): void {
  pausePlayback(run)
  openDialog('summary')
}

/** The summary that the user has last seen. */
export interface SeenSummary {
  readonly scenario: Scenario
  readonly end: StoredPosition
  /** The result of `getSharedName` at the end. That function goes by the playhead, which a part moves. */
  readonly suggestedName: string
  /** Where the user was before they played a part, with the player's limit there, or `null` if they have not left. */
  readonly origin: { readonly view: ScenarioViewState; readonly limit: Bookmark | null } | null
}

/** Returns the store behind `findSeenSummary`. */
export const getSeenSummaryStore = memoizePerRun(() => createStore<SeenSummary | null>(() => null))

/** Returns the summary that the user has last seen, unless the run has been edited since. An undo brings it back. */
export function findSeenSummary(run: Run): SeenSummary | null {
  const seen = getSeenSummaryStore(run).getState()
  return seen && isSameRun(seen.scenario, run.state.getState().scenario) ? seen : null
}

/** Whether the user has left the summary to play a part of the run, and so needs a way back. */
export const isAwayFromSummary = (run: Run): boolean => findSeenSummary(run)?.origin != null

const RUN_INPUTS = ['seed', 'servers', 'settings', 'initial', 'script'] as const

/** Whether two versions of a scenario share all that decides their run, as they do after renaming. */
export const isSameRun = (a: SimulationConfig, b: SimulationConfig): boolean =>
  RUN_INPUTS.every((key) => a[key] === b[key])
