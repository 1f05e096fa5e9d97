import type { Locator, Page } from '@playwright/test'
import { GLOSSARY, type GlossaryEntry } from '#content/narration/glossary.ts'
import { sourceText } from '#tooling/testing/source-text.ts'
import {
  chooseClusterOption,
  clusterStage,
  debuggerToggle,
  dialogByTitle,
  expectPaused,
  jumpTo,
  libraryScenarioWithoutTour,
  logGrid,
  openApp,
  openTimeline,
  playbackControls,
  runCommand,
  scenarioLinkAt,
  scenarioWithServers,
  serverButton,
  waitForCluster,
} from '../support/app.ts'
import { expectNoAxeViolations } from '../support/axe.ts'
import { getFaqEntry } from '../support/lessons.ts'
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

test('every entry of Figure 7 is visible on a laptop', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 768 })
  await openApp(page, await scenarioLinkAt(libraryScenarioWithoutTour('figure-7'), 1))
  const entries = logGrid(page).locator('.logs-cell')
  await expect(entries).toHaveCount(10 + 9 + 4 + 11 + 12 + 7 + 11)
  for (const entry of await entries.all()) await expect(entry).toBeInViewport({ ratio: 0.99 })
})

test('long logs scroll by wheel and by keyboard, and then follow new entries again', async ({ page }) => {
  await openApp(page, await scenarioLinkAt(scenarioWithServers(3, { clientRate: 100 }), 1500))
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
  await logGrid(page).press('End')
  await expect(follow).toBeHidden()
})

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true })
  for (const servers of [3, 5, 9])
    test(`${servers} servers, the caption, the logs and Play fit on one screen`, async ({ page }) => {
      await openApp(page, await busyCluster(servers))
      const parts = [
        ...allServers(page, servers),
        page.getByRole('region', { name: 'Now' }),
        page.getByRole('region', { name: 'Logs' }),
        playbackControls(page).getByRole('button', { name: 'Play', exact: true }),
      ]
      for (const part of parts) await expect(part).toBeInViewport({ ratio: 0.99 })
    })

  test('the menu leads to the other pages @journey', async ({ page }) => {
    await openApp(page)
    await page.getByRole('button', { name: 'Menu' }).tap()
    await page.getByRole('link', { name: 'Log board' }).tap()
    await expect(page).toHaveURL(/#\/board/)
  })
})

test('every page has the same navigation, with its own section marked', async ({ page }) => {
  for (const [fragment, section] of [
    ['#/', 'Explore'],
    ['#/learn', 'Learn'],
    ['#/learn/two-leaders', 'Learn'],
    ['#/lectures', 'Teach'],
    ['#/experiments', 'Tools'],
    ['#/board', 'Tools'],
    ['#/trace', 'Tools'],
  ] as const) {
    await page.goto(`/${fragment}`)
    const navigation = page.getByRole('navigation', { name: 'Site' })
    await expect(navigation.locator('[aria-current]')).toHaveText(section)
    await expect(navigation.getByRole('link')).toHaveText(['Explore', 'Learn', 'Teach'])
    await navigation.getByRole('button', { name: 'Tools' }).click()
    await expect(page.getByRole('menu').locator('a')).toHaveText([
      'Experiments',
      'Log board',
      'Check your Raft',
    ])
    if (section === 'Explore') await page.getByRole('menuitem', { name: 'Search' }).click()
    else {
      await page.keyboard.press('Escape')
      await expect(page.getByRole('menu')).toBeHidden()
      await page.getByRole('button', { name: 'Search', exact: true }).click()
    }
    await expect(dialogByTitle(page, 'Command palette').getByRole('combobox')).toBeFocused()
    await page.keyboard.press('Escape')
  }
})

test('panes resize and collapse, and a reload keeps the layout', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 650 })
  await openApp(page, await busyCluster(5))
  await expect(page.locator('.timeline')).toHaveCount(0)
  const before = await widthOf(clusterStage(page))
  const handle = await page.getByRole('separator', { name: 'Resize the logs and variables' }).boundingBox()
  if (handle === null) throw new Error('the separator is not visible')
  await page.mouse.move(handle.x, handle.y + 100)
  await page.mouse.down()
  await page.mouse.move(handle.x + 120, handle.y + 100, { steps: 4 })
  await page.mouse.up()
  await expect.poll(() => widthOf(clusterStage(page))).toBeCloseTo(before + 120, -1)
  await openTimeline(page)

  await page.reload()
  await waitForCluster(page)
  await expect.poll(() => widthOf(clusterStage(page))).toBeCloseTo(before + 120, -1)
  await expect(page.locator('.timeline')).toBeVisible()
  await expectNoAxeViolations(page, 'resized panes')

  await runCommand(page, 'Reset the layout')
  await expect.poll(() => widthOf(clusterStage(page))).toBeCloseTo(before, -1)
  await expect(page.locator('.timeline')).toHaveCount(0)
  await page.getByRole('separator', { name: 'Resize the logs and variables' }).press('End')
  await page.getByRole('button', { name: 'Show the logs and variables' }).click()
  await expect(logGrid(page)).toBeVisible()
  await page.getByRole('separator', { name: 'Resize the side panel' }).press('End')
  await expect(debuggerToggle(page)).toHaveAttribute('aria-pressed', 'false')
})

