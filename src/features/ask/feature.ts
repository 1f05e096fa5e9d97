import { t } from '#core/i18n/translate.ts'
import { trackWork } from '#engine/client/pending-work.ts'
import type { Run } from '#engine/client/run/run.ts'
import { createDialogCommand } from '#services/commands/command.ts'
import { isDebuggerOpen } from '#services/ui-state/debugger-visibility.ts'
import { activeComparison, isPresenting, notifyChunkLoadError, uiStore } from '#services/ui-state/ui-store.ts'
import type { FeatureModule } from '#ui/components/extensions/registry.ts'
import { lazyDialog, lazyPane } from '#ui/components/lazy/lazy-component.tsx'

/** Registers the panel and dialog that answer questions about the cluster, such as who can win an election. */
export const clusterQuestionsFeatureModule: FeatureModule = {
  commands: [createDialogCommand('ask', t('Ask about this moment'))],
  dialogs: {
    ask: lazyDialog(() =>
      import('./ClusterQuestionsPanel.tsx').then((module) => module.ClusterQuestionsDialog),
    ),
  },
  slots: {
    clusterQuestions: lazyPane(() =>
      import('./ClusterQuestionsPanel.tsx').then((module) => module.ClusterQuestionsPanel),
    ),
  },
  // While the questions are visible, a click on a log entry selects it as the entry to ask about. Returning true
  // prevents the click's usual effect. Runs of a program that the user wrote keep the usual effect.
  onLogEntryClick(run, entry) {
    if (run.capabilities.showsCode || !isClusterQuestionsPanelVisible(run)) return false
    // The dynamic import keeps the store out of the startup bundle. The visible panel has already downloaded it.
    trackWork(import('./ask-store.ts')).then(
      ({ selectLogEntryForQuestion }) => selectLogEntryForQuestion(run, entry),
      notifyChunkLoadError,
    )
    return true
  },
}

/** Whether the Inspect tab currently shows the questions about the cluster. */
function isClusterQuestionsPanelVisible(run: Run): boolean {
  const { panel } = uiStore.getState()
  // The details panel shows the questions while nothing is selected.
  const isChosen = panel === 'ask' || (panel === 'details' && run.state.getState().selection === null)
  return isChosen && isDebuggerOpen(run) && !isPresenting() && activeComparison() === null
}
