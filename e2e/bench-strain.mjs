// Opens links that strain the page: `node e2e/bench-strain.mjs ORDER` prints a Strained for each as JSON.
import { readFileSync } from 'node:fs'
import { setTimeout as sleep } from 'node:timers/promises'
import { launchBare } from './bare-browser.mjs'
import { startMeter } from './bench-meter.mjs'
import { serve } from './serve.mjs'

const SAMPLE_MS = 200
const NEXT_PAINT = 'new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)))'

/** @param {import('../src/tooling/bench/report.ts').StrainOrder} order */
async function measure({ dist, scenes }) {
  const browser = launchBare()
  const site = await serve(dist)
  try {
    const results = []
    for (const scene of scenes) results.push(await strain(browser, site.url, scene))
    return results
  } finally {
    await browser.close()
    site.close()
  }
}

/**
 * Waits for the scene's moment, at most for its seconds, and then plays.
 * @param {import('./bare-browser.mjs').BareBrowser} browser
 * @param {string} url
 * @param {import('../src/tooling/bench/report.ts').Scene} scene
 * @returns {Promise<import('../src/tooling/bench/report.ts').Strained>}
 */
async function strain(browser, url, { name, fragment, at, seconds, playSeconds = 8, throttling = 1 }) {
  const tab = await browser.newTab()
  await tab.prepare(startMeter)
  await tab.send('Page.navigate', { url: url + fragment })
  await tab.until('globalThis.meter?.running')
  let memory = 0
  let reaction = 0
  const watch = async (/** @type {number} */ ms, /** @type {string} */ isDone) => {
    for (const end = Date.now() + ms; Date.now() < end && !(await tab.evaluate(isDone)); ) {
      await sleep(SAMPLE_MS)
      reaction = Math.max(reaction, await press(tab, 'Shift'))
      memory = Math.max(memory, await memoryOfLargestTab(browser))
    }
  }
  await watch(seconds * 1000, `meter.time >= ${at} || meter.hasEnded`)
  // A link to a later moment opens at rest.
  if (at > 0) reaction = Math.max(reaction, await press(tab, ' '))
  await tab.send('Emulation.setCPUThrottlingRate', { rate: throttling })
  await tab.evaluate('meter.reset()')
  await (throttling > 1 ? sleep(playSeconds * 1000) : watch(playSeconds * 1000, 'false'))
  const seen = await tab.evaluate('({ ...meter.seen(), events: meter.events })')
  await tab.close()
  return { name, memory, reaction, ...seen }
}

/**
 * @param {import('./bare-browser.mjs').Tab} tab
 * @param {string} key
 * @returns {Promise<number>} milliseconds until the page has taken the key, and has been painted again
 */
async function press(tab, key) {
  const pressed = performance.now()
  await Promise.all(['keyDown', 'keyUp'].map((type) => tab.send('Input.dispatchKeyEvent', { type, key })))
  await tab.send('Runtime.evaluate', { expression: NEXT_PAINT, awaitPromise: true })
  return performance.now() - pressed
}

/**
 * In megabytes, with its workers, and without the browser's code that all tabs share. Only Linux tells it this way.
 * @param {import('./bare-browser.mjs').BareBrowser} browser
 */
async function memoryOfLargestTab(browser) {
  if (process.platform !== 'linux') return Number.NaN
  /** @type {{ processInfo: { type: string, id: number }[] }} */
  const { processInfo } = await browser.send('SystemInfo.getProcessInfo')
  return Math.max(...processInfo.filter(({ type }) => type === 'renderer').map(({ id }) => memoryOf(id)))
}

/** @param {number} id of a process, which may have ended meanwhile */
function memoryOf(id) {
  try {
    return (
      (Number(/RssAnon:\s*(\d+)/.exec(readFileSync(`/proc/${id}/status`, 'utf8'))?.[1] ?? 0) * 1024) / 1e6
    )
  } catch {
    return 0
  }
}

console.log(JSON.stringify(await measure(JSON.parse(process.argv[2] ?? '{}'))))
