import type { Page } from '@playwright/test'
import { decodeScenarioLink } from '../src/core/scenario/link.ts'
import type { TourStep } from '../src/core/scenario/tour-step.ts'
import {
  cluster,
  dialog,
  drawn,
  isPaused,
  libraryScenario,
  linkOf,
  linkTo,
  logs,
  open,
  playback,
  server,
  storyBar,
} from './screen.ts'
import { expect, test } from './visit.ts'

const sheet = (page: Page) => dialog(page, 'Your story')
const words = (page: Page) => storyBar(page).locator('.step-text')
const rows = (page: Page) => sheet(page).locator('.step-list-row span')
const go = (page: Page, name: string) => playback(page).getByRole('button', { name }).click()

/** Adds a tour step and types `text` over its default text. */
async function add(page: Page, text: string): Promise<void> {
  await playback(page).getByRole('button', { name: 'Add a stop here' }).click()
  await expect(sheet(page).getByLabel('What the audience reads')).toBeFocused()
  await page.keyboard.type(text)
  await expect(words(page)).toHaveText(text)
}

async function stopsIn(link: string): Promise<readonly TourStep[]> {
  const decoded = await decodeScenarioLink(link.replace(/^.*#/, '#'))
  return decoded.ok ? decoded.scenario.stops : []
}

test('a tour can be written, reordered, saved, played and shared', async ({ page, newVisitor }) => {
  test.slow()
  await open(page, await linkTo(libraryScenario('leader-crash'), 245))
  await add(page, 'S3 leads.')
  await go(page, 'Next intervention')
  await add(page, 'S3 has crashed.')
  await sheet(page).getByLabel('Notes for you').fill('Ask the hall first.')
  await sheet(page).getByLabel('Kind of question').selectOption('Who can win an election now?')
  await go(page, 'Next election')
  await add(page, 'S1 leads now.')
  await expect(rows(page)).toHaveText(['S3 leads.', 'S3 has crashed.', 'S1 leads now.'])

  await sheet(page).getByRole('button', { name: 'Tell it earlier' }).click()
  await expect(rows(page)).toHaveText(['S3 leads.', 'S1 leads now.', 'S3 has crashed.'])
  await page.reload()
  await drawn(page)
  await storyBar(page).getByRole('button', { name: 'Write the story' }).click()
  await expect(rows(page)).toHaveText(['S3 leads.', 'S1 leads now.', 'S3 has crashed.'])
  await go(page, 'Undo')
  await expect(rows(page)).toHaveText(['S3 leads.', 'S3 has crashed.', 'S1 leads now.'])

  await rows(page).first().click()
  await expect(words(page)).toHaveText('S3 leads.')
  await page.keyboard.press('Escape')
  await expect(sheet(page)).toBeHidden()
  const next = (name: string) => storyBar(page).getByRole('button', { name, exact: true }).click()
  await next('Next')
  await expect(words(page)).toHaveText('S3 has crashed.')
  await next('Show me')
  await expect(storyBar(page)).toContainText('can win')
  await next('Next')
  await expect(words(page)).toHaveText('S1 leads now.')

  const link = await linkOf(page)
  const stops = await stopsIn(link)
  expect(stops.map(({ text, notes }) => [text, notes])).toEqual([
    ['S3 leads.', ''],
    ['S3 has crashed.', ''],
    ['S1 leads now.', ''],
  ])
  expect(stops[1]?.question).toMatchObject({ kind: 'winners' })
  const other = await newVisitor()
  await open(other, link.replace(/^.*#/, '#'))
  await expect(words(other)).toHaveText('S1 leads now.')
  await expect(storyBar(other).getByRole('listitem')).toHaveCount(3)
})

test('clicking an element toggles its highlight in a step', async ({ page }) => {
  await open(page, await linkTo(libraryScenario('leader-crash'), 245))
  await add(page, 'Look here.')
  const points = sheet(page).getByRole('group', { name: 'What it points at' })
  for (const letGo of await points.getByRole('button', { name: /^Let go/ }).all()) {
    await expect(letGo).toBeVisible()
    await points
      .getByRole('button', { name: /^Let go/ })
      .first()
      .click()
  }
  await expect(points.locator('.chip')).toHaveCount(0)
  await points.getByRole('button', { name: 'Click in the picture' }).click()
  await expect(sheet(page)).toBeHidden()
  await server(page, 2).click()
  await server(page, 4).click()
  await server(page, 2).click()
  await logs(page)
    .getByRole('gridcell', { name: /^S1, entry 1/ })
    .click()
  const link = await cluster(page).locator('.link').first().boundingBox()
  if (link === null) throw new Error('there is no link on the stage')
  await page.mouse.click(link.x + link.width / 2, link.y + link.height / 2)
  await page.keyboard.press('Escape')
  await expect(points.locator('.chip')).toHaveText(['S4', 'Entry 1 of S1', 'Link S1–S2'])
  await expect(points.getByRole('button', { name: 'Click in the picture' })).toBeFocused()
  await expect(cluster(page).locator('.link-highlight')).toHaveCount(1)
})

test('typed text survives a reload, and a step can ask a what-if question', async ({ page }) => {
  await open(page, await linkTo(libraryScenario('leader-crash'), 245))
  await add(page, 'One.')
  await page.keyboard.type(' Two.')
  await expect(words(page)).toHaveText('One. Two.')
  await page.keyboard.type(' Three.')
  await page.reload()
  await isPaused(page)
  await expect(words(page)).toHaveText('One. Two. Three.')

  await storyBar(page).getByRole('button', { name: 'Write the story' }).click()
  await sheet(page).getByLabel('Kind of question').selectOption('What if …?')
  await expect(sheet(page).getByLabel('The question')).toHaveValue('What if S3 crashes?')
  await sheet(page).getByLabel('What happens in the second cluster').selectOption({ label: 'is isolated' })
  await expect(sheet(page).getByLabel('The question')).toHaveValue('What if S1 is isolated?')
  await page.keyboard.press('Escape')
  await storyBar(page).getByRole('button', { name: 'Try it' }).click()
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('What if S1 is isolated?')
  await expect(page.getByRole('region', { name: 'What if', exact: true })).toContainText('S1 is isolated at')
})
