import { type Locator, type Page, test } from '@playwright/test'
import { SCENARIO_LIBRARY } from '../src/content/library/library.ts'
import { millis } from '../src/core/base/ids.ts'
import { encodeScenarioLink } from '../src/core/scenario/link.ts'
import type { Scenario, ScenarioViewState } from '../src/core/scenario/scenario.ts'
import { DEFAULT_SCENARIO } from '../src/core/scenario/scenario.ts'
import type { Settings } from '../src/core/simulation/settings.ts'
import { expect } from './visit.ts'

/** The screen's parts, found as a viewer finds them. */

export const cluster = (page: Page): Locator => page.getByRole('region', { name: 'Cluster' })
export const playback = (page: Page): Locator => page.getByRole('region', { name: 'Playback' })
export const dialog = (page: Page, name: string): Locator => page.getByRole('dialog', { name })
export const playhead = (page: Page): Locator => page.getByRole('slider', { name: 'Simulated time' })
export const story = (page: Page): Locator => page.getByRole('list', { name: 'What happened' })
export const logs = (page: Page): Locator => page.getByRole('grid', { name: 'Logs' })
/** The bar under the stage with a scenario's stops. */
export const storyBar = (page: Page): Locator => page.getByRole('region', { name: 'Story', exact: true })
export const toolbar = (page: Page): Locator => page.getByRole('toolbar', { name: 'Tools' })
export const present = (page: Page): Locator => story(page).locator('[aria-current=step]')

/** A server on the stage; `also` is part of what it says of itself: `leader`, `term 2`. */
export const server = (page: Page, id: number, also = ''): Locator =>
  cluster(page).getByRole('button', { name: new RegExp(`^S${id},.*${also}`) })

export const leader = (page: Page): Locator =>
  cluster(page).getByRole('button', { name: /^S\d, leader, term/ })

/** Opens the page, at a link's moment if one is given, and waits for the cluster to be drawn. */
export async function open(page: Page, fragment = ''): Promise<void> {
  await page.goto(`/${fragment}`)
  await drawn(page)
}

/** The servers are there and do something, and the fonts are there. */
export async function drawn(page: Page): Promise<void> {
  await expect(server(page, 1)).toBeVisible()
  await expect(page.locator('[aria-busy=true]')).toHaveCount(0)
  await expect(page.locator('.timeline:not(:has(canvas))')).toHaveCount(0)
  await page.evaluate(() => document.fonts.ready)
}

/** A link that opens a scenario, at rest, at a time in ms. */
export async function linkTo(
  scenario: Scenario,
  ms: number,
  view: Partial<ScenarioViewState> = {},
  hash: number | null = null,
): Promise<string> {
  return encodeScenarioLink(
    { ...scenario, view: { ...scenario.view, at: millis(ms), skip: null, ...view } },
    hash,
  )
}

/** A run of the library, without its story: the page shows it as it shows any other. */
export const libraryScenario = (id: string): Scenario => {
  const found = SCENARIO_LIBRARY.find((entry) => entry.id === id)
  if (found === undefined) throw new Error(`there is no scenario ${id}`)
  return { ...found.scenario, stops: [] }
}

/** The fresh cluster with other servers or settings. */
export const clusterOf = (servers: number, settings: Partial<Settings> = {}): Scenario => ({
  ...DEFAULT_SCENARIO,
  servers,
  settings: { ...DEFAULT_SCENARIO.settings, ...settings },
})

export const play = (page: Page): Promise<void> =>
  playback(page).getByRole('button', { name: 'Play', exact: true }).click()

/** Resolves when the moment of the pause is drawn: while it plays, the time is written only now and then. */
export async function pause(page: Page): Promise<void> {
  await playback(page).getByRole('button', { name: 'Pause', exact: true }).click()
  await page.evaluate(() => new Promise(requestAnimationFrame))
}

/** Real time is this many times slower than simulated time: 0 is 1/1000, 9 is 1. */
export const setSpeed = (page: Page, step: number): Promise<void> =>
  playback(page).getByRole('slider', { name: 'Speed' }).fill(`${step}`)

export async function isPaused(page: Page): Promise<void> {
  await expect(playback(page).getByRole('button', { name: 'Play', exact: true })).toBeVisible()
}

