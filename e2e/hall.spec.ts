import type { Page } from '@playwright/test'
import { isClean } from './is-clean.ts'
import { cluster, dialog, server, storyBar } from './screen.ts'
import { expect, test } from './visit.ts'

// Lessons in presentation mode, at projector size. A clicker sends PageDown and PageUp.

test.use({ viewport: { width: 1280, height: 720 } })

const place = (page: Page) => page.getByRole('heading', { level: 1 })
const hall = (page: Page) => page.locator('.presentation')

/** Opens a lesson in presentation mode at the 1-based step `at`. */
async function presentLesson(page: Page, id: string, at = 1): Promise<void> {
  await page.goto(`/#/learn/${id}/${at}`)
  await page.getByRole('button', { name: 'Present' }).click()
  await expect(hall(page)).toBeVisible()
  await rests(page)
}

const rests = (page: Page) =>
  expect(storyBar(page).locator('[aria-live=polite]')).toHaveText(/\w/, { timeout: 15_000 })

const seen = async (page: Page): Promise<string> =>
  `${await place(page).textContent()} ${await storyBar(page).textContent()}`

test('a seven-step lesson takes at most nine presses, each with a visible effect, and leads to the next lesson', async ({
  page,
}) => {
  test.slow()
  await presentLesson(page, 'whose-log-is-right')
  await expect(place(page)).toHaveText(/^\d+ · Whose log is right.*1 \/ 7$/)
  let presses = 0
  while (!(await place(page).textContent())?.endsWith('7 / 7')) {
    const before = await seen(page)
    await page.keyboard.press('PageDown')
    presses++
    await expect.poll(() => seen(page)).not.toBe(before)
    await rests(page)
  }
  expect(presses).toBeLessThanOrEqual(9)
  await page.keyboard.press('PageDown')
  await expect(storyBar(page)).toContainText('The end')
  await page.keyboard.press('PageUp')
  await expect(storyBar(page)).not.toContainText('The end')
  await page.keyboard.press('PageDown')
  await page.keyboard.press('PageDown')
  await expect(place(page)).toHaveText(/1 \/ 7$/)
  await expect(place(page)).not.toContainText('Whose log is right')
  await expect(hall(page)).toBeVisible()
})

test('a reload keeps the step and presentation mode, and a key press ends a blank screen', async ({
  page,
}) => {
  await presentLesson(page, 'two-leaders', 2)
  await page.keyboard.press('2')
  await page.keyboard.press('PageUp')
  await rests(page)
  await page.keyboard.press('4')
  await expect(page.getByRole('status')).toContainText(['Go to stop 4'])
  await page.keyboard.press('Enter')
  await expect(place(page)).toHaveText(/4 \/ 7$/)
  await rests(page)
  const before = await seen(page)
  await page.reload()
  await rests(page)
  expect(await seen(page)).toBe(before)
  for (const key of ['b', '.']) {
    await page.keyboard.press(key)
    const blank = page.getByRole('button', { name: 'Show the screen again' })
    await expect(blank).toBeVisible()
    await page.keyboard.press('PageDown')
    await expect(blank).toBeHidden()
    expect(await seen(page)).toBe(before)
  }
})

test('dropping a message takes two clicks, and one key returns to the lesson', async ({ page }) => {
  await presentLesson(page, 'raft-in-three-minutes', 3)
  const before = await seen(page)
  await pointAtMessage(page, 3, 4)
  await page.mouse.down()
  await page.mouse.up()
  await cluster(page).getByRole('button', { name: 'Drop' }).click()
  await expect(storyBar(page)).toContainText('You are trying something')
  // Playback resumes to show the consequences.
  await expect(server(page, 3, 'leader')).toBeVisible({ timeout: 15_000 })
  await expect(place(page)).toHaveText(/3 \/ 8$/)
  await page.keyboard.press('PageDown')
  await expect(storyBar(page)).toContainText('You are trying something')
  await page.keyboard.press('PageUp')
  await expect(server(page, 3, 'candidate')).toBeVisible()
  expect(await seen(page)).toBe(before)
})

