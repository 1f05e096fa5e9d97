import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { finishPendingWork } from '#engine/client/testing/finish-pending-work.ts'
import {
  addLesson,
  findSavedLesson,
  peekLessonTitle,
  savedLessonStore,
} from '#services/lessons/saved-lessons.ts'
import { currentUrlFragment } from '#services/routing/navigation.ts'
import { lessonEditorUrlFragment } from '#services/routing/routes.ts'
import { uiStore } from '#services/ui-state/ui-store.ts'
import { addExperimentToLesson } from './add-to-lesson.ts'
import { DEFAULT_EXPERIMENT } from './model/built-in.ts'
import { encodeExperimentSource } from './state/persistence.ts'
import { experimentStore } from './state/store.ts'

vi.spyOn(await import('./state/persistence.ts'), 'encodeExperimentSource')

const LESSON = '---\ntitle: Elections\n---\n\n## Terms\n\nA term has at most one leader.\n'
const EXPERIMENT_FIELD = 'experiment: random-timeouts'

const findLessonInEditor = () =>
  savedLessonStore.getState().all?.find(({ id }) => lessonEditorUrlFragment(id) === currentUrlFragment())

beforeEach(() => experimentStore.setState({ definition: DEFAULT_EXPERIMENT }))
afterEach(finishPendingWork)

test('the experiment becomes the last step of a lesson, which opens in the editor', async () => {
  const id = addLesson(LESSON)
  await addExperimentToLesson(id)
  const lesson = findLessonInEditor()
  expect(lesson?.id).toBe(id)
  expect(lesson?.text.slice(0, LESSON.length)).toBe(LESSON)
  expect(lesson?.text).toContain(EXPERIMENT_FIELD)
})

test.for([null, 'my-deleted'])('the lesson ID %s starts a lesson named after the experiment', async (id) => {
  const previous = findLessonInEditor()
  await addExperimentToLesson(id)
  const lesson = findLessonInEditor()
  expect(lesson?.id).not.toBe(previous?.id)
  expect(peekLessonTitle(lesson?.text ?? '')).toBe(DEFAULT_EXPERIMENT.title)
  expect(lesson?.text).toContain(EXPERIMENT_FIELD)
})

test('an experiment that is too large is reported, and leaves the lesson unchanged', async () => {
  vi.mocked(encodeExperimentSource).mockResolvedValueOnce(null)
  const id = addLesson(LESSON)
  await addExperimentToLesson(id)
  expect(uiStore.getState().toast?.text).toContain('too large')
  expect(findSavedLesson(id)?.text).toBe(LESSON)
})
