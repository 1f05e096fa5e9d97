// Opens the built-in steps on a phone, and checks that what each is about is in view. See docs/testing.md.

import type { Page } from '@playwright/test'
import { findNextDecision } from '#analysis/decisions/next-decision.ts'
import { COURSE_CHALLENGES } from '#content/challenges/challenges.ts'
import { READY_LECTURES } from '#content/lectures/ready-lectures.ts'
import { COURSE_LESSONS } from '#content/lessons/course/course.ts'
import type { Lesson, LessonStep } from '#content/lessons/lesson.ts'
import { replayToStep } from '#ui/pictures/close-up/replay.ts'
import { formatEntryLabel } from '#ui/pictures/logs/scene/shapes.ts'
import { click, openApp, settled } from '../support/app.ts'
import { type Evidence, findOutOfView } from '../support/in-view.ts'
import { openLesson } from '../support/lessons.ts'
import { expect, test } from '../support/test.ts'
import { ALSO_LONG, sampleCases } from '../support/test-size.ts'

test.use({
  viewport: { width: 390, height: 664 },
  hasTouch: true,
  isMobile: true,
  contextOptions: { reducedMotion: 'reduce' },
})

const LESSONS = [...COURSE_LESSONS, ...COURSE_CHALLENGES, ...READY_LECTURES]
/** Between them, these have goals, boards with long logs and with five rows, majorities, and a very low ring. */
const SAMPLE =
  /^(raft-in-ten-minutes|whose-log-is-right|when-is-a-command-safe|leader-completeness|is-my-request-lost)$/
const SWEPT_LESSONS = sampleCases(LESSONS, ({ id }) => SAMPLE.test(id))
const MANY_STEPS = 15
/** The folder for a screenshot of each step, if one is wanted. */
const SHOTS = process.env['WHITEWATER_SHOTS']

/** Lists the indexes that a server has to look at to make a step's decision. */
function listDecisiveIndexes(step: LessonStep): number[] {
  if (step.scene === null || step.question?.kind !== 'decide') return []
  const decision = findNextDecision(step.scene, step, step.question)
  if (decision === null) return []
  const { kind, message, server, rightAnswer } = decision
  if (kind === 'commit') return [server.commitIndex + 1, rightAnswer]
  if (message.kind === 'AppendEntries') return [message.prevLogIndex, message.prevLogIndex + 1]
  if (message.kind === 'RequestVote') return [message.lastLogIndex, server.log.length]
  return message.kind === 'InstallSnapshot' ? [message.lastIncludedIndex] : []
}

/** Works out from a step's data and its English text what it highlights, names or asks about. */
function findEvidence(step: LessonStep): Omit<Evidence, 'isAsking'> {
  const { scene, targets, question } = step
  const servers = (scene && replayToStep(scene, step)?.servers) ?? []
  const text = `${step.text} ${question?.text ?? ''}`
  const indexes = [
    ...Array.from(text.matchAll(/\b(?:entry|entries|index|indexes)\W+(\d+)(?: (?:and|to) (\d+))?/gi)).flatMap(
      ([, ...numbers]) => numbers.map(Number),
    ),
    ...(question?.kind === 'winners' ? servers.map(({ lastIndex }) => lastIndex) : []),
  ]
  const exists = ({ server, index }: Evidence['entries'][number]) =>
    index > 0 && servers.some(({ id, lastIndex }) => (server ?? id) === id && index <= lastIndex)
  const inEveryLog = (index: number) => ({ server: null, index })
  const stored = servers.flatMap(({ entries }) => entries.map(({ command }) => formatEntryLabel(command)))
  return {
    entries: [
      ...[...targets.filter((target) => target.kind === 'entry'), ...indexes.map(inEveryLog)].filter(exists),
      ...listDecisiveIndexes(step).map(inEveryLog),
    ],
    commands: (text.match(/\w+←\w+/g) ?? []).filter((command) => stored.includes(command)),
    servers: targets.flatMap((target) => (target.kind === 'server' ? target.server : [])),
  }
}

/** Presses the forward button, and again to skip whatever the answer plays. */
async function revealAnswer(page: Page): Promise<void> {
  do {
    await page.locator('.step-forward').dispatchEvent('click')
    await settled(page)
  } while ((await page.locator('[data-animating], .goal-bar[data-phase=showing]').count()) > 0)
}

/** Lists what is out of view at a step, before and after its answer. */
async function checkStep(page: Page, lesson: Lesson, step: LessonStep): Promise<string[]> {
  const number = lesson.steps.indexOf(step) + 1
  const evidence = findEvidence(step)
  const check = async (name: string, expected: Evidence) => {
    if (SHOTS) await page.screenshot({ path: `${SHOTS}/phone/${name.replace(/[/ ]/g, '_')}.png` })
    return (await page.evaluate(findOutOfView, expected)).map((problem) => `${name}: ${problem}`)
  }
  await openLesson(page, lesson.id, number)
  if (lesson.steps.length > 1) await expect(page.locator('.lesson-count')).toContainText(`${number} /`)
  const problems = await check(`${lesson.id}/${number}`, { ...evidence, isAsking: step.question !== null })
  // The answer to a what-if question is a page of its own.
  if (step.question === null || step.question.kind === 'what if') return problems
  await revealAnswer(page)
  // A goal's solution changes the logs.
  const remaining = step.question.kind === 'goal' ? { ...evidence, commands: [], entries: [] } : evidence
  return [...problems, ...(await check(`${lesson.id}/${number} answered`, { ...remaining, isAsking: false }))]
}

/** The lectures share most of their steps, and each is checked in the first that has it. */
const isFirstUse = (lesson: Lesson, step: LessonStep): boolean =>
  LESSONS.find(({ steps }) => steps.includes(step)) === lesson

for (const lesson of SWEPT_LESSONS)
  test(
    `on a phone, each step of ${lesson.id} shows its evidence and its controls`,
    ALSO_LONG,
    async ({ page }) => {
      test.slow(lesson.steps.length > MANY_STEPS)
      const problems: string[] = []
      for (const step of lesson.steps)
        if (isFirstUse(lesson, step)) problems.push(...(await checkStep(page, lesson, step)))
      expect(problems).toEqual([])
    },
  )

test('on a phone, a wrong decision keeps its verdict in view, and its card has no color', async ({
  page,
}) => {
  await openApp(page, '#/learn/who-decides-who-leads/your-vote')
  await click(page.locator('.decision .question-option').last())
  await click(page.getByRole('button', { name: 'Check answer' }))
  await expect(page.getByRole('button', { name: 'Try again' })).toBeAttached()
  await expect(page.locator('[data-verdict=wrong] strong')).toBeInViewport({ ratio: 0.9 })
  await expect(page.locator('.decision-verdict')).not.toHaveAttribute('data-passed')
})

test('on a phone, the ring keeps its size between goals whose texts differ in length', async ({ page }) => {
  const boxes = []
  for (const number of [3, 4]) {
    await openLesson(page, 'raft-in-ten-minutes', number)
    await expect(page.locator('.lesson-count')).toContainText(`${number} /`)
    await expect(page.locator('.goal-bar[data-phase=ready]')).toBeVisible()
    await settled(page)
    boxes.push(await page.locator('.lesson-ring').boundingBox())
  }
  expect(boxes[1]?.height).toBeCloseTo(boxes[0]?.height ?? 0, 0)
})
