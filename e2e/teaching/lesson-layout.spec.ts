import type { Page } from '@playwright/test'
import { RULE_TEXT } from '#content/algorithm/rule-text.ts'
import { COURSE_LESSONS } from '#content/lessons/course/course.ts'
import { findQuestionStep, getLesson, listLessonSteps } from '#content/lessons/testing/lesson-text.ts'
import { listGradedQuestions } from '#services/lessons/grading.ts'
import { click, openApp, quickActions } from '../support/app.ts'
import { expectNoAxeViolations } from '../support/axe.ts'
import { chooseLessonOption, openLesson, stepPanel } from '../support/lessons.ts'
import { expect, test } from '../support/test.ts'

/** About how many characters fit on a line of the step's panel. */
const LINE_LENGTH = 42
const TESTED_QUESTION_COUNT = 4

const countLines = (text: string) =>
  text.split('\n').reduce((sum, line) => sum + Math.max(0.5, Math.ceil(line.length / LINE_LENGTH)), 0)

/** The course's multiple-choice questions that take the most lines. An option's button adds about one. */
const LONGEST_QUESTIONS = COURSE_LESSONS.flatMap(({ id }) =>
  listLessonSteps(id).flatMap(({ text, question }, i) => {
    if (question?.kind !== 'choice') return []
    const options = question.options.map((option) => option.text)
    const optionLines =
      options.join('').length < LINE_LENGTH - 8 * options.length
        ? 2
        : countLines(options.join('\n')) + options.length
    const lines = countLines(text) + countLines(question.text) + optionLines
    return { fragment: `#/learn/${id}/${i + 1}`, lines }
  }),
)
  .sort((a, b) => b.lines - a.lines)
  .slice(0, TESTED_QUESTION_COUNT)

/** Returns how many pixels of the step must be scrolled to see its last option whole. */
const measureOverflow = (page: Page): Promise<number> =>
  page
    .locator('.step-content .question-option')
    .last()
    .evaluate((option) => {
      const content = option.closest('.step-content') ?? option
      const bottom = Math.min(content.getBoundingClientRect().bottom, innerHeight)
      return Math.max(0, Math.round(option.getBoundingClientRect().bottom + content.scrollTop - bottom))
    })

for (const locale of ['en-US', 'zh-CN'])
  test(`in ${locale}, the longest questions show every option on a laptop and a phone`, async ({
    newIsolatedPage,
  }) => {
    const page = await newIsolatedPage({ locale })
    for (const { fragment } of LONGEST_QUESTIONS) {
      await openApp(page, fragment)
      for (const [width, height] of [
        [1366, 650],
        [390, 844],
      ] as const) {
        await page.setViewportSize({ width, height })
        await expect.poll(() => measureOverflow(page), { message: `${fragment} at ${width} px` }).toBe(0)
      }
    }
  })

test('a lesson and its buttons fit on a phone, where its menu leads to the simulator and back', async ({
  newIsolatedPage,
}) => {
  const page = await newIsolatedPage({ viewport: { width: 390, height: 844 }, hasTouch: true })
  await openLesson(page, 'is-a-majority-enough', findQuestionStep('is-a-majority-enough', 'winners'))
  for (const name of ['S2', 'S5', 'Show answer', 'Back'])
    await expect(stepPanel(page).getByRole('button', { name, exact: true })).toBeInViewport({ ratio: 1 })
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390)
  const url = page.url()
  await chooseLessonOption(page, 'Open in simulator')
  await expect(quickActions(page)).toBeVisible()
  await page.getByRole('button', { name: 'Back to the lesson' }).click()
  await expect(page).toHaveURL(url)
})

test('on a phone held sideways, the introduction’s tasks, buttons and logs are all in view', async ({
  newIsolatedPage,
}) => {
  const page = await newIsolatedPage({ viewport: { width: 844, height: 390 }, hasTouch: true })
  for (const step of [1, 4, 15, 18]) {
    await openLesson(page, 'raft-in-ten-minutes', step)
    const needed = page.locator(
      '.question h2, .goal-actions button, .lesson-logs, .lesson-logs button:visible',
    )
    // At least the task, one button and the logs.
    await expect(needed.nth(2)).toBeVisible()
    for (const element of await needed.all())
      await expect(element, `step ${step}`).toBeInViewport({ ratio: 0.98 })
  }
})

