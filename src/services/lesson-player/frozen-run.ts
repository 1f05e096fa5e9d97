// A frozen run holds one frame and has no simulation worker. Thumbnails and exported slides draw many of them with the
// ordinary components. One live run simulates each position in turn, and `freezeRun` copies what it shows.

import { type Bookmark, pickBookmark } from '#core/scenario/bookmark.ts'
import { DEFAULT_SCENARIO, type Scenario } from '#core/scenario/scenario.ts'
import { toRunPosition } from '#core/simulation/history/position.ts'
import { Run } from '#engine/client/run/run.ts'
import { attachStep, type LessonPosition } from './lesson-state.ts'

const LOG_ENTRY_COUNT = 64
/** The part of each log that a frozen run's frame includes. `'head'` asks for the newest entries. */
export const FROZEN_LOG_WINDOW = { first: 'head', columns: LOG_ENTRY_COUNT } as const

/** Starts the live run in which to simulate the positions to freeze. Close it when done. */
export function startRunToFreeze(): Run {
  const run = new Run(DEFAULT_SCENARIO)
  // Adding an action such as a crash normally discards the actions that are scripted after it. Keep them.
  run.keepsLaterInterventions = true
  run.player.setLogWindow(FROZEN_LOG_WINDOW)
  // Unless a position has a stage, draw its last event as complete.
  run.player.paceByLesson(() => true)
  run.start()
  return run
}

/** Seeks to a position in a scenario, after opening that scenario if the run holds another. */
export async function seekInScenario(run: Run, scenario: Scenario, position: Bookmark): Promise<void> {
  if (run.state.getState().scenario !== scenario) await run.open(scenario)
  await run.player.seek(pickBookmark(position))
}

/**
 * Copies a run's displayed frame, and its records of past events, into a frozen run. Components cannot tell
 * that from a paused run, so the caller must keep pointer and keyboard input away from them.
 * @param step The lesson step that the frame illustrates, if any.
 * @throws If the simulation has failed.
 */
export async function freezeRun(run: Run, step: LessonPosition | null): Promise<Run> {
  const { state, player, records } = run
  const { frame: displayedFrame, scenario } = state.getState()
  const position = displayedFrame && toRunPosition(player.currentPosition(displayedFrame))
  // Request the frame again, because the displayed one may include less of the logs.
  const frame = position && (await run.frameAt(position, FROZEN_LOG_WINDOW))
  // Either nothing is displayed, or the request has failed.
  if (frame === null) throw new Error('the simulation has failed')

  // A run plays the steps that its scenario carries as a lesson. The frozen run gets only `step`, below.
  const frozenRun = new Run({ ...scenario, steps: [] })
  // A run normally gets its records from its worker, in updates called deltas. Give it all of them in one.
  const { facts, messages, statusChanges } = records.withLookAhead
  frozenRun.records.applyDelta({
    ...frame.recordDelta,
    firstEvent: -Infinity, // The update starts at the first event.
    changed: [], // There are no messages from earlier updates to correct.
    facts,
    messages,
    statusChanges,
  })
  frozenRun.player.pause()
  frozenRun.player.showCopyOf(player, frame)
  if (step !== null) attachStep(frozenRun, step)
  return frozenRun
}
