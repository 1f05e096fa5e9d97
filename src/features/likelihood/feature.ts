import type { Feature } from '../../ui/extensions/registry.ts'
import { LikelihoodCurve } from './LikelihoodCurve.tsx'
import { LikelihoodPanel } from './LikelihoodPanel.tsx'

/** Estimates the probability of an outcome over many random futures. */
export const likelihoodFeature: Feature = {
  slots: { safetyPanelFooter: LikelihoodPanel, aboveTimeline: LikelihoodCurve },
}
