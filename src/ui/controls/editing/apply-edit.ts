import type { Edit } from '#core/simulation/model/script.ts'
import { findEditError } from '#engine/client/edit-error.ts'
import type { Run } from '#engine/client/run/run.ts'
import { addIntervention, canEditRun } from '#services/actions/edit.ts'
import { useRun, useRunState } from '../../components/hooks/run-context.ts'
import type { Parsed } from './edit-text.ts'

/** Whether the displayed state can be edited: the run is a simulation that is paused and has not ended. */
export function useCanEditState(): boolean {
  const run = useRun()
  return useRunState(({ playing, frame }) => !playing && frame?.end === null && canEditRun(run))
}

/**
 * Applies an edit that the user has made by hand, at the displayed point in the run. Returns `null` on success, or an
 * error message for the user.
 */
export function applyEdit(run: Run, edit: Edit): string | null {
  const { frame } = run.state.getState()
  const error = frame === null ? null : findEditError(frame, edit)
  if (error === null) addIntervention(run, edit)
  return error
}

/** Calls `apply` with the value if parsing succeeded. Returns the error message from parsing or `apply`, or `null`. */
export const applyParsed = <T>(parsed: Parsed<T>, apply: (value: T) => string | null): string | null =>
  'error' in parsed ? parsed.error : apply(parsed.value)
