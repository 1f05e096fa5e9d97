import { readFile } from 'node:fs/promises'
import type { Page } from '@playwright/test'
import { generatePracticeQuestion } from '#analysis/practice/practice.ts'
import { COURSE_LESSONS } from '#content/lessons/course/course.ts'
import type { Lesson } from '#content/lessons/lesson.ts'
import { PRACTICE_KIND_LABELS } from '#content/practice/kind-labels.ts'
import { inOrder, sourcePattern, sourceText } from '#dev/testing/source-text.ts'
import {
  type Assignment,
  decodeAssignmentLink,
  encodeAssignmentLink,
} from '#features/homework/data/assignment.ts'
import { getAssignmentVariant } from '#features/homework/data/variant.ts'
import { listGradedQuestions } from '#services/lessons/grading.ts'
import { openApp, press, reloadApp, serverButton } from '../support/app.ts'
import { expectNoAxeViolations } from '../support/axe.ts'
import { runClockUntilVisible } from '../support/lessons.ts'
import { expect, test } from '../support/test.ts'

const LESSON = COURSE_LESSONS.find(
  (lesson) => listGradedQuestions(lesson)[0]?.question.kind === 'choice',
) as Lesson
const QUESTIONS = listGradedQuestions(LESSON)
/** The lesson's questions, two practice questions and one challenge. */
const TOTAL = QUESTIONS.length + 3
const ADA = 'Ada Lovelace'
const MALLORY = '=1+1 <b>Mallory</b>'

const ID_BY_NAME: Record<string, string> = { [ADA]: 'ada@example.edu', [MALLORY]: '007' }

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name })
const progress = (page: Page) => page.getByRole('region', { name: 'Your progress' })
const rows = (page: Page, name: string) => page.getByRole('region', { name }).locator('tbody tr')

async function signIn(page: Page, name: string): Promise<void> {
  await page.getByLabel('Your full name').fill(name)
  await page.getByLabel('Your student ID').fill(ID_BY_NAME[name] ?? '')
  await press(page, 'Enter')
  await expect(progress(page)).toContainText(name)
}

/** Answers the lesson's first multiple-choice question, and checks that a reload does not reopen it. */
async function answerLesson(page: Page, link: string, isCorrect: boolean): Promise<void> {
  const { question, stepIndex, correct } = QUESTIONS.find(({ question }) => question.kind === 'choice') ?? {}
  if (question?.kind !== 'choice') throw new Error('The lesson has no multiple-choice question.')
  const { text = '' } = question.options.find((_, i) => (i === correct?.[0]) === isCorrect) ?? {}
  await page.goto(`${link}/${LESSON.id}/${(stepIndex ?? 0) + 1}`)
  await expect(page.locator('.question-option').first()).toBeEnabled()
  await press(page, 'ArrowRight')
  await expect(button(page, 'Check answer')).toBeDisabled()
  await expect(page.getByRole('button', { name: `Step ${(stepIndex ?? 0) + 2}`, exact: true })).toBeDisabled()
  await page.getByRole('button', { name: text, exact: true }).click()
  await button(page, 'Check answer').click()
  await reloadApp(page)
  await expect(page.locator('.question-option[aria-pressed=true]')).toBeDisabled()
  await button(page, 'Back to the assignment').first().click()
}

/** Answers the student's own vote questions, correctly or not as given. */
async function answerPractice(page: Page, link: string, student: string, verdicts: readonly boolean[]) {
  const assignment = (await decodeAssignmentLink(link.split('/').at(-1) ?? '')) as Assignment
  await button(page, PRACTICE_KIND_LABELS.vote)
    .filter({ hasText: /^Exercise/ })
    .click()
  for (const [i, { kind, seed }] of getAssignmentVariant(assignment, student).practice.entries()) {
    const isGranted = generatePracticeQuestion(kind, seed).solution[0] === 1
    if (i > 0) await button(page, 'Next exercise').click()
    await expect(page.getByText(`${i + 1} / 2`)).toBeVisible()
    await button(page, isGranted === verdicts[i] ? 'Grant the vote' : 'Refuse the vote').click()
    await button(page, 'Check answer').click()
    // The simulator would give away the answer.
    await expect(button(page, 'Open in simulator')).toHaveCount(0)
  }
  await button(page, 'Back to the assignment').last().click()
}

