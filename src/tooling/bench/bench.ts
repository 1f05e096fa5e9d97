import { existsSync } from 'node:fs'
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { cpus, loadavg, tmpdir } from 'node:os'
import { resolve } from 'node:path'
import { parseArgs } from 'node:util'
import { chromium, type Page } from '@playwright/test'
import { median, sum } from 'd3'
import { rolldown } from 'rolldown'
import { type Micros, millis } from '#core/base/ids.ts'
import { encodeUrlFragment } from '#core/scenario/encoding/url-fragment.ts'
import { encodeScenarioLink } from '#core/scenario/link.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import { DEFAULT_SCENARIO } from '#core/scenario/scenario.ts'
import { afterEventsAt } from '#core/simulation/history/position.ts'
import { BASIC_CLUSTER_SETTINGS } from '#core/simulation/model/settings.ts'
import { World } from '#core/simulation/world.ts'
import { DEFAULT_EXPERIMENT } from '#features/experiments/model/built-in.ts'
import { buildWebPage } from '#services/sharing/web-page.ts'
import { chromiumLaunchOptions } from '../../../e2e/support/chromium.mjs'
import { type ServedRequest, startStaticServer } from '../../../e2e/support/serve.mjs'
import {
  countIdleAnimationFrames,
  measureCpuPercent,
  measureFrameRate,
  measureSlowStartupMs,
  measureTabMemoryMb,
  openUrlAndStartPlayback,
  readFirstContentMs,
  sampleMemoryMb,
  throttleCpu,
  visitOnPhone,
  withFreshBrowserPage,
} from './browser-metrics.ts'
import { measureTyping } from './editor-metrics.ts'
import { measureHeapBytes, runExperimentHeadless, runExperimentOnPage } from './experiment-metrics.ts'
import { gradeClassOnPage } from './grading-metrics.ts'

const SECTIONS = {
  opening,
  startup,
  download,
  frames,
  cpu,
  idle,
  memory,
  headless,
  experiments,
  grading,
  editor,
}
const USAGE = `Usage: npm run bench -- [SECTION…] [--baseline FOLDER]
  SECTION     ${Object.keys(SECTIONS).join(', ')}; all by default
  --baseline  a built checkout of the last release, measured alternately with this one
Exits with status 1 if a budget is missed. Relative budgets are checked only with a baseline.`

const EVENT_COUNT = 1_000_000
/** About how long playback at Auto speed takes from sending a command to committing it. */
const COMMAND_VIEWING_MS = 6000
const PHONE_VIEWPORT = { width: 390, height: 664 }
/** A teacher's copy of a ready lecture. */
const EDITED_LECTURE = '---\ntitle: Week 5\n---\n\n```include\nlesson: raft-in-45-minutes\n```\n'
/** The ID of a step of that lecture. */
const SLIDE_WITH_CLUSTER = 'raft-in-45-minutes_two-leaders'
/** The normal-load benchmark scenario: five servers and a client that sends 20 commands per second. */
const STEADY: Scenario = {
  ...DEFAULT_SCENARIO,
  seed: 7,
  settings: { ...BASIC_CLUSTER_SETTINGS, clientRate: 20 },
}
/** The heavy-load benchmark scenario: nine servers with about 200 messages in flight. */
const CROWDED: Scenario = {
  ...STEADY,
  servers: 9,
  settings: {
    ...STEADY.settings,
    latencyMin: millis(100),
    latencyMax: millis(200),
    heartbeatInterval: millis(13),
    electionTimeoutMin: millis(1000),
    electionTimeoutMax: millis(2000),
    rpcTimeout: millis(800),
    clientTimeout: millis(3000),
  },
}

interface Checkout {
  readonly folder: string
  /** The URL at which the checkout's `dist` folder is served. */
  readonly url: string
  readonly requests: readonly ServedRequest[]
  close(): void
}

/** A limit on the measured value or, if `relative`, on its ratio to the baseline. */
type Budget = ({ readonly min: number } | { readonly max: number }) & { readonly relative?: true }

