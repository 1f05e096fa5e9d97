import type { Page } from '@playwright/test'
import {
  leaderButton,
  openPaused,
  openTimeline,
  press,
  scenarioWithServers,
  serverButton,
} from '../support/app.ts'
import { expect, test } from '../support/test.ts'

/** Replaces all text nodes as Chrome's translator does, but keeps their wording so that pages can be compared. */
const translate = (page: Page) =>
  page.evaluate(() => {
    document.body.normalize()
    for (const parent of document.querySelectorAll('body :not(font, script, style, textarea)'))
      for (const text of [...parent.childNodes].filter((node) => node instanceof Text))
        text.replaceWith(Object.assign(document.createElement('font'), { textContent: text.data }))
  })

test('the whole page stays current under a page translator', async ({ page, newIsolatedPage }) => {
  const untranslated = await newIsolatedPage()
  const both = (action: (page: Page) => Promise<unknown>) => Promise.all([page, untranslated].map(action))
  await both(async (it) => {
    await openPaused(it, scenarioWithServers(5, { clientRate: 20 }))
    await openTimeline(it)
    // Steps then jump, so that each press has a definite result.
    await it.emulateMedia({ reducedMotion: 'reduce' })
  })
  const textOf = (it: Page) => it.locator('#root').textContent()
  for (const key of ['ArrowRight', '3', 'ArrowRight', '2', 'Home', 'p', 'PageDown']) {
    const before = await textOf(untranslated)
    await translate(page)
    await both((it) => press(it, key))
    const [actual, expected] = await both(textOf)
    expect(expected, key).not.toBe(before)
    expect(actual, key).toBe(expected)
  }
})

test('when the browser consumes Escape to exit full screen, only the topmost layer closes', async ({
  page,
}) => {
  const leaveFullScreen = async () => {
    await page.waitForFunction(() => document.fullscreenElement !== null)
    await page.evaluate(() => document.exitFullscreen())
  }
  await openPaused(page)
  await press(page, 'p')
  await expect(page.locator('.presentation')).toBeVisible()
  await press(page, 'q')
  await expect(page.getByRole('dialog')).toBeVisible()
  await leaveFullScreen()
  await expect(page.getByRole('dialog')).toBeHidden()
  await expect(page.locator('.presentation')).toBeVisible()
  await press(page, 'ArrowRight')
  await leaveFullScreen()
  await expect(page.locator('.presentation')).toBeHidden()
})

test('the wake lock is requested before full screen, which uses up the gesture in Safari', async ({
  page,
}) => {
  await openPaused(page)
  const requests = await page.evaluateHandle(() => {
    const names: string[] = []
    const refuse = (name: string) => () => Promise.reject(new Error(`Request ${names.push(name)} is refused`))
    Element.prototype.requestFullscreen = refuse('full screen')
    WakeLock.prototype.request = refuse('wake lock')
    return names
  })
  await press(page, 'p')
  await expect.poll(() => requests.jsonValue()).toEqual(['wake lock', 'full screen'])
})

test('full screen ends if it is granted after the presentation has ended', async ({ page }) => {
  await openPaused(page)
  await page.evaluate(() => {
    const { requestFullscreen } = Element.prototype
    Element.prototype.requestFullscreen = async function () {
      await new Promise((resolve) => addEventListener('grant', resolve))
      await requestFullscreen.call(this)
      dispatchEvent(new Event('granted'))
    }
  })
  await press(page, 'p')
  await expect(page.locator('.presentation')).toBeVisible()
  await press(page, 'p')
  await expect(page.locator('.presentation')).toBeHidden()
  await page.evaluate(
    () =>
      new Promise((resolve) => {
        addEventListener('granted', resolve)
        dispatchEvent(new Event('grant'))
      }),
  )
  await expect.poll(() => page.evaluate(() => document.fullscreenElement === null)).toBe(true)
})

test('the page runs and presents without any optional API', async ({ page }) => {
  await page.addInitScript(() => {
    for (const [owner, names] of [
      [Document.prototype, ['fullscreenElement', 'exitFullscreen']],
      [Element.prototype, ['requestFullscreen']],
      [Navigator.prototype, ['clipboard', 'keyboard', 'locks', 'storage', 'userActivation', 'serviceWorker']],
      [window, ['OffscreenCanvas', 'VideoEncoder', 'ClipboardItem', 'indexedDB']],
    ] as const)
      for (const name of names) Reflect.deleteProperty(owner, name)
  })
  await openPaused(page)
  await expect(leaderButton(page)).toBeVisible()
  await press(page, 'p')
  await expect(page.locator('.presentation')).toBeVisible()
  await press(page, 'Escape')
  await expect(page.locator('.presentation')).toBeHidden()
  await expect(serverButton(page, 1)).toBeVisible()
})

test.describe('an old browser', () => {
  test.use({ expectedErrors: /Unexpected token/ })
  for (const [path, canParse] of [
    ['/', true],
    ['/', false],
    ['/embed.html', false],
  ] as const)
    test(`gets a notice at ${path} if it ${canParse ? 'can' : 'cannot'} parse the scripts`, async ({
      page,
    }) => {
      await page.addInitScript(() => Reflect.deleteProperty(window, 'DecompressionStream'))
      if (!canParse)
        await page.route('**/assets/*.js', (route) =>
          route.fulfill({ contentType: 'text/javascript', body: ')' }),
        )
      await page.goto(path)
      await expect(page.getByRole('alert')).toContainText('Safari 16.4')
      await expect(page.locator('body > :not(script)')).toHaveCount(1)
    })
})

test('a space that is added between two elements is shown', async ({ page }) => {
  await openPaused(page, scenarioWithServers(5), 1)
  await press(page, 'ArrowRight')
  const caption = page.locator('.live-caption-text p:has(> b ~ span:not(:empty))').first()
  expect(await caption.innerText()).toBe(await caption.textContent())
})
