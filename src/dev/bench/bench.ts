// The benchmark (`npm run bench`). It measures the built app, mostly in Chromium, and prints a table that compares each
// result with its budget. With `--baseline`, some sections also measure an older checkout and print the ratio.
//
// "Slow" in a result's name means a throttled CPU, and for page loads a throttled network too, like a phone in a
// lecture hall. docs/performance.md discusses the results.

import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { cpus, loadavg, tmpdir } from 'node:os'
import { resolve } from 'node:path'
import { parseArgs } from 'node:util'
import { chromium, type Page } from '@playwright/test'
import { median, sum } from 'd3'
import { type Micros, millis } from '#core/base/ids.ts'
import { encodeUrlFragment } from '#core/scenario/encoding/url-fragment.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import { DEFAULT_SCENARIO, FRESH_SCENARIO } from '#core/scenario/scenario.ts'
import { expireElectionTimer, scriptItemAtMs } from '#core/simulation/model/script-builders.ts'
import { World } from '#core/simulation/world.ts'
import { buildWebPage } from '#services/sharing/web-page.ts'
import type { Point } from '#ui/pictures/common/geometry.ts'
import { chromiumLaunchOptions } from '../../../e2e/support/chromium.mjs'
import { locate, locateServer, planStroke, planTurn } from '../../../e2e/support/gestures.ts'
import { startStaticServer } from '../../../e2e/support/serve.mjs'
import { hasSettled } from '../../../e2e/support/settled.ts'
import {
  countIdleAnimationFrames,
  measureAnswerMs,
  measureCpuPercent,
  measureDragFrameRate,
  measureFrameRate,
  measurePlaybackSpeed,
  measureSlowestClickMs,
  measureSlowStartupMs,
  measureTabMemoryMb,
  measureUntilShownMs,
  openUrlAndStartPlayback,
  readFirstContentMs,
  sampleMemoryMb,
  throttleCpu,
  visitOnPhone,
  withFreshBrowserPage,
} from './common/browser-metrics.ts'
import { type Checkout, encodeLinkFor, importCore, sampleCheckouts, serve } from './common/checkouts.ts'
import {
  buildExperiment,
  measureHeapBytes,
  runExperimentHeadless,
  runExperimentOnPage,
} from './common/experiment-metrics.ts'
import { NO_HIGHER, NO_LOWER, printRow, report, TOLERANCE } from './common/report.ts'
import { CROWDED, STEADY } from './common/scenarios.ts'
import { measureTyping } from './editor-metrics.ts'
import { measureSummary } from './summary-metrics.ts'
import { measureWaits } from './waits/waits.ts'

/** The parts of the benchmark, by the name that selects each on the command line. */
const SECTIONS = {
  opening: measureFirstContent,
  startup: measureTimeUntilRunning,
  download: measureDownloads,
  frames: measureFrameRates,
  realtime: measureRealTime,
  dragging: measureDragging,
  answers: measureAnswers,
  directing: measureDirecting,
  summary: (): Promise<void> => measureSummary(browser, current),
  cpu: measureCpu,
  idle: measureIdleWork,
  memory: measureMemory,
  headless: measureHeadlessSpeed,
  experiments: measureExperiments,
  editor: measureEditor,
  waits: (): Promise<void> => measureWaits(browser, checkouts, new RegExp(values.only ?? '', 'i')),
}
const USAGE = `Usage: npm run bench -- [SECTION…] [--baseline FOLDER] [--only PATTERN]
  SECTION     ${Object.keys(SECTIONS).join(', ')}; all by default
  --baseline  a built checkout of the last release, measured alternately with this one
  --only      a regular expression for the names of the waits to measure, such as 'GIF|trace'
Exits with status 1 if a budget is missed. Relative budgets are checked only with a baseline.`

