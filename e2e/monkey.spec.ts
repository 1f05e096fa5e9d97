import type { BrowserContextOptions, CDPSession, Page } from '@playwright/test'
import { Monkey } from './monkey.ts'
import { clusterOf, libraryScenario, linkTo } from './screen.ts'
import { expect, test } from './visit.ts'

/** `npm run monkey` overrides the duration and the seed. */
const SECONDS = Number(process.env['WHITEWATER_MONKEY_SECONDS'] ?? 12)
const SEED = Number(process.env['WHITEWATER_MONKEY_SEED'] ?? 1)
const VISITS = Math.max(3, Math.round(SECONDS / 15))

const REACTS_MS = 200
/** Per action. A page load takes a few: evaluating scripts, the first render, and the route. */
const MAX_SLOW_FRAMES = 3
/** Generous, because a busy machine can stall the browser for several seconds. */
const PATIENCE_MS = 6000

const SCREENS: readonly BrowserContextOptions[] = [
  { viewport: { width: 1280, height: 720 } },
  { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true },
  { viewport: { width: 1440, height: 900 }, reducedMotion: 'reduce', colorScheme: 'dark' },
  { viewport: { width: 844, height: 390 }, hasTouch: true, isMobile: true },
]

// Section references link to the paper and the thesis.
test.use({ expected: /^external request: https:\/\/(raft\.github\.io|github\.com\/ongardie)\// })

test('random input causes no errors, freezes or data loss', async ({ newVisitor }) => {
  test.setTimeout(1000 * (2 * SECONDS + 90))
  const far = { ...clusterOf(5), name: 'Far' }
  const links = [
    await linkTo(libraryScenario('leader-crash'), 400),
    await linkTo(libraryScenario('figure-8'), 0),
    await linkTo(far, 100_000),
    await linkTo(far, 1e9),
    '#/learn',
    '#nonsense',
    '',
  ]
  for (let visit = 0; visit < VISITS; visit++) {
    const screen = SCREENS[(SEED + visit) % SCREENS.length]
    const page = await newVisitor(screen)
    // A popup would hide the page and suspend its playback.
    page.on('popup', (paper) => void paper.close())
    const browser = await page.context().newCDPSession(page)
    const monkey = new Monkey(page, browser, SEED * 1000 + visit, links, screen?.hasTouch === true)
    await watch(page, browser, monkey, (1000 * SECONDS) / VISITS)
    await page.context().close()
  }
})

/** Runs the monkey for `ms`, checking the page's health after each action. */
async function watch(page: Page, browser: CDPSession, monkey: Monkey, ms: number): Promise<void> {
  const complaints: string[] = []
  page.on('pageerror', (error) => complaints.push(error.stack ?? error.message))
  page.on('console', (message) => {
    if (message.type() === 'error') complaints.push(message.text())
  })
  page.on('crash', () => complaints.push('the page crashed'))
  page.on('filechooser', () => undefined)
  await browser.send('Performance.enable', { timeDomain: 'threadTicks' })
  const work = new Set<string>()
  const end = Date.now() + ms
  try {
    await page.goto('/', { waitUntil: 'commit' })
    while (Date.now() < end) {
      await inTime(monkey.act())
      await reacts(page, browser)
      if (monkey.deeds.length % 8 === 0) {
        await timeMoves(page)
        await nothingIsLost(page, monkey, work)
      }
      expect(complaints).toEqual([])
    }
  } catch (error) {
    const deeds = monkey.deeds.slice(-30).join('\n  ')
    throw new Error(`${error}\n${page.url()}\n\nThe last of ${monkey.deeds.length} actions:\n  ${deeds}`)
  }
}

async function inTime<T>(work: Promise<T>): Promise<T> {
  let timer: ReturnType<typeof setTimeout> | undefined
  const late = new Promise<never>((_, reject) => {
    timer = setTimeout(() => reject(new Error('the page is frozen')), 2 * PATIENCE_MS)
  })
  return Promise.race([work, late]).finally(() => clearTimeout(timer))
}

/** Evaluates `callback` in the page, retrying if a navigation interrupts it. */
async function ask<T>(page: Page, question: () => T | Promise<T>): Promise<T> {
  for (;;) {
    try {
      return await inTime(page.evaluate(question))
    } catch (error) {
      if (!/context was destroyed|navigat/i.test(String(error))) throw error
    }
  }
}

/** Waits for consecutive quick frames. A frame is slow only by the page's own CPU time, not by the machine's load. */
async function reacts(page: Page, browser: CDPSession): Promise<void> {
  let [quickInARow, slow] = [0, 0]
  while (quickInARow < 2) {
    const [asked, worked] = [Date.now(), await workOf(browser)]
    await ask(page, () => new Promise((resolve) => requestAnimationFrame(() => resolve(null))))
    const isQuick = Date.now() - asked < REACTS_MS || (await workOf(browser)) - worked < REACTS_MS
    quickInARow = isQuick ? quickInARow + 1 : 0
    if (!isQuick && ++slow > MAX_SLOW_FRAMES) throw new Error(`one action caused ${slow} slow frames`)
  }
}

/** Returns the total CPU time of the page's main thread. */
async function workOf(browser: CDPSession): Promise<number> {
  const { metrics } = await inTime(browser.send('Performance.getMetrics'))
  return 1000 * (metrics.find(({ name }) => name === 'TaskDuration')?.value ?? 0)
}

/** Asserts that the clock advances, unless playback is paused. */
async function timeMoves(page: Page): Promise<void> {
  const clock = () =>
    ask(page, () => {
      const isPlaying = document.querySelector('.transport-play')?.getAttribute('aria-label') === 'Pause'
      return isPlaying ? document.querySelector('.transport-digits')?.textContent : null
    })
  const before = await clock()
  if (before === null) return
  await expect.poll(clock, { message: 'time moves', timeout: PATIENCE_MS }).not.toBe(before)
}

/** Asserts that every command seen in storage before is still there, and adds new ones to `savedKeys`. */
async function nothingIsLost(page: Page, { sent }: Monkey, work: Set<string>): Promise<void> {
  const kept = await ask(page, keptByBrowser)
  const isKept = (key: string) => kept.includes(`"${key}"`)
  expect([...work].filter((key) => !isKept(key))).toEqual([])
  for (const key of sent.filter(isKept)) work.add(key)
}

/** Runs in the page: returns the contents of localStorage and IndexedDB as one string. */
async function keptByBrowser(): Promise<string> {
  const resultOf = <T>(request: IDBRequest<T>) =>
    new Promise<T>((resolve, reject) => {
      request.onsuccess = () => resolve(request.result)
      request.onerror = () => reject(request.error)
    })
  const texts: string[] = Object.values(localStorage)
  for (const { name = '' } of await indexedDB.databases()) {
    const database = await resultOf(indexedDB.open(name))
    for (const store of database.objectStoreNames) {
      const all = await resultOf(database.transaction(store).objectStore(store).getAll())
      texts.push(JSON.stringify(all))
    }
    database.close()
  }
  return texts.join('\n').replaceAll('\\"', '"')
}
