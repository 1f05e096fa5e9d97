import type { Page } from '@playwright/test'
import { click, crashServers, openPaused, press, reloadApp, runCommand, stepPanel } from '../support/app.ts'
import { openSpeakerWindow, presentLesson, readSlide, slideCounter } from '../support/presentation.ts'
import { expect, test } from '../support/test.ts'

const crashed = (page: Page) => page.locator('.server[aria-label*="crashed"]')
const demonstrationLink = (page: Page) => page.getByRole('button', { name: /^See it fail/ }).last()

test('the way back, Back, Forward and a reload agree, and What if keeps its edits', async ({ page }) => {
  await openPaused(page)
  await crashServers(page, 1)
  await runCommand(page, 'what if')
  await press(page, '2', 'x', 'Escape', 'y')
  await expect(crashed(page)).toHaveCount(3)
  await click(page.getByRole('button', { name: /^(Open the lesson|Lesson)/ }).last())
  await reloadApp(page)
  await click(stepPanel(page).getByRole('button', { name: 'Back to your run' }).first())
  await expect(crashed(page)).toHaveCount(3)
  await page.goBack()
  await expect(crashed(page)).toHaveCount(1)
  await page.goForward()
  await expect(crashed(page)).toHaveCount(3)
  await reloadApp(page)
  await expect(crashed(page)).toHaveCount(3)
  await page.goForward()
  await expect(stepPanel(page)).toContainText('Back to your run')
})

test('a demonstration is a detour from the slide, and the speaker window follows', async ({
  page,
  context,
}) => {
  await presentLesson(page, 'raft-in-15-minutes', 5)
  const speaker = await openSpeakerWindow(page)
  const slide = await readSlide(page)
  await press(page, 'y')
  await click(demonstrationLink(page))
  for (const window of [page, speaker])
    await expect(window.locator('.slide').first()).toContainText('The bug:')
  expect(context.pages()).toHaveLength(2)
  await press(page, 'Escape')
  expect(await readSlide(page)).toEqual(slide)
  await expect(speaker.locator('.slide').first()).not.toContainText('The bug:')

  await press(page, 'PageDown')
  await expect(slideCounter(page)).toContainText('6 / ')
})

test('Escape in the speaker window returns to the slide, and never ends the presentation', async ({
  page,
}) => {
  await presentLesson(page, 'raft-in-15-minutes', 5)
  const speaker = await openSpeakerWindow(page)
  const slide = await readSlide(page)
  await press(page, 'y')
  await click(demonstrationLink(page))
  await expect(speaker.locator('.slide').first()).toContainText('The bug:')
  await press(speaker, 'Escape')
  await expect(speaker.locator('.slide').first()).not.toContainText('The bug:')
  expect(await readSlide(page)).toEqual(slide)
  await press(speaker, 'Escape', 'PageDown')
  await expect(slideCounter(page)).toContainText('6 / ')
})
