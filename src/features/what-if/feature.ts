import { t } from '#core/i18n/translate.ts'
import { canEditRun } from '#services/actions/edit.ts'
import { activeComparison, endComparison } from '#services/ui-state/ui-store.ts'
import type { FeatureModule } from '#ui/components/extensions/registry.ts'
import { lazyComponent } from '#ui/components/lazy/lazy-component.tsx'
import { listWhatIfActionsForMessage, listWhatIfActionsForServer, tryWhatIf } from './controls.ts'
import { restoreSavedRunComparison } from './state/persistence.ts'

/** Registers the what-if view, which plays a modified copy of the scenario beside the original. */
export const whatIfFeatureModule: FeatureModule = {
  commands: [
    {
      id: 'whatIf.start',
      label: t('What if… (compare with a second run)'),
      enabled: (run) => canEditRun(run) && activeComparison() === null,
      run: (run) => tryWhatIf(run),
    },
    { id: 'whatIf.leave', label: t('Leave comparison') },
  ],
  slots: {
    comparisonView: lazyComponent(() => import('./WhatIfView.tsx').then((module) => module.WhatIfView), {
      onCancel: endComparison,
    }),
  },
  // The "What if …" items in the menus of a server and of a message.
  serverActions: listWhatIfActionsForServer,
  messageActions: listWhatIfActionsForMessage,
  // Reopens a comparison after a reload, or the browser's Back or Forward.
  restoreSession: restoreSavedRunComparison,
}
