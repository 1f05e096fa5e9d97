import { plantFault, plantViolation } from './broken-worker.ts'
import { isClean } from './is-clean.ts'
import {
  clusterOf,
  DIALOGS,
  dialog,
  isPaused,
  libraryScenario,
  linkTo,
  open,
  openTab,
  server,
  storyBar,
  timeOf,
  toLastStop,
} from './screen.ts'
import { expect, test } from './visit.ts'

const PANELS = ['What happened', 'What comes next', /^Server/, 'Message', 'Clients', 'Safety'] as const

test.describe('no axe violations in either theme', () => {
  test('on the main screen and in presentation mode', async ({ page }) => {
    test.setTimeout(90_000)
    await open(page)
    await page.keyboard.press('Space')
    await page.keyboard.press('Home')
    await isPaused(page)
    await isClean(page, 'at rest')
    await open(page, await linkTo(libraryScenario('minority-leader'), 900))
    await expect.poll(() => timeOf(page)).toBeGreaterThan(899)
    await page.keyboard.press('1')
    await expect(server(page, 1)).toHaveAttribute('aria-pressed', 'true')
    for (const panel of PANELS) {
      await openTab(page, panel)
      await isClean(page, `panel ${panel}`, '.panels')
    }
    await page.keyboard.press('p')
    await expect(page.getByRole('button', { name: 'Leave present mode' })).toBeVisible()
    await isClean(page, 'present mode')
  })

  test('with the server menu and the membership editor open', async ({ page }) => {
    await open(page, await linkTo(libraryScenario('leader-crash'), 700))
    await isPaused(page)
    await page.keyboard.press('m')
    await expect(page.getByRole('button', { name: 'Add S6' })).toBeVisible()
    await page.keyboard.press('3')
    await isClean(page, 'members', '.stage')
    await page.getByRole('button', { name: 'More for S3' }).click()
    await page.getByRole('menuitem', { name: 'Disk latency' }).click()
    await expect(page.getByRole('menuitemradio', { name: '20 ms' })).toBeVisible()
    for (const menu of await page.getByRole('menu').all()) await expect(menu).toBeVisible()
    await isClean(page, 'the menu', '[data-base-ui-portal]')
  })

  test('in dialogs', async ({ page }) => {
    test.slow()
    await open(page, await linkTo(libraryScenario('figure-7'), 100))
    for (const [button, title] of DIALOGS) {
      await page.getByRole('button', { name: button, exact: true }).click()
      await expect(dialog(page, title)).toBeVisible()
      // Wait for the fade-in before measuring contrast.
      await dialog(page, title).evaluate((element) =>
        Promise.all(element.getAnimations().map(({ finished }) => finished)),
      )
      await isClean(page, title, '[role=dialog]')
      await page.keyboard.press('Escape')
      await expect(dialog(page, title)).toBeHidden()
    }
  })

  test('in a search and in the counterexample’s tour', async ({ page }) => {
    test.setTimeout(90_000)
    await open(page, await linkTo(clusterOf(3, { countMinority: true }), 0))
    await page.keyboard.press('f')
    const finder = dialog(page, 'Find a violation')
    await finder.evaluate((element) => Promise.all(element.getAnimations().map(({ finished }) => finished)))
    await isClean(page, 'before a search', '[role=dialog]')
    await finder.getByRole('combobox').selectOption('Leader Append-Only')
    await finder.getByRole('button', { name: 'Start' }).click()
    await expect(finder.getByRole('status')).toContainText('Searching')
    await isClean(page, 'a search', '[role=dialog]')
    await finder.getByRole('button', { name: 'Stop' }).click()
    await isClean(page, 'a search that was stopped', '[role=dialog]')
    await finder.getByRole('combobox').selectOption('The clearest effect of what is broken')
    await finder.getByRole('button', { name: 'Start' }).click()
    await expect(storyBar(page)).toBeVisible({ timeout: 60_000 })
    await toLastStop(page)
    await expect(page.getByText('The run stops here.')).toBeVisible()
    await isClean(page, 'the steps')
    await page.keyboard.press('p')
    await isClean(page, 'the steps in present mode')
  })

  test('at a safety violation', async ({ page }) => {
    await plantViolation(page)
    await open(page, await linkTo(libraryScenario('minority-leader'), 900))
    await expect(page.getByText('The run stops here.')).toBeVisible()
    await openTab(page, /^Safety/)
    await isClean(page, 'the end of a run')
  })

  test.describe('with a failing worker', () => {
    test.use({ expected: /injected fault/ })
    test('on the failure panel', async ({ page }) => {
      await plantFault(page)
      await open(page)
      await expect(page.getByText('The simulation stopped working')).toBeVisible()
      await isClean(page, 'the failure panel')
    })
  })

  test.describe('on a phone', () => {
    test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true })
    test('with an invalid link and a selected server', async ({ page }) => {
      await open(page, await linkTo(libraryScenario('minority-leader'), 900))
      await server(page, 1).tap()
      await page.evaluate(() => {
        location.hash = '#w9.AAAA'
      })
      await expect(page.getByRole('alert')).toBeVisible()
      await isClean(page, 'phone')
    })
  })
})
