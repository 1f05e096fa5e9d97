import { ChevronDown, ChevronUp } from 'lucide-react'
import { formatNodeName, serverId } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import { selectAndOpenSidePanel } from '#services/selection/selection.ts'
import { selectSidePanelTab, useUiState } from '#services/ui-state/ui-store.ts'
import { AlgorithmPanel } from '../cluster/algorithm/AlgorithmPanel.tsx'
import { EventListPanel } from '../cluster/events/EventListPanel.tsx'
import { MessagePanel } from '../cluster/inspector/MessagePanel.tsx'
import { ServerPanel } from '../cluster/inspector/ServerPanel.tsx'
import { SafetyPanel } from '../cluster/safety/SafetyPanel.tsx'
import { UpcomingEventsPanel } from '../cluster/upcoming/UpcomingEventsPanel.tsx'
import { Button } from '../components/Button.tsx'
import { FeatureSlot } from '../extensions/registry.ts'
import { useRun, useRunState } from '../hooks/run-context.ts'
import { PageWithSafety, type SidePanelTabs } from './SidePanel.tsx'

/** The side panel's tabs in a simulation. */
export const SIMULATION_TABS: SidePanelTabs = [
  { id: 'algorithm', label: t('Algorithm'), Body: AlgorithmPanel },
  { id: 'events', label: t('Events'), Body: EventsTab, parts: ['queue'] },
  { id: 'details', label: t('Inspect'), Body: InspectTab, parts: ['ask', 'safety'] },
]

/** What has happened and, unfolding below it, what is about to. */
function EventsTab() {
  const hasQueue = useUiState((state) => state.panel === 'queue')
  return (
    <div className="events-tab">
      <EventListPanel />
      <button
        type="button"
        className="queue-toggle"
        aria-label={t('Queue')}
        aria-expanded={hasQueue}
        onClick={() => selectSidePanelTab(hasQueue ? 'events' : 'queue')}
      >
        <b>{t('Queue')}</b> <span>{t('what happens next')}</span>
        {hasQueue ? <ChevronDown aria-hidden="true" /> : <ChevronUp aria-hidden="true" />}
      </button>
      {hasQueue && (
        <div className="queue">
          <UpcomingEventsPanel />
        </div>
      )}
    </div>
  )
}

/** Shows the selected server or message, or else questions about the whole cluster and its safety. */
function InspectTab() {
  const run = useRun()
  const servers = useRunState(({ frame }) => frame?.servers.length ?? 0)
  const selection = useRunState((state) => state.selection)
  const showsSelection = useUiState((state) => state.panel === 'details')
  const isSelectionGone = selection?.kind === 'server' && selection.server > servers
  const subject = showsSelection && !isSelectionGone ? selection : null
  return (
    <div className="inspect-tab">
      <fieldset className="inspect-subjects" aria-label={t('What to inspect')}>
        <Button
          small
          variant="quiet"
          aria-pressed={subject === null}
          onClick={() => selectSidePanelTab('ask')}
        >
          {t('Cluster')}
        </Button>
        {Array.from({ length: servers }, (_, i) => serverId(i + 1)).map((server) => (
          <Button
            key={server}
            small
            variant="quiet"
            aria-pressed={subject?.kind === 'server' && subject.server === server}
            onClick={() => selectAndOpenSidePanel(run, { kind: 'server', server })}
          >
            {formatNodeName(server)}
          </Button>
        ))}
      </fieldset>
      {subject?.kind === 'server' && <ServerPanel />}
      {subject?.kind === 'message' && <MessagePanel />}
      {subject === null && (
        <PageWithSafety safety={<SafetyPanel />}>
          <FeatureSlot name="clusterQuestions" />
        </PageWithSafety>
      )}
    </div>
  )
}
