import type { Page } from '@playwright/test'
import type { CourseChallenge } from '#content/challenges/challenges.ts'
import { COURSE_CHALLENGES } from '#content/challenges/challenges.ts'
import { COURSE_LESSONS } from '#content/lessons/course/course.ts'
import { listGradedQuestions } from '#services/lessons/grading.ts'
import { sourcePattern, sourceText } from '#tooling/testing/source-text.ts'
import { openApp, serverButton } from '../support/app.ts'
import { expectNoAxeViolations } from '../support/axe.ts'
import {
  chooseLessonOption,
  findQuestionStep,
  getFaqEntry,
  getLesson,
  getStepText,
  listLessonSteps,
  playGoal,
  runClockUntilVisible,
  stepPanel,
  submitAnswer,
  toShownText,
  waitForTourStep,
} from '../support/lessons.ts'
import { expect, test } from '../support/test.ts'

async function openLesson(page: Page, id: string, at = 1): Promise<void> {
  await page.goto(`/#/learn/${id}/${at}`)
  await expect(stepPanel(page)).toContainText(/\w/)
}

test.describe('on the first screen', () => {
  test('a first-time user is offered a lesson, completes it by acting, and is not asked again @journey', async ({
    page,
  }) => {
    test.slow()
    await page.clock.install()
    await openApp(page)
    await page.getByRole('button', { name: 'Learn it in 10 minutes' }).click()
    const lesson = getLesson('raft-in-ten-minutes')
    await expect(page.getByRole('heading', { level: 1 })).toContainText(lesson.title)
    for (const [i, { text, question }] of listLessonSteps(lesson.id).entries()) {
      if (i > 0) await stepPanel(page).getByRole('button', { name: /^Next/ }).click()
      await expect(stepPanel(page)).toContainText(toShownText(text.split('\n')[0] ?? ''))
      await runClockUntilVisible(page, page.locator('.step-text:not([data-animating])'))
      if (question?.kind === 'goal') await playGoal(page, question)
      if (question?.kind === 'decide') {
        const board = page.getByRole('region', { name: 'Your decision' })
        await expect(board).not.toContainText(/AppendEntries|prevLog|currentTerm/)
        await board.getByRole('button', { name: 'Reject' }).click()
      }
    }
    await stepPanel(page).getByRole('link', { name: 'Figure 8' }).click()
    await expect(page.getByRole('heading', { level: 1 })).toContainText(
      getLesson('is-a-majority-enough').title,
    )
    await page.goto('/#/learn')
    await expect(page.locator('.learn-first')).toContainText('Review')
    await page.getByRole('link', { name: 'Explore' }).click()
    await expect(serverButton(page, 1)).toBeVisible()
    await expect(page.getByRole('button', { name: 'Learn it in 10 minutes' })).toHaveCount(0)
  })
})

test.describe('at Auto speed', () => {
  test('a screen reader hears the key events while a lesson plays to its next step', async ({ page }) => {
    await openLesson(page, 'who-decides-who-leads', 5)
    await page.keyboard.press('ArrowRight')
    await expect(page.locator('main:has(.step-text[data-animating]) > [aria-live=polite]')).toHaveText(/S\d/)
  })
})

test('digits jump to steps unless single-key shortcuts are off', async ({ page }) => {
  await openLesson(page, 'two-leaders')
  await page.keyboard.press('4')
  await expect(stepPanel(page)).toContainText(getStepText('two-leaders', 4))
  await page.evaluate(() => localStorage.setItem('whitewater.single-keys', 'off'))
  await page.reload()
  await expect(stepPanel(page)).toContainText(getStepText('two-leaders', 4))
  await expect(serverButton(page, 5, 'leader')).toBeVisible()
  await page.keyboard.press('7')
  await page.keyboard.press('ArrowLeft')
  await expect(page).toHaveURL(/two-leaders\/3$/)
})

test('an election question accepts answers on the stage and in the panel, and shows simulated results', async ({
  page,
}) => {
  await openLesson(page, 'is-a-majority-enough', findQuestionStep('is-a-majority-enough', 'winners'))
  await serverButton(page, 2).click()
  await expect(stepPanel(page).getByRole('button', { name: 'S2', exact: true })).toHaveAttribute(
    'aria-pressed',
    'true',
  )
  await stepPanel(page).getByRole('button', { name: 'S4', exact: true }).click()
  await stepPanel(page).getByRole('button', { name: 'Check answer' }).click()
  const results = stepPanel(page).getByRole('listitem').filter({ hasText: /^S\d/ })
  await expect(results).toHaveCount(4)
  await expect(results.filter({ hasText: /^S5/ })).toContainText(
    sourceText('winsWithVotes', { voters: 'S3 and S4' }),
  )
  await expect(results.filter({ hasText: /^S4/ })).toContainText(
    sourceText('losesToNewerLogs', { voters: 'S2, S3 and S5', count: 3 }),
  )
})

for (const width of [1280, 390])
  test(`at ${width} px, the user can open a step in the sandbox and return`, async ({ page }) => {
    await page.setViewportSize({ width, height: 720 })
    await openLesson(page, 'two-leaders', 3)
    if (width === 390) await chooseLessonOption(page, 'Open in simulator')
    else await page.getByRole('button', { name: 'Open in simulator' }).click()
    await expect(page.getByRole('toolbar', { name: 'Actions' })).toBeVisible()
    await expect(serverButton(page, 5, 'leader')).toBeVisible()
    await page.getByRole('button', { name: 'Back to the lesson' }).click()
    await expect(stepPanel(page)).toContainText(getStepText('two-leaders', 3))
    await expect(page).toHaveURL(/two-leaders\/3$/)
  })

