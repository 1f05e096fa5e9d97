import type { Page } from '@playwright/test'
import { RAFT_FAQ } from '#content/lessons/faq.ts'
import { getStepFragment } from '#content/lessons/testing/lesson-text.ts'
import { sourceText } from '#dev/testing/source-text.ts'
import {
  dialogByTitle,
  openApp,
  openPaused,
  press,
  reloadApp,
  runCommand,
  scenarioLinkAt,
  scenarioWithServers,
  settled,
} from '../support/app.ts'
import { expectNoAxeViolations } from '../support/axe.ts'
import { limitHistoryWrites } from '../support/history-limit.ts'
import { expect, test } from '../support/test.ts'

const busyCluster = (servers: number) => scenarioLinkAt(scenarioWithServers(servers, { clientRate: 20 }), 700)

test('every page has the same navigation, with its own section marked', async ({ page }) => {
  for (const [fragment, section] of [
    ['#/', 'Explore'],
    ['#/learn', 'Learn'],
    ['#/learn/two-leaders', 'Learn'],
    ['#/teach', 'Teach'],
    ['#/experiments', 'Tools'],
    ['#/board', 'Tools'],
    ['#/trace', 'Tools'],
  ] as const) {
    await openApp(page, fragment)
    const navigation = page.getByRole('navigation', { name: 'Site' })
    await expect(navigation.locator('[aria-current]')).toHaveText(section)
    await expect(navigation.getByRole('link')).toHaveText(['Explore', 'Learn', 'Teach'])
    await navigation.getByRole('button', { name: 'Tools' }).click()
    await expect(page.getByRole('menu').locator('a')).toHaveText([
      'Experiments',
      'Log board',
      'Check your Raft',
    ])
    await page.getByRole('menuitem', { name: 'Search' }).click()
    await expect(dialogByTitle(page, 'Command palette').getByRole('combobox')).toBeFocused()
    await press(page, 'Escape')
  }
})

test('a missing page has the navigation, whose Help shows the legend, the shortcuts and the licenses', async ({
  page,
}) => {
  await openApp(page, '#/nowhere')
  await expect(page.getByRole('heading', { name: 'Page not found' })).toBeVisible()
  await page.getByRole('button', { name: 'Tools' }).click()
  await page.getByRole('menuitem', { name: 'Help' }).click()
  const help = dialogByTitle(page, 'Help')
  await expect(help.getByRole('tabpanel', { name: 'Legend' })).toBeVisible()
  await expect(help).toContainText(/Whitewater \d+\.\d+\.\d+/)
  await expect(help.getByRole('link', { name: 'Licenses' })).toHaveAttribute('href', './licenses.txt')
  await expectNoAxeViolations(page, 'the legend', '[role=dialog]')
  await help.getByRole('tab', { name: 'Keyboard shortcuts' }).click()
  await expect(help.getByText('Play or pause')).toBeVisible()
  await expect(help.locator('dt:empty')).toHaveCount(0)
  await press(page, 'Escape')
  await expect(page.getByRole('button', { name: 'Tools' })).toBeFocused()
})

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true })
  test('a tap outside the menu only closes it, and Help lists no shortcuts', async ({ page }) => {
    await openApp(page, '#/learn')
    await page.getByRole('button', { name: 'Menu' }).tap()
    await page.touchscreen.tap(330, 500)
    await expect(page.getByRole('button', { name: 'Menu', expanded: false })).toBeVisible()
    await expect(page).toHaveURL(/#\/learn$/)
    await page.getByRole('button', { name: 'Menu' }).tap()
    await page.getByRole('button', { name: 'Help' }).tap()
    await expect(dialogByTitle(page, 'Help').getByRole('listitem').first()).toBeVisible()
    await expect(page.getByText('Keyboard shortcuts')).toHaveCount(0)
  })
})

test.describe('a page that cannot be downloaded', () => {
  test.use({ expectedErrors: /./, serviceWorkers: 'block' })
  test('keeps the navigation', async ({ page }) => {
    await page.route(/TeachPage.*\.js/, (route) => route.abort())
    await openApp(page, '#/learn')
    await page.getByRole('link', { name: 'Teach' }).click()
    await expect(page.getByRole('heading', { name: 'This page could not be loaded' })).toBeVisible()
    await page.getByRole('link', { name: 'Learn' }).click()
    await expect(page.getByRole('searchbox')).toBeVisible()
  })
})

/** Returns a function that tells whether the page has lacked a header at any time since. */
async function watchHeader(page: Page): Promise<() => Promise<boolean>> {
  const log = await page.evaluateHandle(() => {
    const log = { wasMissing: false }
    new MutationObserver(() => {
      log.wasMissing ||= document.querySelector('header') === null
    }).observe(document.body, { childList: true, subtree: true })
    return log
  })
  return () => log.evaluate(({ wasMissing }) => wasMissing)
}

for (const [fragment, chunk] of [
  ['#/learn', 'CoursePage'],
  ['#/learn/two-leaders', 'two-leaders'],
  ['#/teach', 'TeachPage'],
  ['#/write/new', 'LessonEditorRoute'],
  ['#/grade', 'HomeworkRoute'],
  ['#/experiments', 'ExperimentsPage'],
] as const)
  test(`the header stays while ${fragment} loads`, async ({ page }) => {
    await openPaused(page)
    let release = () => {}
    const released = new Promise<void>((resolve) => {
      release = resolve
    })
    await page.route(`**/assets/${chunk}-*.js`, (route) => released.then(() => route.continue()))
    const wasHeaderMissing = await watchHeader(page)
    await page.evaluate((hash) => location.assign(hash), fragment)
    await expect(page.getByText('Loading…')).toHaveCSS('opacity', '1')
    await expect(page.getByRole('banner').getByRole('link', { name: 'Learn' })).toBeVisible()
    release()
    await settled(page)
    await expect(page.getByText('Loading…')).toHaveCount(0)
    expect(await wasHeaderMissing()).toBe(false)
  })

