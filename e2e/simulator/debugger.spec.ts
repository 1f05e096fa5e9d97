import type { Page } from '@playwright/test'
import { RULE_TEXT } from '#content/algorithm/rule-text.ts'
import { millis } from '#core/base/ids.ts'
import { BUG_REQUIREMENTS } from '#core/scenario/bugs/requirements.ts'
import { sourcePattern } from '#dev/testing/source-text.ts'
import { MAX_PAST_EVENT_ROWS_WHEN_BUSY } from '#ui/debugger/events/rows.ts'
import {
  eventList,
  libraryScenarioWithoutSteps,
  logGrid,
  openDebugger,
  openPanelTab,
  openPaused,
  openTimeline,
  press,
  readTimeMs,
  reloadApp,
  scenarioWithServers,
  speedUp,
  stepPanel,
} from '../support/app.ts'
import { expectNoAxeViolations } from '../support/axe.ts'
import { expect, test } from '../support/test.ts'

const panel = (page: Page) => page.getByRole('tabpanel', { name: 'Algorithm' })
const heading = (page: Page) => panel(page).getByRole('heading', { level: 2 })
const decidingRule = (page: Page) => panel(page).locator('[aria-current=step]')
const rule = (page: Page, text: string) => panel(page).getByRole('listitem').filter({ hasText: text })

const FIGURE_7 = libraryScenarioWithoutSteps('figure-7')

test.use({ viewport: { width: 1366, height: 650 } })

test('during playback, the rules stay in place until the pointer comes to rest', async ({ page }) => {
  await page.clock.install({ time: 0 })
  await openPaused(page, scenarioWithServers(5, { clientRate: 20 }), 1000)
  await openDebugger(page)
  await speedUp(page)
  await page.clock.pauseAt(3_600_000)
  await heading(page).hover()
  await page.keyboard.press('Space')
  const notice = panel(page).getByText('Updates paused')
  await expect(notice).toBeVisible()
  const shown = await panel(page).innerText()
  for (let frame = 0; frame < 20; frame++) await page.clock.fastForward(100)
  expect(await readTimeMs(page)).toBeGreaterThan(1020)
  expect(await panel(page).innerText()).toBe(shown)
  await page.clock.fastForward(1000)
  await expect(notice).toBeHidden()
  await expect(panel(page)).not.toContainText(/at [\d.]+ ms/.exec(shown)?.[0] ?? '')
})

test('a rule is broken and restored from its row, which stays in place', async ({ page }) => {
  await openPaused(page, FIGURE_7, 54.4)
  await openDebugger(page)
  const row = rule(page, RULE_TEXT['appendEntries.prevLog'].text)
  const chip = page.getByRole('button', { name: /^1 bug added/ })
  await expect(decidingRule(page)).toBeInViewport({ ratio: 1 })
  await expect(row.getByRole('radio')).toHaveCount(0)
  await row.getByRole('button', { name: 'Break this rule' }).click()
  const bug = row.getByRole('radiogroup', { name: BUG_REQUIREMENTS.skipConsistencyCheck })
  await bug.getByRole('radio', { name: 'Broken' }).check()
  await expect(chip).toBeVisible()
  await expect(row).toContainText('Broken by your settings')
  await expect(bug).toBeInViewport()
  await expect(bug.getByRole('radio', { name: 'Broken' })).toBeFocused()
  await expectNoAxeViolations(page, 'the ways to break a rule', '.algorithm')
  await bug.getByRole('radio', { name: 'Enforced' }).check()
  await expect(chip).toBeHidden()
})