/** The length of the long run with which memory and the simulator's speed are measured. */
const EVENT_COUNT = 1_000_000
/** About how long it takes to watch a command from its sending to its commit, at the playback speed *Auto*. */
const COMMAND_VIEWING_MS = 6000
const PHONE_VIEWPORT = { width: 390, height: 664 }
/** The Markdown of a teacher's own lesson, which includes a built-in lecture. */
const EDITED_LECTURE = '---\ntitle: Week 5\n---\n\n```include\nlesson: raft-in-45-minutes\n```\n'
/** The ID of a slide of that lecture that shows a cluster. */
const SLIDE_WITH_CLUSTER = 'raft-in-45-minutes_two-leaders'

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { baseline: { type: 'string' }, only: { type: 'string' } },
})
if (!positionals.every((name) => Object.hasOwn(SECTIONS, name))) {
  console.error(USAGE)
  process.exit(1)
}
console.log(
  `${cpus().length} × ${cpus()[0]?.model}, Node ${process.version}, load ${loadavg()[0]?.toFixed(2)}\n`,
)
const current = await serve('.')
const checkouts = values.baseline === undefined ? [current] : [current, await serve(values.baseline)]
const browser = await chromium.launch(chromiumLaunchOptions())
try {
  printRow('', 'current', 'baseline', 'ratio', 'budget')
  for (const [name, section] of Object.entries(SECTIONS))
    if (positionals.length === 0 || positionals.includes(name)) await section()
} finally {
  await Promise.all([browser, ...checkouts].map((resource) => resource.close()))
}

/** Measures how soon a visitor sees anything, both in the app and in a lesson that was saved as a web page. */
async function measureFirstContent(): Promise<void> {
  const appTimes = await compareInBrowser({ rounds: 5 }, async (page, { url }) => {
    // This loads the page with throttling. The time until it is running is not needed here.
    await measureSlowStartupMs(page, url)
    return readFirstContentMs(page)
  })
  report('first content, slow, ms', appTimes, NO_HIGHER)
  // A saved lesson must show something about as soon as the current app does.
  const [currentAppMs = Number.NaN] = appTimes
  await measureSavedLesson(Math.round((1 + TOLERANCE) * currentAppMs))
}

/** Serves a lecture that each checkout has saved as a web page, and measures how soon it shows content and a slide. */
async function measureSavedLesson(maxFirstContentMs: number): Promise<void> {
  const folder = await mkdtemp(resolve(tmpdir(), 'whitewater-bench-'))
  const host = await startStaticServer(folder, 0, { gzip: true })
  const pageName = (checkout: Checkout) => `lecture-${checkouts.indexOf(checkout)}.html`
  for (const checkout of checkouts) {
    await writeFile(resolve(folder, pageName(checkout)), await saveLectureAsPage(checkout))
    // Request the page once, so that the time that the server needs to compress it is not measured.
    await (await fetch(host.url + pageName(checkout))).arrayBuffer()
  }
  for (const language of ['en', 'zh-CN']) {
    // Each page load gives two times. `compareInBrowser` collects only one, so the other is collected here.
    const contentTimes = new Map(checkouts.map((checkout): [Checkout, number[]] => [checkout, []]))
    const slideTimes = await compareInBrowser({ rounds: 3 }, async (page, checkout) => {
      const url = `${host.url}${pageName(checkout)}?lang=${language}#/page/${SLIDE_WITH_CLUSTER}`
      const slideMs = await measureSlowStartupMs(page, url)
      contentTimes.get(checkout)?.push(await readFirstContentMs(page))
      return slideMs
    })
    const contentMedians = [...contentTimes.values()].map((times) => median(times) ?? Number.NaN)
    report(`saved lesson, ${language}, first content, slow, ms`, contentMedians, { max: maxFirstContentMs })
    report('  first slide, ms', slideTimes, NO_HIGHER)
  }
  host.close()
  await rm(folder, { recursive: true })
}

/** Returns the HTML of a teacher's lecture, saved as a web page with a checkout's single-file build. */
async function saveLectureAsPage({ folder }: Checkout): Promise<string> {
  return buildWebPage(await readFile(resolve(folder, 'dist/whitewater.html'), 'utf8'), {
    title: 'Week 5',
    fragment: await encodeEditedLecture(),
    lessons: [EDITED_LECTURE],
  })
}

/** Returns the URL fragment of a link to `EDITED_LECTURE`. */
async function encodeEditedLecture(): Promise<string> {
  // The same letter as in services/lessons/lesson-links.ts, which decodes links such as `#/learn/m1.…`.
  const lessonLinkPrefix = 'm'
  const encoded = await encodeUrlFragment(lessonLinkPrefix, new TextEncoder().encode(EDITED_LECTURE))
  return `#/learn/${encoded.slice('#'.length)}`
}

