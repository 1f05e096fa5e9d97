import type { Page } from '@playwright/test'
import { drawn, leader } from './screen.ts'
import { serve } from './serve.mjs'
import { DIST, expect, test } from './visit.ts'

/** What the browser refuses if an attacker gets markup into the page. */
const refused = (page: Page): Promise<string> =>
  page.evaluate(
    () =>
      new Promise((resolve) => {
        addEventListener('securitypolicyviolation', (event) => resolve(event.effectiveDirective))
        document.body.insertAdjacentHTML('beforeend', '<img src="data:," onerror="document.title = 0">')
        setTimeout(() => resolve('nothing'), 2000)
      }),
  )

test.describe('with code in the markup', () => {
  test.use({ expected: /inline event handler|script-src-attr/ })

  test('the page has the browser refuse it', async ({ page }) => {
    const response = await page.goto('/')
    expect(response?.headers()['content-security-policy']).toBeUndefined()
    await drawn(page)
    expect(await refused(page)).toBe('script-src-attr')
  })
})

test('the theme is set before any script file has loaded', async ({ page }) => {
  await page.emulateMedia({ colorScheme: 'dark' })
  await page.route('**/assets/*.js', () => {}) // never answered
  await page.goto('/', { waitUntil: 'commit' })
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark')
})

test.describe('where the web server forbids all code and styles within the page', () => {
  test.use({ expected: /inline/ })

  test('files do the same, and the cluster elects a leader', async ({ page }) => {
    const site = await serve(DIST, 0, { strict: true })
    try {
      await page.addInitScript(() => {
        const refusals: string[] = []
        Object.assign(window, { refusals })
        addEventListener('securitypolicyviolation', (event) => refusals.push(event.effectiveDirective))
      })
      await page.goto(site.url)
      await drawn(page)
      await expect(leader(page)).toHaveCount(1)
      await expect(page.locator('.app')).toHaveCSS('display', 'grid')
      // The old-browser check and the theme script.
      expect(await page.evaluate('refusals')).toEqual(['script-src-elem', 'script-src-elem'])
    } finally {
      site.close()
    }
  })
})
