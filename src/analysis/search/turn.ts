import { isSignificantStep, type LikelihoodPoint } from './curve.ts'

/** Where a curve turns: the two moments next to each other between which it was decided. */
export interface LikelihoodTurningPoint {
  readonly before: LikelihoodPoint
  readonly after: LikelihoodPoint
  /** From `after` on, all futures that were tried come to the outcome, or all but a few in a thousand. */
  readonly unavoidable: boolean
}

/** A step up that is worth telling of. */
const MIN_TURNING_STEP = 0.1
const UNAVOIDABLE_SHARE = 0.99

/** Where the outcome became unavoidable; else where it became likelier by most; `null` if nothing stands out. */
export function findTurningPoint(points: readonly LikelihoodPoint[]): LikelihoodTurningPoint | null {
  const last = points.findLastIndex(({ share }) => share < UNAVOIDABLE_SHARE)
  const [before, after] = [points[last], points[last + 1]]
  if (before !== undefined && after !== undefined && isSignificantStep(before, after))
    return { before, after, unavoidable: true }
  let best: LikelihoodTurningPoint | null = null
  for (const [i, next] of points.slice(1).entries()) {
    const here = points[i] as LikelihoodPoint
    const step = next.share - here.share
    if (step >= (best === null ? MIN_TURNING_STEP : best.after.share - best.before.share))
      best = { before: here, after: next, unavoidable: false }
  }
  return best
}
