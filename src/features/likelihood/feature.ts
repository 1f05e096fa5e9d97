import type { FeatureModule } from '#ui/extensions/registry.ts'
import { OutcomeProbabilityChart } from './OutcomeProbabilityChart.tsx'
import { OutcomeProbabilityPanel } from './OutcomeProbabilityPanel.tsx'

/** Registers the panel and chart that estimate an outcome's probability by rerunning with other seeds. */
export const outcomeProbabilityFeatureModule: FeatureModule = {
  slots: { safetyPanelFooter: OutcomeProbabilityPanel, aboveTimeline: OutcomeProbabilityChart },
}