/** The simulated time of a page at rest, in ms. */
export const timeOf = async (page: Page): Promise<number> =>
  Number(await playhead(page).getAttribute('aria-valuenow'))

/** Which server leads. */
export async function leaderId(page: Page): Promise<number> {
  return Number(/^S(\d)/.exec((await leader(page).first().getAttribute('aria-label')) ?? '')?.[1])
}

/** All that a page shows of its moment, once it rests: the time, each server, each log, and what the event did. */
export async function moment(page: Page): Promise<readonly string[]> {
  let shown: readonly string[] = []
  const isSame = async () => {
    const before = shown.join()
    shown = await shownOf(page)
    return shown.join() === before
  }
  // The panels follow the stage ten times a second. The first look comes at once, and is never the last.
  await expect.poll(isSame, { intervals: [200] }).toBe(true)
  return shown
}

async function shownOf(page: Page): Promise<readonly string[]> {
  const labels = (locator: Locator) =>
    locator.evaluateAll((found) =>
      found.map((one) => one.getAttribute('aria-label') ?? one.textContent ?? ''),
    )
  const [time, servers, rows, cells, sentences] = await Promise.all([
    playhead(page).getAttribute('aria-valuetext'),
    labels(cluster(page).getByRole('button', { name: /^S\d,/ })),
    labels(page.getByRole('region', { name: 'Logs' }).getByRole('button', { name: /^S\d.*entries/ })),
    labels(logs(page).getByRole('gridcell')),
    labels(present(page)),
  ])
  return [time ?? '', ...servers, ...rows, ...cells, ...sentences]
}

/** Goes to a scenario's last stop, without waiting for the way there. Returns how many stops there are. */
export async function toLastStop(page: Page): Promise<number> {
  const stops = storyBar(page).getByRole('listitem')
  const count = await stops.count()
  await stops
    .nth(count - 1)
    .getByRole('button')
    .click()
  await isPaused(page)
  return count
}

/** One of the panels beside the stage. */
export async function openTab(page: Page, name: string | RegExp): Promise<void> {
  await page.getByRole('tab', { name }).click()
  await expect(page.getByRole('tabpanel', { name })).not.toBeEmpty()
}

/** The share dialog's link, with the dialog closed again. It pauses. */
export async function linkOf(page: Page): Promise<string> {
  return test.step('read the link', async () => {
    await page.getByRole('button', { name: 'Share link' }).click()
    const field = dialog(page, 'Share').getByRole('textbox', { name: 'Link' })
    await expect(field).toHaveValue(/#w/)
    const link = await field.inputValue()
    await page.keyboard.press('Escape')
    await expect(dialog(page, 'Share')).toBeHidden()
    return link
  })
}

/** All words that are seen, and are smaller on the screen than so many pixels. */
export const smallPrint = (page: Page, least: number): Promise<string[]> =>
  page.evaluate((least) => {
    const found: string[] = []
    const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT)
    while (walker.nextNode()) {
      const { textContent, parentElement: holder } = walker.currentNode
      if (
        !/\w/.test(textContent ?? '') ||
        holder === null ||
        !holder.checkVisibility({ visibilityProperty: true })
      )
        continue
      const isRead =
        holder.closest('.visually-hidden, .tools-name, .tools .key, title, script, noscript') !== null
      const scale = holder instanceof SVGGraphicsElement ? (holder.getScreenCTM()?.a ?? 1) : 1
      const size = Number.parseFloat(getComputedStyle(holder).fontSize) * scale
      if (!isRead && size < least) found.push(`${textContent}: ${size.toFixed(1)}`)
    }
    return found
  }, least)

/** The buttons in the header that open dialogs, and the title of each. */
export const DIALOGS = [
  ['Scenarios', 'Scenarios'],
  ['Rules', 'Rules'],
  ['Settings', 'Network and timing'],
  ['Keys', 'Keys'],
  ['Share link', 'Share'],
] as const

/**
 * Checks that something does not happen, by repeating `assertion` for at least `durationMs` and ten frames.
 * Unlike a sleep, this notices passing changes and cannot elapse while the page is stalled.
 */
export async function expectStable(page: Page, durationMs: number, assertion: () => unknown): Promise<void> {
  const end = Date.now() + durationMs
  for (let frame = 0; frame < 10 || Date.now() < end; frame++) {
    await page.evaluate(() => new Promise(requestAnimationFrame))
    await assertion()
  }
}
