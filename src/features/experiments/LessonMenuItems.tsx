import { useEffect } from 'react'
import { useStore } from 'zustand'
import { t } from '#core/i18n/translate.ts'
import { MAX_SCENARIO_NAME_LENGTH } from '#core/scenario/scenario.ts'
import { translateStoredName } from '#core/scenario/stored-text.ts'
import {
  addLesson,
  findSavedLesson,
  loadSavedLessons,
  peekLessonTitle,
  savedLessonStore,
  updateLesson,
  watchSavedLessons,
} from '#services/lessons/saved-lessons.ts'
import { createRandomId } from '#services/persistence/random.ts'
import { navigate } from '#services/routing/navigation.ts'
import { lessonEditorUrlFragment } from '#services/routing/routes.ts'
import { getErrorMessage } from '#services/ui-state/errors.ts'
import { showToast } from '#services/ui-state/ui-store.ts'
import { CommandMenuItem, Menu } from '#ui/components/DropdownMenu.tsx'
import { getExperimentTitle } from './results/statistics.ts'
import { encodeExperimentSource } from './state/persistence.ts'
import { experimentStore } from './state/store.ts'

/** Menu items that add the open experiment to one of the user's lessons, or to a new one. */
export function LessonMenuItems() {
  const lessons = useStore(savedLessonStore, ({ all }) => all)
  useEffect(watchSavedLessons, [])
  return (
    <Menu.Group>
      <Menu.GroupLabel className="menu-heading">{t('Add to a lesson')}</Menu.GroupLabel>
      {lessons?.map(({ id, text }) => (
        <Menu.Item key={id} className="menu-item" onClick={() => void addExperimentToLesson(id)}>
          {peekLessonTitle(text)}
        </Menu.Item>
      ))}
      <CommandMenuItem command="experiment.lesson" label={t('New lesson')} />
    </Menu.Group>
  )
}

/** Appends the open experiment to a saved lesson, or to a new one if `id` is null, and opens that in the editor. */
export async function addExperimentToLesson(id: string | null): Promise<void> {
  const { definition } = experimentStore.getState()
  if (definition === null) return
  try {
    const title = definition.title || getExperimentTitle(definition).slice(0, MAX_SCENARIO_NAME_LENGTH)
    const experiment = await encodeExperimentSource({ ...definition, title })
    if (experiment === null) return showToast(t('This experiment is too large for a lesson.'), 'bad')
    const { formatFrontMatter, formatSection } = await import('#content/lessons/markdown/document.ts')
    await loadSavedLessons()
    const saved = findSavedLesson(id)
    const shownTitle = translateStoredName(title)
    const step = formatSection({ id: `experiment-${createRandomId()}`, title: shownTitle }, { experiment })
    const text = `${saved?.text.trimEnd() ?? formatFrontMatter({ title: shownTitle })}\n\n${step}\n`
    if (saved !== undefined) updateLesson(saved.id, text)
    navigate(lessonEditorUrlFragment(saved?.id ?? addLesson(text)))
  } catch (error) {
    showToast(getErrorMessage(error), 'bad')
  }
}
