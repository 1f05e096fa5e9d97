import type { Locator, Page } from '@playwright/test'
import {
  debuggerToggle,
  jumpTo,
  libraryScenarioWithoutSteps,
  logGrid,
  openApp,
  openDebugger,
  openPaused,
  openTimeline,
  playbackControls,
  press,
  readLeaderId,
  reloadApp,
  ringPane,
  runCommand,
  scenarioLinkAt,
  scenarioWithServers,
  serverButton,
  stepPanel,
} from '../support/app.ts'
import { expectNoAxeViolations } from '../support/axe.ts'
import { expect, test } from '../support/test.ts'

const busyCluster = (servers: number) => scenarioLinkAt(scenarioWithServers(servers, { clientRate: 20 }), 700)
const sidePanel = (page: Page) => page.getByRole('complementary', { name: 'Side panel' })
const widthOf = async (locator: Locator) => (await locator.boundingBox())?.width ?? 0
const allServers = (page: Page, count: number) =>
  Array.from({ length: count }, (_, i) => serverButton(page, i + 1))

for (const [servers, height] of [
  [5, 650],
  [7, 768],
] as const)
  test(`${servers} servers, their logs, their variables and the current rule fit 1366×${height}`, async ({
    page,
  }) => {
    await page.setViewportSize({ width: 1366, height })
    await openApp(page, await busyCluster(servers))
    await openDebugger(page)
    await jumpTo(page, 'Next commit')
    const variables = page.getByRole('tabpanel', { name: 'Variables' }).getByRole('row', { name: /^S\d/ })
    await expect(variables).toHaveCount(servers)
    const logNames = page.getByRole('region', { name: 'Logs' }).getByRole('button', { name: /^S\d/ })
    const parts = [...allServers(page, servers), ...(await logNames.all()), ...(await variables.all())]
    const decidingRule = sidePanel(page).locator('[aria-current=step]')
    for (const part of [...parts, decidingRule, playbackControls(page)])
      await expect(part).toBeInViewport({ ratio: 0.99 })
    expect(await page.evaluate(() => document.documentElement.scrollHeight)).toBe(height)
  })

test('with the timeline at 1366×650, entries keep their commands and all variables stay in view', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1366, height: 650 })
  await openApp(page, await busyCluster(5))
  await openDebugger(page)
  await openTimeline(page)
  await expect(logGrid(page).locator('.logs-cell text').filter({ hasText: '←' }).first()).toBeVisible()
  const variables = page.getByRole('tabpanel', { name: 'Variables' }).getByRole('row', { name: /^S5/ })
  await expect(variables).toBeInViewport({ ratio: 0.99 })
})

for (const [width, height] of [
  [390, 844],
  [844, 390],
] as const)
  test(`at ${width}×${height}, the cluster and the playback bar stay in view beside the debugger`, async ({
    page,
  }) => {
    await page.setViewportSize({ width, height })
    await openApp(page, await busyCluster(5))
    await openDebugger(page)
    for (const section of [sidePanel(page), page.getByRole('region', { name: 'Logs' })]) {
      await section.scrollIntoViewIfNeeded()
      for (const part of [...allServers(page, 5), playbackControls(page), section])
        await expect(part).toBeInViewport({ ratio: 0.99 })
    }
  })

test('a long caption is not cut off beside the debugger', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 650 })
  await openApp(page, await busyCluster(3))
  await openDebugger(page)
  const hiddenPx = await page.locator('.live-caption-text').evaluate((caption) => {
    // As much as fits without the debugger.
    caption.replaceChildren(
      Object.assign(document.createElement('p'), { textContent: 'S3 cannot hear S1. '.repeat(14) }),
      document.createElement('p'),
    )
    return caption.scrollHeight - caption.clientHeight
  })
  expect(hiddenPx).toBe(0)
})

test('every entry of Figure 7 is visible on a laptop', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 768 })
  await openPaused(page, libraryScenarioWithoutSteps('figure-7'), 1)
  await openDebugger(page)
  const entries = logGrid(page).locator('.logs-cell')
  await expect(entries).toHaveCount(10 + 9 + 4 + 11 + 12 + 7 + 11)
  await Promise.all((await entries.all()).map((entry) => expect(entry).toBeInViewport({ ratio: 0.99 })))
})

