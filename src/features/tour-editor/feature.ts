import { t } from '#core/i18n/translate.ts'
import { canEditRun } from '#services/actions/edit.ts'
import { createDialogCommand } from '#services/commands/command.ts'
import { canOpenDialog } from '#services/ui-state/ui-store.ts'
import type { FeatureModule } from '#ui/extensions/registry.ts'
import { lazyDialog } from '#ui/lazy/lazy-component.tsx'
import { addAndEditTourStep } from './add-step.ts'

/** Registers the editor for the steps and questions of a guided tour. */
export const tourEditorFeatureModule: FeatureModule = {
  commands: [
    createDialogCommand('tourEditor', t('Edit the tour')),
    {
      id: 'tour.addStep',
      label: t('Add a tour step here'),
      enabled: (run) => canEditRun(run) && canOpenDialog('tourEditor'),
      run: addAndEditTourStep,
    },
  ],
  dialogs: {
    tourEditor: lazyDialog(() => import('./TourEditorDialog.tsx').then((module) => module.TourEditorDialog)),
  },
}
