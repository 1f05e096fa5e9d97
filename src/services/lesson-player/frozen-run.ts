import { DEFAULT_SCENARIO, type Scenario } from '#core/scenario/scenario.ts'
import { type StoredPosition, toRunPosition } from '#core/simulation/history/position.ts'
import { Run } from '#engine/client/run/run.ts'
import { attachStep, type LessonPosition } from './lesson-state.ts'

/** The range of log entries that a frozen run's frame includes. */
export const FROZEN_LOG_WINDOW = { first: 'head', columns: 64 } as const

/** Starts a run in which one moment after another can be simulated and frozen. Close it when done. */
export function startRunToFreeze(): Run {
  const run = new Run(DEFAULT_SCENARIO)
  run.keepsLaterInterventions = true
  run.player.setLogWindow(FROZEN_LOG_WINDOW)
  run.start()
  return run
}

/** Seeks to a moment of a scenario, which it first opens if the run holds another. */
export async function seekInScenario(
  run: Run,
  scenario: Scenario,
  { at, skip }: StoredPosition,
): Promise<void> {
  if (run.state.getState().scenario !== scenario) await run.open(scenario)
  await run.player.seek(toRunPosition({ at, skip }))
}

/**
 * Copies a run's displayed frame, and the records from which its scenes are built, into a run without a worker. The
 * cluster's components can draw any number of those at once. They cannot tell it from a paused run, and so draw the same
 * picture; the caller must keep pointer and keyboard input away from it.
 * @param step The step whose picture the frame is, if any.
 * @throws If the simulation has failed.
 */
export async function freezeRun(run: Run, step: LessonPosition | null): Promise<Run> {
  const { state, player, records } = run
  const { frame: shown, scenario } = state.getState()
  // A seek resolves before all records have arrived.
  const frame = shown && (await run.frameAt(toRunPosition(player.currentPosition(shown)), FROZEN_LOG_WINDOW))
  if (frame === null) throw new Error('the simulation has failed')
  const frozenRun = new Run({ ...scenario, steps: [] })
  const { facts, messages, statusChanges } = records
  frozenRun.records.applyDelta({ ...frame.recordDelta, from: 0, changed: [], facts, messages, statusChanges })
  frozenRun.state.setState({ frame, playing: false })
  frozenRun.player.now = player.now
  frozenRun.player.skipStagesWhile(() => true)
  if (step !== null) attachStep(frozenRun, step)
  return frozenRun
}
