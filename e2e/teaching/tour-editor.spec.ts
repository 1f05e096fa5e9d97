import type { Page } from '@playwright/test'
import { decodeScenarioLink } from '#core/scenario/link.ts'
import type { TourStep } from '#core/scenario/tour-step.ts'
import { sourcePattern, sourceText } from '#tooling/testing/source-text.ts'
import {
  clusterStage,
  dialogByTitle,
  expectPaused,
  jumpTo,
  libraryScenarioWithoutTour,
  logGrid,
  openApp,
  playbackControls,
  readShareLink,
  readTimeMs,
  runCommand,
  scenarioLinkAt,
  serverButton,
  tourBar,
  waitForCluster,
} from '../support/app.ts'
import { waitForTourStep } from '../support/lessons.ts'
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

/** Chooses an item from the Jump menu, and waits for the worker to find the event. */
async function jumpAhead(page: Page, item: string): Promise<void> {
  const before = await readTimeMs(page)
  await jumpTo(page, item)
  await expect.poll(() => readTimeMs(page)).toBeGreaterThan(before)
}

async function decodeSteps(link: string): Promise<readonly TourStep[]> {
  const decoded = await decodeScenarioLink(link.replace(/^.*#/, '#'))
  return decoded.ok ? decoded.scenario.stops : []
}

test('a tour can be written, reordered, saved, played and shared', async ({ page, newIsolatedPage }) => {
  test.slow()
  await openApp(page, await scenarioLinkAt(libraryScenarioWithoutTour('leader-crash'), 245))
  await addStep(page, 'S3 leads.')
  await jumpAhead(page, 'Next intervention')
  await addStep(page, 'S3 just died.')
  await editor(page).getByLabel('Speaker notes').fill('Ask the audience first.')
  await editor(page).getByLabel('Question type').selectOption('Who can win an election now?')
  await jumpAhead(page, 'Next election')
  await addStep(page, 'S1 leads now.')
  await expect(rows(page)).toHaveText(['S3 leads.', 'S3 just died.', 'S1 leads now.'])

  await editor(page).getByRole('button', { name: 'Move up' }).click()
  await expect(rows(page)).toHaveText(['S3 leads.', 'S1 leads now.', 'S3 just died.'])
  await page.reload()
  await waitForCluster(page)
  await tourBar(page).getByRole('button', { name: 'Edit the tour' }).click()
  await expect(rows(page)).toHaveText(['S3 leads.', 'S1 leads now.', 'S3 just died.'])
  await clickControl(page, 'Undo')
  await expect(rows(page)).toHaveText(['S3 leads.', 'S3 just died.', 'S1 leads now.'])

  await rows(page).first().click()
  await expect(stepText(page)).toHaveText('S3 leads.')
  await page.keyboard.press('Escape')
  await expect(editor(page)).toBeHidden()
  const next = (name: string) => tourBar(page).getByRole('button', { name, exact: true }).click()
  await next('Next')
  await waitForTourStep(page)
  await expect(stepText(page)).toHaveText('S3 just died.')
  await next('Show answer')
  await expect(tourBar(page)).toContainText(sourcePattern('winnerCount'))
  await next('Next')
  await waitForTourStep(page)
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

test('clicking an element toggles its highlight in a step', async ({ page }) => {
  await openApp(page, await scenarioLinkAt(libraryScenarioWithoutTour('leader-crash'), 245))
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
  await page.keyboard.press('Escape')
  await expect(highlights.locator('.chip')).toHaveText(['S4', 'Entry 1 on S1', 'Link S1–S2'])
  await expect(highlights.getByRole('button', { name: 'Pick in the diagram' })).toBeFocused()
  await expect(clusterStage(page).locator('.link-highlight')).toHaveCount(1)
})

test('typed text survives a reload, and a step can ask a what-if question', async ({ page }) => {
  await openApp(page, await scenarioLinkAt(libraryScenarioWithoutTour('leader-crash'), 245))
  await addStep(page, 'One.')
  await page.keyboard.type(' Two.')
  await expect(stepText(page)).toHaveText('One. Two.')
  await page.keyboard.type(' Three.')
  await page.reload()
  await expectPaused(page)
  await expect(stepText(page)).toHaveText('One. Two. Three.')

  await tourBar(page).getByRole('button', { name: 'Edit the tour' }).click()
  await editor(page).getByLabel('Question type').selectOption('What if…?')
  await expect(editor(page).getByLabel('Question text')).toHaveValue(
    sourceText('whatIfCrash', { server: 'S3' }),
  )
  await editor(page).getByLabel('What happens in the second cluster').selectOption({ label: 'is isolated' })
  await expect(editor(page).getByLabel('Question text')).toHaveValue(
    sourceText('whatIfIsolated', { server: 'S1' }),
  )
  await page.keyboard.press('Escape')
  await tourBar(page).getByRole('button', { name: 'Compare runs' }).click()
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(
    sourceText('whatIfIsolated', { server: 'S1' }),
  )
  await expect(page.getByRole('region', { name: 'What if', exact: true })).toContainText(
    sourcePattern('whatIfChange', { event: sourceText('isolateIntervention', { server: 'S1' }) }),
  )
})
