import { t } from '#core/i18n/translate.ts'
import { createDialogCommand } from '#services/commands/command.ts'
import type { FeatureModule } from '#ui/extensions/registry.ts'
import { isClusterQuestionsPanelVisible, selectLogEntryForQuestion } from './ask-store.ts'
import {
  ClusterQuestionsButton,
  ClusterQuestionsDialog,
  ClusterQuestionsPanel,
} from './ClusterQuestionsPanel.tsx'

/**
 * Registers the panel and dialog that answer questions about the cluster, such as who can win an election.
 */
export const clusterQuestionsFeatureModule: FeatureModule = {
  commands: [createDialogCommand('ask', t('Ask about this moment'))],
  dialogs: { ask: ClusterQuestionsDialog },
  panels: [{ id: 'ask', label: t('Ask'), Body: ClusterQuestionsPanel }],
  slots: { tourToolbar: ClusterQuestionsButton },
  onLogEntryClick(run, entry) {
    if (!isClusterQuestionsPanelVisible()) return false
    selectLogEntryForQuestion(run, entry)
    return true
  },
}
