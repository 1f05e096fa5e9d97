import type { Edit } from '#core/simulation/model/script.ts'
import { findEditError } from '#engine/client/edit-error.ts'
import type { Run } from '#engine/client/run/run.ts'
import { addIntervention, canEditRun } from '#services/actions/edit.ts'
import { useRun, useRunState } from '../../hooks/run-context.ts'
import type { Parsed } from './edit-text.ts'

/** Whether the displayed state can be edited: the run is a simulation that is paused and has not ended. */
export function useCanEditState(): boolean {
  const run = useRun()
  return useRunState(({ playing, frame }) => !playing && frame?.end === null && canEditRun(run))
}

/** Adds an edit at the displayed moment and returns `null`, or returns the sentence that says why it cannot be made. */
export function applyEdit(run: Run, edit: Edit): string | null {
  const { frame } = run.state.getState()
  const error = frame === null ? null : findEditError(frame, edit)
  if (error === null) addIntervention(run, edit)
  return error
}

/** Passes a parsed value to `apply` and returns its result, or returns the reason why there is no value. */
export const applyParsed = <T>(parsed: Parsed<T>, apply: (value: T) => string | null): string | null =>
  'error' in parsed ? parsed.error : apply(parsed.value)
