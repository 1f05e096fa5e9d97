import type { Feature } from '../../ui/extensions/registry.ts'
import { LikelihoodChart } from './LikelihoodChart.tsx'
import { LikelihoodPanel } from './LikelihoodPanel.tsx'

/** Estimates the probability of an outcome over many random futures. */
export const likelihoodFeature: Feature = {
  slots: { safetyPanelFooter: LikelihoodPanel, aboveTimeline: LikelihoodChart },
}
