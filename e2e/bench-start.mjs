// Visits several pages in turn, each time with empty caches: `node e2e/bench-start.mjs ORDER` prints their Starts as JSON.
import { setTimeout as sleep } from 'node:timers/promises'
import { launchBare } from './bare-browser.mjs'
import { startMeter } from './bench-meter.mjs'
import { serve } from './serve.mjs'

/** The browser is still busy with a new tab for about this long. */
const NEW_TAB_MS = 250
/** Questions to a page while it starts would make it slower. */
const STARTED_MS = 400

/** @param {import('../src/tooling/bench/report.ts').StartOrder} order */
async function measure({ folders, visits, throttling }) {
  const browser = launchBare()
  const sites = await Promise.all(folders.map((folder) => serve(folder)))
  /** @type {import('../src/tooling/bench/report.ts').Start[][]} */
  const starts = sites.map(() => [])
  try {
    // The first round only warms up the browser.
    for (let round = 0; round <= visits; round++)
      for (const [i, { url }] of sites.entries()) starts[i]?.push(await visit(browser, url, throttling))
    return starts.map((ofSite) => ofSite.slice(1))
  } finally {
    await browser.close()
    for (const site of sites) site.close()
  }
}

/**
 * @param {import('./bare-browser.mjs').BareBrowser} browser
 * @param {string} url
 * @param {number} rate how many times slower the page's thread runs
 * @returns {Promise<import('../src/tooling/bench/report.ts').Start>}
 */
async function visit(browser, url, rate) {
  const tab = await browser.newTab()
  await tab.prepare(startMeter)
  await sleep(NEW_TAB_MS)
  await tab.send('Emulation.setCPUThrottlingRate', { rate })
  await tab.send('Page.navigate', { url })
  await sleep(STARTED_MS * Math.sqrt(rate))
  // A page without a worker runs as soon as it is drawn.
  await tab.until('meter.drawn && meter.usable && ((meter.running && meter.whole) || !meter.hasWorker)')
  const { drawn, usable, running, whole } = await tab.evaluate('meter')
  await tab.close()
  const atLeast = (/** @type {number | null} */ time) => Math.max(drawn, usable, time ?? 0)
  return { drawn, usable: atLeast(usable), running: atLeast(running), whole: atLeast(whole) }
}

console.log(JSON.stringify(await measure(JSON.parse(process.argv[2] ?? '{}'))))
