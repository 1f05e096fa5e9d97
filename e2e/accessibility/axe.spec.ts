import {
  dialogByTitle,
  expectPaused,
  HEADER_DIALOGS,
  libraryScenarioWithoutSteps,
  openApp,
  openHeaderDialog,
  openPanelTab,
  openPaused,
  press,
  scenarioLinkAt,
  serverButton,
} from '../support/app.ts'
import { expectNoAxeViolations } from '../support/axe.ts'
import { showProgramFailure } from '../support/build-raft-smoke.ts'
import { expect, test } from '../support/test.ts'

const PANELS = ['Algorithm', 'Messages', 'Details', 'Safety', 'Clients'] as const

test.describe('no axe violations in either theme', () => {
  test('on the main screen and in presentation mode', async ({ page }) => {
    await openPaused(page, libraryScenarioWithoutSteps('minority-leader'), 900)
    await expectNoAxeViolations(page, 'the first screen')
    await press(page, '1')
    await expect(serverButton(page, 1)).toHaveAttribute('aria-pressed', 'true')
    for (const panel of PANELS) {
      await openPanelTab(page, panel)
      await expectNoAxeViolations(page, `panel ${panel}`, '.panels')
    }
    await press(page, 'p')
    await expect(page.getByRole('button', { name: 'Exit present mode' })).toBeVisible()
    await expectNoAxeViolations(page, 'present mode')
  })

  test('with the server menu and the membership editor open', async ({ page }) => {
    await openApp(page, await scenarioLinkAt(libraryScenarioWithoutSteps('leader-crash'), 700))
    await expectPaused(page)
    await press(page, 'm')
    await expect(page.getByRole('button', { name: 'Add S6' })).toBeVisible()
    await press(page, '3')
    await expectNoAxeViolations(page, 'members', '.ring-pane, .action-bar')
    await page.getByRole('button', { name: 'Close the tool' }).click()
    await page.getByRole('button', { name: 'More for S3' }).click()
    await page.getByRole('menuitem', { name: 'Disk and clock' }).click()
    await page.getByRole('menuitem', { name: 'Disk latency' }).click()
    await expect(page.getByRole('menuitemradio', { name: '20 ms' })).toBeVisible()
    for (const menu of await page.getByRole('menu').all()) await expect(menu).toBeVisible()
    await expectNoAxeViolations(page, 'the menu', '[data-base-ui-portal]')
  })

  test('in dialogs', async ({ page }) => {
    await openApp(page, await scenarioLinkAt(libraryScenarioWithoutSteps('figure-7'), 100))
    for (const dialog of HEADER_DIALOGS) {
      const { title } = dialog
      await openHeaderDialog(page, dialog)
      await expectNoAxeViolations(page, title, '[role=dialog]')
      await press(page, 'Escape')
      await expect(dialogByTitle(page, title)).toBeHidden()
    }
  })

  test('in Build Raft', async ({ page }) => {
    await showProgramFailure(page)
    await expectNoAxeViolations(page, 'a failure')
  })

  test.describe('on a phone', () => {
    test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true })
    test('with an invalid link and a selected server', async ({ page }) => {
      await openApp(page, await scenarioLinkAt(libraryScenarioWithoutSteps('minority-leader'), 900))
      await serverButton(page, 1).tap()
      await page.evaluate(() => {
        location.hash = '#w9.AAAA'
      })
      await expect(page.getByRole('alert')).toBeVisible()
      await expectNoAxeViolations(page, 'phone')
    })
  })
})
