import type { Page } from '@playwright/test'
import { leaderButton, waitForCluster } from '../support/app.ts'
import { expectLabToRun } from '../support/lab-smoke.ts'
import { startStaticServer } from '../support/serve.mjs'
import { DIST_DIR, expect, test } from '../support/test.ts'

/** Injects an inline event handler and returns the CSP directive that blocks it, or "nothing". */
const injectInlineHandler = (page: Page): Promise<string> =>
  page.evaluate(
    () =>
      new Promise((resolve) => {
        addEventListener('securitypolicyviolation', (event) => resolve(event.effectiveDirective))
        Object.assign(window, { onHandlerRun: () => resolve('nothing') })
        document.body.insertAdjacentHTML('beforeend', '<img src="data:," onerror="onHandlerRun()">')
      }),
  )

test.describe('an injected inline event handler', () => {
  test.use({ expectedErrors: /inline event handler|script-src-attr/ })

  test('is blocked by the page’s own CSP', async ({ page }) => {
    const response = await page.goto('/')
    expect(response?.headers()['content-security-policy']).toBeUndefined()
    await waitForCluster(page)
    expect(await injectInlineHandler(page)).toBe('script-src-attr')
  })
})

test('the theme is set before any script file has loaded', async ({ page }) => {
  await page.emulateMedia({ colorScheme: 'dark' })
  await page.route('**/assets/*.js', () => {}) // Never respond.
  await page.goto('/', { waitUntil: 'commit' })
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark')
})

test.describe('when the server’s CSP forbids inline scripts and styles', () => {
  test.use({ expectedErrors: /inline/ })

  test('the app is still styled, elects a leader and runs a program', async ({ page }) => {
    const site = await startStaticServer(DIST_DIR, 0, { strict: true })
    try {
      await page.addInitScript(() => {
        const refusals: string[] = []
        Object.assign(window, { refusals })
        addEventListener('securitypolicyviolation', (event) => refusals.push(event.effectiveDirective))
      })
      await page.goto(site.url)
      await waitForCluster(page)
      await expect(leaderButton(page)).toHaveCount(1)
      await expect(page.locator('.workbench')).toHaveCSS('display', 'grid')
      await expectLabToRun(page, site.url)
      // The old-browser check and the theme script.
      expect(await page.evaluate('refusals')).toEqual(['script-src-elem', 'script-src-elem'])
    } finally {
      site.close()
    }
  })
})
