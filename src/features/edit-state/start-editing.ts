import { t } from '#core/i18n/translate.ts'
import type { SelectedServerOrMessage } from '#core/scenario/scenario.ts'
import type { Run } from '#engine/client/run/run.ts'
import type { ServerViewModel } from '#engine/protocol/protocol.ts'
import { pausePlayback } from '#services/actions/playback.ts'
import { getSelectedServerId, setSelection } from '#services/selection/selection.ts'
import { type RequestableField, requestFieldEdit } from '#services/ui-state/field-request.ts'
import { showToast } from '#services/ui-state/ui-store.ts'
import { isMessageSelected } from '#ui/components/selectors/messages.ts'
import { showSelectionDetails } from '#ui/controls/show-panel.ts'

/**
 * Pauses and opens a server's field for editing. Uses the selected server if it has that field, or else the first
 * server that does. A server has the `timer` field only while its election timer is running.
 */
export function startEditingServer(run: Run, field: 'variables' | 'log' | 'timer'): void {
  pausePlayback(run)
  run.withSettledFrame(({ servers }) => {
    const candidates = field === 'timer' ? servers.filter(hasRunningTimer) : servers
    const server = candidates.find(({ id }) => id === getSelectedServerId(run)) ?? candidates[0]
    if (server === undefined) showToast(t('No server’s election timer is running.'))
    else openField(run, { kind: 'server', server: server.id }, field)
  })
}

const hasRunningTimer = ({ state, role, electionDue }: ServerViewModel): boolean =>
  state === 'up' && role !== 'leader' && electionDue !== Infinity

/**
 * Pauses and opens the term of an in-flight message for editing. Only messages between servers have a term. Uses the
 * selected message if it is one of those, or else the first that is.
 */
export function startEditingMessage(run: Run): void {
  pausePlayback(run)
  run.withSettledFrame(({ inFlightMessages }) => {
    const candidates = inFlightMessages.filter(({ message }) => 'term' in message)
    const { selection } = run.state.getState()
    const flight = candidates.find(({ id }) => isMessageSelected(selection, id)) ?? candidates[0]
    if (flight === undefined)
      showToast(t('No message between servers is in flight. Step forward until one is sent.'))
    else {
      // A message is identified by its ends, its number `n` on that link, and which duplicate it is.
      const { from, to, n, copy } = flight.id
      openField(run, { kind: 'message', message: { from, to, n, copy } }, 'message')
    }
  })
}

function openField(run: Run, selection: SelectedServerOrMessage, field: RequestableField): void {
  setSelection(run, selection)
  showSelectionDetails()
  requestFieldEdit(field)
}
