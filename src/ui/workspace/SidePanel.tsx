import type { Frame } from '../../engine/protocol/protocol.ts'
import { type SidePanelId, selectSidePanelTab, useUiState } from '../../services/ui-state/ui-store.ts'
import { ClientsPanel } from '../cluster/clients/ClientsPanel.tsx'
import { EventListPanel } from '../cluster/events/EventListPanel.tsx'
import { ScreenReaderAnnouncer } from '../cluster/events/ScreenReaderAnnouncer.tsx'
import { MessagePanel } from '../cluster/inspector/MessagePanel.tsx'
import { ServerPanel } from '../cluster/inspector/ServerPanel.tsx'
import { LogMatrix } from '../cluster/logs/LogMatrix.tsx'
import { SafetyPanel } from '../cluster/safety/SafetyPanel.tsx'
import { UpcomingEventsPanel } from '../cluster/upcoming/UpcomingEventsPanel.tsx'
import { formatServerName } from '../components/format.ts'
import { type TabDefinition, Tabs } from '../components/Tabs.tsx'
import { PanelErrorBoundary, ToastErrorBoundary } from '../errors/boundaries.tsx'
import { listFeatureModules, type SidePanelTabDefinition } from '../extensions/registry.ts'
import { useThrottledRunState } from '../hooks/run-context.ts'
import '../cluster/panels/panels.css'

/** The side panel tab that lists past events. */
export const EVENTS_PANEL: SidePanelTabDefinition = {
  id: 'happened',
  label: 'What happened',
  short: 'Happened',
  Body: EventListPanel,
}

/** Tabs in display order. The first is the default. */
export type SidePanelTabs = readonly [SidePanelTabDefinition, ...SidePanelTabDefinition[]]

const simulationPanels = (): SidePanelTabs => [
  EVENTS_PANEL,
  { id: 'next', label: 'What comes next', short: 'Next', Body: UpcomingEventsPanel },
  ...listFeatureModules().flatMap(({ panels }) => panels ?? []),
  { id: 'server', label: 'Server', Body: ServerPanel },
  { id: 'message', label: 'Message', Body: MessagePanel },
  { id: 'clients', label: 'Clients', Body: ClientsPanel },
  { id: 'safety', label: 'Safety', Body: SafetyPanel },
]

/** The column beside the cluster diagram, with the servers' logs on top and tabbed `panels` below. */
export const SidePanel = ({ panels = simulationPanels() }: { panels?: SidePanelTabs }) => (
  <aside className="app-side" aria-label="Logs and details">
    <PanelErrorBoundary name="The log view">
      <LogMatrix />
    </PanelErrorBoundary>
    <PanelErrorBoundary name="The panel">
      <Panels panels={panels} />
    </PanelErrorBoundary>
  </aside>
)

function Panels({ panels }: { panels: SidePanelTabs }) {
  const requested = useUiState((state) => state.panel)
  const selected = useThrottledRunState((state) =>
    state.selection?.kind === 'server' ? state.selection.server : null,
  )
  const hasBegun = useThrottledRunState(({ frame }) => frame !== null && frame.events > 0)
  const warning = useThrottledRunState(({ frame }) => frame && getSafetyWarning(frame))
  const tabs = panels.map((panel): TabDefinition<SidePanelId> => {
    if (panel.id === 'server' && selected !== null)
      return { ...panel, label: `Server ${formatServerName(selected)}`, short: formatServerName(selected) }
    return panel.id === 'safety' ? { ...panel, warning: warning ?? undefined } : panel
  })
  const { id: open, Body } = panels.find(({ id }) => id === requested) ?? panels[0]
  return (
    <section className="panels" aria-label="Details">
      <Tabs name="Panels" tabs={tabs} open={open} onOpen={selectSidePanelTab}>
        <ToastErrorBoundary>
          <Body />
        </ToastErrorBoundary>
      </Tabs>
      {hasBegun && <ScreenReaderAnnouncer />}
    </section>
  )
}

function getSafetyWarning({ end, safety, events }: Frame): string | null {
  if (end !== null) return 'The run ends here'
  return safety.pauseEvents.includes(events - 1) ? 'A safety property is violated here' : null
}
