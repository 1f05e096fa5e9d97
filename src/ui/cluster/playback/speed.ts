import { PLAYBACK_SLOWDOWNS } from '../../../core/scenario/scenario.ts'

/** The slider's step for a slowdown, faster to the right; the nearest one if a scenario brought its own. */
export function slowdownToSliderStep(slowdown: number): number {
  let nearest = 0
  PLAYBACK_SLOWDOWNS.forEach((each, i) => {
    const ratio = Math.abs(Math.log(each / slowdown))
    if (ratio < Math.abs(Math.log((PLAYBACK_SLOWDOWNS[nearest] ?? 1) / slowdown))) nearest = i
  })
  return PLAYBACK_SLOWDOWNS.length - 1 - nearest
}

/** The slowdown at a step of the slider. */
export const sliderStepToSlowdown = (step: number): number =>
  PLAYBACK_SLOWDOWNS[PLAYBACK_SLOWDOWNS.length - 1 - step] ?? 1
