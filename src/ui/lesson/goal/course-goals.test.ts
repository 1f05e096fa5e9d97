// A goal of the course whose task names a move offers it as a button.

import { dequal } from 'dequal'
import { expect, test } from 'vitest'
import { findAttemptStart, findGoalOutcome, findNextPause } from '#analysis/goals/attempt.ts'
import { COURSE_LESSONS } from '#content/lessons/course/course.ts'
import { listScriptUpTo } from '#core/scenario/goal-moves.ts'
import type { Intervention } from '#core/simulation/model/script.ts'
import { hasOnlyButtons, listGoalButtonMoves } from './goal-actions.ts'

const GOALS = COURSE_LESSONS.flatMap(({ id, steps }) =>
  steps.flatMap((step) => {
    const { scene, question } = step
    return scene && question?.kind === 'goal' ? [{ name: `${id}/${step.id}`, scene, step, question }] : []
  }),
)

/** How a task asks for each kind of move. A server that follows is captured. */
const MOVE_WORDS: readonly (readonly [Intervention['kind'], RegExp])[] = [
  ['Crash', /\bcrash\b(?: (S\d))?/i],
  ['Restart', /\brestart\b(?: (S\d))?/i],
  ['Isolate', /\bisolate\b(?: (S\d))?/i],
  ['TimeOut', /\btime (?:it )?out\b(?: (S\d))?/i],
  ['Command', /\bsend\b/i],
  ['Heal', /\bheal\b/i],
  ['Partition', /\bsplit\b/i],
]

test('each move that a task names has a button', () => {
  const namedMoves = GOALS.flatMap(({ name, question }) =>
    MOVE_WORDS.flatMap(([kind, words]) => {
      const match = words.exec(question.text)
      if (match === null) return []
      const isNamed = (move: Intervention) =>
        move.kind === kind && (match[1] === undefined || ('server' in move && `S${move.server}` === match[1]))
      return [{ name, kind, hasButton: listGoalButtonMoves(question).some(isNamed) }]
    }),
  )
  expect(namedMoves.length).toBeGreaterThan(20)
  expect(namedMoves.filter(({ hasButton }) => !hasButton)).toEqual([])
})

test('the introduction needs no selecting, until its last goal lets the learner try anything', () => {
  const needSelecting = GOALS.filter(
    ({ name, question }) => name.startsWith('raft-in-ten-minutes/') && !hasOnlyButtons(question),
  )
  expect(needSelecting.map(({ name }) => name)).toEqual(['raft-in-ten-minutes/do-your-worst'])
})

test.for(GOALS.filter(({ question }) => hasOnlyButtons(question) && !question.isImpossible))(
  'the buttons of $name reach its goal without Play',
  ({ scene, step, question }) => {
    const start = findAttemptStart(scene, step)
    const run = { ...scene, script: listScriptUpTo(scene.script, step) }
    let now = step.at
    for (const { act } of question.solution) {
      expect(listGoalButtonMoves(question).some((move) => dequal(move, act))).toBe(true)
      run.script = [...run.script, { at: now, skip: Number.MAX_SAFE_INTEGER, act }]
      now = findNextPause(run, now, question, 'move')
    }
    expect(findGoalOutcome(run, question.goal, start).kind).toBe('reached')
  },
)
