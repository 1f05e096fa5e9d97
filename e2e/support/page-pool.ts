// Hands a page on from one test to the next. The browser has then cached the app and compiled its code, which halves
// the cost of opening it. Playwright's own `reuseContext` clears that cache.

import type { Browser, BrowserContextOptions, Page } from '@playwright/test'
import { backdateClicks } from './backdate-clicks.ts'
import { BLANK_PAGE_PATH } from './serve.mjs'

/** What a test asks of its page. */
export interface PageOptions extends BrowserContextOptions {
  /** Whether two quick clicks in one place are a double tap. Otherwise only `dblclick` makes one. */
  readonly hasDoubleTaps: boolean
}

/** A page that shows `about:blank`, and whose context has no other page, no history and no stored data. */
export interface BorrowedPage {
  readonly page: Page
  /** Clears the page for the next test, or closes its context if the test did something that cannot be undone. */
  giveBack(): Promise<void>
}

/** The events to which a test may leave a listener. Playwright itself listens for `close` and `crash`. */
const PAGE_EVENTS = [
  'console',
  'dialog',
  'download',
  'filechooser',
  'load',
  'pageerror',
  'popup',
  'request',
  'requestfailed',
  'response',
]

/** The pages of one Playwright worker that are not in use. */
export class PagePool {
  private readonly browser: Browser
  private readonly idlePages: { readonly key: string; readonly borrowed: BorrowedPage }[] = []

  constructor(browser: Browser) {
    this.browser = browser
  }

  /** Returns an idle page with these options, or else opens one. */
  async borrow(options: PageOptions): Promise<BorrowedPage> {
    const { viewport, ...fixedOptions } = options
    const key = JSON.stringify(fixedOptions)
    const index = this.idlePages.findIndex((idle) => idle.key === key)
    const [idle] = index === -1 ? [] : this.idlePages.splice(index, 1)
    if (idle === undefined) return this.open(options, key)
    if (viewport) await idle.borrowed.page.setViewportSize(viewport)
    return idle.borrowed
  }

  private async open({ hasDoubleTaps, ...options }: PageOptions, key: string): Promise<BorrowedPage> {
    const context = await this.browser.newContext(options)
    if (!hasDoubleTaps) await context.addInitScript(backdateClicks)
    const page = await context.newPage()
    const devtools = await context.newCDPSession(page)
    const origin = new URL(options.baseURL ?? 'about:blank').origin
    const isReusable = watchForLastingChanges(page, origin)

    const giveBack = async () => {
      if (!isReusable()) return context.close()
      for (const other of context.pages()) if (other !== page) await other.close()
      await resetPage(page, options)
      await devtools.send('Storage.clearDataForOrigin', { origin, storageTypes: 'all' })
      await devtools.send('Page.resetNavigationHistory')
      this.idlePages.push({ key, borrowed })
    }
    const borrowed = { page, giveBack }
    return borrowed
  }
}

/** Returns a function that tells whether the page has stayed at `origin`, and free of what `resetPage` cannot undo. */
function watchForLastingChanges(page: Page, origin: string): () => boolean {
  const context = page.context()
  let hasChanged = false
  const watch = <Target extends object>(target: Target, ...methods: (keyof Target)[]) => {
    for (const method of methods)
      target[method] = new Proxy(target[method] as Target[keyof Target] & (() => unknown), {
        apply(...call) {
          hasChanged = true
          return Reflect.apply(...call)
        },
      })
  }
  for (const target of [page, context])
    watch(target, 'addInitScript', 'exposeBinding', 'exposeFunction', 'route', 'setExtraHTTPHeaders')
  watch(context, 'newCDPSession', 'setOffline')
  watch(context.clock, 'install', 'setFixedTime', 'setSystemTime')
  // The key or button may still be down.
  watch(page.keyboard, 'down')
  watch(page.mouse, 'down')
  context.on('framenavigated', (frame) => {
    hasChanged ||= frame.url() !== 'about:blank' && URL.parse(frame.url())?.origin !== origin
  })
  return () => !hasChanged && !page.isClosed()
}

async function resetPage(page: Page, options: BrowserContextOptions): Promise<void> {
  for (const event of PAGE_EVENTS) page.removeAllListeners(event)
  // The app saves its work as it is left. Only a page of its origin can then clear this tab's `sessionStorage`.
  await page.goto(BLANK_PAGE_PATH)
  await page.evaluate(() => {
    sessionStorage.clear()
    window.name = ''
  })
  await page.goto('about:blank')
  const { colorScheme = 'light', forcedColors = 'none', reducedMotion = 'no-preference' } = options
  await page.emulateMedia({ media: null, colorScheme, forcedColors, reducedMotion })
  await page.mouse.move(-1, -1)
  await page.context().clearPermissions()
}
