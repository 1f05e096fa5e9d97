import { t } from '#core/i18n/translate.ts'
import type { FeatureModule } from '#ui/components/extensions/registry.ts'
import { lazyComponent, lazyPane } from '#ui/components/lazy/lazy-component.tsx'

/**
 * Registers the commands of the Experiments page, and the components that show an experiment inside a lesson. The
 * commands have no handlers here: the page, which is loaded on demand, supplies them while it is shown.
 */
export const experimentsFeatureModule: FeatureModule = {
  commands: [
    { id: 'experiment.share', label: t('Copy a link to the experiment'), keywords: [t('share')] },
    { id: 'experiment.svg', label: t('Export the plot as SVG') },
    { id: 'experiment.png', label: t('Export the plot as PNG') },
    { id: 'experiment.csv', label: t('Export every run as CSV') },
    { id: 'experiment.file', label: t('Save the experiment to a file') },
    { id: 'experiment.lesson', label: t('Add the experiment to a new lesson'), keywords: [t('teach')] },
  ],
  slots: {
    experimentView: lazyPane(() => import('./ExperimentSlide.tsx').then((module) => module.ExperimentSlide)),
    experimentFigure: lazyPane(() =>
      import('./ExperimentFigure.tsx').then((module) => module.ExperimentFigure),
    ),
    experimentPreloader: lazyComponent(() =>
      import('./ExperimentSlide.tsx').then((module) => module.ExperimentPreloader),
    ),
  },
}
