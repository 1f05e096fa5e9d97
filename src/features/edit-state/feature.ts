// Lets the user overwrite a server's variables, log or election timer, or a message in flight, to see how Raft reacts.
// The inspector has the editable fields. The commands and menu items here open it at the right field.

import { t } from '#core/i18n/translate.ts'
import type { Run } from '#engine/client/run/run.ts'
import { canEditRun } from '#services/actions/edit.ts'
import type { FeatureModule } from '#ui/components/extensions/registry.ts'
import { lazyDialog } from '#ui/components/lazy/lazy-component.tsx'
import { startEditingMessage, startEditingServer } from './start-editing.ts'

/** Whether the user may edit the run, and the displayed position is before its end. */
const canEditState = (run: Run): boolean => canEditRun(run) && run.state.getState().frame?.end === null

/** Registers the edit commands and menu items, and an inspector dialog for the views that have no debugger. */
export const editStateFeatureModule: FeatureModule = {
  commands: [
    {
      id: 'edit.variables',
      label: t('Edit a server’s variables'),
      keywords: ['currentTerm', 'votedFor', 'commitIndex', 'lastApplied', 'nextIndex', 'matchIndex'],
      enabled: canEditState,
      run: (run) => startEditingServer(run, 'variables'),
    },
    {
      id: 'edit.log',
      label: t('Edit a server’s log'),
      keywords: [t('append or truncate entries')],
      enabled: canEditState,
      run: (run) => startEditingServer(run, 'log'),
    },
    {
      id: 'edit.timer',
      label: t('Edit a server’s remaining election timeout'),
      keywords: [t('election timer')],
      enabled: canEditState,
      run: (run) => startEditingServer(run, 'timer'),
    },
    {
      id: 'edit.message',
      label: t('Edit a message in flight'),
      enabled: canEditState,
      run: startEditingMessage,
    },
  ],
  serverActions: (run) => [
    {
      kind: 'edit variables',
      label: t('Edit its variables…'),
      disabledReason: null,
      onSelect: () => startEditingServer(run, 'variables'),
    },
    {
      kind: 'edit log',
      label: t('Edit its log…'),
      disabledReason: null,
      onSelect: () => startEditingServer(run, 'log'),
    },
  ],
  // Only messages between servers have a term. A client's messages cannot be edited.
  messageActions: (run, { message }) =>
    'term' in message ? [{ label: t('Edit'), onSelect: () => startEditingMessage(run) }] : [],
  dialogs: {
    inspect: lazyDialog(() => import('./InspectDialog.tsx').then((module) => module.InspectDialog)),
  },
}
