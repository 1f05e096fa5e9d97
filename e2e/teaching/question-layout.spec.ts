import type { Page } from '@playwright/test'
import { COURSE_LESSONS } from '#content/lessons/course/course.ts'
import { listLessonSteps } from '../support/lessons.ts'
import { expect, test } from '../support/test.ts'

/** About how many characters fit on a line of the step's panel. */
const LINE_LENGTH = 42
const TESTED_QUESTION_COUNT = 4

const countLines = (text: string) =>
  text.split('\n').reduce((sum, line) => sum + Math.max(0.5, Math.ceil(line.length / LINE_LENGTH)), 0)

/** The course's multiple-choice questions that take the most lines. An option's button adds about one. */
const LONGEST_QUESTIONS = COURSE_LESSONS.flatMap(({ id }) =>
  listLessonSteps(id).flatMap(({ text, question }, i) => {
    if (question?.kind !== 'choice') return []
    const options = question.options.map((option) => option.text)
    const optionLines =
      options.join('').length < LINE_LENGTH - 8 * options.length
        ? 2
        : countLines(options.join('\n')) + options.length
    const lines = countLines(text) + countLines(question.text) + optionLines
    return { fragment: `#/learn/${id}/${i + 1}`, lines }
  }),
)
  .sort((a, b) => b.lines - a.lines)
  .slice(0, TESTED_QUESTION_COUNT)

/** Returns how many pixels of the step must be scrolled to see its last option whole. */
const measureOverflow = (page: Page): Promise<number> =>
  page
    .locator('.step-content .question-option')
    .last()
    .evaluate((option) => {
      const content = option.closest('.step-content') ?? option
      const bottom = Math.min(content.getBoundingClientRect().bottom, innerHeight)
      return Math.max(0, Math.round(option.getBoundingClientRect().bottom + content.scrollTop - bottom))
    })

for (const locale of ['en-US', 'zh-CN'])
  test(`in ${locale}, the longest questions show every option on a laptop and a phone`, async ({
    newIsolatedPage,
  }) => {
    const page = await newIsolatedPage({ locale })
    for (const { fragment } of LONGEST_QUESTIONS) {
      await page.goto('about:blank')
      await page.goto(`/${fragment}`)
      for (const [width, height] of [
        [1366, 650],
        [390, 844],
      ] as const) {
        await page.setViewportSize({ width, height })
        await expect.poll(() => measureOverflow(page), { message: `${fragment} at ${width} px` }).toBe(0)
      }
    }
  })