/** Measures how soon a cluster is running on three kinds of page, and how much has been requested by then. */
async function measureTimeUntilRunning(): Promise<void> {
  const fragments = {
    'home page': async () => '',
    'shared link': (checkout: Checkout) => encodeLinkFor(checkout, STEADY, millis(1000)),
    lesson: async () => '#/learn/two-leaders',
  }
  for (const [name, fragmentFor] of Object.entries(fragments))
    for (const language of ['en', 'zh-CN']) {
      // Filled in during the timed page loads. Each checkout keeps the size from its last round.
      const kilobytes = new Map<Checkout, number>()
      const times = await compareInBrowser({ rounds: 5 }, async (page, checkout) => {
        const firstRequest = checkout.requests.length
        const url = `${checkout.url}?lang=${language}${await fragmentFor(checkout)}`
        const ms = await measureSlowStartupMs(page, url)
        kilobytes.set(checkout, sum(checkout.requests.slice(firstRequest), ({ bytes }) => bytes) / 1000)
        return ms
      })
      report(`${name} is running, ${language}, slow, ms`, times, NO_HIGHER)
      report('  requested by then, kB', [...kilobytes.values()])
    }
}

/** Measures what a phone downloads in the first minute after it opens a link. */
async function measureDownloads(): Promise<void> {
  const links = [
    { name: 'scenario', fragment: '#/scenario/figure-8', maxKilobytes: 850 },
    // This slide shows a close-up picture in place of the cluster, which makes it one of the largest downloads.
    { name: 'slide', fragment: '#/learn/raft-in-90-minutes/1', maxKilobytes: 850 },
    // A teacher's own lesson also needs the Markdown parser, and a copy of the simulator outside the worker.
    { name: 'edited slide', fragment: await encodeEditedLecture(), maxKilobytes: 950 },
  ]
  for (const { name, fragment, maxKilobytes } of links)
    for (const language of ['en', 'zh-CN']) {
      // Counted at the server, because a page does not see its service worker's requests.
      const visits = await Promise.all(
        checkouts.map(async ({ url, requests }) => {
          const firstRequest = requests.length
          await visitOnPhone(browser, `${url}?lang=${language}${fragment}`)
          return requests.slice(firstRequest)
        }),
      )
      const counts = visits.map((requests) => requests.length)
      const kilobytes = visits.map((requests) => sum(requests, ({ bytes }) => bytes) / 1000)
      report(`${name}, ${language}, requests`, counts, { max: 100 })
      report('  in that first minute, kB', kilobytes, { max: maxKilobytes })
    }
}

/** Measures the frame rate with a throttled CPU: after a user's action, and under a steady load of commands. */
async function measureFrameRates(): Promise<void> {
  for (const hasDebugger of [false, true]) {
    const rates = await compareInBrowser({ rounds: 4 }, async (page, checkout) => {
      await playWithThrottledCpu(page, checkout, DEFAULT_SCENARIO, { hasDebugger })
      await page.getByRole('button', { name: 'Send a command', exact: true }).click()
      return measureFrameRate(page, COMMAND_VIEWING_MS)
    })
    report(`frames/s, a command, ${hasDebugger ? 'debugger, ' : ''}slow`, rates, NO_LOWER)
  }
  // On a phone, the panes change size during a command, and a partition moves the servers.
  for (const [name, button] of [
    ['a command', 'Send a command'],
    ['a split', 'Split the network'],
  ] as const) {
    const rates = await compareInBrowser({ rounds: 4 }, async (page, checkout) => {
      await page.setViewportSize(PHONE_VIEWPORT)
      await playWithThrottledCpu(page, checkout, DEFAULT_SCENARIO, { hasDebugger: false })
      await page.getByRole('button', { name: button, exact: true }).click()
      return measureFrameRate(page, COMMAND_VIEWING_MS)
    })
    report(`frames/s, ${name}, phone, slow`, rates, NO_LOWER)
  }
  for (const scenario of [STEADY, CROWDED]) {
    const rates = await compareInBrowser({ rounds: 4 }, async (page, checkout) => {
      await playWithThrottledCpu(page, checkout, scenario, { hasDebugger: true })
      return measureFrameRate(page)
    })
    report(`frames/s, load, debugger, ${scenario.servers} servers, slow`, rates, NO_LOWER)
  }
}

