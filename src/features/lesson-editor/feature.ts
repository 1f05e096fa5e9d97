import { t } from '#core/i18n/translate.ts'
import { trackWork } from '#engine/client/pending-work.ts'
import { isStandaloneSimulator } from '#services/routing/navigation.ts'
import { notifyChunkLoadError } from '#services/ui-state/ui-store.ts'
import type { FeatureModule } from '#ui/extensions/registry.ts'

/** Registers the way from the simulator to the lesson editor, and the names of the editor's commands. */
export const lessonEditorFeatureModule: FeatureModule = {
  commands: [
    {
      id: 'lesson.fromRun',
      label: t('Make a lesson from this run'),
      enabled: isStandaloneSimulator,
      run: (run) =>
        void trackWork(
          import('./state/lesson-from-run.ts').then(
            ({ makeLessonFromRun }) => makeLessonFromRun(run),
            notifyChunkLoadError,
          ),
        ),
    },
    { id: 'editor.addMoment', label: t('Add this moment') },
    { id: 'editor.addText', label: t('Add a text step') },
    { id: 'editor.markdown', label: t('Show or hide the Markdown') },
    { id: 'editor.assign', label: t('Assign this lesson') },
    { id: 'dialog.includeSteps', label: t('Add steps from the course') },
  ],
}
