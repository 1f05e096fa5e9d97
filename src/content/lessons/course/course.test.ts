// @module-tag long/content

import { describe, expect, test } from 'vitest'
import { VOTE_ANSWERS } from '#analysis/decisions/answers.ts'
import type { ServerId } from '#core/base/ids.ts'
import { byTestSize } from '#core/base/testing/test-size.ts'
import { CLOSE_UP_FIELDS } from '#core/scenario/close-up-fields.ts'
import type { HighlightTarget, ScenarioStep } from '#core/scenario/step.ts'
import { advanceWorldTo } from '#core/simulation/history/position.ts'
import { World } from '#core/simulation/world.ts'
import { RAFT_FAQ } from '../faq.ts'
import { findLessonProblems } from '../markdown/testing/lesson-problems.ts'
import { COURSE_LESSONS } from './course.ts'

const hasEntry = (world: World, id: number, index: number): boolean =>
  index <= (world.hosts[id - 1]?.server.log.length ?? -1)

/** A close-up can also show a message that has arrived. The close-ups' own tests check that it was sent. */
const isOpenedUp = ({ kind }: HighlightTarget, { shows }: ScenarioStep): boolean =>
  kind === 'message' && shows.includes('message')

function targetExists(target: HighlightTarget, world: World): boolean {
  switch (target.kind) {
    case 'server':
      return target.server <= world.hosts.length
    case 'entry': {
      const on = target.server === null ? world.ids() : [target.server]
      return on.some((id) => hasEntry(world, id, target.index))
    }
    case 'link':
      return Math.max(target.from, target.to) <= world.hosts.length
    case 'message':
      return world.network.inFlight
        .all()
        .some(({ id }) => JSON.stringify(id) === JSON.stringify(target.message))
    case 'field':
    case 'blank':
      return CLOSE_UP_FIELDS.some((name) => name === target.name)
    case 'stage':
      return /^[a-z]$/.test(target.name)
  }
}

test('lesson IDs are unique', () => {
  expect(new Set(COURSE_LESSONS.map(({ id }) => id)).size).toBe(COURSE_LESSONS.length)
})

test('every FAQ entry refers to an existing step', () => {
  const countSteps = (id: string) => COURSE_LESSONS.find((lesson) => lesson.id === id)?.steps.length ?? 0
  expect(RAFT_FAQ.filter(({ lesson, step }) => step > countSteps(lesson))).toEqual([])
  expect(RAFT_FAQ.length).toBeGreaterThanOrEqual(25)
})

const isPlayed = ({ question }: ScenarioStep) => question?.kind === 'goal' || question?.kind === 'decide'

test('every lesson has a goal to reach or a server to be', () => {
  expect(COURSE_LESSONS.filter((lesson) => !lesson.steps.some(isPlayed)).map(({ id }) => id)).toEqual([])
})

test('at least a third of all steps, recaps included, ask the learner to act or predict', () => {
  const steps = COURSE_LESSONS.flatMap(({ steps }) => steps)
  const activeSteps = steps.filter((step) => isPlayed(step) || step.isPrediction)
  expect(activeSteps.length / (steps.length + COURSE_LESSONS.length)).toBeGreaterThanOrEqual(1 / 3)
})

test('outside the introduction, no goal offers only the button that solves it', () => {
  const offersOneButton = ({ question }: ScenarioStep) =>
    question?.kind === 'goal' &&
    // `heal` is a button too. The other controls leave a choice of server, link or message.
    question.allow.every((control) => control === 'heal') &&
    question.allow.length + question.buttons.length === 1
  const steps = COURSE_LESSONS.filter(({ chapter }) => chapter !== null).flatMap(({ id, steps }) =>
    steps.filter(offersOneButton).map((step) => `${id}/${step.id}`),
  )
  expect(steps).toEqual([])
})

test.for(Object.entries(VOTE_ANSWERS))('at least a third of the vote decisions are “%s”', ([, answer]) => {
  const answers = COURSE_LESSONS.flatMap(({ steps }) => steps).flatMap(({ question }) =>
    question?.kind === 'decide' && question.decision === 'vote' ? [question.right] : [],
  )
  expect(answers.filter((right) => right === answer).length / answers.length).toBeGreaterThanOrEqual(1 / 3)
})

describe.each(COURSE_LESSONS.map((lesson) => [lesson.title, lesson] as const))('%s', (_, lesson) => {
  const { steps } = lesson

  // The introduction covers all of Raft. Its own test limits its words instead.
  const isShort = lesson.id !== 'raft-in-ten-minutes'
  if (isShort)
    test('has 5 to 14 steps and a question', () => {
      expect(steps.length).toBeGreaterThanOrEqual(5)
      expect(steps.length).toBeLessThanOrEqual(14)
      expect(steps.some(({ question }) => question !== null)).toBe(true)
      const answers = steps.filter(({ question }) => question !== null)
      expect(steps.length - 1 + answers.length, 'clicks needed to reach the last step').toBeLessThanOrEqual(
        18,
      )
    })

  test('its claims hold, and its goals can be played', { tags: 'slow' }, () => {
    expect(findLessonProblems(lesson, byTestSize({ full: 50, long: 400 }))).toEqual([])
  })

  test.each(steps.map((step) => [step.text, step] as const))('%s', (_, step) => {
    const { scene, assertions } = step

    const world = new World(scene ?? expect.unreachable())
    advanceWorldTo(world, step.at, step.skip ?? undefined)
    const before = steps.slice(0, steps.indexOf(step)).findLast((other) => other.scene === scene)
    expect(step.at, 'does not come before the previous step').toBeGreaterThanOrEqual(before?.at ?? 0)
    expect(world.halted?.at ?? step.at, 'is reached').toBeGreaterThanOrEqual(step.at)
    expect(
      step.targets.filter((target) => !isOpenedUp(target, step) && !targetExists(target, world)),
      'highlight targets exist',
    ).toEqual([])
    const { question } = step
    if (question?.kind === 'servers') {
      const exists = (id: ServerId) => id <= world.hosts.length
      expect(question.right.every(exists)).toBe(true)
    }
    if (question?.kind === 'what if')
      expect(assertions.afterWhatIf, 'a what-if question needs claims').toBeDefined()
    if (question?.kind === 'winners')
      expect(assertions.winners, 'a winners question needs a claim').toBeDefined()
  })
})
