import { expect, test } from 'vitest'
import { PLAYBACK_SLOWDOWNS } from '../../../core/scenario/scenario.ts'
import { sliderStepToSlowdown, slowdownToSliderStep } from './PlaybackBar.tsx'

test('slider steps map one-to-one to slowdowns, fastest last', () => {
  for (const slowdown of PLAYBACK_SLOWDOWNS)
    expect(sliderStepToSlowdown(slowdownToSliderStep(slowdown))).toBe(slowdown)
  expect(sliderStepToSlowdown(PLAYBACK_SLOWDOWNS.length - 1)).toBe(1)
})

test('a slowdown between two steps maps to the nearer one', () => {
  expect(sliderStepToSlowdown(slowdownToSliderStep(33))).toBe(50)
  expect(sliderStepToSlowdown(slowdownToSliderStep(30))).toBe(20)
  expect(sliderStepToSlowdown(slowdownToSliderStep(90_000))).toBe(1000)
})
