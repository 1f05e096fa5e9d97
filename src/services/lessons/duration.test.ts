import { expect, test } from 'vitest'
import type { LessonStep } from '#content/lessons/lesson.ts'
import { BLANK_STEP } from '#content/lessons/lesson.ts'
import type { Micros } from '#core/base/ids.ts'
import { millis } from '#core/base/ids.ts'
import { DEFAULT_SCENARIO } from '#core/scenario/scenario.ts'
import { estimatePresentationMinutes } from './duration.ts'

const STEP: LessonStep = { ...BLANK_STEP, scene: DEFAULT_SCENARIO }

/** Returns the minutes that a change to a step adds. The estimate is in whole minutes, so this averages 100 of them. */
function addedMinutes(change: Partial<LessonStep>): number {
  const estimate = (step: LessonStep) =>
    estimatePresentationMinutes({ steps: Array(100).fill([STEP, step]).flat() })
  return (estimate({ ...STEP, ...change }) - estimate(STEP)) / 100
}

test('words take time in any script, and punctuation does not', () => {
  expect(addedMinutes({ text: 'word · '.repeat(130) })).toBeCloseTo(1)
  expect(addedMinutes({ text: '日志，'.repeat(104) })).toBeCloseTo(1)
})

test('a question takes time beyond its words', () =>
  expect(addedMinutes({ question: { kind: 'winners', text: '', reply: '' } })).toBeGreaterThan(0.75))

test('another run plays from its start', () => {
  const at = millis(100)
  const estimate = (scene: LessonStep['scene']) =>
    estimatePresentationMinutes({
      steps: Array(30)
        .fill([
          { ...STEP, at },
          { ...STEP, at, scene },
        ])
        .flat(),
    })
  expect([estimate(STEP.scene), estimate({ ...DEFAULT_SCENARIO, seed: 2 })]).toEqual([10, 20])
})

test('playback takes time up to a limit, and going back takes none', () => {
  expect(addedMinutes({ at: millis(100) })).toBeGreaterThan(0.1)
  expect(addedMinutes({ at: millis(60_000) })).toBeLessThanOrEqual(0.5)
  const estimate = (at: Micros) =>
    estimatePresentationMinutes({ steps: [{ ...STEP, at }, ...Array(5).fill(STEP)] })
  expect([estimate(millis(0)), estimate(millis(60_000))]).toEqual([1, 1])
})
