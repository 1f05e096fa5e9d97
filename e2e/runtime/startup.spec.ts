import type { Page } from '@playwright/test'
import {
  clusterStage,
  libraryScenarioWithoutTour,
  openApp,
  scenarioLinkAt,
  serverButton,
} from '../support/app.ts'
import { expect, test } from '../support/test.ts'

/** Delays the main chunk until the returned function is called. */
async function delayMainChunk(page: Page): Promise<() => void> {
  let release = () => {}
  const released = new Promise<void>((resolve) => {
    release = resolve
  })
  await page.route('**/assets/main-*.js', async (route) => {
    await released
    await route.continue()
  })
  return () => release()
}

test('navigating before the main chunk loads shows only the new route', async ({ page }) => {
  const release = await delayMainChunk(page)
  await page.goto('/', { waitUntil: 'commit' })
  await page.evaluate(() => {
    location.hash = '#/learn'
  })
  release()
  await expect(page.getByRole('link', { name: /Raft in three minutes/ })).toBeVisible()
  await expect(serverButton(page, 5)).toBeHidden()
  await page.goBack()
  await expect(serverButton(page, 5)).toBeVisible()
})

test('the default cluster does not flash before a linked scenario', async ({ page }) => {
  const release = await delayMainChunk(page)
  await page.goto(`/${await scenarioLinkAt(libraryScenarioWithoutTour('figure-7'), 0)}`, {
    waitUntil: 'commit',
  })
  await expect(page.locator('#root')).toBeEmpty()
  await page.evaluate(recordCounts)
  release()
  await expect(serverButton(page, 7)).toBeVisible()
  expect(await page.evaluate('counts')).toEqual([7])
})

test('the default cluster does not flash before a saved scenario', async ({ page }) => {
  await openApp(page)
  await serverButton(page, 2).click()
  await page.keyboard.press('x')
  await expect(serverButton(page, 2, 'crashed')).toBeVisible()
  await expect.poll(() => page.evaluate(() => localStorage.length)).toBe(1)
  const release = await delayMainChunk(page)
  await page.reload({ waitUntil: 'commit' })
  await expect(page.locator('#root')).toBeEmpty()
  release()
  await expect(serverButton(page, 2, 'crashed')).toBeVisible()
  await expect(clusterStage(page)).toBeVisible()
})

/** Runs in the page: records each change in the number of rendered servers in `window.counts`. */
function recordCounts(): void {
  const counts: number[] = []
  new MutationObserver(() => {
    const count = document.querySelectorAll('.stage-svg .server').length
    if (count > 0 && count !== counts.at(-1)) counts.push(count)
  }).observe(document, { childList: true, subtree: true })
  Object.assign(window, { counts })
}
