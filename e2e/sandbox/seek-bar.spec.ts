import type { Locator, Page } from '@playwright/test'
import {
  clickPlay,
  expectPaused,
  libraryScenarioWithoutTour,
  openApp,
  playbackControls,
  playheadSlider,
  readTimeMs,
  scenarioLinkAt,
} from '../support/app.ts'
import { expectNoAxeViolations } from '../support/axe.ts'
import { expect, test } from '../support/test.ts'

const END_MS = 800
const SCENARIO = libraryScenarioWithoutTour('minority-leader')
const HEAL_MS = (SCENARIO.script.find(({ act }) => act.kind === 'Heal')?.at ?? Infinity) / 1000

const repairMark = (page: Page): Locator =>
  page.getByRole('toolbar', { name: 'Episodes' }).getByRole('button', { name: /repair/ })

test.beforeEach(async ({ page }) => {
  await openApp(page, await scenarioLinkAt(SCENARIO, END_MS))
  await expect(repairMark(page)).toBeVisible()
})

test('a click on a mark replays its episode and pauses after it', async ({ page }) => {
  await repairMark(page).click()
  await expect.poll(() => readTimeMs(page)).not.toBe(END_MS)
  await expect(playbackControls(page).getByRole('button', { name: 'Play', exact: true })).toBeVisible({
    timeout: 20_000,
  })
  await expect.poll(() => readTimeMs(page)).toBeGreaterThan(HEAL_MS)
  await expectNoAxeViolations(page, 'the seek bar with its marks')
})

test('a drag that starts on a mark scrubs instead', async ({ page }) => {
  await repairMark(page).hover()
  await page.mouse.down()
  await page.mouse.move(0, (await playheadSlider(page).boundingBox())?.y ?? 0, { steps: 4 })
  await page.mouse.up()
  await expect.poll(() => readTimeMs(page)).toBe(0)
  await expectPaused(page)
})

test('the marks stand still under the pointer while the run grows', async ({ page }) => {
  await clickPlay(page)
  await playheadSlider(page).hover()
  const readLeft = async () => (await repairMark(page).boundingBox())?.x
  // Only a press proves that the page has seen the pointer arrive.
  await playheadSlider(page).click({ position: { x: 1, y: 8 } })
  await expect.poll(() => readTimeMs(page)).toBeLessThan(END_MS)
  const left = await readLeft()
  await page.keyboard.press('End')
  await page.keyboard.press('Space')
  await expect.poll(() => readTimeMs(page), { timeout: 20_000 }).toBeGreaterThan(END_MS + 400)
  expect(await readLeft()).toBe(left)
  await page.mouse.move(0, 0)
  await expect.poll(readLeft).toBeLessThan(left ?? 0)
})
