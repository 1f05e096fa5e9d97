import { Run } from '#engine/client/run/run.ts'
import { attachStep, type LessonPosition } from './lesson-state.ts'

/** The entries that a frozen run has. Give it to the player of the run that is frozen. */
export const FROZEN_LOG_WINDOW = { first: 'head', columns: 64 } as const

/**
 * Copies a run's displayed frame, and the records from which its scenes are built, into a read-only run without a
 * worker. The cluster's components can draw any number of those at once.
 * @param step The step whose picture the frame is, if any.
 * @throws If the simulation has failed.
 */
export async function freezeRun(run: Run, step: LessonPosition | null): Promise<Run> {
  const { state, player, records } = run
  const { frame: shown, scenario } = state.getState()
  // A seek resolves before all records have arrived.
  const frame = shown && (await run.frameAt(player.currentPosition(shown), FROZEN_LOG_WINDOW))
  if (frame === null) throw new Error('the simulation has failed')
  const frozenRun = new Run({ ...scenario, steps: [] }, { isRecorded: true })
  const { facts, messages, statusChanges } = records
  frozenRun.records.applyDelta({ ...frame.recordDelta, from: 0, changed: [], facts, messages, statusChanges })
  frozenRun.state.setState({ frame, playing: false })
  frozenRun.player.now = player.now
  if (step !== null) attachStep(frozenRun, step)
  return frozenRun
}
