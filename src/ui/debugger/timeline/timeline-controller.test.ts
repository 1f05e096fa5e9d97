import { expect, test } from 'vitest'
import { TimelineFrameRateLimiter } from './timeline-controller.ts'

/** Counts the frames drawn in each second on a `rate` Hz display that drops the frames in `missed`. */
function movesPerSecond(rate: number, seconds: number, missed: readonly number[] = []): number[] {
  const throttle = new TimelineFrameRateLimiter()
  return Array.from({ length: seconds }, (_, second) => {
    const frames = Array.from({ length: rate }, (_, i) => second * rate + i)
    return frames.filter((frame) => !missed.includes(frame) && !throttle.shouldSkip((frame * 1000) / rate))
      .length
  })
}

test.each([30, 60, 144])('skips nothing at a steady %i Hz', (rate) => {
  expect(movesPerSecond(rate, 2)).toEqual([rate, rate])
})

test('ignores occasional late frames', () => {
  expect(movesPerSecond(60, 5, [10, 200])).toEqual([59, 60, 60, 59, 60])
})

test('drops to 20 fps after three late frames, and recovers later', () => {
  const moves = movesPerSecond(60, 12, [10, 25, 40])
  expect([moves[1], moves[9], moves[11]]).toEqual([20, 20, 60])
})
