import type { Page } from '@playwright/test'
import { sourcePattern, sourceText } from '#tooling/testing/source-text.ts'
import { actionBar, clusterStage, dialogByTitle, serverButton, tourBar } from '../support/app.ts'
import { expectNoAxeViolations } from '../support/axe.ts'
import { getLesson, listLessonSteps, waitForTourStep } from '../support/lessons.ts'
import { expect, test } from '../support/test.ts'

// Lessons in presentation mode, at projector size. A clicker sends PageDown and PageUp.

test.use({ viewport: { width: 1280, height: 720 } })

const heading = (page: Page) => page.getByRole('heading', { level: 1 })
const presentation = (page: Page) => page.locator('.presentation')

/** Opens a lesson in presentation mode at the 1-based step `at`. */
async function presentLesson(page: Page, id: string, at = 1): Promise<void> {
  await page.goto(`/#/learn/${id}/${at}`)
  await page.getByRole('button', { name: 'Present' }).click()
  await expect(presentation(page)).toBeVisible()
  await waitForStepText(page)
}

async function waitForStepText(page: Page): Promise<void> {
  await waitForTourStep(page)
  // A press while a goal's solution plays would only skip to its end.
  await expect(page.locator('.goal-bar[data-phase=showing]')).toHaveCount(0, { timeout: 45_000 })
  await expect(tourBar(page).locator('[aria-live=polite]')).toHaveText(/\w/)
}

const readStepText = async (page: Page): Promise<string> =>
  `${await heading(page).textContent()} ${await tourBar(page).textContent()}`

test('a lesson takes one press per step and answer, each with a visible effect, and stops at its end @journey', async ({
  page,
}) => {
  test.slow()
  await presentLesson(page, 'whose-log-is-right')
  const { title } = getLesson('whose-log-is-right')
  const steps = listLessonSteps('whose-log-is-right')
  const end = `${steps.length} / ${steps.length}`
  await expect(heading(page)).toContainText(`${title}1 / ${steps.length}`)
  let presses = 0
  while (!(await heading(page).textContent())?.endsWith(end)) {
    const before = await readStepText(page)
    await page.keyboard.press('PageDown')
    presses++
    await expect.poll(() => readStepText(page)).not.toBe(before)
    await waitForStepText(page)
  }
  expect(presses).toBeLessThan(steps.length + steps.filter(({ question }) => question !== null).length)
  await page.keyboard.press('PageDown')
  await expect(tourBar(page)).toContainText('The end')
  await page.keyboard.press('PageUp')
  await expect(tourBar(page)).not.toContainText('The end')
  for (let i = 0; i < 3; i++) await page.keyboard.press('PageDown')
  await expect(tourBar(page)).toContainText('The end')
  await expect(heading(page)).toContainText(title + end)
  await tourBar(page).getByRole('button', { name: 'Next lesson' }).click()
  await expect(heading(page)).toHaveText(/1 \/ \d+$/)
  await expect(heading(page)).not.toContainText(title)
  await expect(presentation(page)).toBeVisible()
})

test('presses that arrive before the last step is shown end the lesson there', async ({ page }) => {
  await presentLesson(page, 'whose-log-is-right', listLessonSteps('whose-log-is-right').length - 1)
  await page.evaluate(() => {
    for (let i = 0; i < 6; i++) dispatchEvent(new KeyboardEvent('keydown', { key: 'PageDown' }))
  })
  await expect(tourBar(page)).toContainText('The end')
})

test('a reload keeps the step and presentation mode, and a key press ends a blank screen', async ({
  page,
}) => {
  await presentLesson(page, 'two-leaders', 2)
  await page.keyboard.press('2')
  await page.keyboard.press('PageUp')
  await waitForStepText(page)
  await page.keyboard.press('4')
  await expect(page.getByRole('status')).toContainText(['Go to step 4'])
  await page.keyboard.press('Enter')
  await expect(heading(page)).toHaveText(/4 \/ \d+$/)
  await waitForStepText(page)
  const before = await readStepText(page)
  await page.reload()
  await waitForStepText(page)
  expect(await readStepText(page)).toBe(before)
  for (const key of ['b', '.']) {
    await page.keyboard.press(key)
    const blank = page.getByRole('button', { name: 'Show the screen again' })
    await expect(blank).toBeVisible()
    await page.keyboard.press('PageDown')
    await expect(blank).toBeHidden()
    expect(await readStepText(page)).toBe(before)
  }
})

