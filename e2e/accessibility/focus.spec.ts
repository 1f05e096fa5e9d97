import type { Locator, Page } from '@playwright/test'
import {
  actionBar,
  dialogByTitle,
  expectPaused,
  openPaused,
  playbackControls,
  press,
  quickActions,
  ringPane,
  serverButton,
} from '../support/app.ts'
import { expect, test } from '../support/test.ts'

async function activate(page: Page, control: Locator): Promise<void> {
  await control.focus()
  await press(page, 'Enter')
}

/** Each case has a title, an action that removes the focused element, and the element that should get focus. */
const FOCUS_LOSS_CASES: readonly [string, (page: Page) => Promise<void>, (page: Page) => Locator][] = [
  [
    'Escape in the command box',
    async (page) => {
      await activate(page, quickActions(page).getByRole('button', { name: 'More actions' }))
      await activate(page, page.getByRole('menuitem', { name: 'Type a command' }))
      await expect(actionBar(page).getByRole('textbox', { name: 'Command' })).toBeFocused()
      await press(page, 'Escape')
    },
    (page) => quickActions(page).getByRole('button', { name: 'More actions' }),
  ],
  [
    'Escape in a server’s menu',
    async (page) => {
      await activate(page, serverButton(page, 2))
      await activate(page, actionBar(page).getByRole('button', { name: 'More for S2' }))
      await expect(page.getByRole('menu')).toBeVisible()
      await press(page, 'ArrowDown', 'Escape')
      await expect(page.getByRole('menu')).toBeHidden()
    },
    (page) => actionBar(page).getByRole('button', { name: 'More for S2' }),
  ],
  [
    'a partition',
    async (page) => {
      await press(page, 'c')
      const apply = actionBar(page).getByRole('button', { name: 'Partition', exact: true })
      await expect(apply).toBeDisabled()
      await activate(page, serverButton(page, 1))
      await activate(page, apply)
      await expect(ringPane(page).getByText('4 links cut')).toBeVisible()
    },
    (page) => serverButton(page, 1),
  ],
  [
    'healing',
    async (page) => {
      await activate(page, serverButton(page, 1))
      await press(page, 'i')
      await activate(page, actionBar(page).getByRole('button', { name: 'Heal all links' }))
      await expect(ringPane(page).getByText('4 links cut')).toBeHidden()
    },
    (page) => actionBar(page).getByRole('button', { name: 'Isolate S1' }),
  ],
  [
    'present mode, and leaving it',
    async (page) => {
      await activate(page, page.getByRole('button', { name: 'Present', exact: true }))
      await activate(page, page.getByRole('menuitem', { name: 'Present this run' }))
      await expect(ringPane(page)).toBeFocused()
      await activate(page, page.getByRole('button', { name: 'Exit present mode' }))
    },
    (page) => page.getByRole('button', { name: 'Present', exact: true }),
  ],
]

for (const [what, loseFocus, expectedFocus] of FOCUS_LOSS_CASES) {
  test(`focus is restored after ${what}`, async ({ page }) => {
    await openPaused(page)
    await loseFocus(page)
    await expect(expectedFocus(page)).toBeFocused()
  })
}

test.describe('Space', () => {
  test('toggles playback after any mouse click', async ({ page }) => {
    await openPaused(page)
    await page.getByRole('button', { name: 'Scenarios' }).click()
    await dialogByTitle(page, 'Scenarios')
      .getByRole('button', { name: /^Fresh cluster/ })
      .click()
    const pause = playbackControls(page).getByRole('button', { name: 'Pause', exact: true })
    await expect(pause).toBeVisible()
    await press(page, ' ')
    await expectPaused(page)
    await expect(dialogByTitle(page, 'Scenarios')).toBeHidden()
    await serverButton(page, 2).click()
    await press(page, ' ')
    await expect(pause).toBeVisible()
    await expect(serverButton(page, 2)).toHaveAttribute('aria-pressed', 'true')
  })

  test('activates a button or checkbox that was focused by keyboard', async ({ page }) => {
    await openPaused(page)
    await press(page, 'm')
    const box = actionBar(page).getByRole('checkbox', { name: 'S5' })
    await box.focus()
    await press(page, ' ')
    await expect(box).not.toBeChecked()
    await press(page, 'Tab', 'Shift+Tab', 'Escape')
    await serverButton(page, 2).focus()
    await press(page, ' ')
    await expect(serverButton(page, 2)).toHaveAttribute('aria-pressed', 'true')
    await expectPaused(page)
  })
})

test('a button keeps focus when it becomes disabled', async ({ page }) => {
  await openPaused(page)
  const back = playbackControls(page).getByRole('button', { name: 'Step back' })
  await press(page, 'Home')
  await expect(back).toBeDisabled()
  await press(page, 'ArrowRight')
  await expect(back).toBeEnabled()
  await activate(page, back)
  await expect(back).toBeDisabled()
  await expect(back).toBeFocused()
})