/** Plays at real time. A machine that cannot keep up lets time run slower, but must still answer a click at once. */
async function measureRealTime(): Promise<void> {
  for (const [name, scenario] of [
    ['5 idle servers', DEFAULT_SCENARIO],
    ['9 servers under load', { ...STEADY, servers: 9 }],
  ] as const)
    for (const isSlow of [false, true])
      await withFreshBrowserPage(browser, async (page) => {
        await playFrom(page, current, scenario, millis(5000))
        await page.getByRole('button', { name: 'Speed Auto' }).click()
        await page.getByRole('menuitemradio', { name: 'Real time', exact: true }).click()
        if (isSlow) await throttleCpu(page)
        const [frameRate, speed] = await Promise.all([measureFrameRate(page), measurePlaybackSpeed(page)])
        report(`frames/s, real time, ${name}${isSlow ? ', slow' : ''}`, [frameRate])
        report('  speed, % of real time', [100 * speed])
        report('  slowest click, ms', [await measureSlowestClickMs(page, 'Send a command')], { max: 200 })
      })
}

/** Compares the frame rate of each gesture with that of watching a command in the same cluster. */
async function measureDragging(): Promise<void> {
  const drags: Record<string, (page: Page) => Promise<[Point, Point]>> = {
    'a server': async (page) => [await locateServer(page, 2), await locateServer(page, 5)],
    'a stroke': (page) => page.keyboard.press('c').then(() => planStroke(page, [1, 2], [4, 5])),
    async 'a timer'(page) {
      const [end, ...path] = await planTurn(page, 2, 0.25)
      return [end, path.at(-1) ?? end]
    },
    'a message': async (page) => [
      await locate(page.locator('.ring-message').first()),
      await locateServer(page, 4),
    ],
  }
  const measureMedian = async (measure: (page: Page) => Promise<number>) => {
    const rates: number[] = []
    for (let round = 0; round < 3; round++) rates.push(await withFreshBrowserPage(browser, measure))
    return Math.round(median(rates) ?? Number.NaN)
  }
  for (const servers of [5, 9]) {
    const scenario = { ...DEFAULT_SCENARIO, servers, script: [scriptItemAtMs(10, expireElectionTimer(1))] }
    const watching = await measureMedian(async (page) => {
      await playWithThrottledCpu(page, current, scenario, { hasDebugger: false })
      await page.getByRole('button', { name: 'Send a command', exact: true }).click()
      return measureFrameRate(page, COMMAND_VIEWING_MS)
    })
    report(`frames/s, a command, ${servers} servers, slow`, [watching])
    for (const [name, plan] of Object.entries(drags)) {
      const rate = await measureMedian(async (page) => {
        // The link opens paused, with S1's requests for votes halfway to the others.
        await page.goto(current.url + (await encodeLinkFor(current, scenario, millis(17))), {
          waitUntil: 'networkidle',
        })
        await page.waitForFunction(hasSettled, { frames: 0 })
        const [from, to] = await plan(page)
        await throttleCpu(page)
        return measureDragFrameRate(page, from, to)
      })
      report(`  dragging ${name}`, [rate], { min: watching })
    }
  }
}