test('changing the cluster size keeps the settings and saves the edited scenario', async ({ page }) => {
  await openApp(page, await scenarioLinkAt(scenarioWithServers(5, { voteTwice: true }), 400))
  await runCommand(page, 'S2: Crash')
  await expect(serverButton(page, 2, 'crashed')).toBeVisible()
  await chooseClusterOption(page, '5 servers')
  await page.getByRole('menuitem', { name: '7 servers' }).click()
  await expect(serverButton(page, 7)).toBeVisible()
  await expect(page.getByRole('button', { name: /^1 rule broken/ })).toBeVisible()
  await page.getByRole('button', { name: 'Reopen' }).click()
  await expect(serverButton(page, 2, 'crashed')).toBeVisible()
})

test.describe('the command palette', () => {
  const palette = (page: Page) => dialogByTitle(page, 'Command palette')

  test('opens scenarios, lessons and settings from any page', async ({ page }) => {
    await page.goto('/#/lectures')
    await expect(page.getByRole('navigation', { name: 'Site' })).toBeVisible()
    await runCommand(page, 'Heartbeat interval')
    await expect(
      dialogByTitle(page, 'Settings').locator('[data-setting=heartbeatInterval] .field'),
    ).toBeFocused()
    await runCommand(page, 'Log repair (Figure 7)')
    await expect(serverButton(page, 7)).toBeVisible()
    const { text, lesson, step } = getFaqEntry('timeouts random')
    await runCommand(page, text)
    await expect(page).toHaveURL(new RegExp(`#/learn/${lesson}/${step}$`))
  })

  test('opens the step that teaches a term', async ({ page }) => {
    await openApp(page, await busyCluster(3))
    await page.keyboard.press('Control+k')
    await palette(page).getByRole('combobox').fill('nextIndex')
    await expect(palette(page).locator('[data-category=Lesson]').first()).toBeVisible()
    await page.keyboard.press('Enter')
    await expect(page).toHaveURL(/#\/learn\/append-entries/)
  })

  test('defines terms, and says when nothing matches', async ({ page }) => {
    await openApp(page, await busyCluster(3))
    await page.keyboard.press('Control+k')
    await expect(palette(page).getByRole('combobox')).toBeFocused()
    await page.keyboard.type('matchindex')
    const { definition } = GLOSSARY.find(({ word }) => word === 'matchIndex') as GlossaryEntry
    await expect(palette(page).getByRole('option').first()).toContainText(definition)
    await expectNoAxeViolations(page, 'results', '[role=dialog]')
    await page.keyboard.type(' xyzzy')
    await expect(palette(page)).toContainText(sourceText('noMatches', { query: 'matchindex xyzzy' }))
    await page.keyboard.press('Enter')
    await page.keyboard.press('Escape')
    await expect(palette(page)).toBeHidden()
    // Typing a space or a shortcut letter must not have reached the simulator.
    await expectPaused(page)
    await expect(page.getByRole('button', { name: /^Scenarios/ })).not.toContainText('edited')
  })

  test('does not discard an edited comparison, and neither does the navigation', async ({ page }) => {
    await openApp(page, await busyCluster(3))
    await runCommand(page, 'What if…')
    // The palette lists only the servers that have loaded by the time it opens.
    const variant = page.getByRole('region', { name: 'What if', exact: true })
    await expect(variant.getByRole('button', { name: /^S2,/ }).first()).toBeVisible()
    await runCommand(page, 'S2: Crash')
    const crashed = page.getByRole('button', { name: /^S2, crashed/ })
    await expect(crashed.first()).toBeVisible()
    await runCommand(page, 'Log repair (Figure 7)')
    await expect(page.getByText(sourceText('comparisonStillOpen'))).toBeVisible()
    await page.getByRole('button', { name: 'Close', exact: true }).click()
    await page.getByRole('link', { name: 'Learn' }).click()
    await expect(page.getByText(sourceText('comparisonStillOpen'))).toBeVisible()
    await expect(crashed.first()).toBeVisible()
  })

  test('offers only the actions of the current page', async ({ page }) => {
    await page.goto('/#/learn')
    await page.getByRole('button', { name: 'Search', exact: true }).click()
    await expect(palette(page).locator('[data-category=Action]')).toHaveText([
      /light and dark/,
      /English/,
      /简体中文/,
    ])
    await expect(palette(page).locator('[data-category=Server]')).toHaveCount(0)
  })
})