/** How much worse than the baseline a result may be, as a fraction, before it counts as more than noise. */
const TOLERANCE = 0.1
const NO_HIGHER: Budget = { max: 1 + TOLERANCE, relative: true }
const NO_LOWER: Budget = { min: 1 - TOLERANCE, relative: true }

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { baseline: { type: 'string' } },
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

/** Measures how soon a visitor sees anything, at the app's address and at that of a hosted saved lesson. */
async function opening(): Promise<void> {
  const appTimes = await alternatePages(5, async (page, { url }) => {
    await measureSlowStartupMs(page, url)
    return readFirstContentMs(page)
  })
  report('first content, slow, ms', appTimes, { max: 0.45, relative: true })

  const folder = await mkdtemp(resolve(tmpdir(), 'whitewater-bench-'))
  const host = await startStaticServer(folder, 0, { gzip: true })
  const pageName = (checkout: Checkout) => `lecture-${checkouts.indexOf(checkout)}.html`
  for (const checkout of checkouts) {
    await writeFile(resolve(folder, pageName(checkout)), await saveLectureAsPage(checkout))
    // The server compresses a file at its first request, which a real host has done long before.
    await (await fetch(host.url + pageName(checkout))).arrayBuffer()
  }
  for (const language of ['en', 'zh-CN']) {
    const contentTimes = new Map(checkouts.map((checkout): [Checkout, number[]] => [checkout, []]))
    const slideTimes = await alternatePages(3, async (page, checkout) => {
      const url = `${host.url}${pageName(checkout)}?lang=${language}#/page/${SLIDE_WITH_CLUSTER}`
      const slideMs = await measureSlowStartupMs(page, url)
      contentTimes.get(checkout)?.push(await readFirstContentMs(page))
      return slideMs
    })
    const contentMedians = [...contentTimes.values()].map((times) => median(times) ?? Number.NaN)
    const appLimitMs = Math.round((1 + TOLERANCE) * (appTimes[0] ?? Number.NaN))
    report(`saved lesson, ${language}, first content, slow, ms`, contentMedians, { max: appLimitMs })
    report('  first slide, ms', slideTimes, { max: 0.6, relative: true })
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
  const encoded = await encodeUrlFragment('m', new TextEncoder().encode(EDITED_LECTURE))
  return `#/learn/${encoded.slice(1)}`
}

async function startup(): Promise<void> {
  const fragments = {
    'home page': async () => '',
    'shared link': (checkout: Checkout) => encodeLinkFor(checkout, STEADY, millis(1000)),
    lesson: async () => '#/learn/two-leaders',
  }
  for (const [name, fragmentFor] of Object.entries(fragments))
    for (const language of ['en', 'zh-CN']) {
      const kilobytes = new Map<Checkout, number>()
      const times = await alternatePages(5, async (page, checkout) => {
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

async function download(): Promise<void> {
  const links = [
    { name: 'scenario', fragment: '#/scenario/figure-8', maxKilobytes: 800 },
    // It has a close-up, which makes it one of the largest.
    { name: 'slide', fragment: '#/learn/raft-in-90-minutes/1', maxKilobytes: 800 },
    // A teacher's own lesson also needs the parser, and the simulator on the page.
    { name: 'edited slide', fragment: await encodeEditedLecture(), maxKilobytes: 900 },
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

async function frames(): Promise<void> {
  for (const hasDebugger of [false, true]) {
    const rates = await alternatePages(4, async (page, checkout) => {
      await playSlowly(page, checkout, DEFAULT_SCENARIO, hasDebugger)
      await page.getByRole('button', { name: 'Send a command', exact: true }).click()
      return measureFrameRate(page, COMMAND_VIEWING_MS)
    })
    report(`frames/s, a command, ${hasDebugger ? 'debugger, ' : ''}slow`, rates, NO_LOWER)
  }
  // On a phone, the panes trade room during a command, and a partition moves the servers.
  for (const [name, button] of [
    ['a command', 'Send a command'],
    ['a split', 'Split the network'],
  ] as const) {
    const rates = await alternatePages(4, async (page, checkout) => {
      await page.setViewportSize(PHONE_VIEWPORT)
      await playSlowly(page, checkout, DEFAULT_SCENARIO, false)
      await page.getByRole('button', { name: button, exact: true }).click()
      return measureFrameRate(page, COMMAND_VIEWING_MS)
    })
    report(`frames/s, ${name}, phone, slow`, rates, NO_LOWER)
  }
  for (const scenario of [STEADY, CROWDED]) {
    const rates = await alternatePages(4, async (page, checkout) => {
      await playSlowly(page, checkout, scenario, true)
      return measureFrameRate(page)
    })
    report(`frames/s, load, debugger, ${scenario.servers} servers, slow`, rates, NO_LOWER)
  }
}

/** Plays a scenario with the slow profile's CPU, from a time at which it has a leader. */
async function playSlowly(page: Page, checkout: Checkout, scenario: Scenario, hasDebugger: boolean) {
  if (hasDebugger) await page.addInitScript(() => localStorage.setItem('whitewater.debugger', 'open'))
  await playFrom(page, checkout, scenario, millis(5000))
  if (hasDebugger) await page.getByRole('tabpanel', { name: 'Algorithm' }).waitFor()
  await throttleCpu(page)
}

async function cpu(): Promise<void> {
  const percentages = await alternatePages(3, async (page, { url }) => {
    await openUrlAndStartPlayback(page, url)
    return measureCpuPercent(browser)
  })
  report('CPU during playback, % of a core', percentages, NO_HIGHER)
}

async function idle(): Promise<void> {
  for (const state of ['paused', 'hidden'] as const)
    await withFreshBrowserPage(browser, async (page) => {
      await openUrlAndStartPlayback(page, current.url)
      report(`frame requests/s, ${state}`, [await countIdleAnimationFrames(page, state)], { max: 0 })
    })
}

async function memory(): Promise<void> {
  if (process.platform !== 'linux') return console.log('Memory is measured only on Linux.')
  const { now } = simulate(World)
  await withFreshBrowserPage(browser, async (page) => {
    const start = performance.now()
    await playFrom(page, current, STEADY, now)
    report('open and play at a million events, s', [(performance.now() - start) / 1000])
    const samples = await sampleMemoryMb(browser)
    const peak = Math.max(...samples)
    const earlierPeak = Math.max(...samples.slice(0, (2 * samples.length) / 3))
    report('peak memory during that playback, MB', [peak], { max: 500 })
    report('growth of the peak in its last third, %', [100 * (peak / earlierPeak - 1)], { max: 5 })
  })
}

async function headless(): Promise<void> {
  const rates = await alternate(5, async ({ folder }) => {
    const core = await importCore<{ World: typeof World }>(folder, 'simulation/world.ts')
    const start = performance.now()
    simulate(core.World)
    return Math.round((1000 * EVENT_COUNT) / (performance.now() - start))
  })
  report('headless events/s', rates, NO_LOWER)
}

async function experiments(): Promise<void> {
  const withRuns = (total: number) => ({
    ...DEFAULT_EXPERIMENT,
    runs: Math.round(total / DEFAULT_EXPERIMENT.vary.length),
  })
  const onPage = (total: number) =>
    withFreshBrowserPage(browser, async (page) => ({
      seconds: await runExperimentOnPage(page, current.url, withRuns(total)),
      heapBytes: await measureHeapBytes(page),
      tabMb: await measureTabMemoryMb(browser),
    }))
  const [few, many] = [1000, 20_000]
  const { eventCount, seconds } = runExperimentHeadless(withRuns(many))
  const [small, large] = [await onPage(few), await onPage(many)]
  report('experiment, headless events/s', [Math.round(eventCount / seconds)])
  report('on the page with one worker, events/s', [Math.round(eventCount / large.seconds)])
  report('the same, % of headless', [(100 * seconds) / large.seconds], { min: 50 })
  report('heap after 1,000 runs, MB', [small.heapBytes / 1e6])
  report('heap after 20,000 runs, MB', [large.heapBytes / 1e6])
  report('heap per additional run, bytes', [(large.heapBytes - small.heapBytes) / (many - few)], {
    max: 1000,
  })
  report('tab with its workers after 1,000 runs, MB', [small.tabMb])
  report('the same after 20,000 runs, MB', [large.tabMb], { max: 500 })
}

async function grading(): Promise<void> {
  const seconds = await withFreshBrowserPage(browser, (page) => gradeClassOnPage(page, current.url, 200))
  report('grading 200 result files, s', [seconds], { max: 20 })
}

async function editor(): Promise<void> {
  const { slides, markdown } = await withFreshBrowserPage(browser, (page) => measureTyping(page, current.url))
  report('slowest key press, 80 steps, 10 images, ms', [slides], { max: 100 })
  report('the same in its Markdown, ms', [markdown], { max: 100 })
}

function simulate(WorldClass: typeof World): World {
  const world = new WorldClass(STEADY)
  for (let i = 0; i < EVENT_COUNT; i++) world.advance()
  return world
}

/** Bundles and imports a module of a checkout's core. */
async function importCore<Module>(folder: string, file: string): Promise<Module> {
  const input = resolve(folder, 'src/core', file)
  const build = await rolldown({ input })
  const { output } = await build.generate({ format: 'esm' })
  await build.close()
  return import(`data:text/javascript,${encodeURIComponent(output[0].code)}`)
}

async function playFrom(page: Page, checkout: Checkout, scenario: Scenario, at: Micros): Promise<void> {
  await openUrlAndStartPlayback(page, checkout.url + (await encodeLinkFor(checkout, scenario, at)), at / 1000)
}

/** A build refuses links from a newer engine and warns about older ones, so the link has the build's own version. */
async function encodeLinkFor({ folder }: Checkout, scenario: Scenario, at: Micros): Promise<string> {
  const { ENGINE_VERSION: engine } = await importCore<{ ENGINE_VERSION: number }>(
    folder,
    'scenario/scenario.ts',
  )
  const view = { ...scenario.view, ...afterEventsAt(at) }
  return encodeScenarioLink({ ...scenario, engine, view }, null)
}

async function serve(folder: string): Promise<Checkout> {
  const dist = resolve(folder, 'dist')
  if (!existsSync(resolve(dist, 'index.html'))) throw new Error(`Run "npm run build" in ${folder} first.`)
  return { folder, ...(await startStaticServer(dist, 0, { gzip: true })) }
}

/**
 * Measures each checkout `rounds` times and returns the medians. They take turns, and take turns going first, to even
 * out machine load and warm-up.
 */
async function alternate(
  rounds: number,
  measure: (checkout: Checkout) => Promise<number>,
): Promise<number[]> {
  const samples = checkouts.map((): number[] => [])
  for (let round = 0; round < rounds; round++) {
    const turns = [...checkouts.entries()]
    if (round % 2 === 1) turns.reverse()
    for (const [i, checkout] of turns) samples[i]?.push(await measure(checkout))
  }
  return samples.map((series) => median(series) ?? Number.NaN)
}

function alternatePages(
  rounds: number,
  measure: (page: Page, checkout: Checkout) => Promise<number>,
): Promise<number[]> {
  return alternate(rounds, (checkout) => withFreshBrowserPage(browser, (page) => measure(page, checkout)))
}

/** Prints one result, and sets the exit code if it misses its budget. */
function report(name: string, [value = Number.NaN, baseline]: readonly number[], budget?: Budget): void {
  const format = (number?: number) => number?.toLocaleString('en', { maximumFractionDigits: 1 }) ?? ''
  const ratio = baseline === undefined ? undefined : value / baseline
  const cells = [format(value), format(baseline), ratio?.toFixed(2) ?? '']
  const checked = budget?.relative ? ratio : value
  if (budget !== undefined && checked !== undefined) {
    const [limit, isMet] =
      'min' in budget
        ? [`≥ ${budget.min}`, checked >= budget.min]
        : [`≤ ${budget.max}`, checked <= budget.max]
    cells.push(budget.relative ? `${limit} ×` : limit, isMet ? 'met' : 'MISSED')
    if (!isMet) process.exitCode = 1
  }
  printRow(name, ...cells)
}

function printRow(name: string, ...cells: string[]): void {
  console.log(name.padEnd(44) + cells.map((cell) => cell.padStart(11)).join(''))
}
