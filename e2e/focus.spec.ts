import type { Locator, Page } from '@playwright/test'
import { cluster, clusterOf, dialog, isPaused, linkTo, open, playback, server, toolbar } from './screen.ts'
import { expect, test } from './visit.ts'

const link = await linkTo(clusterOf(5), 400)

async function begin(page: Page): Promise<void> {
  await open(page, link)
  await isPaused(page)
}

async function enter(page: Page, control: Locator): Promise<void> {
  await control.focus()
  await page.keyboard.press('Enter')
}

/** Each case has a title, an action that removes the focused element, and the element that should get focus. */
const LOSSES: readonly [string, (page: Page) => Promise<void>, (page: Page) => Locator][] = [
  [
    'Escape in the command box',
    async (page) => {
      await enter(page, toolbar(page).getByRole('button', { name: 'Client command' }))
      await expect(cluster(page).getByRole('textbox', { name: 'Command' })).toBeFocused()
      await page.keyboard.press('Escape')
    },
    (page) => toolbar(page).getByRole('button', { name: 'Client command' }),
  ],
  [
    'Escape in a server’s menu',
    async (page) => {
      await enter(page, server(page, 2))
      await enter(page, cluster(page).getByRole('button', { name: 'More for S2' }))
      await expect(page.getByRole('menu')).toBeVisible()
      await page.keyboard.press('ArrowDown')
      await page.keyboard.press('Escape')
      await expect(page.getByRole('menu')).toBeHidden()
    },
    (page) => cluster(page).getByRole('button', { name: 'More for S2' }),
  ],
  [
    'a partition',
    async (page) => {
      await page.keyboard.press('c')
      // Until the apply button appears, this locator matches the toolbar button of the same name.
      const apply = cluster(page).getByRole('button', { name: 'Partition', exact: true }).first()
      await expect(apply).toBeDisabled()
      await enter(page, server(page, 1))
      await enter(page, apply)
      await expect(cluster(page).getByText('4 links cut')).toBeVisible()
    },
    (page) => server(page, 1),
  ],
  [
    'healing',
    async (page) => {
      await enter(page, server(page, 1))
      await page.keyboard.press('i')
      await enter(page, cluster(page).getByRole('button', { name: 'Heal all', exact: true }))
      await expect(cluster(page).getByText('4 links cut')).toBeHidden()
    },
    (page) => server(page, 1),
  ],
  [
    'present mode, and leaving it',
    async (page) => {
      await enter(page, page.getByRole('button', { name: 'Present', exact: true }))
      await expect(cluster(page)).toBeFocused()
      await enter(page, page.getByRole('button', { name: 'Leave present mode' }))
    },
    (page) => page.getByRole('button', { name: 'Present', exact: true }),
  ],
]

for (const [what, lose, found] of LOSSES) {
  test(`focus is restored after ${what}`, async ({ page }) => {
    await begin(page)
    await lose(page)
    await expect(found(page)).toBeFocused()
  })
}

test.describe('Space', () => {
  test('toggles playback after any mouse click', async ({ page }) => {
    await begin(page)
    await page.getByRole('button', { name: 'Scenarios' }).click()
    await dialog(page, 'Scenarios')
      .getByRole('button', { name: /^Fresh cluster/ })
      .click()
    const pause = playback(page).getByRole('button', { name: 'Pause', exact: true })
    await expect(pause).toBeVisible()
    await page.keyboard.press(' ')
    await isPaused(page)
    await expect(dialog(page, 'Scenarios')).toBeHidden()
    await server(page, 2).click()
    await page.keyboard.press(' ')
    await expect(pause).toBeVisible()
    await expect(server(page, 2)).toHaveAttribute('aria-pressed', 'true')
  })

  test('activates a button or checkbox that was focused by keyboard', async ({ page }) => {
    await begin(page)
    await page.keyboard.press('m')
    const box = cluster(page).getByRole('checkbox', { name: 'S5' })
    await box.focus()
    await page.keyboard.press(' ')
    await expect(box).not.toBeChecked()
    await page.keyboard.press('Tab')
    await page.keyboard.press('Shift+Tab')
    await page.keyboard.press('Escape')
    await server(page, 2).focus()
    await page.keyboard.press(' ')
    await expect(server(page, 2)).toHaveAttribute('aria-pressed', 'true')
    await isPaused(page)
  })
})

test('a button keeps focus when it becomes disabled', async ({ page }) => {
  await begin(page)
  const back = playback(page).getByRole('button', { name: 'Go to the start' })
  await enter(page, back)
  await expect(back).toBeDisabled()
  await expect(back).toBeFocused()
})
