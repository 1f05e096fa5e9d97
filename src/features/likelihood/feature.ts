import type { Feature } from '../../ui/extensions/registry.ts'
import { LikelihoodPanel } from './HowLikely.tsx'
import { LikelihoodCurve } from './LikelyCurve.tsx'

/** Estimates the probability of an outcome over many random futures. */
export const likelihoodFeature: Feature = {
  slots: { safetyPanelFooter: LikelihoodPanel, aboveTimeline: LikelihoodCurve },
}
