import { resolve } from 'node:path'
import { fileURLToPath } from 'node:url'
import {
  type BrowserContext,
  type BrowserContextOptions,
  test as base,
  expect,
  type Page,
} from '@playwright/test'
import { CLASSROOM_HOST } from './addresses.ts'
import { type BorrowedPage, type PageOptions, PagePool } from './page-pool.ts'
import { CSP_REPORT_PATH } from './serve.mjs'

/** Absolute path of the build under test. */
export const DIST_DIR = resolve(
  fileURLToPath(new URL('../..', import.meta.url)),
  process.env['WHITEWATER_DIST'] || 'dist',
)

/** A request to any other host fails the test. */
const TEST_HOSTS = ['127.0.0.1', CLASSROOM_HOST]

interface Options extends Pick<PageOptions, 'hasDoubleTaps'> {
  /** Matches the errors and warnings that a test causes on purpose. */
  readonly expectedErrors: RegExp | null
}

interface Fixtures {
  readonly pageOptions: PageOptions
  /** Returns a page in a browser context of its own, which shares no storage with the test's other pages. */
  readonly newIsolatedPage: (options?: BrowserContextOptions) => Promise<Page>
}

interface WorkerFixtures {
  readonly pagePool: PagePool
}

/**
 * Playwright's `test`, extended to fail if a page logs an error or warning, throws, makes an external
 * request, or violates the Content Security Policy. Its pages come from a `PagePool`.
 */
export const test = base.extend<Fixtures & Options, WorkerFixtures>({
  expectedErrors: [null, { option: true }],
  hasDoubleTaps: [false, { option: true }],
  pagePool: [({ browser }, use) => use(new PagePool(browser)), { scope: 'worker' }],
  // An option that a test sets with `test.use` must be listed here, or the test may get a page without it.
  pageOptions: (
    {
      baseURL,
      colorScheme,
      contextOptions,
      hasDoubleTaps,
      hasTouch,
      isMobile,
      locale,
      reducedMotion,
      serviceWorkers,
      viewport,
    },
    use,
  ) =>
    use({
      ...contextOptions,
      baseURL,
      colorScheme,
      hasDoubleTaps,
      hasTouch,
      isMobile,
      locale,
      reducedMotion,
      serviceWorkers,
      viewport,
    } as PageOptions),
  newIsolatedPage: async ({ pagePool, pageOptions, expectedErrors }, use, testInfo) => {
    const loans: { borrowed: BorrowedPage; stopCollecting: () => string[] }[] = []
    await use(async (options) => {
      const borrowed = await pagePool.borrow({ ...pageOptions, ...options })
      loans.push({ borrowed, stopCollecting: collectErrors(borrowed.page.context()) })
      return borrowed.page
    })
    const errors = loans.flatMap(({ stopCollecting }) => stopCollecting())
    // After a failure, the page may hang, and Playwright starts a new worker anyway.
    if (testInfo.status === testInfo.expectedStatus)
      for (const { borrowed } of loans) await borrowed.giveBack()
    expect(errors.filter((error) => expectedErrors?.test(error) !== true)).toEqual([])
  },
  page: async ({ newIsolatedPage }, use) => use(await newIsolatedPage()),
  context: ({ page }, use) => use(page.context()),
})

export { expect }

/** Collects a context's errors until the returned function is called, which returns them. */
function collectErrors(context: BrowserContext): () => string[] {
  const errors: string[] = []
  context.on('console', (message) => {
    // Caused by `serviceWorkers: 'block'` in playwright.config.ts.
    if (message.text() === 'Service Worker registration blocked by Playwright') return
    // A performance hint that appears whenever a page takes a few seconds to use a font.
    if (message.text().includes('.woff2 was preloaded using link preload but not used')) return
    if (['error', 'warning', 'assert'].includes(message.type()))
      errors.push(`${message.type()}: ${message.text()}`)
  })
  context.on('weberror', (thrown) => errors.push(`thrown: ${thrown.error().message}`))
  context.on('request', (request) => {
    const { protocol, hostname, pathname } = new URL(request.url())
    if (pathname === CSP_REPORT_PATH) errors.push(`refused by the web server’s policy: ${request.postData()}`)
    if (protocol.startsWith('http') && !TEST_HOSTS.includes(hostname))
      errors.push(`external request: ${request.url()}`)
  })
  return () => {
    for (const event of ['console', 'weberror', 'request']) context.removeAllListeners(event)
    return errors
  }
}
