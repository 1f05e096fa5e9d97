import { expect, test } from 'vitest'
import { clickButton } from '#app/testing/controls.ts'
import { press, renderApp } from '#app/testing/render-app.tsx'
import { OUTAGES } from '#content/lessons/course/course.ts'
import { getStepAddress } from '#content/lessons/lesson-address.ts'
import { gradeLesson } from '#services/lessons/grading.ts'
import { courseProgressStore } from '#services/persistence/progress.ts'
import { lessonUrlFragment } from '#services/routing/routes.ts'
import { markStepRead } from './read-steps.ts'
import { saveLessonAnswer } from './saved-answers.ts'

test('a jump to the last step does not finish a lesson, but reading the rest on other visits does', async () => {
  // A timeline needs a browser.
  const lesson =
    OUTAGES.find(({ steps }) => !steps.some(({ shows }) => shows.includes('timeline'))) ??
    expect.unreachable()
  const { id, steps } = lesson
  markStepRead(lesson, 0)
  for (const question of gradeLesson(lesson, {}).questions) saveLessonAnswer(id, question.id, [0])
  await renderApp(`#/learn/${id}/${steps.length}`)
  expect(courseProgressStore.getState().done).toEqual([])
  await press('{PageDown}')
  await clickButton('Go to step 2')
  expect(location.hash).toBe(lessonUrlFragment(id, getStepAddress(lesson, 1)))
  for (let index = 2; index < steps.length - 1; index++) markStepRead(lesson, index)
  await renderApp(`#/learn/${id}/2`)
  expect(courseProgressStore.getState().done).toEqual([id])
})
