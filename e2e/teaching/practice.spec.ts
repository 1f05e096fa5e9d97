import type { Page } from '@playwright/test'
import { getFirstErasedIndex } from '#analysis/decisions/answers.ts'
import { generatePracticeQuestion, type PracticeKind } from '#analysis/practice/practice.ts'
import { explainDecision } from '#content/decisions/explanation.ts'
import { sourceText } from '#dev/testing/source-text.ts'
import { openApp, reloadApp } from '../support/app.ts'
import { expectNoAxeViolations } from '../support/axe.ts'
import { expect, test } from '../support/test.ts'

const button = (page: Page, name: string) => page.getByRole('main').getByRole('button', { name })
const step = (page: Page) => page.getByRole('region', { name: 'Current step' })

function findSeed(kind: PracticeKind, situation: string): number {
  let seed = 0
  while (generatePracticeQuestion(kind, seed).situation !== situation) seed++
  return seed
}

test('a wrong answer is explained, and is still there after a visit to the simulator', async ({ page }) => {
  const seed = findSeed('vote', 'longerButOlder')
  const { decision } = generatePracticeQuestion('vote', seed)
  await openApp(page, `#/learn/practice/vote/${seed}`)
  await button(page, 'Grant the vote').press('Enter')
  await button(page, 'Check answer').press('Enter')
  await expect(step(page)).toContainText('Incorrect.')
  await expect(step(page)).toContainText(decision ? explainDecision(decision) : 'a decision')
  await expect(page.getByRole('region', { name: 'Your decision' })).toContainText('last term')
  await expectNoAxeViolations(page, 'an answered practice question')

  await page.getByRole('button', { name: 'Open in simulator' }).click()
  await page.getByText('Back to the exercise').click()
  await expect(step(page)).toContainText('Incorrect.')
  await expect(page.getByText('0 of 1 correct')).toBeVisible()

  await button(page, 'Next exercise').press('Enter')
  await expect(page).not.toHaveURL(new RegExp(`/vote/${seed}$`))
  await expect(button(page, 'Show answer')).toBeVisible()
})

test('entries are erased on a phone, and a reload loses neither the answer nor the score', async ({
  page,
}) => {
  await page.setViewportSize({ width: 360, height: 740 })
  const seed = findSeed('append', 'conflict')
  const [answer = 0] = generatePracticeQuestion('append', seed).solution
  await openApp(page, `#/learn/practice/append/${seed}`)
  await button(page, `index ${getFirstErasedIndex(answer)},`).click()
  await expectNoAxeViolations(page, 'an open practice question')
  await button(page, 'Check answer').click()
  await reloadApp(page)
  await expect(step(page)).toContainText(sourceText('answerCorrect'))
  await expect(page.getByText('1 of 1 correct')).toBeVisible()
  expect(await page.locator('.decision').evaluate((node) => node.scrollWidth - node.clientWidth)).toBe(0)
})
