import { sourcePattern, sourceText } from '#tooling/testing/source-text.ts'
import {
  clickLastTourStep,
  dialogByTitle,
  expectPaused,
  failurePanel,
  HEADER_DIALOGS,
  libraryScenarioWithoutTour,
  openApp,
  openHeaderDialog,
  openPanelTab,
  readTimeMs,
  scenarioLinkAt,
  scenarioWithServers,
  serverButton,
  tourBar,
} from '../support/app.ts'
import { expectNoAxeViolations } from '../support/axe.ts'
import { showLabFailure } from '../support/lab-smoke.ts'
import { expect, test } from '../support/test.ts'
import { injectSafetyViolation, injectWorkerError } from '../support/worker-faults.ts'

const PANELS = ['Events', 'Queue', 'Details', 'Safety', 'Clients'] as const

test.describe('no axe violations in either theme', () => {
  test('on the main screen and in presentation mode @journey', async ({ page }) => {
    await openApp(page)
    await page.keyboard.press('Space')
    await page.keyboard.press('Home')
    await expectPaused(page)
    await expectNoAxeViolations(page, 'at rest')
    await openApp(page, await scenarioLinkAt(libraryScenarioWithoutTour('minority-leader'), 900))
    await expect.poll(() => readTimeMs(page)).toBeGreaterThan(899)
    await page.keyboard.press('1')
    await expect(serverButton(page, 1)).toHaveAttribute('aria-pressed', 'true')
    for (const panel of PANELS) {
      await openPanelTab(page, panel)
      await expectNoAxeViolations(page, `panel ${panel}`, '.panels')
    }
    await page.keyboard.press('p')
    await expect(page.getByRole('button', { name: 'Leave present mode' })).toBeVisible()
    await expectNoAxeViolations(page, 'present mode')
  })

  test('with the server menu and the membership editor open', async ({ page }) => {
    await openApp(page, await scenarioLinkAt(libraryScenarioWithoutTour('leader-crash'), 700))
    await expectPaused(page)
    await page.keyboard.press('m')
    await expect(page.getByRole('button', { name: 'Add S6' })).toBeVisible()
    await page.keyboard.press('3')
    await expectNoAxeViolations(page, 'members', '.stage, .action-bar')
    await page.getByRole('button', { name: 'Close the tool' }).click()
    await page.getByRole('button', { name: 'More for S3' }).click()
    await page.getByRole('menuitem', { name: 'Disk latency' }).click()
    await expect(page.getByRole('menuitemradio', { name: '20 ms' })).toBeVisible()
    for (const menu of await page.getByRole('menu').all()) await expect(menu).toBeVisible()
    await expectNoAxeViolations(page, 'the menu', '[data-base-ui-portal]')
  })

  test('in dialogs', async ({ page }) => {
    test.slow()
    await openApp(page, await scenarioLinkAt(libraryScenarioWithoutTour('figure-7'), 100))
    for (const dialog of HEADER_DIALOGS) {
      const { title } = dialog
      await openHeaderDialog(page, dialog)
      await expectNoAxeViolations(page, title, '[role=dialog]')
      await page.keyboard.press('Escape')
      await expect(dialogByTitle(page, title)).toBeHidden()
    }
  })

  test('in a search and in the counterexample’s tour', async ({ page }) => {
    await openApp(page, await scenarioLinkAt(scenarioWithServers(3, { countMinority: true }), 0))
    await page.keyboard.press('f')
    const finder = dialogByTitle(page, 'Find a violation')
    await expect(finder).toBeVisible()
    await expectNoAxeViolations(page, 'before a search', '[role=dialog]')
    await finder.getByRole('combobox').selectOption('Leader Append-Only')
    await finder.getByRole('button', { name: 'Start' }).click()
    await expect(finder.getByRole('status')).toContainText(sourcePattern('searching'))
    await expectNoAxeViolations(page, 'a search', '[role=dialog]')
    await finder.getByRole('button', { name: 'Stop' }).click()
    await expectNoAxeViolations(page, 'a search that was stopped', '[role=dialog]')
    await finder.getByRole('combobox').selectOption('The clearest effect of the broken rules')
    await finder.getByRole('button', { name: 'Start' }).click()
    await expect(tourBar(page)).toBeVisible({ timeout: 60_000 })
    await clickLastTourStep(page)
    await expect(page.getByText(sourceText('runStops'))).toBeVisible()
    await expectNoAxeViolations(page, 'the steps')
    await page.keyboard.press('p')
    await expect(page.getByRole('button', { name: 'Leave present mode' })).toBeVisible()
    await expectNoAxeViolations(page, 'the steps in present mode')
  })

  test('in Build Raft', async ({ page }) => {
    test.slow()
    await page.goto('/#/build')
    await serverButton(page, 1).waitFor()
    await expectNoAxeViolations(page, 'the first stage')
    await showLabFailure(page)
    await expectNoAxeViolations(page, 'a failure')
  })

  test('at a safety violation', async ({ page }) => {
    // A seek is sliced by real time, so an earlier violation could stop it short of the link's time.
    await injectSafetyViolation(page, 900)
    await openApp(page, await scenarioLinkAt(libraryScenarioWithoutTour('minority-leader'), 900))
    await expect(page.getByText(sourceText('runStops'))).toBeVisible()
    await openPanelTab(page, 'Safety')
    await expectNoAxeViolations(page, 'the end of a run')
  })

  test.describe('with a failing worker', () => {
    test.use({ expectedErrors: /injected fault/ })
    test('on the failure panel', async ({ page }) => {
      await injectWorkerError(page)
      await openApp(page)
      await expect(failurePanel(page)).toBeVisible()
      await expectNoAxeViolations(page, 'the failure panel')
    })
  })

  test.describe('on a phone', () => {
    test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true })
    test('with an invalid link and a selected server', async ({ page }) => {
      await openApp(page, await scenarioLinkAt(libraryScenarioWithoutTour('minority-leader'), 900))
      await serverButton(page, 1).tap()
      await page.evaluate(() => {
        location.hash = '#w9.AAAA'
      })
      await expect(page.getByRole('alert')).toBeVisible()
      await expectNoAxeViolations(page, 'phone')
    })
  })
})
