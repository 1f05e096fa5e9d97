import type { BrowserContextOptions, CDPSession, Page } from '@playwright/test'
import { Monkey } from './monkey.ts'
import { clusterOf, libraryScenario, linkTo } from './screen.ts'
import { expect, test } from './visit.ts'

/** `npm run monkey` goes on for longer, and from other seeds. */
const SECONDS = Number(process.env['WHITEWATER_MONKEY_SECONDS'] ?? 12)
const SEED = Number(process.env['WHITEWATER_MONKEY_SEED'] ?? 1)
const VISITS = Math.max(3, Math.round(SECONDS / 15))

/** A page that takes longer than that to react is felt to be slow. */
const REACTS_MS = 200
/** Per action. A page load takes a few: evaluating scripts, the first render, and the route. */
const MAX_SLOW_FRAMES = 3
/** A busy machine may stop a browser for a while; a page that is slow for so long is slow itself. */
const PATIENCE_MS = 6000

const SCREENS: readonly BrowserContextOptions[] = [
  { viewport: { width: 1280, height: 720 } },
  { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true },
  { viewport: { width: 1440, height: 900 }, reducedMotion: 'reduce', colorScheme: 'dark' },
  { viewport: { width: 844, height: 390 }, hasTouch: true, isMobile: true },
]

// A click on a section opens the paper.
test.use({ expected: /^asked for: https:\/\/(raft\.github\.io|github\.com\/ongardie)\// })

test('random clicks, keys, drags and touches neither break nor freeze the page, nor lose work', async ({
  newVisitor,
}) => {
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
    // It would cover the page, which then rests.
    page.on('popup', (paper) => void paper.close())
    const browser = await page.context().newCDPSession(page)
    const monkey = new Monkey(page, browser, SEED * 1000 + visit, links, screen?.hasTouch === true)
    await watch(page, browser, monkey, (1000 * SECONDS) / VISITS)
    await page.context().close()
  }
})

/** Lets it loose for a while, and looks after each deed whether all is well. */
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
    throw new Error(`${error}\n${page.url()}\n\nThe last of ${monkey.deeds.length} deeds:\n  ${deeds}`)
  }
}

async function inTime<T>(work: Promise<T>): Promise<T> {
  let timer: ReturnType<typeof setTimeout> | undefined
  const late = new Promise<never>((_, reject) => {
    timer = setTimeout(() => reject(new Error('the page is frozen')), 2 * PATIENCE_MS)
  })
  return Promise.race([work, late]).finally(() => clearTimeout(timer))
}

/** Asks the page something; one that is being left for another is asked again. */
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

/** For how many milliseconds the page has had a processor. */
async function workOf(browser: CDPSession): Promise<number> {
  const { metrics } = await inTime(browser.send('Performance.getMetrics'))
  return 1000 * (metrics.find(({ name }) => name === 'TaskDuration')?.value ?? 0)
}

/** Unless it rests. */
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

/** Commands that the browser has once kept are kept for good, in the present work or an earlier one. */
async function nothingIsLost(page: Page, { sent }: Monkey, work: Set<string>): Promise<void> {
  const kept = await ask(page, keptByBrowser)
  const isKept = (key: string) => kept.includes(`"${key}"`)
  expect([...work].filter((key) => !isKept(key))).toEqual([])
  for (const key of sent.filter(isKept)) work.add(key)
}

/** Runs in the page: all that it has stored, whichever way, as one text. */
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