/** Measures how soon *Why?* answers about each kind of subject, once it has been used. */
async function measureAnswers(): Promise<void> {
  const click = async (page: Page, selector: string) => {
    const { x, y } = await locate(page.locator(selector).last())
    await page.mouse.click(x, y)
  }
  const subjects: Record<string, (page: Page) => Promise<void>> = {
    'an entry': (page) => click(page, '.logs-cell'),
    'a server': (page) => page.keyboard.type('2y', { delay: 300 }),
    'a message': (page) => page.keyboard.type('ny', { delay: 300 }),
    'a client': (page) => click(page, '[aria-label^="Client C"]'),
  }
  for (const [name, scenario, ms] of [
    ['5 servers', STEADY, 1000],
    ['9 servers', { ...STEADY, servers: 9 }, 1000],
    ['after a minute', STEADY, 60_000],
  ] as const)
    await withFreshBrowserPage(browser, async (page) => {
      await page.goto(current.url + (await encodeLinkFor(current, scenario, millis(ms))))
      await page.waitForFunction(hasSettled, { frames: 0 })
      while ((await page.locator('.ring-message').count()) === 0)
        await page.keyboard.press('Shift+ArrowRight', { delay: 300 })
      for (const [subject, ask] of Object.entries(subjects)) {
        const times: number[] = []
        while (times.length < 5) times.push(await measureAnswerMs(page, () => ask(page)))
        report(`answer about ${subject}, ${name}, ms`, [median(times) ?? Number.NaN], { max: 100 })
      }
    })
}

/** Measures how soon each directed action has an effect on the ring, once one has been used. */
async function measureDirecting(): Promise<void> {
  const choose = async (page: Page, item: string) => {
    await page.getByRole('button', { name: 'More actions' }).click()
    await page.getByRole('menuitem', { name: item }).click()
  }
  const actions: Record<string, [effect: string, act: (page: Page) => Promise<void>]> = {
    elect: [
      '.server[aria-label*=candidate]',
      async (page) => {
        await page.locator('.server[aria-label*=follower]').first().click()
        await page.keyboard.press('e')
      },
    ],
    'split the vote': ['.server[aria-label*=crashed]', (page) => choose(page, 'split the vote')],
    'crash during a write': [
      '[aria-label^="Client C1"]',
      async (page) => {
        await choose(page, 'Crash during a write')
        await page.getByRole('button', { name: 'Send and crash' }).click()
      },
    ],
  }
  for (const [name, servers, ms] of [
    ['5 servers', 5, 1000],
    ['9 servers', 9, 1000],
    ['9 servers, after an hour', 9, 3_600_000],
  ] as const)
    await withFreshBrowserPage(browser, async (page) => {
      await page.goto(
        current.url + (await encodeLinkFor(current, { ...FRESH_SCENARIO, servers }, millis(ms))),
      )
      for (const [action, [effect, act]] of Object.entries(actions)) {
        const times: number[] = []
        while (times.length < 5) {
          await page.waitForFunction(hasSettled, { frames: 0 })
          times.push(await measureUntilShownMs(page, effect, () => act(page)))
          for (const name of ['Pause', 'Undo']) await page.getByRole('button', { name, exact: true }).click()
        }
        report(`${action}, ${name}, ms`, [median(times) ?? Number.NaN], { max: 100 })
      }
    })
}

/** Plays a scenario with a throttled CPU, from a time at which it has a leader. */
async function playWithThrottledCpu(
  page: Page,
  checkout: Checkout,
  scenario: Scenario,
  { hasDebugger }: { hasDebugger: boolean },
) {
  if (hasDebugger) await page.addInitScript(() => localStorage.setItem('whitewater.debugger', 'open'))
  await playFrom(page, checkout, scenario, millis(5000))
  if (hasDebugger) await page.getByRole('tabpanel', { name: 'Algorithm' }).waitFor()
  await throttleCpu(page)
}

async function measureCpu(): Promise<void> {
  const percentages = await compareInBrowser({ rounds: 3 }, async (page, { url }) => {
    await openUrlAndStartPlayback(page, url)
    return measureCpuPercent(browser)
  })
  report('CPU during playback, % of a core', percentages, NO_HIGHER)
}

/** Checks that a paused or hidden page requests no animation frames. */
async function measureIdleWork(): Promise<void> {
  for (const state of ['paused', 'hidden'] as const)
    await withFreshBrowserPage(browser, async (page) => {
      await openUrlAndStartPlayback(page, current.url)
      report(`frame requests/s, ${state}`, [await countIdleAnimationFrames(page, state)], { max: 0 })
    })
}

