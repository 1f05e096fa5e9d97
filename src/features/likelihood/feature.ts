import type { Feature } from '../../ui/extensions/registry.ts'
import { LikelihoodChart } from './LikelihoodChart.tsx'
import { LikelihoodPanel } from './LikelihoodPanel.tsx'

/** Registers the panel and chart that estimate an outcome's probability by rerunning with other seeds. */
export const likelihoodFeature: Feature = {
  slots: { safetyPanelFooter: LikelihoodPanel, aboveTimeline: LikelihoodChart },
}
