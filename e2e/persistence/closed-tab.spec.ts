import type { Page } from '@playwright/test'
import { encodeAssignmentLink } from '#features/homework/model/assignment.ts'
import { clickPlay, serverButton, waitForCluster } from '../support/app.ts'
import { expect, test } from '../support/test.ts'

/** Closes a tab and opens a new one, which shares everything but its session storage. */
async function reopen(page: Page, url: string): Promise<Page> {
  const next = await page.context().newPage()
  await page.close()
  await next.goto(url)
  return next
}

test('a homework challenge that is solved after reopening the tab is credited', async ({ page }) => {
  const link = await encodeAssignmentLink({
    title: 'Week 1',
    lessons: [],
    practice: [],
    challenges: ['elect-s4'],
  })
  await page.goto(`/#/assignment/${link}`)
  await page.getByLabel('Your full name').fill('López')
  await page.keyboard.press('Enter')
  await page.getByRole('button', { name: /Elect S4/ }).click()
  await waitForCluster(page)
  await serverButton(page, 4).click()
  await page.keyboard.press('t')
  await expect(serverButton(page, 4, 'candidate')).toBeVisible()

  const next = await reopen(page, '/')
  await expect(serverButton(next, 4, 'candidate')).toBeVisible()
  await clickPlay(next)
  await expect(next.locator('.challenge-bar.solved')).toBeVisible()
  await next.getByRole('button', { name: 'Back to the assignment' }).click()
  await next.getByRole('button', { name: /López/ }).click()
  await expect(next.getByRole('progressbar')).toHaveAttribute('value', '1')
})

test('edits of an experiment survive a reload while typing, and a closed tab', async ({ page }) => {
  const runs = (tab: Page) => tab.getByLabel('Runs per series')
  await page.goto('/#/experiments/back-off')
  await runs(page).fill('3')
  await page.reload()
  await expect(runs(page)).toHaveValue('3')
  await runs(page).fill('4')
  await page.keyboard.press('Enter')
  await expect(runs(await reopen(page, '/#/experiments'))).toHaveValue('4')
})
