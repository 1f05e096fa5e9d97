import { expect, test } from 'vitest'
import { millis } from '#core/base/ids.ts'
import { FRESH_SCENARIO } from '#core/scenario/scenario.ts'
import { recordOf } from '../../worker/testing/examples.ts'
import { measureHurriedAdvance } from './quiet-stretches.ts'
import { PlaybackSchedule } from './schedule.ts'

test('a walkthrough hurries only between the reading of a caption and the approach to what comes next', () => {
  const schedule = new PlaybackSchedule(FRESH_SCENARIO.settings)
  const facts = [1, 2].map((event) => ({ ...recordOf({ kind: 'Healed' }), event, at: millis(5000 * event) }))
  schedule.extend({ facts, messages: [], knownEventCount: Infinity })
  const [first = 0, next = 0] = schedule.beats.map(({ viewingMs }) => viewingMs)
  const advance = (fromMs: number, endMs = Infinity) =>
    Math.round(measureHurriedAdvance(schedule, { fromMs, endMs }, 10))
  expect(advance(first + 9900)).toBe(10)
  expect([6200, 1700, 1220, 1000].map((ms) => advance(next - ms))).toEqual([200, 40, 20, 10])
  expect(advance(next - 6200, next - 6000)).toBe(10)
})
