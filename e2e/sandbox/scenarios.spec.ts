import type { Page } from '@playwright/test'
import { SCENARIO_LIBRARY } from '#content/library/library.ts'
import { millis } from '#core/base/ids.ts'
import { DEFAULT_SCENARIO } from '#core/scenario/scenario.ts'
import { sourceText } from '#tooling/testing/source-text.ts'
import { MAX_PAST_EVENT_ROWS_WHEN_BUSY } from '#ui/cluster/events/rows.ts'
import {
  clusterStage,
  dialogByTitle,
  eventList,
  expectPaused,
  libraryScenarioWithoutTour,
  openApp,
  openPanelTab,
  readTimeMs,
  scenarioLinkAt,
  scenarioWithServers,
  serverButton,
  tourBar,
} from '../support/app.ts'
import { expectNoAxeViolations } from '../support/axe.ts'
import { getTourText, waitForTourStep } from '../support/lessons.ts'
import { expect, test } from '../support/test.ts'

const escapeRegExp = (text: string): string => text.replace(/[.*+?^${}()|[\]\\]/g, '\\$&')

const openFromLibrary = async (page: Page, title: string) => {
  await page.getByRole('button', { name: /^Scenarios/ }).click()
  await dialogByTitle(page, 'Scenarios')
    .getByRole('button', { name: new RegExp(`^${escapeRegExp(title)}( |$)`) })
    .click()
  await expect(dialogByTitle(page, 'Scenarios')).toBeHidden()
}

test('every library scenario opens from the dialog, paused and with its tour', async ({ page }) => {
  test.setTimeout(180_000)
  await openApp(page)
  for (const { id, title, scenario } of SCENARIO_LIBRARY) {
    await test.step(title, async () => {
      await openFromLibrary(page, title)
      await expect(page).toHaveTitle(`${scenario.name} — Whitewater`)
      // Membership changes may already have added servers.
      const servers = clusterStage(page).getByRole('button', { name: /^S\d,/ })
      await expect.poll(() => servers.count()).toBeGreaterThanOrEqual(scenario.servers)
      const at = scenario.view.at / 1000
      if (id === 'fresh') {
        await expect.poll(() => readTimeMs(page)).toBeGreaterThan(at)
        return
      }
      await expect(tourBar(page)).toContainText(scenario.name)
      await expect(tourBar(page)).toContainText(getTourText(id, 1))
      await expectPaused(page)
      await expect.poll(() => readTimeMs(page)).toBe(at)
    })
  }
})

test('the last step offers the next scenario', async ({ page }) => {
  await openApp(page)
  await openFromLibrary(page, 'Shutdown without a leadership transfer')
  for (const [text, button] of [
    [getTourText('maintenance', 1), 'Next'],
    [getTourText('maintenance', 2), 'Next'],
    [getTourText('maintenance', 3), 'Next: Shutdown after a leadership transfer'],
    [getTourText('maintenance-transfer', 1), 'Next'],
  ] as const) {
    await waitForTourStep(page)
    await expect(tourBar(page)).toContainText(text)
    await tourBar(page).getByRole('button', { name: button, exact: true }).click()
  }
})

test('a tour fits on a phone and has no axe violations', async ({ newIsolatedPage }) => {
  const page = await newIsolatedPage({
    viewport: { width: 390, height: 844 },
    hasTouch: true,
    isMobile: true,
  })
  const story = SCENARIO_LIBRARY.find(({ id }) => id === 'unwritten')?.scenario ?? DEFAULT_SCENARIO
  await openApp(page, await scenarioLinkAt(story, story.view.at / 1000))
  await expect(tourBar(page)).toContainText(getTourText('unwritten', 1))
  await expect(tourBar(page)).not.toBeFocused()
  await expect(tourBar(page).getByRole('button', { name: 'Next', exact: true })).toBeInViewport({ ratio: 1 })
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390)
  await expectNoAxeViolations(page, 'the story', '.step-panel')
})

test.describe('with the debugger closed', () => {
  test('a tour plays like a lesson, and closing it leaves the simulator at that moment', async ({ page }) => {
    await openApp(page, '#/scenario/unwritten/2')
    await expect(tourBar(page)).toContainText(getTourText('unwritten', 2))
    await page.keyboard.press('Space')
    await expect(tourBar(page)).toContainText(getTourText('unwritten', 3))
    await waitForTourStep(page)
    const step = SCENARIO_LIBRARY.find(({ id }) => id === 'unwritten')?.scenario.stops[2]
    await expect.poll(() => readTimeMs(page)).toBe((step?.at ?? 0) / 1000)
    await expectNoAxeViolations(page, 'a tour beside the picture')
    await tourBar(page).getByRole('button', { name: 'Close the tour' }).click()
    await expect(page.getByRole('region', { name: 'Now' })).toBeVisible()
    await expect.poll(() => readTimeMs(page)).toBe((step?.at ?? 0) / 1000)
  })
})

