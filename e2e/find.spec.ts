import type { Page } from '@playwright/test'
import {
  cluster,
  clusterOf,
  dialog,
  expectStable,
  isPaused,
  linkOf,
  linkTo,
  open,
  openTab,
  server,
  storyBar,
  timeOf,
  toLastStop,
} from './screen.ts'
import { expect, test } from './visit.ts'

const finder = (page: Page) => dialog(page, 'Find a violation')
const ending = (page: Page) => page.getByRole('alert').filter({ hasText: 'stops here' })
const outcome = (page: Page) => finder(page).getByRole('status')
const start = (page: Page) => finder(page).getByRole('button', { name: 'Start' }).click()

/** A search can be slow on a busy machine. */
const SEARCH = { timeout: 90_000 }
/** The alert also contains a style sheet, which is not text. */
const INNER = { useInnerText: true }
test.describe.configure({ timeout: 150_000 })

/** Finds a counterexample for `countMinority` and opens its tour at the first step. */
async function find(page: Page): Promise<void> {
  await open(page, await linkTo(clusterOf(3, { countMinority: true }), 0))
  await page.keyboard.press('f')
  await start(page)
  await expect(storyBar(page)).toBeVisible(SEARCH)
}

test('a counterexample for an unsafe rule can be found, stepped through and shared', async ({
  page,
  newVisitor,
}) => {
  await open(page)
  await page.keyboard.press('r')
  const rule = dialog(page, 'Rules').getByRole('radiogroup', { name: 'Commit old entries by counting' })
  await rule.getByRole('radio', { name: 'on' }).check({ force: true })
  await expect(page.getByRole('button', { name: /^Unsafe, 1 rule broken/ })).toBeVisible()
  await dialog(page, 'Rules').getByRole('button', { name: 'Find a violation' }).click()
  await expect(finder(page)).toContainText('Commit old entries by counting')
  await start(page)
  await expect(outcome(page)).toContainText('Searching with')
  await expect(finder(page)).toContainText(
    'Looks for a breach of Leader Completeness or State Machine Safety.',
  )
  await expect(storyBar(page)).toBeVisible(SEARCH)
  await expect(finder(page)).toBeHidden()
  await expect(page.getByRole('heading', { name: 'Whitewater' })).toBeVisible()
  await expect(page).toHaveTitle(/^Commit old entries by counting: /)
  const kept = page.getByText('Your work ‘Fresh cluster’ is kept under Scenarios.')
  await expect(kept).toBeVisible()
  expect(new URL(page.url()).hash).toMatch(/^#w/)

  await expect(storyBar(page)).toContainText(/Found after [\d,]+ scenarios?/)
  await isPaused(page)
  await storyBar(page).getByRole('button', { name: 'Next' }).click()
  await expect(storyBar(page).getByRole('button', { name: 'Skip ahead' })).toBeVisible()
  const count = await toLastStop(page)
  expect(count).toBeGreaterThan(3)
  await expect(ending(page)).toBeVisible()
  await expect(storyBar(page).getByRole('button', { name: 'The end' })).toBeDisabled()
  const at = await timeOf(page)
  const last = (await storyBar(page).locator('.step-text').textContent()) ?? ''
  await storyBar(page).getByRole('button', { name: 'Back' }).click()
  await expect(ending(page)).toBeHidden()
  await expect.poll(() => timeOf(page)).toBeLessThan(at)
  await page.keyboard.press('PageDown')
  await expect(ending(page)).toBeVisible()
  const told = await ending(page).innerText()
  expect(told).toMatch(/At [\d.]+ ms, S\d breaks a rule: it commits an entry of an earlier term by counting/)

  const other = await newVisitor()
  await other.goto(await linkOf(page))
  await expect(ending(other)).toHaveText(told, INNER)
  expect(await timeOf(other)).toBe(at)
  await openTab(other, 'Safety')
  await other.getByRole('button', { name: 'Walk through it' }).click()
  await expect(storyBar(other)).toContainText('How it came about')
  expect(await toLastStop(other)).toBe(count - 1)
  await expect(ending(other)).toHaveText(told, INNER)
  await expect(storyBar(other).locator('.step-text')).toHaveText(last)

  await page.getByRole('button', { name: 'Scenarios', exact: true }).click()
  const earlier = page.getByRole('region', { name: 'Your earlier work' })
  await earlier.getByRole('button', { name: /^Fresh cluster/ }).click()
  await expect(page.getByRole('button', { name: /^Unsafe, 1 rule broken/ })).toBeVisible()
  await expect(server(page, 5)).toBeVisible()
  await expect(storyBar(page)).toBeHidden()
})

test('a search of a correct cluster reports its progress and can be stopped and resumed', async ({
  page,
}) => {
  await open(page, await linkTo(clusterOf(3, { sessions: true }), 0))
  await openTab(page, 'Safety')
  await page.getByRole('button', { name: 'Find a violation' }).click()
  await expect(finder(page)).toContainText('None: this cluster should keep all that it promises.')
  await expect(finder(page)).not.toContainText('Client sessions are off')
  await start(page)
  await expect(outcome(page)).toContainText('that will be no proof')
  const tried = finder(page).locator('dl > div').filter({ hasText: 'scenarios' })
  const count = async () =>
    Number(/[\d,]+/.exec((await tried.textContent())?.replace('scenarios', '') ?? '')?.[0].replace(/,/g, ''))
  await expect.poll(count, SEARCH).toBeGreaterThan(50)
  // Playback continues during the search.
  const before = await timeOf(page)
  await expect.poll(() => timeOf(page)).toBeGreaterThan(before)
  await finder(page).getByRole('button', { name: 'Stop' }).click()
  await expect(outcome(page)).toHaveText(
    /^No violation in [\d,]+ scenarios \([\d,]+ events, [\d.]+ s\)\. That is no proof: /,
  )
  const stopped = await count()
  await expectStable(page, 400, async () => expect(await count()).toBe(stopped))
  await finder(page).getByRole('button', { name: 'Search on' }).click()
  await expect(outcome(page)).toContainText('Searching with')
  await expect.poll(count).toBeGreaterThan(stopped)
  await page.keyboard.press('Escape')
  await expect(finder(page)).toBeHidden()
  await page.keyboard.press('f')
  await expect(finder(page).getByRole('button', { name: 'Start' })).toBeVisible()
  await expect(outcome(page)).toBeHidden()
})

test('without sessions, the dialog warns about duplicate commands and can search for them', async ({
  page,
}) => {
  await open(page)
  await page.keyboard.press('f')
  await expect(finder(page)).toContainText('Client sessions are off')
  await finder(page).getByRole('combobox', { name: 'Look for' }).selectOption('Exactly once')
  await expect(finder(page)).not.toContainText('Client sessions are off')
  await start(page)
  await expect(storyBar(page)).toBeVisible(SEARCH)
  await expect(page).toHaveTitle(/^A command applied twice/)
  await toLastStop(page)
  await expect(page.getByRole('status').filter({ hasText: 'twice' }).first()).toBeVisible()
})

test('a counterexample survives a reload, and an edit closes its tour', async ({ page }) => {
  await find(page)
  const title = await page.title()
  await toLastStop(page)
  const told = await ending(page).innerText()
  await page.reload()
  await expect(ending(page)).toHaveText(told, INNER)
  expect(await page.title()).toBe(title)
  await expect(storyBar(page).getByRole('button', { name: 'The end' })).toBeVisible()
  await openTab(page, 'Safety')
  await page.getByRole('button', { name: 'Walk through it' }).click()
  await expect(storyBar(page)).toContainText('How it came about')
  // Clear the selection restored from the link.
  await page.keyboard.press('Escape')
  await page.keyboard.press('1')
  await page.keyboard.press('x')
  await expect(server(page, 1, 'crashed')).toBeVisible()
  await expect(storyBar(page)).toBeHidden()
})

test('reloading during a search preserves the scenario', async ({ page }) => {
  await open(page, await linkTo(clusterOf(3, { sessions: true }), 100))
  await page.keyboard.press('1')
  await page.keyboard.press('x')
  await expect(server(page, 1, 'crashed')).toBeVisible()
  await page.keyboard.press('f')
  await start(page)
  await expect(outcome(page)).toContainText('Searching with')
  await page.reload()
  await expect(server(page, 1, 'crashed')).toBeVisible()
  await expect(finder(page)).toBeHidden()
})

test('in presentation mode, the tour uses large text and follows a clicker', async ({ page }) => {
  await find(page)
  await page.keyboard.press('p')
  await expect(page.getByRole('button', { name: 'Leave present mode' })).toBeVisible()
  await expect(storyBar(page)).toContainText('Found after')
  await page.keyboard.press('PageDown')
  await expect(page.getByRole('button', { name: 'Skip ahead' })).toBeVisible()
  await page.keyboard.press('PageDown')
  await expect(storyBar(page)).not.toContainText('Found after')
  await page.keyboard.press('PageUp')
  await expect(storyBar(page)).toContainText('Found after')
  const words = storyBar(page).locator('.step-text')
  const size = await words.evaluate((element) => Number.parseFloat(getComputedStyle(element).fontSize))
  expect(size).toBeGreaterThanOrEqual(19)
  const below = await storyBar(page).boundingBox()
  const stage = await cluster(page).boundingBox()
  expect((stage?.y ?? 0) + (stage?.height ?? 0)).toBeLessThanOrEqual((below?.y ?? 0) + 1)
  await page.getByRole('button', { name: 'Leave present mode' }).click()
  await expect(storyBar(page).getByRole('button', { name: 'Close the story' })).toBeVisible()
})

test.describe('when the search worker fails to load', () => {
  test.use({ expected: /searcher|ERR_FAILED/ })
  test('an error is shown and the page keeps working', async ({ page }) => {
    await page.route(/\/searcher-[^/]*\.js/, (route) => route.abort())
    await open(page)
    await page.keyboard.press('f')
    await start(page)
    await expect(outcome(page)).toContainText('no worker is left')
    await expect(finder(page)).toContainText('A background worker could not be started')
    await page.keyboard.press('Escape')
    await expect(server(page, 1)).toBeVisible()
  })
})
