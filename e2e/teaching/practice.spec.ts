import type { Page } from '@playwright/test'
import { generatePracticeQuestion, type PracticeKind } from '#analysis/practice/practice.ts'
import type { AppendQuestion } from '#analysis/practice/question.ts'
import { explainPracticeSolution } from '#content/practice/question-text.ts'
import { sourcePattern, sourceText } from '#tooling/testing/source-text.ts'
import { clickLastTourStep, expectPaused, openApp, reloadApp, tourBar } from '../support/app.ts'
import { expectNoAxeViolations } from '../support/axe.ts'
import { expect, test } from '../support/test.ts'

const button = (page: Page, name: string) => page.getByRole('main').getByRole('button', { name, exact: true })
const verdict = (page: Page) => page.getByRole('heading', { level: 3 })

function findSeed(kind: PracticeKind, situation: string): number {
  let seed = 0
  while (generatePracticeQuestion(kind, seed).situation !== situation) seed++
  return seed
}

test('a wrong answer is explained, can be watched, and is still there afterward', async ({ page }) => {
  const seed = findSeed('vote', 'longerButOlder')
  const { outcome } = explainPracticeSolution(generatePracticeQuestion('vote', seed))
  await openApp(page, `#/learn/practice/vote/${seed}`)
  await button(page, 'Grant the vote').press('Enter')
  await button(page, 'Check answer').press('Enter')
  await expect(verdict(page)).toHaveText('Not quite')
  await expect(verdict(page)).toBeFocused()
  await expect(page.getByRole('main')).toContainText(sourceText('practiceVoteRule'))
  await expectNoAxeViolations(page, 'an answered practice question')

  await button(page, 'Watch it').click()
  await expect(tourBar(page)).toContainText(sourcePattern('voteRequestArriving'))
  await expectPaused(page)
  await expect(tourBar(page)).not.toContainText(outcome)
  await clickLastTourStep(page)
  await expect(tourBar(page)).toContainText(outcome)
  await page.getByText('Back to the question').click()
  await expect(verdict(page)).toHaveText('Not quite')
  await expect(page.getByText('0 of 1 correct')).toBeVisible()

  await button(page, 'Next question').press('Enter')
  await expect(page.getByRole('heading', { level: 2 })).toBeFocused()
  await expect(verdict(page)).toHaveCount(0)
  await expect(page).not.toHaveURL(new RegExp(`/vote/${seed}$`))
})

test('a log is edited on a phone, and reloads lose neither the draft nor the score', async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 740 })
  const seed = findSeed('append', 'conflict')
  const { cluster, follower, request } = generatePracticeQuestion('append', seed) as AppendQuestion
  await openApp(page, `#/learn/practice/append/${seed}`)
  await button(page, 'Success').click()
  for (const _ of cluster[follower - 1]?.log.slice(request.prevLogIndex) ?? [])
    await button(page, 'Delete last entry').click()
  await reloadApp(page)
  for (const term of request.entries) await button(page, `Append term ${term}`).click()
  await expectNoAxeViolations(page, 'an open practice question')
  await button(page, 'Check answer').click()
  await reloadApp(page)
  await expect(verdict(page)).toHaveText('Correct')
  await expect(page.getByText('1 of 1 correct')).toBeVisible()
  expect(await page.locator('.learn').evaluate((node) => node.scrollWidth - node.clientWidth)).toBe(0)
})
