import { useEffect } from 'react'
import { useStore } from 'zustand'
import { t } from '#core/i18n/translate.ts'
import { MAX_SCENARIO_NAME_LENGTH } from '#core/scenario/scenario.ts'
import {
  addLecture,
  addLecturePart,
  formatLectureTitle,
  lectureStore,
  loadSavedLectures,
  watchLectures,
} from '#services/lectures/lectures.ts'
import { navigate } from '#services/routing/navigation.ts'
import { lectureEditorUrlFragment } from '#services/routing/routes.ts'
import { getErrorMessage } from '#services/ui-state/errors.ts'
import { showToast } from '#services/ui-state/ui-store.ts'
import { CommandMenuItem, Menu } from '#ui/components/DropdownMenu.tsx'
import { createExperimentPart } from './model/experiment-source.ts'
import { getExperimentTitle } from './results/statistics.ts'
import { encodeExperimentSource } from './state/persistence.ts'
import { experimentStore } from './state/store.ts'

/** Menu items that add the open experiment to one of the user's lectures, or to a new one. */
export function LectureMenuItems() {
  const lectures = useStore(lectureStore, ({ all }) => all)
  useEffect(watchLectures, [])
  return (
    <Menu.Group>
      <Menu.GroupLabel className="menu-heading">{t('Add to a lecture')}</Menu.GroupLabel>
      {lectures?.map(({ id, lecture }) => (
        <Menu.Item key={id} className="menu-item" onClick={() => void addExperimentToLecture(id)}>
          {formatLectureTitle(lecture)}
        </Menu.Item>
      ))}
      <CommandMenuItem command="experiment.lecture" label={t('New lecture')} />
    </Menu.Group>
  )
}

/** Appends the open experiment to a saved lecture, or to a new one if `id` is null, and opens that lecture's editor. */
export async function addExperimentToLecture(id: string | null): Promise<void> {
  const { definition } = experimentStore.getState()
  if (definition === null) return
  try {
    const title = definition.title || getExperimentTitle(definition).slice(0, MAX_SCENARIO_NAME_LENGTH)
    const source = await encodeExperimentSource({ ...definition, title })
    if (source === null) return showToast(t('This experiment is too large for a lecture.'), 'bad')
    const part = await createExperimentPart(source)
    await loadSavedLectures()
    if (id !== null) addLecturePart(id, part)
    navigate(lectureEditorUrlFragment(id ?? addLecture({ name: '', about: '', parts: [part] })))
  } catch (error) {
    showToast(getErrorMessage(error), 'bad')
  }
}
