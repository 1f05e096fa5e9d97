import { t } from '#core/i18n/translate.ts'
import { MAX_SCENARIO_NAME_LENGTH } from '#core/scenario/scenario.ts'
import { translateStoredName } from '#core/scenario/stored-text.ts'
import {
  addLesson,
  findSavedLesson,
  loadSavedLessons,
  updateLesson,
} from '#services/lessons/saved-lessons.ts'
import { createRandomId } from '#services/persistence/random.ts'
import { navigate } from '#services/routing/navigation.ts'
import { lessonEditorUrlFragment } from '#services/routing/routes.ts'
import { getErrorMessage } from '#services/ui-state/errors.ts'
import { showToast } from '#services/ui-state/ui-store.ts'
import { getExperimentTitle } from './results/statistics.ts'
import { encodeExperimentSource } from './state/persistence.ts'
import { experimentStore } from './state/store.ts'

/**
 * Appends the open experiment to a saved lesson as a new step, and opens the lesson in the editor. Reports a failure in
 * a toast, and never rejects.
 * @param lessonId If it is `null` or the lesson has been deleted, a new lesson is named after the experiment.
 */
export async function addExperimentToLesson(lessonId: string | null): Promise<void> {
  const { definition } = experimentStore.getState()
  if (definition === null) return
  try {
    const title = definition.title || getExperimentTitle(definition).slice(0, MAX_SCENARIO_NAME_LENGTH)
    const source = await encodeExperimentSource({ ...definition, title })
    if (source === null) return showToast(t('This experiment is too large for a lesson.'), 'bad')
    const savedId = await appendExperimentStep(lessonId, translateStoredName(title), source)
    navigate(lessonEditorUrlFragment(savedId))
  } catch (error) {
    showToast(getErrorMessage(error), 'bad')
  }
}

/** Appends a section to the lesson's Markdown, or creates a lesson if there is none with this ID. Returns its ID. */
async function appendExperimentStep(lessonId: string | null, title: string, source: string): Promise<string> {
  const { formatFrontMatter, formatSection } = await import('#content/lessons/markdown/document.ts')
  const step = formatSection({ id: `experiment-${createRandomId()}`, title }, { experiment: source })
  await loadSavedLessons()
  const lesson = findSavedLesson(lessonId)
  if (lesson === undefined) return addLesson(`${formatFrontMatter({ title })}\n\n${step}\n`)
  updateLesson(lesson.id, `${lesson.text.trimEnd()}\n\n${step}\n`)
  return lesson.id
}
