import { isSignificantStep, type LikelihoodPoint } from './curve.ts'

/** The two adjacent points of a likelihood curve between which the outcome's probability rose decisively. */
export interface LikelihoodTurningPoint {
  readonly before: LikelihoodPoint
  readonly after: LikelihoodPoint
  /** True if at least 99% of the sampled futures reach the outcome from `after` onward. */
  readonly unavoidable: boolean
}

/** The smallest rise in probability that is reported as a turning point. */
const MIN_TURNING_STEP = 0.1
const UNAVOIDABLE_SHARE = 0.99

/**
 * Finds where the outcome became unavoidable, or else where its probability rose the most. Returns `null` if
 * there is no notable rise. `points` must be in event order.
 */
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
