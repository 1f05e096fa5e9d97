// The keyboard commands that select and drop a message in flight. Messages move across the ring, so they cannot be
// reached with the Tab key.

import { t } from '#core/i18n/translate.ts'
import { isSameMessageId } from '#core/simulation/model/script.ts'
import type { Run } from '#engine/client/run/run.ts'
import { addIntervention, canEditRun } from '../actions/edit.ts'
import { pauseUntilNextEdit } from '../actions/playback.ts'
import { showToast } from '../ui-state/ui-store.ts'
import { selectTarget, setSelection } from './selection.ts'

/**
 * Selects the message in flight that follows the selected one, or else the first. As after a click on a
 * message, playback pauses until the next edit, so that the user has time to act on it.
 */
export function selectNextMessage(run: Run): void {
  const messages = listMessagesInFlight(run)
  const selected = findSelectedMessage(run)
  const nextIndex = selected === undefined ? 0 : messages.indexOf(selected) + 1
  const next = messages[nextIndex] ?? messages[0]
  if (next === undefined) return showToast(t('No message is in flight right now.'))
  pauseUntilNextEdit(run)
  selectTarget(run, { kind: 'message', message: next.id })
}

/** Whether the selection is a message that is still in flight, in a run that can be changed. */
export const canDropSelectedMessage = (run: Run): boolean =>
  canEditRun(run) && findSelectedMessage(run) !== undefined

/** Drops the selected message as an undoable edit. Does nothing if it is not in flight. */
export function dropSelectedMessage(run: Run): void {
  const selected = findSelectedMessage(run)
  if (selected === undefined) return
  addIntervention(run, { kind: 'Drop', message: selected.id })
  setSelection(run, null)
}

const listMessagesInFlight = (run: Run) => run.player.getMoment()?.frame.inFlightMessages ?? []

/** Returns the selected message, or `undefined` if none is selected or it is not in flight. */
function findSelectedMessage(run: Run) {
  const { selection } = run.state.getState()
  if (selection?.kind !== 'message') return undefined
  return listMessagesInFlight(run).find(({ id }) => isSameMessageId(id, selection.message))
}
