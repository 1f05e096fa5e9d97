import type { Page } from '@playwright/test'
import { listLessonSteps } from '#content/lessons/testing/lesson-text.ts'
import { sourcePattern, sourceText } from '#tooling/testing/source-text.ts'
import {
  actionBar,
  findTextSmallerThan,
  finishAnimations,
  openApp,
  press,
  reloadApp,
  serverButton,
  settled,
  stepPanel,
} from '../support/app.ts'
import { expectNoAxeViolations } from '../support/axe.ts'
import { runClockUntilVisible } from '../support/lessons.ts'
import { presentLesson, readSlide } from '../support/presentation.ts'
import { expect, test } from '../support/test.ts'

// Lessons in presentation mode, at projector size. A clicker sends PageDown and PageUp.

test.use({ viewport: { width: 1280, height: 720 } })

const heading = (page: Page) => page.getByRole('heading', { level: 1 })

/** Clicks the topmost vote request where it is drawn. The stage, and not the message, receives the click. */
async function clickVoteRequest(page: Page): Promise<void> {
  await finishAnimations(page)
  await settled(page)
  await page.locator('.ring-message').last().click({ force: true })
}

test('a typed number jumps to its step wherever the focus is, and a reload stays there', async ({ page }) => {
  await presentLesson(page, 'two-leaders', 3)
  await press(page, 'x')
  await serverButton(page, 3).click()
  await expect(stepPanel(page)).toContainText(sourceText('leftLesson'))
  // Any other key discards the digits before it.
  await press(page, '2', 'PageUp')
  await serverButton(page, 3).press('7')
  await expect(page.getByRole('status')).toContainText(['Go to step 7'])
  await press(page, 'Enter')
  await expect(heading(page)).toHaveText(/7 \/ \d+$/)
  await expect(stepPanel(page)).not.toContainText(sourceText('leftLesson'))
  const before = await readSlide(page)
  await reloadApp(page)
  expect(await readSlide(page)).toEqual(before)
})

test('two clicks drop a message or compare runs without it, and one key returns to the lesson', async ({
  page,
}) => {
  await page.clock.install()
  await presentLesson(page, 'who-decides-who-leads', 2)
  const before = await readSlide(page)
  await clickVoteRequest(page)
  await actionBar(page).getByRole('button', { name: 'Drop' }).click()
  await expect(stepPanel(page)).toContainText(sourceText('leftLesson'))
  // Playback resumes to show the consequences.
  await runClockUntilVisible(page, serverButton(page, 4, 'leader'))
  await press(page, 'PageDown')
  await expect(serverButton(page, 4, 'candidate')).toBeVisible()
  expect(await readSlide(page)).toEqual(before)

  await clickVoteRequest(page)
  await actionBar(page).getByRole('button', { name: 'What if it is lost?' }).click()
  const whatIf = page.getByRole('region', { name: 'What if', exact: true })
  await expect(whatIf).toContainText(sourcePattern('dropIntervention'))
  await runClockUntilVisible(page, whatIf.getByRole('button', { name: /^S4, leader, term/ }))
  await press(page, 'PageDown')
  expect(await readSlide(page)).toEqual(before)
})

test('clicking a server answers a question about servers', async ({ page }) => {
  await presentLesson(page, 'is-a-majority-enough', 4)
  await serverButton(page, 2).click()
  await expect(stepPanel(page).getByRole('button', { name: 'S2', exact: true })).toHaveAttribute(
    'aria-pressed',
    'true',
  )
  await expectNoAxeViolations(page, 'a question', '.presentation-caption')
  await press(page, 'PageDown')
  await expect(stepPanel(page).getByRole('listitem')).toHaveCount(4)
  await expectNoAxeViolations(page, 'its answer')
  // Once the answer is revealed, a click selects the server as usual.
  await serverButton(page, 2).click()
  await actionBar(page).getByRole('button', { name: 'Crash S2' }).click()
  await expect(stepPanel(page)).toContainText(sourceText('leftLesson'))
  await press(page, 'Space')
  await expectNoAxeViolations(page, 'a live experiment', '.presentation-caption')
})

test('all text in a lesson, including answers, is at least 20 px', async ({ page }) => {
  const seenLayouts = new Set<string>()
  await presentLesson(page, 'two-leaders')
  for (const lesson of ['is-a-majority-enough', 'raft-in-ten-minutes', 'not-all-at-once']) {
    await openApp(page, `#/learn/${lesson}`)
    for (const [i, { shows, question }] of listLessonSteps(lesson).entries()) {
      const layout = [lesson, shows, question?.kind].join()
      if (seenLayouts.has(layout)) continue
      seenLayouts.add(layout)
      await press(page, ...`${i + 1}`, 'Enter')
      await expect(heading(page)).toContainText(`${i + 1} / `)
      await expect.poll(() => findTextSmallerThan(page, 19.9), `${lesson}, step ${i + 1}`).toEqual([])
      if (question === null) continue
      await press(page, 'PageDown')
      await expect.poll(() => findTextSmallerThan(page, 19.9), `${lesson}, answer ${i + 1}`).toEqual([])
    }
  }
})
