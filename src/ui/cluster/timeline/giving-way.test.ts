import { expect, test } from 'vitest'
import { AdaptiveFrameThrottle } from './giving-way.ts'

/** In how many frames of each second the timeline moves, on a screen of this rate, if some frames never come. */
function movesPerSecond(rate: number, seconds: number, missed: readonly number[] = []): number[] {
  const throttle = new AdaptiveFrameThrottle()
  return Array.from({ length: seconds }, (_, second) => {
    const frames = Array.from({ length: rate }, (_, i) => second * rate + i)
    return frames.filter((frame) => !missed.includes(frame) && !throttle.shouldSkip((frame * 1000) / rate))
      .length
  })
}

test.each([30, 60, 144])(
  'the timeline moves in every frame of a %i Hz screen that is kept up with',
  (rate) => {
    expect(movesPerSecond(rate, 2)).toEqual([rate, rate])
  },
)

test('a late frame now and then changes nothing', () => {
  expect(movesPerSecond(60, 5, [10, 200])).toEqual([59, 60, 60, 59, 60])
})

test('after three late frames it moves 20 times a second, and later tries all frames again', () => {
  const moves = movesPerSecond(60, 12, [10, 25, 40])
  expect([moves[1], moves[9], moves[11]]).toEqual([20, 20, 60])
})
