import type { FeatureModule } from '#ui/components/extensions/registry.ts'
import { lazyPane } from '#ui/components/lazy/lazy-component.tsx'

/** Registers the part of the Share dialogs that saves slides as PowerPoint or prints them. */
export const slideExportFeatureModule: FeatureModule = {
  slots: {
    slideExport: lazyPane(() => import('./SlideExportPanel.tsx').then((module) => module.SlideExportPanel)),
  },
}