test('a step’s text waits until its state has been simulated', async ({ page }) => {
  // Emulate a busy machine by holding back worker messages.
  await page.addInitScript(() => {
    let held: (() => void)[] | null = []
    const setListener = Object.getOwnPropertyDescriptor(Worker.prototype, 'onmessage')?.set
    Object.defineProperty(Worker.prototype, 'onmessage', {
      set(listener: (event: MessageEvent) => void) {
        setListener?.call(this, (event: MessageEvent) => {
          if (held === null) listener(event)
          else held.push(() => listener(event))
        })
      },
    })
    addEventListener('go-on', () => {
      const late = held ?? []
      held = null
      for (const deliver of late) deliver()
    })
  })
  await page.goto('/#/learn/two-leaders/4')
  await expect(stepPanel(page)).toContainText('Simulating')
  await expect(stepPanel(page)).not.toContainText(getStepText('two-leaders', 4))
  await expect(serverButton(page, 5, 'leader')).toHaveCount(0)
  await page.evaluate(() => dispatchEvent(new Event('go-on')))
  await expect(stepPanel(page)).toContainText(getStepText('two-leaders', 4))
  await expect(serverButton(page, 5, 'leader')).toBeVisible()
})

test('a search result links to the step that answers it', async ({ page }) => {
  await page.goto('/#/learn')
  await page.getByRole('searchbox').fill('timeouts random')
  const { text, lesson, step } = getFaqEntry('timeouts random')
  await page.getByRole('link', { name: text }).click()
  await expect(stepPanel(page)).toContainText(getStepText(lesson, step))
})

test('electing the wrong server in the introduction is a dead end, from which Reset recovers', async ({
  page,
}) => {
  await page.clock.install()
  await page.goto('/#/learn/raft-in-ten-minutes/wrong-leader')
  const bar = page.locator('.goal-bar')
  await expect(bar).toHaveAttribute('data-phase', 'ready')
  await serverButton(page, 3).first().click()
  await runClockUntilVisible(page, bar.getByText(sourceText('goalDeadEnd')))
  await bar.getByRole('button', { name: 'Reset' }).click()
  await expect(serverButton(page, 3, 'follower').first()).toBeVisible()
  await serverButton(page, 2).first().click()
  await runClockUntilVisible(page, bar.getByText(sourceText('goalReached')))
})

test('a challenge gives hints, is played on the picture and is then marked as solved', async ({ page }) => {
  const { question } = COURSE_CHALLENGES.find(({ id }) => id === 'elect-s4') as CourseChallenge
  await page.goto('/#/learn/challenges')
  await page.getByRole('link', { name: /^Elect S4/ }).click()
  await expect(stepPanel(page)).toContainText(question.text)
  await page.getByRole('button', { name: 'Hint' }).click()
  await expect(stepPanel(page)).toContainText(question.hints.slice(0, 1))
  await serverButton(page, 4).press('Enter')
  await page.getByRole('button', { name: 'Time out', exact: true }).click()
  await expect(page.getByText(sourcePattern('goalReached'))).toBeVisible({ timeout: 25_000 })
  await expect(serverButton(page, 4, 'leader')).toBeVisible()
  await page.getByRole('button', { name: 'All exercises' }).click()
  await expect(page.getByRole('link', { name: /^Elect S4/ })).toContainText('Solved')
})

test('the course and its lessons have no axe violations', async ({ page }) => {
  test.slow()
  for (const path of ['', '/challenges', '/elect-s4', '/two-leaders/4', '/which-can-win/4']) {
    await page.goto(`/#/learn${path}`)
    await expect(page.getByRole('heading', { level: 1 })).toBeVisible()
    await expect(page.locator('[aria-busy=true]')).toHaveCount(0)
    await expectNoAxeViolations(page, `#/learn${path}`)
  }
})

test('a lesson and its buttons fit on a phone screen', async ({ newIsolatedPage }) => {
  const page = await newIsolatedPage({ viewport: { width: 390, height: 844 }, hasTouch: true })
  await openLesson(page, 'is-a-majority-enough', findQuestionStep('is-a-majority-enough', 'winners'))
  for (const name of ['S2', 'S5', 'Show answer', 'Back'])
    await expect(stepPanel(page).getByRole('button', { name, exact: true })).toBeInViewport({ ratio: 1 })
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390)
})

test('a log entry’s label never overlaps its term at any viewport width', async ({ page }) => {
  for (const [id, at] of [
    ['not-all-at-once', 5],
    ['carried-out-twice', 5],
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
    const rules = lesson.scenes.flatMap(({ steps }) => steps.map((step) => step.rules))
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
  await waitForTourStep(page)
  const rules = page.getByRole('region', { name: 'Algorithm' })
  await expect(rules).toHaveCount(0)
  const before = await page.locator('.lesson-stage').boundingBox()
  await submitAnswer(page, found.graded, found.graded.correct)
  await expect(rules).toBeVisible({ timeout: 30_000 })
  expect(await page.locator('.lesson-stage').boundingBox()).toEqual(before)
})