/** Plays a run from its millionth event, and checks that the tab's memory is bounded and has stopped growing. */
async function measureMemory(): Promise<void> {
  if (process.platform !== 'linux') return console.log('Memory is measured only on Linux.')
  const endTime = simulateLongRun(World).now
  await withFreshBrowserPage(browser, async (page) => {
    const start = performance.now()
    await playFrom(page, current, STEADY, endTime)
    report('open and play at a million events, s', [(performance.now() - start) / 1000])
    const samples = await sampleMemoryMb(browser)
    const peak = Math.max(...samples)
    const peakOfFirstTwoThirds = Math.max(...samples.slice(0, (2 * samples.length) / 3))
    report('peak memory during that playback, MB', [peak], { max: 500 })
    report('growth of the peak in its last third, %', [100 * (peak / peakOfFirstTwoThirds - 1)], { max: 5 })
  })
}

/** Measures the speed of the simulator alone, in Node. */
async function measureHeadlessSpeed(): Promise<void> {
  const rates = await compareCheckouts({ rounds: 5 }, async ({ folder }) => {
    const core = await importCore<{ World: typeof World }>(folder, 'simulation/world.ts')
    const start = performance.now()
    simulateLongRun(core.World)
    return Math.round((1000 * EVENT_COUNT) / (performance.now() - start))
  })
  report('headless events/s', rates, NO_LOWER)
}

/** Compares an experiment's speed on the page with that in Node, and measures how memory grows with its runs. */
async function measureExperiments(): Promise<void> {
  const measureOnPage = (total: number) =>
    withFreshBrowserPage(browser, async (page) => ({
      seconds: await runExperimentOnPage(page, current.url, buildExperiment(total)),
      heapBytes: await measureHeapBytes(page),
      tabMb: await measureTabMemoryMb(browser),
    }))
  const fewRuns = 1000
  const manyRuns = 20_000
  const { eventCount, seconds } = runExperimentHeadless(buildExperiment(manyRuns))
  const small = await measureOnPage(fewRuns)
  const large = await measureOnPage(manyRuns)
  report('experiment, headless events/s', [Math.round(eventCount / seconds)])
  report('on the page with one worker, events/s', [Math.round(eventCount / large.seconds)])
  report('the same, % of headless', [(100 * seconds) / large.seconds], { min: 50 })
  report('heap after 1,000 runs, MB', [small.heapBytes / 1e6])
  report('heap after 20,000 runs, MB', [large.heapBytes / 1e6])
  report('heap per additional run, bytes', [(large.heapBytes - small.heapBytes) / (manyRuns - fewRuns)], {
    max: 1000,
  })
  report('tab with its workers after 1,000 runs, MB', [small.tabMb])
  report('the same after 20,000 runs, MB', [large.tabMb], { max: 500 })
}

async function measureEditor(): Promise<void> {
  const { slides, markdown } = await withFreshBrowserPage(browser, (page) => measureTyping(page, current.url))
  report('slowest key press, 80 steps, 10 images, ms', [slides], { max: 100 })
  report('the same in its Markdown, ms', [markdown], { max: 100 })
}

/** Runs `EVENT_COUNT` events of the normal load, with a checkout's version of the simulator. */
function simulateLongRun(WorldClass: typeof World): World {
  const world = new WorldClass(STEADY)
  for (let i = 0; i < EVENT_COUNT; i++) world.advance()
  return world
}

async function playFrom(page: Page, checkout: Checkout, scenario: Scenario, at: Micros): Promise<void> {
  await openUrlAndStartPlayback(page, checkout.url + (await encodeLinkFor(checkout, scenario, at)), at / 1000)
}

/** Returns the median of `rounds` measurements of each checkout, the current checkout's first. */
async function compareCheckouts(
  { rounds }: { rounds: number },
  measure: (checkout: Checkout) => Promise<number>,
): Promise<number[]> {
  const samples = await sampleCheckouts(checkouts, rounds, measure)
  return samples.map((series) => median(series) ?? Number.NaN)
}

/** Like `compareCheckouts`, with a page in a new browser profile for each measurement. */
function compareInBrowser(
  { rounds }: { rounds: number },
  measure: (page: Page, checkout: Checkout) => Promise<number>,
): Promise<number[]> {
  return compareCheckouts({ rounds }, (checkout) =>
    withFreshBrowserPage(browser, (page) => measure(page, checkout)),
  )
}
