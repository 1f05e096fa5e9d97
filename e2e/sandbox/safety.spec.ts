import type { Page } from '@playwright/test'
import { sourcePattern, sourceText } from '#tooling/testing/source-text.ts'
import {
  clickPlay,
  debuggerPanel,
  expectPaused,
  libraryScenarioWithoutTour,
  logGrid,
  openApp,
  openPanelTab,
  openTimeline,
  readTimeMs,
  runEndAlert,
  scenarioLinkAt,
} from '../support/app.ts'
import { expect, test } from '../support/test.ts'

const panel = (page: Page) => debuggerPanel(page, 'Safety')
const row = (page: Page, name: string) => panel(page).getByRole('listitem').filter({ hasText: name })
const chip = (page: Page) => page.getByRole('button', { name: /safety properties hold/ })
const STALE_VALUE = sourceText('onlyPossibleValues', { key: 'x', values: '2' })

test('a stale read pauses playback and shows evidence, causes and an option to continue @journey', async ({
  page,
}) => {
  await openApp(page, await scenarioLinkAt(libraryScenarioWithoutTour('stale-read'), 600))
  await expect(chip(page)).toHaveAccessibleName('Safe: 5 of 5 safety properties hold')
  await openPanelTab(page, 'Safety')
  await expect(row(page, 'Linearizability')).toContainText('holds')
  await clickPlay(page)
  await expect(runEndAlert(page)).toContainText(sourceText('playbackStops'))
  await expectPaused(page)
  const at = 716.2
  await expect.poll(() => readTimeMs(page)).toBe(at)
  await expect(runEndAlert(page)).toContainText(STALE_VALUE)
  await expect(chip(page)).toHaveAccessibleName('1 violated: 5 of 5 safety properties hold, 1 more violated')
  await expect(row(page, 'Linearizability')).toContainText('violated')
  await expect(row(page, 'Exactly-Once Semantics')).toContainText('holds')
  await expect(panel(page).getByRole('button', { name: /^C1’s x←2: sent/ })).toBeVisible()

  const chain = panel(page).getByRole('list', { name: 'How it happened' })
  await expect(chain.getByRole('listitem').last()).toContainText('C1')
  await chain.getByRole('listitem').first().getByRole('button').click()
  await expect.poll(() => readTimeMs(page)).toBeLessThan(at)
  await expect(runEndAlert(page)).toBeHidden()
  await expect(row(page, 'Linearizability')).toContainText('holds')
  await expect(panel(page)).toContainText(
    `${sourceText('propertyViolated', { property: 'Linearizability' })} at 716.2 ms`,
  )
  await expect(chain.locator('[aria-current=step]')).toHaveText(
    (await chain.getByRole('listitem').first().textContent()) ?? '',
  )
  const first = await readTimeMs(page)
  await panel(page).getByRole('button', { name: 'Later', exact: true }).click()
  await expect.poll(() => readTimeMs(page)).toBeGreaterThan(first)
  await panel(page).getByRole('button', { name: 'Earlier', exact: true }).click()
  await expect.poll(() => readTimeMs(page)).toBe(first)
  await panel(page).getByRole('button', { name: 'Jump to this event' }).click()
  await expect.poll(() => readTimeMs(page)).toBe(at)
  await expect(runEndAlert(page)).toBeVisible()
  await panel(page).getByRole('button', { name: 'Rewind one event' }).click()
  await expect(runEndAlert(page)).toBeHidden()

  await clickPlay(page)
  await expect(runEndAlert(page)).toBeVisible()
  await expect.poll(() => readTimeMs(page)).toBe(at)
  await runEndAlert(page).getByRole('button', { name: 'Continue' }).click()
  await expect(runEndAlert(page)).toBeHidden()
  await expect.poll(() => readTimeMs(page)).toBeGreaterThan(at + 20)
  await row(page, 'Linearizability').getByRole('button', { name: 'at 716.2 ms' }).click()
  await expect.poll(() => readTimeMs(page)).toBe(at)
  await page.keyboard.press('ArrowRight')
  await page.keyboard.press('ArrowRight')
  await expect(runEndAlert(page)).toBeHidden()
})

test('losing a committed entry ends the run and highlights the entry', async ({ page }) => {
  const { settings, ...figure8 } = libraryScenarioWithoutTour('figure-8-overwritten')
  const broken = { ...figure8, settings: { ...settings, commitOldTerms: true } }
  await openApp(page, await scenarioLinkAt(broken, 420))
  await openPanelTab(page, 'Safety')
  await clickPlay(page)
  await expect(runEndAlert(page)).toContainText(sourceText('runStops'))
  await expect(chip(page)).toHaveAccessibleName('1 violated: 4 of 5 safety properties hold')
  await expect(panel(page)).toContainText(sourceText('propertyViolated', { property: 'Leader Completeness' }))
  await expect(row(page, 'Leader Completeness').last()).toContainText('violated')
  const cell = logGrid(page).getByRole('gridcell', { name: /^S5, entry 2:/ })
  await expect(cell).toHaveClass(/violation/)
  await expect(cell.locator('.logs-outline')).toHaveCSS('stroke-width', '3.5px')
  await expect(logGrid(page).getByRole('gridcell', { name: /^S5, entry 1:/ })).not.toHaveClass(/violation/)
  await openTimeline(page)
  await expect(page.getByRole('button', { name: 'Go to the violation of Leader Completeness' })).toBeVisible()
  const chain = panel(page).getByRole('list', { name: 'How it happened' })
  await panel(page)
    .getByRole('button', { name: /^Show all \d+ steps$/ })
    .click()
  await expect(chain).toContainText(sourcePattern('committedEntries', { server: 'S1' }))
  await panel(page).getByRole('button', { name: 'Rewind one event' }).click()
  await expect(runEndAlert(page)).toBeHidden()
  await expect(cell).toHaveCSS('outline-style', 'none')
  await expect(chip(page)).toHaveAccessibleName('Safe: 5 of 5 safety properties hold')
})

test('without sessions, a command applied twice is reported but does not pause playback', async ({
  page,
}) => {
  await openApp(page, await scenarioLinkAt(libraryScenarioWithoutTour('lost-reply'), 500))
  await openPanelTab(page, 'Safety')
  await clickPlay(page)
  await expect(row(page, 'Exactly-Once Semantics')).toContainText(sourceText('sessionsOff'))
  await expect(runEndAlert(page)).toContainText(STALE_VALUE)
  await expect(chip(page)).toHaveAccessibleName('1 violated: 5 of 5 safety properties hold, 1 more violated')
  await row(page, 'Exactly-Once Semantics').getByRole('button').click()
  await expect(panel(page)).toContainText(sourceText('playbackContinues'))
  await expect(chip(page)).toHaveText('5 of 5 hold')
  await expect(runEndAlert(page)).toBeHidden()
})
