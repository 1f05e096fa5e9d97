import { t } from '#core/i18n/translate.ts'
import { startSpareSimulationWorker } from '#engine/client/workers/simulation-client.ts'
import { isStandaloneSimulator } from '#services/routing/navigation.ts'
import { openDialog } from '#services/ui-state/ui-store.ts'
import type { FeatureModule } from '#ui/components/extensions/registry.ts'
import { lazyDialog } from '#ui/components/lazy/lazy-component.tsx'

const LessonFromRunDialog = lazyDialog(() => {
  // The dialog simulates a copy of the run as soon as it opens.
  startSpareSimulationWorker()
  return import('./views/LessonFromRunDialog.tsx').then((module) => module.LessonFromRunDialog)
})

/** Registers the command that turns the simulator's run into lesson steps, and the labels of the editor's commands. */
export const lessonEditorFeatureModule: FeatureModule = {
  commands: [
    {
      id: 'dialog.lessonFromRun',
      label: t('Make slides from this run'),
      keywords: [t('Add this run to a lesson or lecture')],
      enabled: isStandaloneSimulator,
      run: () => openDialog('lessonFromRun'),
    },
    // These have no `run` here. The editor supplies it while it is open (views/use-editor-commands.ts).
    { id: 'editor.cut', label: t('Cut slides') },
    { id: 'editor.copy', label: t('Copy slides') },
    { id: 'editor.paste', label: t('Paste slides') },
    { id: 'editor.addMoment', label: t('Add this moment') },
    { id: 'editor.addText', label: t('Add a text slide') },
    { id: 'editor.markdown', label: t('Show or hide the Markdown') },
    { id: 'editor.saveFile', label: t('Save your own copy to a file'), keywords: [t('Speaker notes')] },
    { id: 'editor.assign', label: t('Assign this lesson') },
    { id: 'dialog.includeSteps', label: t('Add slides from the course') },
  ],
  dialogs: { lessonFromRun: LessonFromRunDialog },
}
