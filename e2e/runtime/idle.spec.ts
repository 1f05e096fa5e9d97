import type { Page } from '@playwright/test'
import {
  chooseClusterOption,
  clickPause,
  clickPlay,
  openApp,
  openTimeline,
  playheadSlider,
  readTimeMs,
  scenarioLinkAt,
  scenarioWithServers,
} from '../support/app.ts'
import { expect, test } from '../support/test.ts'

/** Runs in a page or worker: counts the animation frames requested in a quarter of a second. */
async function countRequests(): Promise<number> {
  const original = requestAnimationFrame
  let count = 0
  globalThis.requestAnimationFrame = (callback) => {
    count++
    return original(callback)
  }
  await new Promise((resolve) => setTimeout(resolve, 250))
  globalThis.requestAnimationFrame = original
  return count
}

async function frameRequests(page: Page): Promise<number> {
  const inWorkers = page.workers().map((worker) => worker.evaluate(countRequests))
  return Math.max(...(await Promise.all([page.evaluate(countRequests), ...inWorkers])))
}

const expectIdle = (page: Page) => expect.poll(() => frameRequests(page)).toBe(0)
const expectAnimating = (page: Page) => expect.poll(() => frameRequests(page)).toBeGreaterThan(1)

test('no animation frames are requested while paused or hidden', async ({ page }) => {
  const setHidden = (hidden: boolean) =>
    page.evaluate((value) => {
      Object.defineProperty(document, 'hidden', { value, configurable: true })
      document.dispatchEvent(new Event('visibilitychange'))
    }, hidden)
  await openApp(page)
  await expectAnimating(page)
  await setHidden(true)
  await expectIdle(page)
  await setHidden(false)
  await expectAnimating(page)
  await clickPause(page)
  await expectIdle(page)
  await chooseClusterOption(page, 'What if…')
  await expect(page.getByRole('region', { name: 'What if', exact: true })).toBeVisible()
  await expectIdle(page)
})

test('no animation frames are requested on the other pages', async ({ page }) => {
  for (const path of [
    '#/learn',
    '#/learn/two-leaders',
    '#/board',
    '#/trace',
    'embed.html#/scenario/figure-8',
  ])
    await test.step(path, async () => {
      await openApp(page, path)
      await expect(page.getByRole('button').or(page.getByRole('link')).first()).toBeVisible()
      await expectIdle(page)
    })
})

test('a paused timeline redraws after each change, then goes idle again', async ({ page }) => {
  await openApp(page, await scenarioLinkAt(scenarioWithServers(5), 3000))
  await openTimeline(page)
  const canvas = page.locator('.timeline canvas')
  const pixels = () => canvas.evaluate((element: HTMLCanvasElement) => element.toDataURL())
  const changes = {
    theme: () => page.emulateMedia({ colorScheme: 'dark' }),
    zoom: () => page.getByRole('button', { name: 'Zoom in' }).dispatchEvent('click'),
    resize: () => page.setViewportSize({ width: 1200, height: 800 }),
    seek: () => playheadSlider(page).press('Home'),
  }
  for (const [name, change] of Object.entries(changes)) {
    await expectIdle(page)
    const before = await pixels()
    await change()
    await expect.poll(async () => (await pixels()) !== before, name).toBe(true)
  }
  await expectIdle(page)
  expect(await readTimeMs(page)).toBe(0)
  await canvas.hover({ force: true })
  await expect(page.locator('.timeline-tip')).toBeVisible()
  await expectIdle(page)
  await clickPlay(page)
  await expectAnimating(page)
})
