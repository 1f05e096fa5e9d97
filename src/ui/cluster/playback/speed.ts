import { PLAYBACK_SLOWDOWNS } from '../../../core/scenario/scenario.ts'

/** Returns the speed slider step nearest to `slowdown` on a logarithmic scale. Higher steps are faster. */
export function slowdownToSliderStep(slowdown: number): number {
  let nearest = 0
  PLAYBACK_SLOWDOWNS.forEach((each, i) => {
    const ratio = Math.abs(Math.log(each / slowdown))
    if (ratio < Math.abs(Math.log((PLAYBACK_SLOWDOWNS[nearest] ?? 1) / slowdown))) nearest = i
  })
  return PLAYBACK_SLOWDOWNS.length - 1 - nearest
}

/** Returns the slowdown factor for a step of the speed slider. */
export const sliderStepToSlowdown = (step: number): number =>
  PLAYBACK_SLOWDOWNS[PLAYBACK_SLOWDOWNS.length - 1 - step] ?? 1
