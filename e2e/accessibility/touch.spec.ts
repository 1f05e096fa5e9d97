import { expectStable, openPaused, waitForCluster } from '../support/app.ts'
import { chromiumLaunchOptions } from '../support/chromium.mjs'
import { expect, test } from '../support/test.ts'

// The headless shell has no back gesture.
test.use({ launchOptions: chromiumLaunchOptions() })
test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true })

// The browser must not take a horizontal drag for a back gesture.
for (const [where, key] of [
  ['on the page', null],
  ['in a dialog', 'r'],
] as const) {
  test(`a horizontal swipe ${where} does not navigate back`, async ({ page }) => {
    await openPaused(page)
    if (key !== null) {
      await page.keyboard.press(key)
      await expect(page.getByRole('dialog')).toBeVisible()
    }
    const { href } = new URL(page.url())
    const browser = await page.context().newCDPSession(page)
    await browser.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: [{ x: 50, y: 400 }] })
    for (let x = 80; x <= 350; x += 30)
      await browser.send('Input.dispatchTouchEvent', { type: 'touchMove', touchPoints: [{ x, y: 400 }] })
    await browser.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] })
    // Back navigation is asynchronous.
    await expectStable(page, 500, () => expect(page.url()).toBe(href))
    await waitForCluster(page)
  })
}
