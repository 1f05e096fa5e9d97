import type { Page } from '@playwright/test'
import { RULE_TEXT } from '#content/algorithm/rule-text.ts'
import { listGradedQuestions } from '#services/lessons/grading.ts'
import { getOptionOrder } from '#services/lessons/option-order.ts'
import { sourceText } from '#tooling/testing/source-text.ts'
import { expectNoAxeViolations } from '../support/axe.ts'
import { getLesson, listLessonSteps, stepPanel, submitAnswer, toShownText } from '../support/lessons.ts'
import { expect, test } from '../support/test.ts'

const lesson = getLesson('is-a-majority-enough')
const questions = listGradedQuestions(lesson)
const stepCount = listLessonSteps(lesson.id).length

const button = (page: Page, name: string) => stepPanel(page).getByRole('button', { name, exact: true })
const card = (page: Page) => page.locator('.learn-card', { hasText: lesson.title })

async function finishLesson(page: Page): Promise<void> {
  await button(page, `Step ${stepCount}`).click()
  await button(page, 'Finish lesson').click()
}

test('a wrong answer is marked and explained, survives a reload, and counts toward the score', async ({
  page,
}) => {
  const first = questions.find(({ question }) => question.kind === 'choice')
  const others = questions.filter((graded) => graded !== first)
  if (first?.question.kind !== 'choice') throw new Error('expected a multiple-choice question')
  const { question } = first
  const wrong = question.right === 0 ? 1 : 0
  const shown = getOptionOrder(question, lesson).map((i) => question.options[i]?.text ?? '')
  await page.goto(`/#/learn/${lesson.id}/${first.stepIndex + 1}`)
  await expect(page.locator('.question-option')).toHaveText(shown)
  await submitAnswer(page, first, [wrong])
  await page.reload()
  await expect(button(page, `Incorrect answer: ${question.options[wrong]?.text}`)).toBeDisabled()
  for (const option of [wrong, ...first.correct])
    await expect(stepPanel(page)).toContainText(toShownText(question.options[option]?.reply ?? ''))
  await expectNoAxeViolations(page, 'a wrong answer')

  for (const graded of others) {
    await button(page, `Step ${graded.stepIndex + 1}`).click()
    await submitAnswer(page, graded, graded.correct)
    await expect(stepPanel(page)).toContainText(sourceText('answerCorrect'))
  }
  await finishLesson(page)
  const score = `${others.length} of ${questions.length}`
  await expect(stepPanel(page)).toContainText(`Your score: ${score}`)
  await expect(page.locator('.lesson-recap li')).toContainText((lesson.recap ?? []).map(toShownText))
  await expectNoAxeViolations(page, 'the score')
  await page.getByRole('button', { name: 'All lessons' }).click()
  await expect(card(page)).toContainText(`Score: ${score}`)
})

test('showing the answers does not complete a lesson, and “Try again” reopens them', async ({ page }) => {
  await page.goto(`/#/learn/${lesson.id}`)
  for (const { stepIndex } of questions) {
    await button(page, `Step ${stepIndex + 1}`).click()
    await button(page, 'Show answer').click()
    await expect(stepPanel(page)).toContainText('Correct answer:')
  }
  await finishLesson(page)
  await expect(stepPanel(page).getByRole('img', { name: 'Not answered' })).toHaveCount(questions.length)
  await button(page, 'Try again').click()
  await expect(page).toHaveURL(new RegExp(`${lesson.id}$`))
  await button(page, `Step ${(questions[0]?.stepIndex ?? 0) + 1}`).click()
  await expect(page.locator('.question-option').last()).toBeEnabled()
  await page.getByRole('button', { name: 'All lessons' }).click()
  await expect(card(page)).toContainText(`${lesson.minutes} min`)
})

test('a step’s rules are marked on a laptop, on a phone and in present mode', async ({ page }) => {
  const lesson = getLesson('when-is-a-command-safe')
  const rules = lesson.scenes.flatMap(({ steps }) => steps.map((step) => step.rules))
  const index = listLessonSteps(lesson.id).findIndex(({ question }, i) => !question && rules[i]?.length)
  const texts = (rules[index] ?? []).map((id) => RULE_TEXT[id].text)
  const marks = page.getByRole('region', { name: 'Algorithm', exact: true }).locator('mark')
  await page.goto(`/#/learn/${lesson.id}/${index + 1}`)
  for (const [width, height, isPresenting] of [
    [1366, 650, false],
    [390, 844, false],
    [1280, 720, true],
  ] as const) {
    await page.setViewportSize({ width, height })
    if (isPresenting) await page.getByRole('button', { name: 'Present' }).click()
    await expect(marks).toHaveText(texts)
    if (width > 390) await expect(marks.first()).toBeInViewport({ ratio: 0.99 })
    await expectNoAxeViolations(page, `the rules at ${width} px`)
  }
})