test('a rule’s demonstration plays to its outcome, and there are two ways back', async ({ page }) => {
  await openPaused(page, FIGURE_7, 54.4)
  await openDebugger(page)
  for (const goBack of [
    () => page.getByRole('button', { name: 'Back to your run' }).first().click(),
    () => page.goBack(),
  ]) {
    await panel(page).getByRole('button', { name: 'RequestVote', expanded: false }).click()
    const row = rule(page, RULE_TEXT['requestVote.votedFor'].text)
    await row.getByRole('button', { name: RULE_TEXT['requestVote.votedFor'].text, exact: true }).click()
    await row.getByRole('button', { name: 'Break this rule' }).click()
    await row.getByRole('button', { name: 'See it fail' }).first().click()
    await expect(stepPanel(page)).toContainText('The bug:')
    await press(page, 'ArrowRight', 'ArrowRight', 'ArrowRight')
    await expect(stepPanel(page)).toContainText(
      sourcePattern('demonstratedViolation', { property: 'Election Safety' }),
    )
    await goBack()
    await expect(heading(page)).toHaveText('(f) handles AppendEntries from S1')
    await expect(panel(page)).not.toContainText('Broken by your settings')
    await reloadApp(page)
  }
})

test('a lost committed entry is outlined in the logs and marked on the timeline', async ({ page }) => {
  const { settings, ...figure8 } = libraryScenarioWithoutSteps('figure-8-overwritten')
  await openPaused(page, { ...figure8, settings: { ...settings, commitOldTerms: true } }, 2000)
  const cell = logGrid(page).getByRole('gridcell', { name: /^S5, entry 2:/ })
  await expect(cell.locator('.logs-outline')).toHaveCSS('stroke-width', '3.5px')
  await openDebugger(page)
  await openTimeline(page)
  await expect(page.getByRole('button', { name: 'Go to the violation of Leader Completeness' })).toBeVisible()
})

test('after a long seek, the event list is scrolled to the current event', async ({ page }) => {
  await openPaused(page, libraryScenarioWithoutSteps('figure-7'), 180)
  await openPanelTab(page, 'Clients')
  await openPaused(page, scenarioWithServers(5, { clientRate: 200 }), 5400)
  await openPanelTab(page, 'Events')
  const last = eventList(page).getByRole('listitem').last()
  await expect(last).toContainText(/^5.400/)
  await expect(last).toBeInViewport()
  await expect(page.getByRole('button', { name: 'Back to now' })).toBeHidden()
})

test('scrolling up in a busy event list shows the most recent events', async ({ page }) => {
  const highLatency = { latencyMin: millis(100), latencyMax: millis(200), rpcTimeout: millis(800) }
  const longTimeouts = { electionTimeoutMin: millis(1000), electionTimeoutMax: millis(2000) }
  const crowd = scenarioWithServers(9, {
    clientRate: 20,
    heartbeatInterval: millis(13),
    ...highLatency,
    ...longTimeouts,
  })
  // In a taller window, every row of a busy list is visible.
  await page.setViewportSize({ width: 1366, height: 560 })
  await page.clock.install({ time: 0 })
  await openPaused(page, crowd, 5000)
  await openPanelTab(page, 'Events')
  const rows = eventList(page).getByRole('listitem')
  await expect.poll(() => rows.count()).toBeGreaterThanOrEqual(24)
  await speedUp(page)
  // Playback advances only when the test says so, and the rows stay the same in between.
  await page.clock.pauseAt(3_600_000)
  await page.keyboard.press('Space')
  // While the list follows playback, it renders only the visible rows. While they load, it has one.
  const isTrimmed = (count: number) => count > 1 && count < MAX_PAST_EVENT_ROWS_WHEN_BUSY
  while (!isTrimmed(await rows.count())) await page.clock.fastForward(100)
  await eventList(page).hover()
  const readBottom = () => eventList(page).evaluate((list) => list.getBoundingClientRect().bottom)
  const before = { bottom: await readBottom(), count: await rows.count() }
  await page.mouse.wheel(0, -20)
  await expect(page.getByRole('button', { name: 'Back to now' })).toBeVisible()
  // Older rows appear above, yet the newest one has moved only as far as the wheel.
  expect(await rows.count()).toBeGreaterThan(before.count)
  await expect.poll(readBottom).toBeCloseTo(before.bottom + 20, -1)
})
