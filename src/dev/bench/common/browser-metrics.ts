// The benchmark's measurements in Chromium: startup time, frame rate, CPU and memory. They drive the app only through
// links and accessible names, so that they also work on builds of older commits.

import { readFileSync } from 'node:fs'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Browser, Page } from '@playwright/test'
import { sum } from 'd3-array'
import { lerpPoint, type Point } from '#ui/pictures/common/geometry.ts'
import { HELD } from '../../../../e2e/support/gestures.ts'

const WARM_UP_MS = 1000
const SAMPLE_MS = 4000
const MOUSE_REPORT_MS = 8
const VISIT_MS = 60_000
/** How many samples of memory are taken, at one a second. */
const MEMORY_SAMPLE_COUNT = 45
/** Throttling that imitates a phone in a lecture hall: a CPU that is four times slower, and 4 Mbit/s. */
const SLOW_PHONE = { cpuThrottling: 4, bytesPerSecond: 4e6 / 8, latencyMs: 80 }

/** Runs `measure` on a page in a new browser profile, whose cache is empty, then closes the page. */
export async function withFreshBrowserPage<T>(
  browser: Browser,
  measure: (page: Page) => Promise<T>,
): Promise<T> {
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 }, serviceWorkers: 'block' })
  try {
    return await measure(page)
  } finally {
    await page.close()
  }
}

/** Opens `url` on a phone with a new profile, and stays for a minute. Service workers are allowed. */
export async function visitOnPhone(browser: Browser, url: string): Promise<void> {
  const page = await browser.newPage({
    viewport: { width: 390, height: 844 },
    isMobile: true,
    hasTouch: true,
  })
  try {
    await page.goto(url)
    await sleep(VISIT_MS)
  } finally {
    await page.close()
  }
}

/** Slows the page's main thread to the speed of `SLOW_PHONE`. */
export async function throttleCpu(page: Page): Promise<void> {
  const session = await page.context().newCDPSession(page)
  await session.send('Emulation.setCPUThrottlingRate', { rate: SLOW_PHONE.cpuThrottling })
}

/**
 * Opens `url` with the CPU and network of `SLOW_PHONE`. Returns the milliseconds until the page shows the first state
 * of the cluster that the simulation worker has sent. A script in the page watches for that, and logs the time.
 */
export async function measureSlowStartupMs(page: Page, url: string): Promise<number> {
  await page.addInitScript(() => {
    let workerReplyCount = 0
    window.Worker = class extends Worker {
      constructor(...args: ConstructorParameters<typeof Worker>) {
        super(...args)
        this.addEventListener('message', () => workerReplyCount++)
      }
    }
    const check = () => {
      // The label of server S1, in English or Chinese.
      const hasServer = document.querySelector('[aria-label^="S1,"], [aria-label^="S1，"]') !== null
      // The worker's first reply only acknowledges the scenario.
      const hasClusterState = workerReplyCount >= 2
      if (hasClusterState && hasServer && document.querySelector('[aria-busy=true]') === null)
        // The timeout fires after this animation frame is painted.
        setTimeout(() => console.info(performance.now()))
      else requestAnimationFrame(check)
    }
    requestAnimationFrame(check)
  })
  const session = await page.context().newCDPSession(page)
  await session.send('Network.enable')
  await session.send('Network.emulateNetworkConditions', {
    offline: false,
    latency: SLOW_PHONE.latencyMs,
    downloadThroughput: SLOW_PHONE.bytesPerSecond,
    uploadThroughput: SLOW_PHONE.bytesPerSecond,
  })
  await throttleCpu(page)
  // Let the browser finish setting up the new tab, so that its work is not measured.
  await sleep(300)
  const ready = page.waitForEvent('console', {
    predicate: (message) => message.type() === 'info',
    timeout: 120_000,
  })
  const [message] = await Promise.all([ready, page.goto(url, { waitUntil: 'commit' })])
  return Number(message.text())
}

/** Returns the milliseconds from the start of a loaded page's navigation to its First Contentful Paint. */
export const readFirstContentMs = (page: Page): Promise<number> =>
  page.evaluate(() => performance.getEntriesByName('first-contentful-paint')[0]?.startTime ?? Number.NaN)

