// Measures the built page in a browser: `node e2e/bench-page.mjs ORDER`, where ORDER is JSON, prints a Report as JSON.
import { chromium } from '@playwright/test'
import { startMeter } from './bench-meter.mjs'
import { CATEGORIES, frameWork } from './bench-trace.mjs'
import { launchOptions } from './launch.mjs'
import { serve } from './serve.mjs'

/**
 * @typedef {import('../src/tooling/bench/report.ts').Order} Order
 * @typedef {import('../src/tooling/bench/report.ts').Report} Report
 * @typedef {import('../src/tooling/bench/report.ts').Scene} Scene
 * @typedef {import('../src/tooling/bench/report.ts').Seen} Seen
 * @typedef {import('../src/tooling/bench/report.ts').Watched} Watched
 */
/** @typedef {{ usable: number, led: number, start: number }} Started */

const WARM_UP_MS = 3000
/** By then most first visits have a leader. */
const STARTED_MS = 3000

/** @param {Order} order @returns {Promise<Report>} */
async function measure({ dist, scenes, loads, splits }) {
  const browser = await chromium.launch(launchOptions())
  const site = await serve(dist)
  try {
    const first = await load(browser, site)
    /** @type {Awaited<ReturnType<typeof load>>[]} */
    const cold = []
    for (let i = 0; i < loads; i++) cold.push(await load(browser, site))
    const watched = []
    for (const scene of scenes) watched.push(await watch(browser, site.url, scene))
    const split = scenes[0] === undefined ? [] : await splitTimes(browser, site.url, scenes[0], splits)
    const { loaded, soon, later } = first
    return { watched, led: cold.map(({ led }) => led), loaded, soon, later, split }
  } finally {
    await browser.close()
    site.close()
  }
}

/** @param {import('@playwright/test').Browser} browser */
async function open(browser) {
  const context = await browser.newContext({ viewport: { width: 1440, height: 900 } })
  const page = await context.newPage()
  page.on('pageerror', (error) => console.error(error))
  await page.addInitScript(`(${startMeter})(); meter.isTraced = true`)
  return { context, page }
}

/**
 * A first visit: nothing is cached.
 * @param {import('@playwright/test').Browser} browser
 * @param {Awaited<ReturnType<typeof serve>>} site
 */
async function load(browser, site) {
  const { context, page } = await open(browser)
  site.asked.length = 0
  await page.goto(site.url, { waitUntil: 'commit' })
  // Questions to a page while it starts would make it slower.
  await page.waitForTimeout(STARTED_MS)
  // A text would have to be evaluated in the page, which its policy forbids.
  await page.waitForFunction(() => Reflect.get(window, 'meter').led, null, { timeout: 60_000 })
  const { usable, led, start } = /** @type {Started} */ (
    await page.evaluate('({ ...meter, start: performance.timeOrigin })')
  )
  await page.waitForTimeout(2000)
  // What is asked for again is in the browser's cache, on a server that says how long files last.
  const between = (/** @type {number} */ from, /** @type {number} */ to) => [
    ...new Set(site.asked.filter(({ at }) => at > start + from && at <= start + to).map(({ file }) => file)),
  ]
  const loaded = between(-Infinity, usable)
  const isNew = (/** @type {string} */ file) => !loaded.includes(file)
  const soon = between(usable, led).filter(isNew)
  const later = between(led, Infinity).filter((file) => isNew(file) && !soon.includes(file))
  await context.close()
  return { led, loaded, soon, later }
}

/**
 * Plays a scene and watches the main thread.
 * @param {import('@playwright/test').Browser} browser
 * @param {string} url
 * @param {Scene} scene
 * @returns {Promise<Watched>}
 */
async function watch(browser, url, { name, fragment, at, seconds }) {
  const { context, page } = await open(browser)
  await page.goto(url + fragment)
  const isThere = (/** @type {number} */ moment) => {
    const { drawn, time } = Reflect.get(window, 'meter')
    return drawn !== null && time >= moment
  }
  await page.waitForFunction(isThere, at, { timeout: 60_000 })
  // A link to a later moment opens at rest.
  if (at > 0) await page.keyboard.press('Space')
  await page.waitForTimeout(WARM_UP_MS)
  await browser.startTracing(page, { categories: CATEGORIES })
  await page.evaluate('meter.reset()')
  await page.waitForTimeout(seconds * 1000)
  const seen = /** @type {Seen} */ (await page.evaluate('meter.seen()'))
  const trace = JSON.parse((await browser.stopTracing()).toString('utf8'))
  await context.close()
  const { work, processor, longTasks } = frameWork(trace.traceEvents)
  return { name, work, processor, ...seen, longTasks: Math.max(longTasks, seen.longTasks) }
}

/**
 * Splits the screen again and again, as a viewer does: the pointer is on the button before the click.
 * @param {import('@playwright/test').Browser} browser
 * @param {string} url
 * @param {Scene} scene
 * @param {number} count
 */
async function splitTimes(browser, url, { fragment }, count) {
  /** @type {import('../src/tooling/bench/report.ts').Split[]} */
  const times = []
  if (count === 0) return times
  const { context, page } = await open(browser)
  await page.goto(url + fragment)
  const button = page.getByRole('button', { name: 'What if…' })
  const devTools = await context.newCDPSession(page)
  await devTools.send('Performance.enable', { timeDomain: 'threadTicks' })
  const worked = async () => {
    const { metrics } = await devTools.send('Performance.getMetrics')
    return 1000 * (metrics.find(({ name }) => name === 'TaskDuration')?.value ?? Number.NaN)
  }
  for (let i = 0; i < count; i++) {
    await button.hover()
    await page.waitForTimeout(1500)
    const before = await worked()
    const elapsed = await button.evaluate(untilSplit)
    times.push({ elapsed, processor: (await worked()) - before })
    await page.waitForTimeout(500)
    await page.getByRole('button', { name: 'Leave' }).click()
  }
  await context.close()
  return times
}

/**
 * Runs in the page. Resolves behind the painting of the first frame with both clusters.
 * @param {HTMLElement | SVGElement} button
 * @returns {Promise<number>}
 */
function untilSplit(button) {
  return new Promise((resolve) => {
    const clicked = performance.now()
    button.dispatchEvent(new MouseEvent('click', { bubbles: true }))
    const look = () => {
      if (document.querySelectorAll('.what-if .stage-picture .server').length < 10) {
        requestAnimationFrame(look)
        return
      }
      const { port1, port2 } = new MessageChannel()
      port1.onmessage = () => resolve(performance.now() - clicked)
      port2.postMessage(null)
    }
    requestAnimationFrame(look)
  })
}

const report = await measure(/** @type {Order} */ (JSON.parse(process.argv[2] ?? '{}')))
console.log(JSON.stringify(report))
