import { COURSE_LESSONS } from '#content/lessons/course/course.ts'
import type { Lesson } from '#content/lessons/lesson.ts'
import { encodeLectureLink } from '#core/scenario/lecture.ts'
import { dialogByTitle, waitForCluster } from '../support/app.ts'
import { expectNoAxeViolations } from '../support/axe.ts'
import { chooseLessonOption } from '../support/lessons.ts'
import { expect, test } from '../support/test.ts'

const lesson = COURSE_LESSONS.find(({ id }) => id === 'two-leaders') as Lesson
const withoutMarkup = (text = '') => text.replaceAll('**', '')

test('lessons and scenarios can be printed as handouts', async ({ page }) => {
  await page.goto('/#/learn/two-leaders/2')
  await chooseLessonOption(page, 'Print as a handout')
  const paper = page.getByRole('article')
  const steps = lesson.scenes.flatMap(({ scenario }) => scenario.stops)
  const questions = steps.flatMap(({ question }) => (question?.kind === 'choice' ? [question] : []))
  await expect(paper.getByRole('heading').first()).toContainText(lesson.title)
  await expect(paper.locator('.handout-steps .stage')).toHaveCount(steps.length)
  const worksheet = paper.locator('.handout-worksheet')
  expect(questions.length).toBeGreaterThan(1)
  for (const { text, options, right } of questions) {
    const explanation = withoutMarkup(options[right ?? 0]?.reply)
    await expect(worksheet).toContainText(withoutMarkup(text))
    await expect(worksheet).not.toContainText(explanation)
    await expect(paper.locator('.handout-solutions')).toContainText(explanation)
  }
  // The step after a question is left out of the worksheet, or else starts a new page.
  for (const step of steps.filter((_, i) => steps[i - 1]?.question?.kind === 'choice'))
    await expect(
      worksheet.locator('ol > li:not(.handout-new-page)', { hasText: withoutMarkup(step.text) }),
    ).toHaveCount(0)
  const pages = (await page.pdf({ format: 'A4' })).toString('latin1').match(/\/Type \/Page\b/g) ?? []
  // The questions, the steps and the solutions each start a page. A page holds at least two steps, or one question.
  const askingSteps = steps.filter(({ question }) => question !== null)
  expect(pages.length).toBeGreaterThanOrEqual(3)
  expect(pages.length).toBeLessThanOrEqual(Math.ceil(steps.length / 2) + askingSteps.length + 2)
  await page.getByRole('button', { name: 'Back' }).click()
  await expect(page).toHaveURL(/two-leaders\/2$/)

  await page.goto('/#/scenario/figure-8')
  await waitForCluster(page)
  await page.getByRole('button', { name: 'Share', exact: true }).click()
  await dialogByTitle(page, 'Share').getByRole('button', { name: 'Handout' }).click()
  await expect(paper.getByRole('heading', { name: 'Figure 8' })).toBeVisible()
  await expect(paper.getByRole('img', { name: 'QR code' })).toBeVisible()
})

test('a lecture’s link and handout open with its title', async ({ page }) => {
  const parts = [{ kind: 'lesson', id: lesson.id, notes: '' }] as const
  const link = await encodeLectureLink({ name: 'Week 5: Consensus', about: 'Read §5 first.', parts })
  await page.goto(`/#/talk/${link}`)
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('Week 5: Consensus')
  await expect(page.getByRole('main')).toContainText('Read §5 first.')
  await expectNoAxeViolations(page, 'the title page')
  await page.keyboard.press('PageDown')
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(lesson.title)
  await chooseLessonOption(page, 'Print as a handout')
  await expect(page.getByRole('article').getByRole('heading').first()).toHaveText('Week 5: Consensus')
})