/** Opens `url`, waits until it shows the simulated time `atMs`, and starts playback. */
export async function openUrlAndStartPlayback(page: Page, url: string, atMs = 0): Promise<void> {
  await page.goto(url)
  const playhead = await page.getByRole('slider', { name: 'Simulated time' }).first().elementHandle()
  await page.waitForFunction(
    ([slider, ms]) => Number(slider?.ariaValueNow ?? -1) >= ms,
    [playhead, Math.floor(atMs)] as const,
    { polling: 200, timeout: 120_000 },
  )
  // A link to a later time opens paused.
  if (atMs > 0) await page.getByRole('button', { name: 'Play', exact: true }).click()
  await sleep(WARM_UP_MS)
}

/** Animation frames per second on the main thread, over the next `sampleMs`. */
export function measureFrameRate(page: Page, sampleMs = SAMPLE_MS): Promise<number> {
  return page.evaluate(async (durationMs) => {
    const start = await new Promise(requestAnimationFrame)
    for (let frames = 1; ; frames++) {
      const elapsed = (await new Promise(requestAnimationFrame)) - start
      if (elapsed >= durationMs) return (1000 * frames) / elapsed
    }
  }, sampleMs)
}

/** How much simulated time passes per real time, over the next few seconds. */
export function measurePlaybackSpeed(page: Page): Promise<number> {
  const playhead = page.getByRole('slider', { name: 'Simulated time' }).first()
  return playhead.evaluate(async (slider, durationMs) => {
    const [startMs, simulatedMs] = [performance.now(), Number(slider.ariaValueNow)]
    await new Promise((resolve) => setTimeout(resolve, durationMs))
    return (Number(slider.ariaValueNow) - simulatedMs) / (performance.now() - startMs)
  }, SAMPLE_MS)
}

/**
 * Clicks a button five times, and returns the longest time from a click to the next paint, in ms. The browser reports none
 * below 16 ms (https://w3c.github.io/event-timing).
 */
export async function measureSlowestClickMs(page: Page, name: string): Promise<number> {
  const durations = await page.evaluateHandle(() => {
    const durations = [16]
    const options = { type: 'event', durationThreshold: 16 }
    new PerformanceObserver((list) => {
      for (const { duration } of list.getEntriesByName('click')) durations.push(duration)
    }).observe(options)
    return durations
  })
  for (let count = 0; count < 5; count++) {
    await page.getByRole('button', { name, exact: true }).click()
    await sleep(WARM_UP_MS)
  }
  return Math.max(...(await durations.jsonValue()))
}

/** Closes *Why?*, calls `ask`, and returns the ms from its last click or key until an answer about a subject is painted. */
export async function measureAnswerMs(page: Page, ask: () => Promise<void>): Promise<number> {
  for (const key of ['Escape', 'Escape']) await page.keyboard.press(key)
  await page.locator('.why-subject').waitFor({ state: 'detached' })
  return measureUntilShownMs(page, '.why-subject', ask)
}

/** Calls `act`, and returns the ms from its last click or key until an element is painted. */
export async function measureUntilShownMs(
  page: Page,
  selector: string,
  act: () => Promise<void>,
): Promise<number> {
  await sleep(WARM_UP_MS)
  const shown = await page.evaluateHandle((selector) => {
    let inputMs = Number.NaN
    for (const type of ['pointerup', 'keydown'])
      addEventListener(type, ({ timeStamp }) => (inputMs = timeStamp), { capture: true })
    const waitForPaint = async () => {
      while (document.querySelector(selector) === null) await new Promise(requestAnimationFrame)
      await new Promise((resolve) => setTimeout(resolve))
      return performance.now() - inputMs
    }
    return { ms: waitForPaint() }
  }, selector)
  await act()
  return shown.evaluate(({ ms }) => ms)
}

/** Long enough to take a message or a timer in a link's run. */
const DWELL_MS = 800