test('dropping a message takes two clicks, and one key returns to the lesson', async ({ page }) => {
  await presentLesson(page, 'who-decides-who-leads', 2)
  const before = await readStepText(page)
  await pointAtMessage(page, 4, 5)
  await page.mouse.down()
  await page.mouse.up()
  await actionBar(page).getByRole('button', { name: 'Drop' }).click()
  await expect(tourBar(page)).toContainText(sourceText('leftTour'))
  // Playback resumes to show the consequences.
  await expect(serverButton(page, 4, 'leader')).toBeVisible()
  await expect(heading(page)).toHaveText(/2 \/ \d+$/)
  await page.keyboard.press('PageDown')
  await expect(serverButton(page, 4, 'candidate')).toBeVisible()
  expect(await readStepText(page)).toBe(before)
})

test('two clicks compare runs with and without a message, and one key returns to the lesson', async ({
  page,
}) => {
  await presentLesson(page, 'who-decides-who-leads', 2)
  const before = await readStepText(page)
  await pointAtMessage(page, 4, 5)
  await page.mouse.down()
  await page.mouse.up()
  await actionBar(page).getByRole('button', { name: 'What if it is lost?' }).click()
  const whatIf = page.getByRole('region', { name: 'What if', exact: true })
  await expect(whatIf).toContainText(sourcePattern('dropIntervention'))
  // Playback starts automatically.
  await expect(whatIf.getByRole('button', { name: /^S4, leader, term/ })).toBeVisible()
  await page.keyboard.press('PageDown')
  await expect(heading(page)).toHaveText(/2 \/ \d+$/)
  await waitForStepText(page)
  expect(await readStepText(page)).toBe(before)
})

/** Points at a message between two servers. It tries again if the ring was still easing into place. */
const pointAtMessage = (page: Page, from: number, to: number): Promise<void> =>
  expect(() => sweepLink(page, from, to)).toPass()

/** Moves the pointer along the link between two servers until it is over a message. */
async function sweepLink(page: Page, from: number, to: number): Promise<void> {
  const [a, b] = await Promise.all([
    serverButton(page, from).boundingBox(),
    serverButton(page, to).boundingBox(),
  ])
  if (a === null || b === null) throw new Error('there are no such servers')
  const interpolate = (fraction: number, start: number, size: number, end: number, other: number) =>
    (1 - fraction) * (start + size / 2) + fraction * (end + other / 2)
  for (let fraction = 0.2; fraction < 0.8; fraction += 0.04) {
    // The bounding box includes the labels, so the disc is above its center.
    const y = interpolate(fraction, a.y, a.height, b.y, b.height) - 0.15 * a.height
    await page.mouse.move(interpolate(fraction, a.x, a.width, b.x, b.width), y)
    if ((await clusterStage(page).getAttribute('title'))?.startsWith('RequestVote') === true) return
  }
  throw new Error('there is no message')
}

test('clicking a server answers a question about servers', async ({ page }) => {
  await presentLesson(page, 'is-a-majority-enough', 4)
  await serverButton(page, 2).click()
  await expect(tourBar(page).getByRole('button', { name: 'S2', exact: true })).toHaveAttribute(
    'aria-pressed',
    'true',
  )
  await page.keyboard.press('PageDown')
  await expect(tourBar(page).getByRole('listitem')).toHaveCount(4)
  // Once the answer is revealed, a click selects the server as usual.
  await serverButton(page, 2).click()
  await expect(actionBar(page).getByRole('button', { name: 'Crash S2' })).toBeVisible()
})

test('typing a number jumps to that step, regardless of focus and earlier experiments', async ({ page }) => {
  await presentLesson(page, 'two-leaders', 3)
  await page.keyboard.press('x')
  await serverButton(page, 3).click()
  await expect(tourBar(page)).toContainText(sourceText('leftTour'))
  await page.keyboard.press('PageUp')
  await waitForStepText(page)
  await serverButton(page, 3).focus()
  await page.keyboard.press('7')
  await page.keyboard.press('Enter')
  await expect(heading(page)).toHaveText(/7 \/ \d+$/)
  await expect(tourBar(page)).not.toContainText(sourceText('leftTour'))
})

test('the dialog that breaks a rule opens within the viewport', async ({ page }) => {
  await presentLesson(page, 'who-decides-who-leads', 2)
  await page.keyboard.press('r')
  const rules = dialogByTitle(page, 'Break a rule')
  await expect(rules.getByRole('heading', { name: 'Break a rule', exact: true })).toBeInViewport()
  await page.keyboard.press('Escape')
  await expect(rules).toBeHidden()
})

test('presentation mode has no axe violations', async ({ page }) => {
  await presentLesson(page, 'is-a-majority-enough', 4)
  for (const state of ['a question', 'its answer', 'something tried']) {
    if (state === 'its answer') {
      await page.keyboard.press('PageDown')
      await expect(tourBar(page).getByRole('listitem')).toHaveCount(4)
    } else if (state === 'something tried') {
      await page.keyboard.press('x')
      await serverButton(page, 3).click()
      await expect(tourBar(page)).toContainText(sourceText('leftTour'))
    }
    await expectNoAxeViolations(page, state)
  }
})
