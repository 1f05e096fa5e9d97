import { expect, type Locator, type Page } from '@playwright/test'
import { dequal } from 'dequal'
import { COURSE_LESSONS } from '#content/lessons/course/course.ts'
import { type FaqEntry, RAFT_FAQ } from '#content/lessons/faq.ts'
import type { Lesson } from '#content/lessons/lesson.ts'
import { SCENARIO_LIBRARY } from '#content/library/library.ts'
import type { GoalQuestion } from '#core/scenario/goal.ts'
import { NO_SERVER_ANSWER, type TourStep } from '#core/scenario/tour-step.ts'
import type { GradedQuestion } from '#services/lessons/grading.ts'
import { serverButton } from './app.ts'

// Tests take a lesson's text and answers from its data, so that editing a lesson does not break them.

/** Returns the lesson with this ID. Throws if there is none. */
export function getLesson(id: string): Lesson {
  const lesson = COURSE_LESSONS.find((lesson) => lesson.id === id)
  if (lesson === undefined) throw new Error(`there is no lesson ${id}`)
  return lesson
}

/** Lists a lesson's steps across all of its scenes. */
export const listLessonSteps = (id: string): readonly TourStep[] =>
  getLesson(id).scenes.flatMap(({ scenario }) => scenario.stops)

/** Returns the start of a step's or explanation's text as it is shown, up to any italics or citation. */
export const toShownText = (text: string): string => text.replaceAll('**', '').split(/_|§|Thesis/)[0] ?? ''

/** Returns the shown text of a lesson's 1-based step. Throws if there is no such step. */
export function getStepText(id: string, number: number): string {
  const step = listLessonSteps(id)[number - 1]
  if (step === undefined) throw new Error(`${id} has no step ${number}`)
  return toShownText(step.text)
}

/** Returns the what-if question of a lesson's step (1-based), with the start of its answer as it is shown. */
export function getWhatIfQuestion(id: string, number: number): { text: string; reply: string } {
  const question = listLessonSteps(id)[number - 1]?.question
  if (question?.kind !== 'what if') throw new Error(`step ${number} of ${id} has no what-if question`)
  return { text: question.text, reply: toShownText(question.reply) }
}

/** Like `getStepText`, but for the tour of a library scenario. */
export function getTourText(id: string, number: number): string {
  const step = SCENARIO_LIBRARY.find((entry) => entry.id === id)?.scenario.stops[number - 1]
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
export const findQuestionStep = (id: string, kind: NonNullable<TourStep['question']>['kind']): number =>
  listLessonSteps(id).findIndex(({ question }) => question?.kind === kind) + 1

/** Locates the panel with a lesson's text, question and navigation. */
export const stepPanel = (page: Page): Locator => page.getByRole('region', { name: 'Current step' })

/** Chooses an item of a lesson's "More" menu. */
export async function chooseLessonOption(page: Page, name: string): Promise<void> {
  await page.getByRole('banner').getByRole('button', { name: 'More' }).click()
  await page.getByRole('menu').getByText(name, { exact: true }).click()
  await expect(page.getByRole('menu')).toBeHidden()
}

/** Waits until a tour has played to its next step. The step's text can appear earlier. */
export const waitForTourStep = (page: Page): Promise<void> =>
  expect(page.locator('.step-text[data-animating]')).toHaveCount(0, { timeout: 45_000 })

/** Picks a new commitIndex on the board of a decision, whose server has committed nothing yet. */
function chooseCommitIndex(page: Page, index: number): Promise<void> {
  const board = page.getByRole('region', { name: 'Your decision' })
  const name = index === 0 ? /^Leave commitIndex/ : new RegExp(`^index ${index},`)
  return board.getByRole('button', { name }).click()
}

/** Enters an answer to the question on screen and checks it. */
export async function submitAnswer(
  page: Page,
  { question }: GradedQuestion,
  answer: readonly number[],
): Promise<void> {
  const click = (name = '') => stepPanel(page).getByRole('button', { name, exact: true }).click()
  for (const value of answer) {
    if (question.kind === 'number') await stepPanel(page).getByLabel('Your answer').fill(`${value}`)
    else if (question.kind === 'decide') await chooseCommitIndex(page, value)
    else if (question.kind === 'choice') await click(question.options[value]?.text)
    else await click(value === NO_SERVER_ANSWER ? 'None' : `S${value}`)
  }
  await click('Check answer')
}

/** Hurries playback until an element appears. The page's clock must be installed. */
export const runClockUntilVisible = (page: Page, locator: Locator): Promise<void> =>
  expect(async () => {
    await page.clock.fastForward(250)
    expect(await locator.isVisible()).toBe(true)
  }).toPass({ intervals: [1], timeout: 60_000 })

/**
 * Makes the moves of a goal's solution, each of which must take one click, or gives up on an impossible goal. The
 * page's clock must be installed.
 */
export async function playGoal(page: Page, { solution, buttons, isImpossible }: GoalQuestion): Promise<void> {
  const bar = page.locator('.goal-bar')
  await expect(bar).toHaveAttribute('data-phase', 'ready')
  if (isImpossible) return stepPanel(page).getByRole('button', { name: 'Give up' }).click()
  for (const { act } of solution) {
    await runClockUntilVisible(page, bar.getByRole('button', { name: 'Play' }))
    const index = buttons.findIndex((button) => dequal(button, act))
    if (index !== -1) await bar.locator('.goal-action').nth(index).click()
    else if ('server' in act && act.server !== null) await serverButton(page, act.server).first().click()
    else await bar.getByRole('button', { name: 'Heal the network' }).click()
    await expect(bar).not.toHaveAttribute('data-phase', 'ready')
  }
  await runClockUntilVisible(page, page.locator('.goal-bar[data-phase=reached]'))
}
