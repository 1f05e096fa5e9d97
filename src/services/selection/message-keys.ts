// Messages move, so they are not tab stops. These commands are the keyboard's way to them.

import { t } from '#core/i18n/translate.ts'
import { isSameMessageId } from '#core/simulation/model/script.ts'
import type { Run } from '#engine/client/run/run.ts'
import { addIntervention, canEditRun } from '../actions/edit.ts'
import { pauseUntilNextEdit } from '../actions/playback.ts'
import { showToast } from '../ui-state/ui-store.ts'
import { selectTarget, setSelection } from './selection.ts'

/** Selects the message in flight after the selected one, or else the first. It waits, as it does after a click. */
export function selectNextMessage(run: Run): void {
  const { flights, index } = findSelectedFlight(run)
  const next = flights[index + 1] ?? flights[0]
  if (next === undefined) return showToast(t('No message is in flight right now.'))
  pauseUntilNextEdit(run)
  selectTarget(run, { kind: 'message', message: next.name })
}

/** Whether the selection is a message that is still in flight, in a run that can be changed. */
export const canDropSelectedMessage = (run: Run): boolean =>
  canEditRun(run) && findSelectedFlight(run).index >= 0

/** Drops the selected message as an undoable edit. Does nothing if it is not in flight. */
export function dropSelectedMessage(run: Run): void {
  const { flights, index } = findSelectedFlight(run)
  const flight = flights[index]
  if (flight === undefined) return
  addIntervention(run, { kind: 'Drop', message: flight.name })
  setSelection(run, null)
}

/** Returns the messages in flight, and the index of the selected one among them, or -1. */
function findSelectedFlight(run: Run) {
  const { frame, selection } = run.state.getState()
  const flights = frame?.inFlightMessages ?? []
  const selected = selection?.kind === 'message' ? selection.message : null
  return {
    flights,
    index: flights.findIndex(({ name }) => selected !== null && isSameMessageId(name, selected)),
  }
}