test('the palette lists the results out of sight too', async ({ page }) => {
  await openPaused(page)
  await press(page, 'Control+k')
  await expect(page.getByRole('option').nth(100)).toBeAttached()
  await page.keyboard.type('leader')
  await expect(page.getByRole('option').first()).toContainText(/leader/i)
  await expect(page.getByRole('option').nth(50)).toBeAttached()
})

test('the header’s menus pass the accessibility checks', async ({ page }) => {
  await openPaused(page)
  for (const name of ['Tools', 'Cluster options', 'Language and theme']) {
    await page.getByRole('banner').getByRole('button', { name }).click()
    await expect(page.getByRole('menu')).toBeVisible()
    await expectNoAxeViolations(page, name, '[data-base-ui-portal]')
    await press(page, 'Escape')
    await expect(page.getByRole('menu')).toBeHidden()
  }
})

test('a lesson’s moment opens in the simulator, whose caption follows a visit to its causes', async ({
  page,
}) => {
  await openApp(page, '#/learn/when-is-a-command-safe/5')
  await expect(page.locator('.close-up .logs-drawing')).toBeVisible()
  await page.getByRole('button', { name: 'Open in simulator' }).click()
  const now = page.getByRole('region', { name: 'Now' })
  await expect(now).toContainText(sourceText('commandSucceeded', { client: 'C1', command: 'x←5' }))
  await now.getByRole('button', { name: 'Why?', exact: true }).click()
  await page.getByRole('button', { name: 'What led here' }).click()
  const causes = page.getByRole('region', { name: 'Why?' }).getByRole('listitem')
  await causes.nth(1).click()
  await expect(now).toContainText(sourceText('commandIsCommitted', { command: 'x←5' }))
  await causes.nth(2).click()
  await expect(now).toContainText(
    sourceText('appendedEntries', { server: 'S2', entries: 'entry 1', leader: 'S1' }),
  )
})

test.describe('the command palette', () => {
  const palette = (page: Page) => dialogByTitle(page, 'Command palette')

  test('offers only the page’s own actions, but opens settings, scenarios and lessons', async ({ page }) => {
    await openApp(page, '#/teach')
    await press(page, 'Control+k')
    await expect(palette(page).locator('[data-category=Action]')).toHaveText([
      /light and dark/,
      /English/,
      /简体中文/,
      /Help/,
    ])
    await expect(palette(page).locator('[data-category=Server]')).toHaveCount(0)
    await palette(page).getByRole('combobox').fill('nextIndex')
    await expectNoAxeViolations(page, 'results', '[role=dialog]')
    await press(page, 'Enter')
    await expect(page).toHaveURL(/#\/learn\/append-entries/)
    await openApp(page, '#/teach')

    await runCommand(page, 'Heartbeat interval')
    await expect(
      dialogByTitle(page, 'Settings').locator('[data-setting=heartbeatInterval] .field'),
    ).toBeFocused()
    await runCommand(page, 'Log repair (Figure 7)')
    await expect(
      page.getByRole('region', { name: 'Cluster' }).getByRole('button', { name: /^\(f\),/ }),
    ).toBeVisible()
    const [question] = RAFT_FAQ
    await runCommand(page, question?.text ?? '')
    await expect(page).toHaveURL(`/${getStepFragment(question?.lesson ?? '', question?.step ?? 0)}`)
  })

  test('does not discard an edited comparison, and neither does the navigation', async ({ page }) => {
    await openApp(page, await busyCluster(3))
    await runCommand(page, 'What if…')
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
})

test('Back returns from a result to the search', async ({ page }) => {
  await openApp(page, '#/learn')
  await page.getByRole('searchbox').fill('what is a term')
  await page.getByRole('list', { name: 'Search results' }).getByRole('link').first().click()
  await expect(page.getByRole('searchbox')).toBeHidden()
  await page.goBack()
  await expect(page.getByRole('searchbox')).toHaveValue('what is a term')
})

test('a dialog on the next page does not inherit the focus of one that was closed', async ({ page }) => {
  await openApp(page, '#/teach')
  await page
    .getByRole('button', { name: /^Share/ })
    .first()
    .click()
  await page.getByRole('button', { name: 'Close' }).click()
  await page.evaluate(() => location.assign('#/learn'))
  await expect(page.getByRole('searchbox')).toBeVisible()
  await page.keyboard.press('Control+k')
  await expect(page.getByRole('combobox', { name: 'Search' })).toBeFocused()
})

test('a held key stays under WebKit’s limit on history writes, and a reload keeps its result', async ({
  page,
}) => {
  await page.addInitScript(limitHistoryWrites)
  await openApp(page, '#/board')
  const entry = page.getByRole('button', { name: /^S1, entry 1:/ })
  await entry.click()
  for (let i = 0; i < 110; i++) await page.keyboard.down(i % 2 === 0 ? '1' : '2')
  await page.keyboard.press('3')
  await reloadApp(page)
  await expect(entry).toHaveAccessibleName(/term 3/)
})
