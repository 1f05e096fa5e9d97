import type { Page } from '@playwright/test'
import { sourcePattern, sourceText } from '#tooling/testing/source-text.ts'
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
  expect(section(page).getByText(sourceText('estimateComplete'))).toBeAttached({ timeout: 60_000 })

test('the estimate finds when a stale read became almost certain and links to that time', async ({
  page,
}) => {
  await openApp(page, await scenarioLinkAt(libraryScenarioWithoutTour('stale-read'), 600))
  await expectPaused(page)
  await openPanelTab(page, 'Safety')
  await start(page)
  await expect(section(page)).toContainText(
    sourcePattern('estimateStatistics', { count: /\d/, seconds: /[\d.]+/, time: /2.000.0/ }),
  )
  await waitForEstimate(page)
  await expect(section(page)).toContainText(
    sourcePattern('futuresWithViolation', {
      futures: 'All 300 futures',
      isHere: true,
      interval: /at least 98%.*/,
    }),
  )
  await expect(section(page)).toContainText(
    sourcePattern('almostCertain', { isExact: true, end: '363.2', before: '85%' }),
  )
  await button(page, 'at 363.2 ms').click()
  await expect.poll(() => readTimeMs(page)).toBeCloseTo(363.2, 0)

  await expect(curve(page)).toContainText('Futures that end in a violation')
  await expect(curve(page)).toContainText(/85% → /)
  const point = curve(page).getByRole('button', {
    name: sourcePattern('jumpToMoment', {
      description: sourcePattern('futuresLeadTo', { time: '363.2', outcome: 'a violation' }),
    }),
  })
  await point.focus()
  await page.keyboard.press('End')
  await expect(curve(page).getByRole('button', { name: /^716.2 ms: the outcome occurred/ })).toBeFocused()
  await page.keyboard.press('Enter')
  await expect.poll(() => readTimeMs(page)).toBeCloseTo(716.2, 0)
  await expect(section(page)).toContainText(sourceText('outcomeOccurred', { time: '716.2' }))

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
  await expect(section(page)).toContainText(
    sourcePattern('futuresWithViolation', {
      futures: 'None of 300 futures',
      isHere: true,
      interval: /at most 2.*/,
    }),
  )
  await expect(section(page)).toContainText(sourceText('noSharpRise'))
  await section(page).getByRole('combobox').selectOption({ label: 'two leaders at once' })
  await expect(curve(page)).toContainText('Futures that have two leaders at once')
  await waitForEstimate(page)
  await expect(section(page)).toContainText(sourcePattern('almostCertain', { isExact: true, end: '192.0' }))
})

test('the estimate can be stopped, and an edit discards its results', async ({ page }) => {
  const releaseResults = await holdWorkerMessages(page, 'result', 5)
  await openApp(page, await scenarioLinkAt(libraryScenarioWithoutTour('stale-read'), 300))
  await expectPaused(page)
  await openPanelTab(page, 'Safety')
  await start(page)
  await expect(curve(page).getByRole('button')).not.toHaveCount(0)
  const stats = section(page).locator('.likelihood-stats')
  await expect(stats).toContainText(sourcePattern('estimateStatistics'))
  await button(page, 'Stop').click()
  const stopped = await stats.textContent()
  await releaseResults()
  await expectStable(page, 500, async () => expect(await stats.textContent()).toBe(stopped))
  await page.keyboard.press('2')
  await page.keyboard.press('x')
  await openPanelTab(page, 'Safety')
  await expect(section(page)).toContainText(sourceText('estimateOutdated'))
  await expect(curve(page)).toBeHidden()
  await button(page, 'Start').click()
  await expect(curve(page)).toBeVisible()
  await button(page, 'Clear chart').click()
  await expect(curve(page)).toBeHidden()
})
