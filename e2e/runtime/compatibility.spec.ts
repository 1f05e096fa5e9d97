import type { Page } from '@playwright/test'
import {
  leaderButton,
  openApp,
  openPanelTab,
  openTimeline,
  scenarioLinkAt,
  scenarioWithServers,
  serverButton,
} from '../support/app.ts'
import { expect, test } from '../support/test.ts'

const TRANSLATORS = ['replaces', 'inserts and removes', 'merges', 'wraps', 'copies'] as const

/** Changes all text nodes as a translator would, but keeps their wording so that pages can be compared. */
const translate = (page: Page, how: (typeof TRANSLATORS)[number]) =>
  page.evaluate((how) => {
    if (how === 'merges') document.body.normalize()
    for (const parent of document.querySelectorAll('body :not(font, script, style, textarea)'))
      for (const text of [...parent.childNodes].filter((node) => node instanceof Text)) {
        const font = document.createElement('font')
        font.textContent = text.data
        if (how === 'inserts and removes') {
          parent.insertBefore(font, text)
          parent.removeChild(text)
        } else parent.replaceChild(how === 'copies' ? text.cloneNode() : font, text)
        if (how === 'wraps') font.replaceChildren(text)
      }
  }, how)

for (const how of TRANSLATORS)
  test(`the whole page stays current under a translator that ${how} text nodes`, async ({
    page,
    newIsolatedPage,
  }) => {
    test.slow()
    const untranslated = await newIsolatedPage()
    const both = (action: (page: Page) => Promise<unknown>) => Promise.all([page, untranslated].map(action))
    const link = await scenarioLinkAt(scenarioWithServers(5, { clientRate: 20 }), 400)
    await both(async (it) => {
      await it.goto(`/${link}`)
      await openTimeline(it)
      await serverButton(it, 1).waitFor()
    })
    const textOf = (it: Page) => it.locator('#root').textContent()
    const keys = (...all: string[]) => all.map((key) => (it: Page) => it.keyboard.press(key))
    for (const action of [
      ...keys('ArrowRight', 'ArrowRight', 'ArrowLeft', '3', 'ArrowRight', '2', 'Home'),
      (it: Page) => openPanelTab(it, 'Clients'),
      (it: Page) => it.keyboard.press('p').then(() => it.locator('.presentation').waitFor()),
      ...keys('PageDown', 'p'),
    ]) {
      const before = await textOf(untranslated)
      await translate(page, how)
      await both(action)
      await expect(async () => {
        const [actual, expected] = await both(textOf)
        expect(expected).not.toBe(before)
        expect(actual).toBe(expected)
      }).toPass({ timeout: 15_000 })
    }
  })

test('when the browser consumes Escape to exit full screen, only the topmost layer closes', async ({
  page,
}) => {
  const leaveFullScreen = async () => {
    await page.waitForFunction(() => document.fullscreenElement !== null)
    await page.evaluate(() => document.exitFullscreen())
  }
  await openApp(page)
  await page.keyboard.press('p')
  await expect(page.locator('.presentation')).toBeVisible()
  await page.keyboard.press('q')
  await expect(page.getByRole('img', { name: 'QR code' })).toBeVisible()
  await leaveFullScreen()
  await expect(page.getByRole('dialog')).toBeHidden()
  await expect(page.locator('.presentation')).toBeVisible()
  await page.keyboard.press('ArrowRight')
  await leaveFullScreen()
  await expect(page.locator('.presentation')).toBeHidden()
})

test('full screen ends if it is granted after the presentation has ended', async ({ page }) => {
  await openApp(page)
  await page.evaluate(() => {
    const { requestFullscreen } = Element.prototype
    Element.prototype.requestFullscreen = async function () {
      await new Promise((resolve) => addEventListener('grant', resolve))
      await requestFullscreen.call(this)
      dispatchEvent(new Event('granted'))
    }
  })
  await page.keyboard.press('p')
  await expect(page.locator('.presentation')).toBeVisible()
  await page.keyboard.press('p')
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
      [HTMLCanvasElement.prototype, ['transferControlToOffscreen']],
      [Navigator.prototype, ['clipboard', 'keyboard', 'locks', 'storage', 'userActivation', 'serviceWorker']],
      [window, ['OffscreenCanvas', 'VideoEncoder', 'ClipboardItem', 'indexedDB']],
    ] as const)
      for (const name of names) Reflect.deleteProperty(owner, name)
  })
  await openApp(page)
  await expect(leaderButton(page)).toBeVisible()
  await page.keyboard.press('p')
  await expect(page.locator('.presentation')).toBeVisible()
  await page.keyboard.press('Escape')
  await expect(page.locator('.presentation')).toBeHidden()
  await expect(serverButton(page, 1)).toBeVisible()
})

test.describe('an old browser', () => {
  test.use({ expectedErrors: /Unexpected token/ })
  for (const path of ['/', '/embed.html'])
    for (const canParse of [true, false])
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
  await openApp(page)
  const caption = page.locator('.live-caption-text p:has(> b ~ span:not(:empty))').first()
  // Retried, because the caption can change between the two reads.
  await expect(async () => expect(await caption.innerText()).toBe(await caption.textContent())).toPass({
    timeout: 15_000,
  })
})
