import { formatNodeName, serverId } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import { selectAndOpenSidePanel } from '#services/selection/selection.ts'
import { selectSidePanelTab, useUiState } from '#services/ui-state/ui-store.ts'
import { Button } from '../../components/Button.tsx'
import { FeatureSlot } from '../../components/extensions/registry.ts'
import { useRun, useRunState } from '../../components/hooks/run-context.ts'
import { AlgorithmPanel } from '../../debugger/algorithm/AlgorithmPanel.tsx'
import { EventListPanel } from '../../debugger/events/EventListPanel.tsx'
import { MessageList } from '../../debugger/inspector/MessageList.tsx'
import { MessagePanel } from '../../debugger/inspector/MessagePanel.tsx'
import { ServerPanel } from '../../debugger/inspector/ServerPanel.tsx'
import { SafetyPanel } from '../../debugger/safety/SafetyPanel.tsx'
import { PageWithSafety, type SidePanelTabs } from './SidePanel.tsx'
import './debugger-layout.css'

/** The side panel's tabs in a simulation. */
export const SIMULATION_TABS: SidePanelTabs = [
  { id: 'algorithm', label: t('Algorithm'), Body: AlgorithmPanel },
  { id: 'events', label: t('Events'), Body: EventListPanel },
  { id: 'details', label: t('Inspect'), Body: InspectTab, parts: ['messages', 'ask', 'safety'] },
]

/** The values of `panel` for the Inspect tab's views. The view of the selection shares the tab's own ID. */
const INSPECT_VIEW = { selection: 'details', messages: 'messages', cluster: 'ask' } as const

/**
 * A row of buttons that choose what to inspect, above the details of that choice: one server, one message, all messages
 * in flight or, by default, questions about the whole cluster and its safety.
 */
function InspectTab() {
  const run = useRun()
  const serverCount = useRunState(({ frame }) => frame?.servers.length ?? 0)
  const selection = useRunState((state) => state.selection)
  const panel = useUiState((state) => state.panel)
  // The selected server may not exist at the displayed position, for example before it joins the cluster.
  const isSelectionGone = selection?.kind === 'server' && selection.server > serverCount
  const inspected = panel === INSPECT_VIEW.selection && !isSelectionGone ? selection : null
  const showsCluster = inspected === null && panel !== INSPECT_VIEW.messages
  return (
    <div className="inspect-tab">
      <fieldset className="inspect-subjects" aria-label={t('What to inspect')}>
        <Button
          small
          variant="quiet"
          aria-pressed={showsCluster}
          onClick={() => selectSidePanelTab(INSPECT_VIEW.cluster)}
        >
          {t('Cluster')}
        </Button>
        {Array.from({ length: serverCount }, (_, i) => serverId(i + 1)).map((server) => (
          <Button
            key={server}
            small
            variant="quiet"
            aria-pressed={inspected?.kind === 'server' && inspected.server === server}
            onClick={() => selectAndOpenSidePanel(run, { kind: 'server', server })}
          >
            {formatNodeName(server)}
          </Button>
        ))}
        <Button
          small
          variant="quiet"
          aria-pressed={panel === INSPECT_VIEW.messages || inspected?.kind === 'message'}
          onClick={() => selectSidePanelTab(INSPECT_VIEW.messages)}
        >
          {t('Messages')}
        </Button>
      </fieldset>
      {panel === INSPECT_VIEW.messages && <MessageList />}
      {inspected?.kind === 'server' && <ServerPanel />}
      {inspected?.kind === 'message' && <MessagePanel />}
      {showsCluster && (
        // One scrolling page, with the questions above the safety properties.
        <PageWithSafety safety={<SafetyPanel />}>
          <FeatureSlot name="clusterQuestions" />
        </PageWithSafety>
      )}
    </div>
  )
}
