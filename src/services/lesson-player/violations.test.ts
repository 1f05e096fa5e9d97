import { expect, test } from 'vitest'
import { BLANK_LESSON, BLANK_STEP } from '#content/lessons/lesson.ts'
import { micros, millis } from '#core/base/ids.ts'
import { DEFAULT_SCENARIO } from '#core/scenario/scenario.ts'
import { Run } from '#engine/client/run/run.ts'
import { fakeRunState } from '#engine/client/run/testing/fake-state.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import { buildInitialFrame } from '#engine/worker/testing/in-process-worker.ts'
import { listFramesWithVisibleViolations, shouldShowViolation } from './violations.ts'

const run = new Run()

/** Displays a frame, and returns the event counts of the violations shown for it. */
function showFrame(eventCount: number, what: 'nothing' | 'end', playing = false, epoch = 1): number[] {
  const end = what === 'end' ? { event: eventCount - 1, at: micros(0), fact: null } : null
  const frame: Frame = { ...buildInitialFrame(DEFAULT_SCENARIO), epoch, eventCount, end }
  fakeRunState(run, { frame, playing })
  return listFramesWithVisibleViolations(run, frame).map((shown) => shown.eventCount)
}

test('a violation stays visible while rewinding, until playback resumes', () => {
  expect(showFrame(5, 'nothing')).toEqual([])
  expect(showFrame(9, 'end')).toEqual([9])
  expect(showFrame(4, 'nothing')).toEqual([9])
  expect(showFrame(3, 'end')).toEqual([3, 9])
  expect(showFrame(9, 'end')).toEqual([9])
  expect(showFrame(12, 'nothing')).toEqual([])
  expect(showFrame(8, 'nothing')).toEqual([9])
  expect(showFrame(8, 'nothing', true)).toEqual([])
  expect(showFrame(7, 'nothing')).toEqual([])
})

test('an edit clears the remembered violation', () => {
  expect(showFrame(9, 'end', false, 2)).toEqual([9])
  expect(showFrame(4, 'nothing', false, 3)).toEqual([])
})

test('a violation of an unguaranteed property is hidden until the last step that shows a run', () => {
  const violation = { kind: 'ExactlyOnce', isGuaranteed: false } as Frame['violation']
  const frame: Frame = { ...buildInitialFrame(DEFAULT_SCENARIO), time: millis(6), eventCount: 7, violation }
  const stepsTo = (ms: number) => ({
    lesson: {
      ...BLANK_LESSON,
      steps: [{ ...BLANK_STEP, scene: DEFAULT_SCENARIO, at: millis(ms) }, BLANK_STEP],
    },
  })
  expect(shouldShowViolation(frame, { lesson: BLANK_LESSON })).toBe(true)
  expect(shouldShowViolation(frame, stepsTo(6))).toBe(true)
  expect(shouldShowViolation(frame, stepsTo(9))).toBe(false)
  const promised: Frame = { ...frame, safety: { ...frame.safety, pauseEvents: [6] } }
  expect(shouldShowViolation(promised, stepsTo(9))).toBe(true)
  expect(shouldShowViolation({ ...frame, violation: null }, { lesson: BLANK_LESSON })).toBe(false)
})