test('long logs scroll by wheel and by keyboard, and then follow new entries again', async ({ page }) => {
  await openPaused(page, scenarioWithServers(3, { clientRate: 100 }), 1500)
  const first = logGrid(page).getByRole('gridcell', { name: /^S1, entry 1:/ })
  const follow = page.getByRole('button', { name: 'Follow new entries' })
  await expect(
    logGrid(page)
      .getByRole('gridcell', { name: /^S1, entry \d\d+:/ })
      .first(),
  ).toBeVisible()
  await logGrid(page).hover()
  await page.mouse.wheel(-20_000, 0)
  await expect(first).toBeVisible()
  await follow.click()
  await expect(first).toBeHidden()
  await logGrid(page).press('Home')
  await expect(logGrid(page)).toHaveAttribute('aria-activedescendant', /log-1-1$/)
  // Only the leader's log reaches the last column.
  const leader = await readLeaderId(page)
  for (let id = 1; id < leader; id++) await press(page, 'ArrowDown')
  await press(page, 'End')
  await expect(follow).toBeHidden()
})

test('panes resize and collapse, and a reload keeps the layout', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 650 })
  await openApp(page, await busyCluster(5))
  await openDebugger(page)
  await expect(page.locator('.timeline')).toHaveCount(0)
  const before = await widthOf(ringPane(page))
  const handle = await page.getByRole('separator', { name: 'Resize the logs and variables' }).boundingBox()
  if (handle === null) throw new Error('the separator is not visible')
  await page.mouse.move(handle.x, handle.y + 100)
  await page.mouse.down()
  await page.mouse.move(handle.x + 120, handle.y + 100, { steps: 4 })
  await page.mouse.up()
  await expect.poll(() => widthOf(ringPane(page))).toBeCloseTo(before + 120, -1)
  await openTimeline(page)

  await reloadApp(page)
  await expect.poll(() => widthOf(ringPane(page))).toBeCloseTo(before + 120, -1)
  await expect(page.locator('.timeline')).toBeVisible()
  await expectNoAxeViolations(page, 'resized panes')

  await runCommand(page, 'Reset the layout')
  await expect.poll(() => widthOf(ringPane(page))).toBeCloseTo(before, -1)
  await expect(page.locator('.timeline')).toHaveCount(0)
  await page.getByRole('separator', { name: 'Resize the logs and variables' }).press('End')
  await page.getByRole('button', { name: 'Show the logs and variables' }).click()
  await expect(logGrid(page)).toBeVisible()
  await page.getByRole('separator', { name: 'Resize the side panel' }).press('End')
  await expect(debuggerToggle(page)).toHaveAttribute('aria-pressed', 'false')
})

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true })
  test('3, 5 or 9 servers, the caption, the logs and Play fit on one screen', async ({ page }) => {
    for (const servers of [3, 5, 9]) {
      await openApp(page, await busyCluster(servers))
      const parts = [
        ...allServers(page, servers),
        page.getByRole('region', { name: 'Now' }),
        page.getByRole('region', { name: 'Logs' }),
        playbackControls(page).getByRole('button', { name: 'Play', exact: true }),
      ]
      for (const part of parts) await expect(part, `${servers} servers`).toBeInViewport({ ratio: 0.99 })
    }
  })

  test('a scenario’s steps fit on the screen, and the menu leads to the other pages', async ({ page }) => {
    await openApp(page, '#/scenario/unwritten/1')
    await expect(stepPanel(page)).not.toBeFocused()
    await expect(stepPanel(page).getByRole('button', { name: 'Next', exact: true })).toBeInViewport({
      ratio: 1,
    })
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390)
    await expectNoAxeViolations(page, 'the steps', '.step-panel')
    await page.getByRole('button', { name: 'Menu' }).tap()
    await page.getByRole('link', { name: 'Log board' }).tap()
    await expect(page).toHaveURL(/#\/board/)
  })
})

test('on a phone, the step buttons are in view with 7 or 9 servers', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 })
  for (const servers of [7, 9]) {
    await openApp(page, await busyCluster(servers))
    for (const part of [...allServers(page, servers), logGrid(page), playbackControls(page)])
      await expect(part, `${servers} servers`).toBeInViewport({ ratio: 0.95 })
  }
})