test('on a phone held sideways, a long step leaves room for its moves and their verdict', async ({
  newIsolatedPage,
}) => {
  const page = await newIsolatedPage({ viewport: { width: 750, height: 340 }, hasTouch: true })
  await openLesson(page, 'completing-a-change', 2)
  for (const name of ['Restart S2', 'Restart S5']) {
    const move = page.getByRole('button', { name })
    await expect(move).toBeInViewport({ ratio: 0.98 })
    await move.click()
  }
  await expect(page.getByRole('button', { name: 'Pause' })).toBeInViewport({ ratio: 0.98 })
  await page.getByRole('button', { name: 'Skip ahead' }).click()
  await expect(page.locator('.goal-bar[data-phase=reached] .goal-status')).toBeInViewport({ ratio: 0.98 })
  await openLesson(page, 'completing-a-change', 3)
  await expect(page.getByRole('button', { name: 'None' })).toBeInViewport({ ratio: 0.98 })
})

test('a log entry’s label never overlaps its term at any viewport width', async ({ page }) => {
  for (const [id, at] of [
    ['not-all-at-once', 5],
    ['carried-out-twice', 6],
  ] as const) {
    await openLesson(page, id, at)
    const cells = page.locator('.logs-cell')
    await expect(cells.first()).toBeVisible()
    for (const width of [320, 390, 1280]) {
      await page.setViewportSize({ width, height: 700 })
      await expect.poll(() => cells.evaluateAll(findOverlappingCells), `${width} pixels`).toEqual([])
    }
  }
})

/** Runs in the page: returns the names of the cells whose command touches their term or their edge. */
function findOverlappingCells(cells: Element[]): string[] {
  const found = cells.filter((cell) => {
    const [face, term, label] = ['.entry-face', '.entry-term', '.entry-label'].map((part) =>
      cell.querySelector<SVGGraphicsElement>(part),
    )
    if (!face || !(term instanceof SVGTextElement) || !(label instanceof SVGTextElement)) return false
    const [box, number, text] = [face.getBBox(), term.getBBox(), label.getBBox()]
    const baseline = (element: SVGTextElement) => Number(element.getAttribute('y'))
    const isBelow = baseline(label) - 0.75 * Number(label.getAttribute('font-size')) >= baseline(term)
    return (!isBelow && number.x + number.width > text.x) || text.x < 0 || text.x + text.width > box.width
  })
  return found.map((cell) => cell.getAttribute('aria-label') ?? '')
}

test('the rules that an answer reveals do not resize the ring', async ({ page }) => {
  const [found] = COURSE_LESSONS.flatMap((lesson) => {
    const rules = lesson.steps.map((step) => step.rules)
    const graded = listGradedQuestions(lesson).find(
      ({ stepIndex, question }) =>
        question.kind === 'choice' &&
        rules[stepIndex]?.length &&
        listLessonSteps(lesson.id)[stepIndex]?.shows.includes('logs'),
    )
    return graded === undefined ? [] : { id: lesson.id, graded }
  })
  if (found === undefined) throw new Error('No question teaches a rule.')
  await page.setViewportSize({ width: 1366, height: 650 })
  await openLesson(page, found.id, found.graded.stepIndex + 1)
  const rules = page.getByRole('region', { name: 'Algorithm' })
  await expect(rules).toHaveCount(0)
  const before = await page.locator('.lesson-ring').boundingBox()
  await click(stepPanel(page).getByRole('button', { name: 'Show answer' }))
  await expect(rules).toBeVisible()
  expect(await page.locator('.lesson-ring').boundingBox()).toEqual(before)
})

test('a step’s rules are marked on a laptop, on a phone and in present mode', async ({ page }) => {
  const lesson = getLesson('when-is-a-command-safe')
  const rules = lesson.steps.map((step) => step.rules)
  const index = listLessonSteps(lesson.id).findIndex(({ question }, i) => !question && rules[i]?.length)
  const texts = (rules[index] ?? []).map((id) => RULE_TEXT[id].text)
  const marks = page.getByRole('region', { name: 'Algorithm', exact: true }).locator('mark')
  await openApp(page, `#/learn/${lesson.id}/${index + 1}`)
  for (const [width, height, isPresenting] of [
    [1366, 650, false],
    [390, 844, false],
    [1280, 720, true],
  ] as const) {
    await page.setViewportSize({ width, height })
    if (isPresenting) await page.getByRole('button', { name: 'Present' }).click()
    await expect(marks).toHaveText(texts)
    if (width > 390) await expect(marks.first()).toBeInViewport({ ratio: 0.99 })
    await expectNoAxeViolations(page, `the rules at ${width} px`, '[aria-label=Algorithm]')
  }
})
