import { expect, test } from 'vitest'
import { millis } from '#core/base/ids.ts'
import { DEFAULT_SCENARIO } from '#core/scenario/scenario.ts'
import type { Step } from '#core/scenario/step.ts'
import { estimatePresentationMinutes } from './duration.ts'

const STEP: Step = {
  at: millis(0),
  skip: null,
  text: '',
  targets: [],
  shows: [],
  question: null,
  notes: '',
}

/** Returns the minutes that a change to a tour's second step adds. */
function addedMinutes(change: Partial<Step>): number {
  const estimate = (step: Step) => estimatePresentationMinutes([{ ...DEFAULT_SCENARIO, steps: [STEP, step] }])
  return estimate({ ...STEP, ...change }) - estimate(STEP)
}

test('words take time in any script, and punctuation does not', () => {
  expect(addedMinutes({ text: 'word · '.repeat(130) })).toBeCloseTo(1)
  expect(addedMinutes({ text: '日志，'.repeat(104) })).toBeCloseTo(1)
})

test('a question takes time beyond its words', () =>
  expect(addedMinutes({ question: { kind: 'winners', text: '', reply: '' } })).toBeGreaterThan(0.3))

test('playback takes time up to a limit, and going back takes none', () => {
  expect(addedMinutes({ at: millis(100) })).toBeGreaterThan(0.1)
  expect(addedMinutes({ at: millis(60_000) })).toBeLessThanOrEqual(0.5)
  expect(addedMinutes({ at: millis(-100) })).toBe(0)
})
