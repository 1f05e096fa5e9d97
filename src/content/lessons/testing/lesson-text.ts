// Tests take a lesson's text and answers from its data, so that editing a lesson does not break them.

import type { ScenarioStep } from '#core/scenario/step.ts'
import { SCENARIO_LIBRARY } from '../../library/library.ts'
import { COURSE_LESSONS } from '../course/course.ts'
import { type FaqEntry, RAFT_FAQ } from '../faq.ts'
import type { Lesson, LessonStep } from '../lesson.ts'

/** Returns the lesson with this ID. Throws if there is none. */
export function getLesson(id: string): Lesson {
  const lesson = COURSE_LESSONS.find((lesson) => lesson.id === id)
  if (lesson === undefined) throw new Error(`there is no lesson ${id}`)
  return lesson
}

/** Lists a lesson's steps. */
export const listLessonSteps = (id: string): readonly LessonStep[] => getLesson(id).steps

/** Returns the start of a step's or explanation's text as it is shown, up to any italics, link or citation. */
export const toShownText = (text: string): string => text.replaceAll('**', '').split(/_|§|\[|Thesis/)[0] ?? ''

/** Returns the shown text of a lesson's 1-based step. Throws if there is no such step. */
export function getStepText(id: string, number: number): string {
  const step = listLessonSteps(id)[number - 1]
  if (step === undefined) throw new Error(`${id} has no step ${number}`)
  return toShownText(step.text)
}

/** Returns the URL fragment that the app writes for a lesson's 1-based step, which has the step's ID. */
export const getStepFragment = (id: string, number: number): string =>
  `#/learn/${id}/${listLessonSteps(id)[number - 1]?.id}`

/** Returns the what-if question of a lesson's step (1-based), with the start of its answer as it is shown. */
export function getWhatIfQuestion(id: string, number: number): { text: string; reply: string } {
  const question = listLessonSteps(id)[number - 1]?.question
  if (question?.kind !== 'what if') throw new Error(`step ${number} of ${id} has no what-if question`)
  return { text: question.text, reply: toShownText(question.reply) }
}

/** Like `getStepText`, but for a library scenario. */
export function getScenarioStepText(id: string, number: number): string {
  const step = SCENARIO_LIBRARY.find((entry) => entry.id === id)?.scenario.steps[number - 1]
  if (step === undefined) throw new Error(`${id} has no step ${number}`)
  return toShownText(step.text)
}

/** Returns the first common question with these words, and the step that answers it. Throws if there is none. */
export function getFaqEntry(words: string): FaqEntry {
  const entry = RAFT_FAQ.find(({ text }) => text.includes(words))
  if (entry === undefined) throw new Error(`no question has the words “${words}”`)
  return entry
}

/** Returns the 1-based number of a lesson's first step with a question of this kind, or 0. */
export const findQuestionStep = (id: string, kind: NonNullable<ScenarioStep['question']>['kind']): number =>
  listLessonSteps(id).findIndex(({ question }) => question?.kind === kind) + 1
