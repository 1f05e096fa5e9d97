import { t } from '#core/i18n/translate.ts'
import type { SelectedServerOrMessage } from '#core/scenario/scenario.ts'
import type { Run } from '#engine/client/run/run.ts'
import type { ServerViewModel } from '#engine/protocol/protocol.ts'
import { pausePlayback } from '#services/actions/playback.ts'
import { getSelectedServerId, setSelection } from '#services/selection/selection.ts'
import { type RequestableField, requestFieldEdit } from '#services/ui-state/field-request.ts'
import { showToast } from '#services/ui-state/ui-store.ts'
import { showSelectionDetails } from '#ui/cluster/panels/show-panel.ts'
import { isMessageSelected } from '#ui/cluster/selectors/messages.ts'

/** Pauses, and opens a value of the selected server for editing, or else that of the first server that has it. */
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

/** Pauses, and opens the term of the selected message for editing, or else that of any message between servers. */
export function startEditingMessage(run: Run): void {
  pausePlayback(run)
  run.withSettledFrame(({ inFlightMessages }) => {
    const candidates = inFlightMessages.filter(({ message }) => 'term' in message)
    const { selection } = run.state.getState()
    const flight = candidates.find(({ name }) => isMessageSelected(selection, name)) ?? candidates[0]
    if (flight === undefined)
      showToast(t('No message between servers is in flight. Step forward until one is sent.'))
    else {
      const { from, to, n, copy } = flight.name
      openField(run, { kind: 'message', message: { from, to, n, copy } }, 'message')
    }
  })
}

function openField(run: Run, selection: SelectedServerOrMessage, field: RequestableField): void {
  setSelection(run, selection)
  showSelectionDetails()
  requestFieldEdit(field)
}
