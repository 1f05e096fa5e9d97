import { getLesson } from '#content/lessons/testing/lesson-text.ts'
import { dialogByTitle, openApp } from '../support/app.ts'
import { chooseLessonOption } from '../support/lessons.ts'
import { expect, test } from '../support/test.ts'

const lesson = getLesson('two-leaders')
const withoutMarkup = (text = '') => text.replaceAll('**', '')

test('lessons and scenarios can be printed as handouts', async ({ page }) => {
  await openApp(page, '#/learn/two-leaders/2')
  await chooseLessonOption(page, 'Print as a handout')
  const paper = page.getByRole('article')
  const { steps } = lesson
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

  await openApp(page, '#/scenario/figure-8')
  await page.getByRole('button', { name: 'Share', exact: true }).click()
  await dialogByTitle(page, 'Share').getByRole('button', { name: 'Handout' }).click()
  await expect(paper.getByRole('heading', { name: 'Figure 8' })).toBeVisible()
  await expect(paper.getByRole('img', { name: 'QR code' })).toBeVisible()
})