async function solveChallenge(page: Page): Promise<void> {
  await button(page, /Elect S4/).click()
  await expect(button(page, 'Hint')).toBeVisible()
  await reloadApp(page)
  await expect(button(page, 'Hint')).toBeVisible()
  await expect(button(page, 'Show me')).toBeHidden()
  await serverButton(page, 4).click()
  await button(page, 'Time out').click()
  await runClockUntilVisible(page, page.getByText(sourcePattern('goalReached')))
  await button(page, 'Back to the assignment').last().click()
}

async function download(page: Page, label: string): Promise<string> {
  const [file] = await Promise.all([page.waitForEvent('download'), button(page, label).click()])
  return readFile(await file.path(), 'utf8')
}

test('two students complete an assignment, and grading ignores a tampered score', async ({ page }) => {
  await page.clock.install()
  await openApp(page, '#/homework')
  await page.getByLabel('Title').fill('Week 3')
  await page.getByRole('checkbox', { name: LESSON.title }).check()
  await page.getByRole('combobox', { name: PRACTICE_KIND_LABELS.vote }).selectOption('2')
  await page.getByRole('checkbox', { name: 'Elect S4' }).check()
  await reloadApp(page)
  await expect(page.getByLabel('Assignment link')).toHaveValue(/#\/assignment\/h/)
  const link = await page.getByLabel('Assignment link').inputValue()
  await expectNoAxeViolations(page, 'assignment editor')

  await page.goto(link)
  await expect(page.getByText(sourceText('homeworkNotice'))).toBeVisible()
  await signIn(page, ADA)
  await answerLesson(page, link, true)
  await answerPractice(page, link, ADA, [true, true])
  await solveChallenge(page)
  await expect(progress(page)).toContainText(`Score: 4 of ${TOTAL}`)
  await expectNoAxeViolations(page, 'assignment overview')

  await button(page, 'Switch student').click()
  await signIn(page, MALLORY)
  await expect(progress(page)).toContainText('Completed: 0 of')
  await answerLesson(page, link, false)
  await answerPractice(page, link, MALLORY, [true, false])
  const mallory = await download(page, 'Save result file')
  await button(page, 'Switch student').click()
  await signIn(page, ADA)
  const ada = await download(page, 'Save result file')

  await openApp(page, '#/grade')
  await page.getByLabel('Assignment link').fill(link)
  await button(page, 'Continue').click()
  const files = {
    'ada.json': ada,
    'cut.json': ada.slice(0, 60),
    'mallory.json': JSON.stringify({ ...JSON.parse(mallory), score: TOTAL }),
  }
  await page.locator('input[type=file]').setInputFiles(
    Object.entries(files).map(([name, text]) => ({
      name,
      mimeType: 'application/json',
      buffer: Buffer.from(text),
    })),
  )
  const cellsOf = (name: string) => rows(page, 'Scores').filter({ hasText: name }).locator('th, td')
  const lessonScore = (score: number) => `${score} / ${QUESTIONS.length}`
  const flag = sourceText('scoreMismatch', { statedScore: TOTAL })
  await expect(rows(page, 'Scores')).toHaveCount(2)
  await page.evaluate((text) => {
    const dataTransfer = new DataTransfer()
    dataTransfer.items.add(new File([text], 'copy.json'))
    dispatchEvent(new DragEvent('drop', { dataTransfer }))
  }, ada)
  await expect(cellsOf(ADA)).toHaveText([
    inOrder(ADA, 'ada@example.edu'),
    `4 / ${TOTAL}`,
    '4',
    '',
    lessonScore(1),
    '2 / 2',
    '1 / 1',
  ])
  await expect(cellsOf(MALLORY)).toHaveText([
    inOrder(MALLORY, '007'),
    `1 / ${TOTAL}`,
    '3',
    flag,
    lessonScore(0),
    '1 / 2',
    '0 / 1',
  ])
  await expect(rows(page, 'Files not counted')).toHaveText([
    inOrder('cut.json', sourceText('resultFileDamaged')),
    inOrder('copy.json', sourceText('resultFileDuplicate', { fileName: 'ada.json' })),
  ])
  await expect(rows(page, 'Most-missed questions').last()).toContainText('1 of 4')
  await expectNoAxeViolations(page, 'grading page')
  const csv = await download(page, 'Export CSV')
  expect(csv).toContain(`\n'${MALLORY},007,1,${TOTAL},3,0,1,0,`)
  expect(csv).toContain(`\n${ADA},ada@example.edu,4,${TOTAL},4,1,2,1,,ada.json`)
  expect(await download(page, 'Export Excel')).toContain('xl/workbook.xml')

  await test.step('switching the language asks before it discards the files', async () => {
    await button(page, /^Language/).click()
    await page.getByRole('menuitemradio', { name: '简体中文' }).click()
    await expect(button(page, 'Switch anyway')).toBeVisible()
    await expect(rows(page, 'Scores')).toHaveCount(2)
    await button(page, 'Switch anyway').click()
    await expect(page.locator('html')).toHaveAttribute('lang', 'zh-CN')
  })
})

const OWN_LESSON = `---
title: Elections
---

## Agenda
> focus: text

- Who can win

## Left out
> focus: text
> answer: 2

How many of three servers are a majority?

## Open election
> ask: winners

Who can win?

## Measured
> experiment: back-off
`

test('a student earns the points that the teacher chose in a lesson of every kind of step', async ({
  page,
}) => {
  await openApp(page, '#/teach')
  await page.evaluate((text) => {
    const draft = { title: 'Week 1', lessons: [], practice: [], challenges: [], ownLessons: [text] }
    localStorage.setItem('whitewater.homework.draft', JSON.stringify(draft))
  }, OWN_LESSON)
  await openApp(page, '#/homework')
  const panel = page.getByRole('region', { name: 'Share the assignment' })
  // A draft of this age does not count a question whose answer is simulated, so the lesson starts expanded.
  await expect(panel.getByText('1 question is left out')).toBeVisible()
  await panel.getByRole('checkbox', { name: /How many/ }).uncheck()
  await panel.getByRole('checkbox', { name: /Who can win/ }).check()
  await panel.getByRole('checkbox', { name: /Finish the lesson/ }).check()
  await expectNoAxeViolations(page, 'what counts')
  await button(page, 'Copy link').click()
  await expect(page.getByText('The assignment is saved').first()).toBeVisible()
  await button(page, 'Preview').click()

  await signIn(page, ADA)
  await button(page, /Elections/).click()
  const next = (name: string) => page.locator('.step-nav').getByRole('button', { name }).click()
  await next('Next')
  await expect(page.getByText('Ungraded')).toBeVisible()
  await page.getByLabel('Your answer').fill('2')
  await press(page, 'Enter')
  await expect(page.getByLabel('Your answer')).toBeDisabled()
  await next('Next')
  await expect(page.getByText('Worth 1 point')).toBeVisible()
  for (const name of ['S1', 'S2', 'S3', 'S4', 'S5'])
    await page.locator('.question-option', { hasText: name }).click()
  await next('Check answer')
  await expect(page.getByText(sourceText('answerCorrect'), { exact: true })).toBeVisible()
  await next('Next')
  await next('Finish lesson')
  await expect(page.getByText('Your score: 2 of 2')).toBeVisible()
  await next('Back to the assignment')
  const file = await download(page, 'Save result file')

  await openApp(page, '#/grade')
  await page.getByRole('link', { name: /Week 1/ }).click()
  await page
    .locator('input[type=file]')
    .setInputFiles({ name: 'ada.json', mimeType: 'application/json', buffer: Buffer.from(file) })
  await expect(rows(page, 'Scores').locator('th, td')).toHaveText([inOrder(ADA), '2 / 2', '2', '', '2 / 2'])
})

test('a lesson continues at the furthest step, and the file has the work that does not count', async ({
  page,
}) => {
  const steps = [
    '## A\n> focus: text\n> answer: 2\n\nHow many?',
    '## B\n> focus: text\n\nMiddle',
    '## C\n> focus: text\n\nBye',
  ]
  const link = await encodeAssignmentLink({
    title: 'Quiz',
    lessons: [],
    practice: [],
    challenges: [],
    ownLessons: [`---\ntitle: Quiz\n---\n${steps.join('\n\n')}\n`],
    counted: [{ lesson: 'own-1', ids: [] }],
  })
  await openApp(page, `#/assignment/${link}`)
  await signIn(page, ADA)
  await button(page, /^Lesson/).click()
  await expect(page.locator('.question-label')).toHaveText('Ungraded')
  await page.getByRole('main').locator('input').fill('2')
  await button(page, 'Check answer').click()
  await button(page, /^Next/).click()
  await expect(page).toHaveURL(/\/2$/)
  await button(page, 'Back to the assignment').first().click()
  await button(page, /^Lesson/).click()
  await expect(page).toHaveURL(/\/2$/)
  await button(page, /^Next/).click()
  await expect(page).toHaveURL(/\/3$/)
  await button(page, 'Back to the assignment').first().click()
  const { answers, score } = JSON.parse(await download(page, 'Save result file'))
  expect([Object.values(answers), score]).toEqual([[[2], [1]], 0])
})
