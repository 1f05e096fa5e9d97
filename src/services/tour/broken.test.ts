import { expect, test } from 'vitest'
import { millis } from '../../core/base/ids.ts'
import { DEFAULT_SCENARIO } from '../../core/scenario/scenario.ts'
import type { TourStep } from '../../core/scenario/tour-step.ts'
import { Run } from '../../engine/client/run/run.ts'
import type { Frame } from '../../engine/protocol/protocol.ts'
import { buildInitialFrame } from '../../engine/worker/testing/first-frame.ts'
import { listViolationFrames, shouldShowViolation } from './broken.ts'

const run = new Run()

/** Puts a moment on the screen, and tells of which moments it says what was broken. */
function broken(events: number, what: 'nothing' | 'end', playing = false, epoch = 1): number[] {
  const end = what === 'end' ? ({ violation: null } as Frame['end']) : null
  const frame: Frame = { ...buildInitialFrame(DEFAULT_SCENARIO), epoch, events, end }
  run.state.setState({ frame, playing })
  return listViolationFrames(run, frame).map((one) => one.events)
}

test('what was broken is kept in mind while somebody looks how it came about, until time runs again', () => {
  expect(broken(5, 'nothing')).toEqual([])
  expect(broken(9, 'end')).toEqual([9])
  expect(broken(4, 'nothing')).toEqual([9])
  expect(broken(3, 'end')).toEqual([3, 9])
  expect(broken(9, 'end')).toEqual([9])
  expect(broken(12, 'nothing')).toEqual([])
  expect(broken(8, 'nothing')).toEqual([9])
  expect(broken(8, 'nothing', true)).toEqual([])
  expect(broken(7, 'nothing')).toEqual([])
})

test('an edit makes another history', () => {
  expect(broken(9, 'end', false, 2)).toEqual([9])
  expect(broken(4, 'nothing', false, 3)).toEqual([])
})

test('what nobody has promised stays back on the way to something else', () => {
  const violation = { kind: 'ExactlyOnce', promised: false } as Frame['violation']
  const frame: Frame = { ...buildInitialFrame(DEFAULT_SCENARIO), time: millis(6), events: 7, violation }
  const tourTo = (ms: number) => ({
    legs: [{ scene: 0, act: { title: '', notes: '', address: null }, stop: { at: millis(ms) } as TourStep }],
  })
  expect(shouldShowViolation(frame, { entries: [] })).toBe(true)
  expect(shouldShowViolation(frame, tourTo(6))).toBe(true)
  expect(shouldShowViolation(frame, tourTo(9))).toBe(false)
  const promised: Frame = { ...frame, safety: { ...frame.safety, stops: [6] } }
  expect(shouldShowViolation(promised, tourTo(9))).toBe(true)
  expect(shouldShowViolation({ ...frame, violation: null }, { entries: [] })).toBe(false)
})
