import { t } from '#core/i18n/translate.ts'
import { canSummarize, openSummary } from '#services/summary/open-summary.ts'
import type { FeatureModule } from '#ui/components/extensions/registry.ts'
import { lazyDialog } from '#ui/components/lazy/lazy-component.tsx'

/** Registers the summary, which shows a run on one page. */
export const summaryFeatureModule: FeatureModule = {
  commands: [
    {
      id: 'dialog.summary',
      label: t('Summary'),
      keywords: [t('recap'), t('overview'), t('What happened'), t('Figure 8')],
      enabled: canSummarize,
      run: openSummary,
    },
  ],
  dialogs: {
    summary: lazyDialog(() => import('#ui/summary/SummaryDialog.tsx').then((module) => module.SummaryDialog)),
  },
}
