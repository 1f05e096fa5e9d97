import type { Feature } from '../../ui/extensions/registry.ts'
import { HowLikely } from './HowLikely.tsx'
import { LikelyCurve } from './LikelyCurve.tsx'

/** Estimates the probability of an outcome over many random futures. */
export const likelihoodFeature: Feature = {
  slots: { safetyPanelFooter: HowLikely, aboveTimeline: LikelyCurve },
}
