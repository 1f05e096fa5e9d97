import type { Locator, Page } from '@playwright/test'
import { millis } from '#core/base/ids.ts'
import { DEFAULT_SCENARIO } from '#core/scenario/scenario.ts'
import { sourcePattern } from '#dev/testing/source-text.ts'
import { createDeposedLeaderRun } from '#narrator/testing/deposed-leader.ts'
import {
  click,
  expectPaused,
  leaderButton,
  libraryScenarioWithoutSteps,
  openPanelTab,
  openPaused,
  openTimeline,
  playbackControls,
  playheadSlider,
  press,
  readDisplayedState,
  readTimeMs,
  reloadApp,
  runCommand,
  scenarioWithServers,
  settled,
  speedUp,
} from '../support/app.ts'
import { expectNoAxeViolations } from '../support/axe.ts'
import { runClockUntilVisible } from '../support/lessons.ts'
import { expect, test } from '../support/test.ts'

const END_MS = 800
const SCENARIO = libraryScenarioWithoutSteps('minority-leader')
const HEAL_MS = (SCENARIO.script.find(({ act }) => act.kind === 'Heal')?.at ?? Infinity) / 1000

const repairMark = (page: Page): Locator =>
  page.getByRole('toolbar', { name: 'Episodes' }).getByRole('button', { name: /repair/ })

test('the arrows play a repair one rule at a time, in rows that keep their places', async ({ page }) => {
  await openPaused(page, createDeposedLeaderRun(), 1570)
  const row = page.getByRole('row', { name: 'S1' })
  const place = () => row.locator('.logs-cell').first().boundingBox()
  const stages = [
    ['ArrowRight', 'both have entry 1', 3],
    ['ArrowRight', 'deletes it and all after it', 1],
    ['ArrowRight', 'and catches up', 3],
    ['ArrowLeft', 'deletes it and all after it', 1],
  ] as const
  const before = await place()
  for (const [key, caption, length] of stages) {
    await press(page, key)
    await expect(page.locator('.live-caption-text')).toContainText(caption)
    await expectPaused(page)
    await expect(row.locator('.logs-cell')).toHaveCount(length)
    expect(await place()).toEqual(before)
  }
  await expectNoAxeViolations(page, 'a deletion')
})

test('playback steps in both directions, and the timeline’s playhead is dragged', async ({ page }) => {
  const step = (name: string) => click(playbackControls(page).getByRole('button', { name }))
  await openPaused(page)
  await openPanelTab(page, 'Events')
  await step('Next event')
  const here = await readDisplayedState(page)
  await step('Next event')
  expect(await readDisplayedState(page)).not.toEqual(here)
  await step('Previous event')
  expect(await readDisplayedState(page)).toEqual(here)

  const before = await readTimeMs(page)
  await openTimeline(page)
  // The playhead is placed in an animation frame after the canvas appears. Hovering waits until it stands still.
  await page.locator('.timeline-playhead').hover()
  const box = await page.locator('.timeline-playhead').boundingBox()
  if (box === null) throw new Error('the playhead is not visible')
  const [x, y] = [box.x + box.width / 2, box.y + box.height / 2]
  await page.mouse.move(x, y)
  await page.mouse.down()
  await page.mouse.move(x - 30, y)
  await page.mouse.move(x - 120, y, { steps: 5 })
  await page.mouse.up()
  await settled(page)
  expect(await readTimeMs(page)).toBeLessThan(before - 10)
})

test('a click on a mark replays its episode, but a drag that starts there scrubs', async ({ page }) => {
  await page.clock.install()
  await openPaused(page, SCENARIO, END_MS)
  await speedUp(page)
  await click(repairMark(page))
  await runClockUntilVisible(page, playbackControls(page).getByRole('button', { name: 'Play', exact: true }))
  await settled(page)
  expect(await readTimeMs(page)).toBeGreaterThan(HEAL_MS)
  expect(await readTimeMs(page)).not.toBe(END_MS)

  await repairMark(page).hover()
  await page.mouse.down()
  await page.mouse.move(0, (await playheadSlider(page).boundingBox())?.y ?? 0, { steps: 4 })
  await page.mouse.up()
  await expect.poll(() => readTimeMs(page)).toBe(0)
  await expectPaused(page)
})

test('the marks stand still under the pointer while the run grows', async ({ page }) => {
  await page.clock.install()
  await openPaused(page, SCENARIO, END_MS)
  await speedUp(page)
  await playheadSlider(page).hover()
  await settled(page)
  const readLeft = async () => (await repairMark(page).boundingBox())?.x
  const left = await readLeft()
  await press(page, 'Space')
  while ((await readTimeMs(page)) < END_MS + 400) await page.clock.fastForward(100)
  expect(await readLeft()).toBe(left)
  await page.mouse.move(0, 0)
  await expect.poll(readLeft).toBeLessThan(left ?? 0)
})

test('a click on the seek bar seeks, and the chosen speed survives a reload', async ({ page }) => {
  await openPaused(page, DEFAULT_SCENARIO, 50)
  const width = (await playheadSlider(page).boundingBox())?.width ?? 0
  await playheadSlider(page).click({ position: { x: 0.8 * width, y: 15 } })
  // The bar is linear in viewing time, and this point lies well past the election.
  await expect(leaderButton(page)).toHaveCount(1)
  await expect.poll(() => readTimeMs(page)).toBeGreaterThan(300)
  await click(playbackControls(page).getByRole('button', { name: 'Speed Auto' }))
  await expectNoAxeViolations(page, 'the Speed menu', '[role=menu]')
  await click(page.getByRole('menuitemradio', { name: '0.5×' }))
  await reloadApp(page)
  await expect(playbackControls(page).getByRole('button', { name: 'Speed 0.5×' })).toBeVisible()
})

test('the clock takes the focus from the palette or a menu, and goes to a typed time', async ({ page }) => {
  await openPaused(page)
  await runCommand(page, 'Go to a time')
  const clock = playbackControls(page).getByRole('textbox')
  await expect(clock).toBeFocused()
  await page.keyboard.type('soon\n')
  await expect(clock).toHaveValue('soon')
  await expect(clock).toHaveAccessibleDescription(sourcePattern('invalidTime'))
  await expectNoAxeViolations(page, 'the clock with an error', '.workbench-playback')
  await clock.clear()
  await page.keyboard.type('20000.5\n')
  await expect.poll(() => readTimeMs(page)).toBe(20_000.5)

  await playbackControls(page).getByRole('button', { name: 'Jump to' }).click()
  await page.getByRole('menuitem', { name: 'Go to a time' }).click()
  await expect(page.getByRole('menu')).toHaveCount(0)
  await expect(clock).toBeFocused()
})

test('a reloaded run shows what is to come, and its message loss stays in view in a new cluster', async ({
  page,
}) => {
  const script = [{ at: millis(900), skip: 0, act: { kind: 'Heal' } }] as const
  await openPaused(page, { ...scenarioWithServers(5, { loss: 400_000 }), script }, 100)
  await reloadApp(page)
  await expect(page.getByRole('img', { name: /^Coming up: .*heals/ })).toBeVisible()
  await click(page.getByRole('button', { name: 'Cluster options' }))
  await click(page.getByRole('menuitem', { name: '5 servers' }))
  await click(page.getByRole('menuitem', { name: '3 servers' }))
  await page.getByRole('button', { name: 'Unreliable network: loss 40%' }).click()
  await expect(
    page.getByRole('dialog', { name: 'Settings' }).getByText('Loss', { exact: true }),
  ).toBeInViewport()
})
