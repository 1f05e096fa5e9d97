import { stat } from 'node:fs/promises'
import type { Browser, Download, Page } from '@playwright/test'
import { measureTabMemoryMb, withFreshBrowserPage } from '../common/browser-metrics.ts'
import type { Checkout } from '../common/checkouts.ts'
import { User } from './user.ts'
import type { Cost } from './wait.ts'

/** Does what comes before a wait, and returns the action that is timed. That resolves once the user has the result. */
export type PrepareWait = (user: User, size: number) => Promise<() => Promise<unknown>>

/** What the page records about a wait, on its own clock. */
interface WaitLog {
  /** When the action began. If it loads the page, that is 0. */
  startMs: number
  readonly longTasks: PerformanceEntry[]
}

declare const waitLog: WaitLog

/** Times a wait in a new browser profile, from the action's click, key or navigation to its result. */
export function timeOnPage(
  browser: Browser,
  checkout: Checkout,
  prepare: PrepareWait,
  size: number,
): Promise<Cost> {
  return withFreshBrowserPage(browser, async (page) => {
    await page.addInitScript(startWaitLog)
    await page.goto('about:blank')
    const act = await prepare(new User(page, checkout), size)
    const downloads: Download[] = []
    page.on('download', (download) => downloads.push(download))
    await page.evaluate(startAction)
    await act()
    const times = await readTimes(page)
    const file = downloads[0] && (await stat(await downloads[0].path()))
    const peakMb = await measureTabMemoryMb(browser, 'VmHWM')
    return { ...times, peakMb, ...(file && { fileBytes: file.size }) }
  })
}

/** Runs in the page. */
function startWaitLog(): void {
  const log: WaitLog = { startMs: 0, longTasks: [] }
  Object.assign(window, { waitLog: log })
  new PerformanceObserver((list) => log.longTasks.push(...list.getEntries())).observe({ type: 'longtask' })
}

/** Runs in the page. Starting anew at a click leaves out the time that Playwright takes to find its target. */
function startAction(): void {
  const start = () => {
    waitLog.startMs = performance.now()
  }
  start()
  addEventListener('pointerup', start, { capture: true, once: true })
}

const readTimes = (page: Page): Promise<{ ms: number; stallMs: number }> =>
  page.evaluate(async () => {
    const { startMs, longTasks } = waitLog
    const ms = performance.now() - startMs
    // The observer hears of the last task only after it.
    await new Promise((resolve) => setTimeout(resolve))
    const stalls = longTasks.filter(({ startTime, duration }) => startTime + duration > startMs)
    return { ms, stallMs: Math.max(0, ...stalls.map(({ duration }) => duration)) }
  })
