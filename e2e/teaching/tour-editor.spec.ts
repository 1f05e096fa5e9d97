import type { Page } from '@playwright/test'
import { decodeScenarioLink } from '#core/scenario/link.ts'
import type { TourStep } from '#core/scenario/tour-step.ts'
import { sourcePattern } from '#tooling/testing/source-text.ts'
import {
  click,
  clusterStage,
  dialogByTitle,
  jumpTo,
  libraryScenarioWithoutTour,
  logGrid,
  openApp,
  openDebugger,
  openPaused,
  playbackControls,
  press,
  readShareLink,
  reloadApp,
  runCommand,
  serverButton,
  tourBar,
  waitForCluster,
} from '../support/app.ts'
import { playToNextStep } from '../support/lessons.ts'
import { expect, test } from '../support/test.ts'

const editor = (page: Page) => dialogByTitle(page, 'Your tour')
const stepText = (page: Page) => tourBar(page).locator('.step-text')
const rows = (page: Page) => editor(page).locator('.step-list-row span')
const clickControl = (page: Page, name: string) =>
  playbackControls(page).getByRole('button', { name }).click()

/** Adds a tour step and types `text` over its default text. */
async function addStep(page: Page, text: string): Promise<void> {
  await runCommand(page, 'Add a tour step here')
  await expect(editor(page).getByLabel('Step text')).toBeFocused()
  await page.keyboard.type(text)
  await expect(stepText(page)).toHaveText(text)
}

async function decodeSteps(link: string): Promise<readonly TourStep[]> {
  const decoded = await decodeScenarioLink(link.replace(/^.*#/, '#'))
  return decoded.ok ? decoded.scenario.stops : []
}

test('a tour can be written, reordered, saved, played and shared', async ({ page, newIsolatedPage }) => {
  await page.clock.install()
  await openPaused(page, libraryScenarioWithoutTour('leader-crash'), 245)
  await openDebugger(page)
  await addStep(page, 'S3 leads.')
  await jumpTo(page, 'Next intervention')
  await addStep(page, 'S3 just died.')
  await editor(page).getByLabel('Speaker notes').fill('Ask the audience first.')
  await editor(page).getByLabel('Question type').selectOption('Who can win an election now?')
  await jumpTo(page, 'Next election')
  await addStep(page, 'S1 leads now.')
  await expect(rows(page)).toHaveText(['S3 leads.', 'S3 just died.', 'S1 leads now.'])

  await editor(page).getByRole('button', { name: 'Move up' }).click()
  await expect(rows(page)).toHaveText(['S3 leads.', 'S1 leads now.', 'S3 just died.'])
  await reloadApp(page)
  await waitForCluster(page)
  await tourBar(page).getByRole('button', { name: 'Edit the tour' }).click()
  await expect(rows(page)).toHaveText(['S3 leads.', 'S1 leads now.', 'S3 just died.'])
  await clickControl(page, 'Undo')
  await expect(rows(page)).toHaveText(['S3 leads.', 'S3 just died.', 'S1 leads now.'])

  await rows(page).first().click()
  await expect(stepText(page)).toHaveText('S3 leads.')
  await press(page, 'Escape')
  await expect(editor(page)).toBeHidden()
  await playToNextStep(page)
  await expect(stepText(page)).toHaveText('S3 just died.')
  await click(tourBar(page).getByRole('button', { name: 'Show answer' }))
  await expect(tourBar(page)).toContainText(sourcePattern('winnerCount'))
  await playToNextStep(page)
  await expect(stepText(page)).toHaveText('S1 leads now.')

  const link = await readShareLink(page)
  const steps = await decodeSteps(link)
  expect(steps.map(({ text, notes }) => [text, notes])).toEqual([
    ['S3 leads.', ''],
    ['S3 just died.', ''],
    ['S1 leads now.', ''],
  ])
  expect(steps[1]?.question).toMatchObject({ kind: 'winners' })
  const other = await newIsolatedPage()
  await openApp(other, link.replace(/^.*#/, '#'))
  await expect(stepText(other)).toHaveText('S1 leads now.')
  await expect(tourBar(other).getByRole('listitem')).toHaveCount(3)
})

test('clicking an element toggles its highlight in a step, and typed text survives an immediate reload', async ({
  page,
}) => {
  await openPaused(page, libraryScenarioWithoutTour('leader-crash'), 245)
  await addStep(page, 'Look here.')
  const highlights = editor(page).getByRole('group', { name: 'Highlights' })
  for (const removeButton of await highlights.getByRole('button', { name: /^Remove the highlight/ }).all()) {
    await expect(removeButton).toBeVisible()
    await highlights
      .getByRole('button', { name: /^Remove the highlight/ })
      .first()
      .click()
  }
  await expect(highlights.locator('.chip')).toHaveCount(0)
  await highlights.getByRole('button', { name: 'Pick in the diagram' }).click()
  await expect(editor(page)).toBeHidden()
  await serverButton(page, 2).click()
  await serverButton(page, 4).click()
  await serverButton(page, 2).click()
  await logGrid(page)
    .getByRole('gridcell', { name: /^S1, entry 1/ })
    .click()
  const link = await clusterStage(page).locator('.link').first().boundingBox()
  if (link === null) throw new Error('there is no link on the stage')
  await page.mouse.click(link.x + link.width / 2, link.y + link.height / 2)
  await press(page, 'Escape')
  await expect(highlights.locator('.chip')).toHaveText(['S4', 'Entry 1 on S1', 'Link S1–S2'])
  await expect(highlights.getByRole('button', { name: 'Pick in the diagram' })).toBeFocused()
  await expect(clusterStage(page).locator('.link-highlight')).toHaveCount(1)

  await editor(page).getByLabel('Step text').press('End')
  await page.keyboard.type(' Now.')
  await reloadApp(page)
  await expect(stepText(page)).toHaveText('Look here. Now.')
})
