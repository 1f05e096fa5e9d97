import type { Page } from '@playwright/test'
import {
  expectPaused,
  expectStable,
  libraryScenarioWithoutTour,
  openApp,
  openPanelTab,
  readTimeMs,
  scenarioLinkAt,
} from '../support/app.ts'
import { expect, test } from '../support/test.ts'
import { holdWorkerMessages } from '../support/worker-faults.ts'

const section = (page: Page) => page.getByRole('region', { name: 'How likely?' })
const curve = (page: Page) => page.getByRole('region', { name: 'Probability over time' })
const button = (page: Page, name: string) => section(page).getByRole('button', { name, exact: true })

async function start(page: Page): Promise<void> {
  await button(page, 'Start').click()
  await expect(curve(page)).toBeVisible()
}
const waitForEstimate = (page: Page) =>
  expect(section(page).getByText('The estimate is complete.')).toBeAttached({ timeout: 60_000 })

test('the estimate finds when a stale read became almost certain and links to that time', async ({
  page,
}) => {
  await openApp(page, await scenarioLinkAt(libraryScenarioWithoutTour('stale-read'), 600))
  await expectPaused(page)
  await openPanelTab(page, 'Safety')
  await start(page)
  await expect(section(page)).toContainText(/\d futures in [\d.]+ s, each simulated up to 2.000.0 ms/)
  await waitForEstimate(page)
  await expect(section(page)).toContainText('All 300 futures from here end in a violation (at least 98%')
  await expect(section(page)).toContainText(
    /The outcome became almost certain at 363.2 ms: its estimated probability rose from 85% to/,
  )
  await button(page, 'at 363.2 ms').click()
  await expect.poll(() => readTimeMs(page)).toBeCloseTo(363.2, 0)

  await expect(curve(page)).toContainText('Futures that end in a violation')
  await expect(curve(page)).toContainText(/85% → /)
  const point = curve(page).getByRole('button', {
    name: /^363.2 ms: .* lead to a violation\. Jump to this moment$/,
  })
  await point.focus()
  await page.keyboard.press('End')
  await expect(curve(page).getByRole('button', { name: /^716.2 ms: the outcome occurred/ })).toBeFocused()
  await page.keyboard.press('Enter')
  await expect.poll(() => readTimeMs(page)).toBeCloseTo(716.2, 0)
  await expect(section(page)).toContainText('The outcome occurred in this run at 716.2 ms.')

  await section(page)
    .getByText(/moments as a table$/)
    .click()
  const rows = section(page).getByRole('row')
  expect(await rows.count()).toBeGreaterThan(12)
  await rows.nth(1).getByRole('button', { name: '0.0 ms' }).click()
  await expect.poll(() => readTimeMs(page)).toBe(0)

  await page.keyboard.press('p')
  await expect(curve(page)).toBeVisible()
})

test('a correct cluster has no violations, and choosing another outcome restarts the estimate', async ({
  page,
}) => {
  await openApp(page, await scenarioLinkAt(libraryScenarioWithoutTour('minority-leader'), 300))
  await openPanelTab(page, 'Safety')
  await start(page)
  await waitForEstimate(page)
  await expect(section(page)).toContainText('None of 300 futures from here end in a violation (at most 2')
  await expect(section(page)).toContainText('The probability does not rise sharply at any point.')
  await section(page).getByRole('combobox').selectOption({ label: 'two leaders at once' })
  await expect(curve(page)).toContainText('Futures that have two leaders at once')
  await waitForEstimate(page)
  await expect(section(page)).toContainText('The outcome became almost certain at 192.0 ms')
})

test('the estimate can be stopped, and an edit discards its results', async ({ page }) => {
  const releaseResults = await holdWorkerMessages(page, 'result', 5)
  await openApp(page, await scenarioLinkAt(libraryScenarioWithoutTour('stale-read'), 300))
  await expectPaused(page)
  await openPanelTab(page, 'Safety')
  await start(page)
  await expect(curve(page).getByRole('button')).not.toHaveCount(0)
  const stats = section(page).locator('.likelihood-stats')
  await expect(stats).toContainText('futures in')
  await button(page, 'Stop').click()
  const stopped = await stats.textContent()
  await releaseResults()
  await expectStable(page, 500, async () => expect(await stats.textContent()).toBe(stopped))
  await page.keyboard.press('2')
  await page.keyboard.press('x')
  await openPanelTab(page, 'Safety')
  await expect(section(page)).toContainText(
    'The scenario has changed, so the earlier results no longer apply.',
  )
  await expect(curve(page)).toBeHidden()
  await button(page, 'Start').click()
  await expect(curve(page)).toBeVisible()
  await button(page, 'Clear chart').click()
  await expect(curve(page)).toBeHidden()
})