/** Measures the frame rate while the mouse drags from one point to another and back, once a second. */
export async function measureDragFrameRate(page: Page, from: Point, to: Point): Promise<number> {
  await page.mouse.move(from.x, from.y)
  await page.mouse.down()
  await page.waitForTimeout(DWELL_MS)
  await page.mouse.move(to.x, to.y, { steps: 3 })
  // A press that held nothing would measure ordinary playback.
  await page.locator(HELD).first().waitFor({ state: 'attached' })
  const session = await page.context().newCDPSession(page)
  const moves: Promise<unknown>[] = []
  // Like a real mouse, this does not wait for the page. Otherwise, some frames would have no move to draw.
  const timer = setInterval(() => {
    const at = lerpPoint(from, to, Math.sin((Math.PI * performance.now()) / 1000) ** 2)
    moves.push(
      session.send('Input.dispatchMouseEvent', { type: 'mouseMoved', ...at, button: 'left', buttons: 1 }),
    )
  }, MOUSE_REPORT_MS)
  const rate = await measureFrameRate(page).finally(() => clearInterval(timer))
  await Promise.all(moves)
  return rate
}

/**
 * Pauses playback or emulates a hidden tab, then counts the animation frames requested in one second, workers
 * included.
 */
export async function countIdleAnimationFrames(page: Page, state: 'paused' | 'hidden'): Promise<number> {
  if (state === 'paused') await page.getByRole('button', { name: 'Pause', exact: true }).click()
  else await page.evaluate(() => void Object.defineProperty(document, 'hidden', { value: true }))
  await sleep(WARM_UP_MS)
  const countRequests = async () => {
    const original = requestAnimationFrame
    let requests = 0
    globalThis.requestAnimationFrame = (callback) => {
      requests++
      return original(callback)
    }
    await new Promise((resolve) => setTimeout(resolve, 1000))
    return requests
  }
  return sum(
    await Promise.all([
      page.evaluate(countRequests),
      ...page.workers().map((worker) => worker.evaluate(countRequests)),
    ]),
  )
}

/** CPU use of all browser processes, in percent of one core. */
export async function measureCpuPercent(browser: Browser): Promise<number> {
  const before = new Map((await listProcesses(browser)).map(({ id, cpuTime }) => [id, cpuTime]))
  const start = performance.now()
  await sleep(SAMPLE_MS)
  const cpuSeconds = sum(await listProcesses(browser), ({ id, cpuTime }) => cpuTime - (before.get(id) ?? 0))
  return (100 * cpuSeconds) / ((performance.now() - start) / 1000)
}

/** Samples `measureTabMemoryMb` once a second. */
export async function sampleMemoryMb(browser: Browser): Promise<number[]> {
  const samples: number[] = []
  while (samples.length < MEMORY_SAMPLE_COUNT) {
    samples.push(await measureTabMemoryMb(browser))
    await sleep(1000)
  }
  return samples
}

/** Linux's names for a process's resident memory without mapped files, and for the peak of all its resident memory. */
type MemoryField = 'RssAnon' | 'VmHWM'

/** The memory (MB) of the browser tab that uses the most, workers included. It is 0 except on Linux. */
export async function measureTabMemoryMb(browser: Browser, field: MemoryField = 'RssAnon'): Promise<number> {
  const renderers = (await listProcesses(browser)).filter(({ type }) => type === 'renderer')
  return Math.max(...renderers.map(({ id }) => readMemoryMb(id, field)))
}

/** Returns a process's memory in MB, or 0 if it cannot be read. */
function readMemoryMb(pid: number, field: MemoryField): number {
  try {
    const status = readFileSync(`/proc/${pid}/status`, 'utf8')
    const kibibytes = Number(new RegExp(`${field}:\\s*(\\d+)`).exec(status)?.[1] ?? 0)
    return (kibibytes * 1024) / 1e6
  } catch {
    // The process has exited since it was listed, or this is not Linux.
    return 0
  }
}

async function listProcesses(browser: Browser) {
  const session = await browser.newBrowserCDPSession()
  const { processInfo } = await session.send('SystemInfo.getProcessInfo')
  await session.detach()
  return processInfo
}