test('two clicks compare runs with and without a message, and one key returns to the lesson', async ({
  page,
}) => {
  await presentLesson(page, 'raft-in-three-minutes', 3)
  const before = await seen(page)
  await pointAtMessage(page, 3, 4)
  await page.mouse.down()
  await page.mouse.up()
  await cluster(page).getByRole('button', { name: 'What if it is lost?' }).click()
  const tried = page.getByRole('region', { name: 'What if', exact: true })
  await expect(tried).toContainText('is dropped')
  // Playback starts automatically.
  await expect(tried.getByRole('button', { name: /^S3, leader/ })).toBeVisible({ timeout: 15_000 })
  await page.keyboard.press('PageUp')
  await expect(place(page)).toHaveText(/3 \/ 8$/)
  expect(await seen(page)).toBe(before)
})

/** Moves the pointer along the link between two servers until it is over a message. */
async function pointAtMessage(page: Page, from: number, to: number): Promise<void> {
  const [a, b] = await Promise.all([server(page, from).boundingBox(), server(page, to).boundingBox()])
  if (a === null || b === null) throw new Error('there are no such servers')
  const mix = (share: number, start: number, size: number, end: number, other: number) =>
    (1 - share) * (start + size / 2) + share * (end + other / 2)
  for (let share = 0.2; share < 0.8; share += 0.04) {
    // The bounding box includes the labels, so the disc is above its center.
    const y = mix(share, a.y, a.height, b.y, b.height) - 0.15 * a.height
    await page.mouse.move(mix(share, a.x, a.width, b.x, b.width), y)
    if ((await cluster(page).getAttribute('title'))?.startsWith('RequestVote') === true) return
  }
  throw new Error('there is no message')
}

test('clicking a server answers a question about servers', async ({ page }) => {
  await presentLesson(page, 'is-a-majority-enough', 4)
  await server(page, 2).click()
  await expect(storyBar(page).getByRole('button', { name: 'S2', exact: true })).toHaveAttribute(
    'aria-pressed',
    'true',
  )
  await page.keyboard.press('PageDown')
  await expect(storyBar(page).getByRole('listitem')).toHaveCount(4)
  // Once the answer is revealed, a click selects the server as usual.
  await server(page, 2).click()
  await expect(cluster(page).getByRole('button', { name: 'Crash S2' })).toBeVisible()
})

test('typing a number jumps to that step, regardless of focus and earlier experiments', async ({ page }) => {
  await presentLesson(page, 'is-a-majority-enough', 5)
  await page.keyboard.press('x')
  await server(page, 3).click()
  await expect(storyBar(page)).toContainText('You are trying something')
  await page.keyboard.press('PageUp')
  await rests(page)
  await server(page, 3).focus()
  await page.keyboard.press('7')
  await page.keyboard.press('Enter')
  await expect(place(page)).toHaveText(/7 \/ 7$/)
  await expect(storyBar(page)).not.toContainText('You are trying something')
})

test('the Rules dialog opens within the viewport', async ({ page }) => {
  await presentLesson(page, 'raft-in-three-minutes', 3)
  await page.keyboard.press('r')
  const rules = dialog(page, 'Rules')
  await expect(rules.getByRole('heading', { name: 'Rules', exact: true })).toBeInViewport()
  await page.keyboard.press('Escape')
  await expect(rules).toBeHidden()
})

test('presentation mode has no axe violations', async ({ page }) => {
  await presentLesson(page, 'is-a-majority-enough', 4)
  for (const state of ['a question', 'its answer', 'something tried']) {
    if (state === 'its answer') {
      await page.keyboard.press('PageDown')
      await expect(storyBar(page).getByRole('listitem')).toHaveCount(4)
    } else if (state === 'something tried') {
      await page.keyboard.press('x')
      await server(page, 3).click()
      await expect(storyBar(page)).toContainText('You are trying something')
    }
    await isClean(page, state)
  }
})
