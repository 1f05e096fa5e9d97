import type { Page } from '@playwright/test'
import { expect, test } from '../support/test.ts'

/** Closes a tab and opens a new one, which shares everything but its session storage. */
async function reopen(page: Page, url: string): Promise<Page> {
  const next = await page.context().newPage()
  await page.close()
  await next.goto(url)
  return next
}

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
