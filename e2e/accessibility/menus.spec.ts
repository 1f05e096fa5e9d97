import type { Page } from '@playwright/test'
import { debuggerToggle, dialogByTitle, openPaused, press, settled } from '../support/app.ts'
import { expect, test } from '../support/test.ts'

const POPUP_CHUNK = '**/assets/MenuPopup-*.js'

const clusterOptions = (page: Page) => page.getByRole('button', { name: 'Cluster options' })

test.use({ hasTouch: true })
test.beforeEach(({ page }) => openPaused(page))

for (const pointer of ['mouse', 'touch'])
  test(`the first press by ${pointer} opens a menu, and the second closes it`, async ({ page }) => {
    // By position, because an open menu covers the page with a transparent backdrop.
    const { x, y } = await clusterOptions(page).evaluate((button) => button.getBoundingClientRect())
    const pressButton = async () => {
      await (pointer === 'touch'
        ? page.touchscreen.tap(x + 10, y + 10)
        : page.mouse.click(x + 10, y + 10, { delay: 100 }))
      await settled(page)
    }
    await pressButton()
    await expect(page.getByRole('menu', { name: 'Cluster options' })).toBeFocused()
    await pressButton()
    await expect(page.getByRole('menu')).toHaveCount(0)
    await expect(clusterOptions(page)).toBeFocused()
  })

for (const [key, item] of [
  ['Space', '5 servers'],
  ['ArrowUp', 'What if…'],
] as const)
  test(`the first ${key} opens a menu at “${item}”`, async ({ page }) => {
    await clusterOptions(page).press(key)
    await expect(page.getByRole('menuitem', { name: item })).toBeFocused()
  })

test('Tab leaves a menu or a submenu for the next control, and Shift+Tab for its button', async ({
  page,
}) => {
  const appearance = page.getByRole('button', { name: 'Language and theme' })
  await clusterOptions(page).focus()
  await press(page, 'Enter', 'ArrowRight')
  await expect(page.getByRole('menu', { name: '5 servers' }).getByRole('menuitem').first()).toBeFocused()
  await press(page, 'Tab')
  await expect(appearance).toBeFocused()
  await press(page, 'Enter', 'Shift+Tab')
  await expect(appearance).toBeFocused()
  await press(page, 'Enter', 'Tab')
  await expect(debuggerToggle(page)).toBeFocused()
  await expect(page.getByRole('menu')).toHaveCount(0)
})

test('a menu that is still loading suspends shortcuts until Escape cancels it', async ({ page }) => {
  await page.route(POPUP_CHUNK, () => {})
  await clusterOptions(page).press('Enter')
  await page.keyboard.press('r')
  await press(page, 'Escape')
  await expect(clusterOptions(page)).toHaveAttribute('aria-expanded', 'false')
  await expect(page.getByRole('dialog')).toHaveCount(0)
  await press(page, '?')
  await expect(dialogByTitle(page, 'Help')).toBeVisible()
})

test.describe('without a connection', () => {
  test.use({ expectedErrors: /Failed to (load|fetch)/ })

  test('a menu that fails to load closes, and offers to reload', async ({ page }) => {
    await page.route(POPUP_CHUNK, (route) => route.abort())
    await clusterOptions(page).tap()
    await expect(page.getByRole('button', { name: 'Reload' })).toBeVisible()
    await expect(clusterOptions(page)).toHaveAttribute('aria-expanded', 'false')
  })
})
