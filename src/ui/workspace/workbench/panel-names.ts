// The names of the debugger's panels. They are kept separate from the panels' lazily loaded code, so that the command
// palette can list the panels without downloading them.

import { t } from '#core/i18n/translate.ts'
import type { SidePanelId, StateTabId } from '#services/ui-state/ui-store.ts'

interface PanelName<Id> {
  readonly id: Id
  readonly label: string
  /** Other words that find the panel in the command palette. */
  readonly keywords?: readonly string[]
}

/** Everything that the side panel of a simulation can show. */
export const SIDE_PANELS: readonly PanelName<SidePanelId>[] = [
  { id: 'algorithm', label: t('Algorithm') },
  { id: 'events', label: t('Events') },
  { id: 'details', label: t('Inspect'), keywords: [t('Details'), t('State machines'), t('key-value store')] },
  { id: 'messages', label: t('Messages in flight') },
  { id: 'ask', label: t('Ask') },
  { id: 'safety', label: t('Safety') },
]

/** The tabs below the logs. */
export const STATE_TABS: readonly PanelName<StateTabId>[] = [
  {
    id: 'variables',
    label: t('Variables'),
    keywords: ['currentTerm', 'votedFor', 'commitIndex', 'lastApplied', 'nextIndex', 'matchIndex'],
  },
  { id: 'roles', label: t('Roles'), keywords: [t('Figure 4'), t('state diagram'), t('Terms')] },
  { id: 'clients', label: t('Clients'), keywords: [t('commands'), t('replies')] },
]
