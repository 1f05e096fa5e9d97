import { resolve } from 'node:path'
import { fileURLToPath } from 'node:url'
import {
  type BrowserContext,
  type BrowserContextOptions,
  test as base,
  expect,
  type Page,
} from '@playwright/test'
import { REFUSED } from './serve.mjs'

/** Absolute path of the build under test. */
export const DIST = resolve(
  fileURLToPath(new URL('..', import.meta.url)),
  process.env['WHITEWATER_DIST'] || 'dist',
)

/** A request to any other host fails the test. */
const HERE = '127.0.0.1'

interface Options {
  /** Matches the errors and warnings that a test causes on purpose. */
  readonly expected: RegExp | null
}

interface Fixtures {
  /** Opens a page in a new browser context, which shares no storage with the test's other pages. */
  readonly newVisitor: (screen?: BrowserContextOptions) => Promise<Page>
}

/**
 * Playwright's `test`, extended to fail if a page logs an error or warning, throws, makes an external
 * request, or violates the Content Security Policy.
 */
export const test = base.extend<Fixtures & Options>({
  expected: [null, { option: true }],
  context: async ({ context, expected }, use) => {
    const complaints = listenTo(context)
    await use(context)
    expect(unexpected(complaints, expected)).toEqual([])
  },
  newVisitor: async ({ browser, baseURL, expected }, use) => {
    const contexts: BrowserContext[] = []
    const complaints: string[][] = []
    await use(async (screen = {}) => {
      const context = await browser.newContext(baseURL === undefined ? screen : { ...screen, baseURL })
      contexts.push(context)
      complaints.push(listenTo(context))
      return context.newPage()
    })
    for (const context of contexts) await context.close()
    expect(unexpected(complaints.flat(), expected)).toEqual([])
  },
})

export { expect }

const unexpected = (complaints: readonly string[], expected: RegExp | null): string[] =>
  complaints.filter((complaint) => expected?.test(complaint) !== true)

function listenTo(context: BrowserContext): string[] {
  const complaints: string[] = []
  context.on('console', (message) => {
    // Caused by `serviceWorkers: 'block'` in playwright.config.ts.
    if (message.text() === 'Service Worker registration blocked by Playwright') return
    if (['error', 'warning', 'assert'].includes(message.type()))
      complaints.push(`${message.type()}: ${message.text()}`)
  })
  context.on('weberror', (thrown) => complaints.push(`thrown: ${thrown.error().message}`))
  context.on('request', (request) => {
    const { protocol, hostname, pathname } = new URL(request.url())
    if (pathname === REFUSED) complaints.push(`refused by the web server’s policy: ${request.postData()}`)
    if (protocol.startsWith('http') && hostname !== HERE)
      complaints.push(`external request: ${request.url()}`)
  })
  return complaints
}
