import type { FeatureModule } from '#ui/extensions/registry.ts'
import { lazyComponent } from '#ui/lazy/lazy-component.tsx'

/** Registers the panel and chart that estimate an outcome's probability by rerunning with other seeds. */
export const outcomeProbabilityFeatureModule: FeatureModule = {
  slots: {
    safetyPanelFooter: lazyComponent(() =>
      import('./OutcomeProbabilityPanel.tsx').then((module) => module.OutcomeProbabilityPanel),
    ),
    aboveTimeline: lazyComponent(() =>
      import('./OutcomeProbabilityChart.tsx').then((module) => module.OutcomeProbabilityChart),
    ),
  },
}