test('an intervention truncates the tour, and undo restores it', async ({ page }) => {
  await openApp(page)
  await openFromLibrary(page, 'Lost before it was written')
  await expect(tourBar(page)).toContainText(getTourText('unwritten', 1))
  await page.keyboard.press('ArrowRight')
  await expect(tourBar(page)).not.toContainText(getTourText('unwritten', 1))
  await tourBar(page).getByRole('button', { name: 'Back' }).click()
  await expect(tourBar(page)).toContainText(getTourText('unwritten', 1))
  await page.keyboard.press('1')
  await page.keyboard.press('x')
  await expect(serverButton(page, 1, 'crashed')).toBeVisible()
  await expect(tourBar(page)).toContainText(sourceText('isDown', { server: 'S1' }))
  await expect(tourBar(page).getByRole('listitem')).toHaveCount(1)
  await page.getByRole('status').getByRole('button', { name: 'Undo' }).click()
  await expect(tourBar(page).getByRole('listitem')).toHaveCount(5)
  await tourBar(page).getByRole('button', { name: 'Close the tour' }).click()
  await expect(page.getByRole('region', { name: 'Now' })).toBeVisible()
})

test('a scenario without a tour shows the live caption', async ({ page }) => {
  await openApp(page, await scenarioLinkAt(libraryScenarioWithoutTour('split-vote'), 174))
  await expect(page.getByRole('region', { name: 'Now' })).toContainText(
    sourceText('votesFor', { server: 'S3', candidate: 'S2' }),
  )
  await expect(tourBar(page)).toBeHidden()
})

test('the new-cluster form sets the server count and validates the seed', async ({ page }) => {
  await openApp(page)
  await page.getByRole('button', { name: /^Scenarios/ }).click()
  const form = dialogByTitle(page, 'Scenarios').getByRole('form', { name: 'New cluster' })
  await form.getByRole('radio', { name: '9' }).check()
  const seed = form.getByRole('textbox', { name: /Seed/ })
  await seed.fill('minus one')
  await expect(form.getByText(sourceText('invalidSeed'))).toBeVisible()
  await expect(form.getByRole('button', { name: 'Start' })).toBeDisabled()
  await seed.fill('31')
  await form.getByRole('button', { name: 'Start' }).click()
  await expect(serverButton(page, 9)).toBeVisible()
  await expect(clusterStage(page).getByRole('button', { name: /^S\d,/ })).toHaveCount(9)
})

test('after a long seek, the event list is scrolled to the current event', async ({ page }) => {
  await openApp(page, await scenarioLinkAt(libraryScenarioWithoutTour('figure-7'), 180))
  await openPanelTab(page, 'Clients')
  await openApp(page, await scenarioLinkAt(scenarioWithServers(5, { clientRate: 200 }), 5400))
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
  await openApp(page, await scenarioLinkAt(crowd, 5000))
  await openPanelTab(page, 'Events')
  const rows = eventList(page).getByRole('listitem')
  await expect.poll(() => rows.count()).toBeGreaterThanOrEqual(24)
  // Playback advances only when the test says so, and the rows stay the same in between.
  await page.clock.pauseAt(3_600_000)
  await page.keyboard.press('Space')
  // While the list follows playback, it renders only the visible rows. While they load, it has one.
  await expect(async () => {
    await page.clock.runFor(100)
    await expect(rows).not.toHaveCount(1, { timeout: 1000 })
    expect(await rows.count()).toBeLessThan(MAX_PAST_EVENT_ROWS_WHEN_BUSY)
  }).toPass({ intervals: [100], timeout: 40_000 })
  await eventList(page).hover()
  const readBottom = () => eventList(page).evaluate((list) => list.getBoundingClientRect().bottom)
  const before = { bottom: await readBottom(), count: await rows.count() }
  await page.mouse.wheel(0, -20)
  await expect(page.getByRole('button', { name: 'Back to now' })).toBeVisible()
  // Older rows appear above, yet the newest one has moved only as far as the wheel.
  expect(await rows.count()).toBeGreaterThan(before.count)
  await expect.poll(readBottom).toBeCloseTo(before.bottom + 20, -1)
})

test('servers do not animate into position when another scenario opens', async ({ page }) => {
  await openApp(page, await scenarioLinkAt(scenarioWithServers(1), 0))
  const positions = page.evaluate(async () => {
    const seen = new Set<string>()
    // Count from the first frame with nine servers, however long they take to appear.
    for (let frames = 0; frames < 60; ) {
      const all = [...document.querySelectorAll('.server')]
      if (all.length === 9) seen.add(all.map((one) => one.getAttribute('transform')).join())
      if (seen.size > 0) frames++
      await new Promise(requestAnimationFrame)
    }
    return [...seen]
  })
  await page.goto(await scenarioLinkAt(scenarioWithServers(9), 0))
  expect(await positions).toHaveLength(1)
})

test('in a split vote, each voter names its candidate, and no tally reaches the line', async ({ page }) => {
  await openApp(page, await scenarioLinkAt(libraryScenarioWithoutTour('split-vote'), 174))
  await expect(serverButton(page, 1, 'follower, voted for S5')).toBeVisible()
  await expect(serverButton(page, 3, 'follower, voted for S2')).toBeVisible()
  await expect(page.locator('[data-status-of="1"]')).toHaveText('voted for S5')
  await expect(page.locator('[data-status-of="3"]')).toHaveText('voted for S2')
  await expect(page.locator('.stage .tally')).toHaveCount(3)
  await expect(page.locator('.stage .tally.reached')).toHaveCount(0)
})
