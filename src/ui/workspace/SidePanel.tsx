import type { ReactNode } from 'react'
import { t } from '#core/i18n/translate.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import { type SidePanelId, selectSidePanelTab, useUiState } from '#services/ui-state/ui-store.ts'
import { AlgorithmPanel } from '../cluster/algorithm/AlgorithmPanel.tsx'
import { EventListPanel } from '../cluster/events/EventListPanel.tsx'
import { MessagePanel } from '../cluster/inspector/MessagePanel.tsx'
import { ServerPanel } from '../cluster/inspector/ServerPanel.tsx'
import { SafetyPanel } from '../cluster/safety/SafetyPanel.tsx'
import { UpcomingEventsPanel } from '../cluster/upcoming/UpcomingEventsPanel.tsx'
import { type TabDefinition, Tabs } from '../components/Tabs.tsx'
import { PanelErrorBoundary, ToastErrorBoundary } from '../errors/boundaries.tsx'
import { listFeatureModules, type SidePanelTabDefinition } from '../extensions/registry.ts'
import { useRunState, useThrottledRunState } from '../hooks/run-context.ts'
import '../cluster/panels/panels.css'

/** The side panel tab that lists past events. */
export const EVENTS_PANEL: SidePanelTabDefinition = { id: 'events', label: t('Events'), Body: EventListPanel }

/** Tabs in display order. The first is the default. */
export type SidePanelTabs = readonly [SidePanelTabDefinition, ...SidePanelTabDefinition[]]

/** Returns the side panel tabs of a simulation, including those that features add. */
export const listSimulationTabs = (): SidePanelTabs => [
  { id: 'algorithm', label: t('Algorithm'), Body: AlgorithmPanel },
  EVENTS_PANEL,
  { id: 'queue', label: t('Queue'), Body: UpcomingEventsPanel },
  { id: 'details', label: t('Details'), Body: SelectionDetails },
  ...listFeatureModules().flatMap(({ panels }) => panels ?? []),
  { id: 'safety', label: t('Safety'), Body: SafetyPanel },
]

/** The tabbed column at the side of the workbench, with `children` below. Side dialogs open on top of it. */
export const SidePanel = ({ tabs, children }: { tabs: SidePanelTabs; children: ReactNode }) => (
  <aside className="panels side-panel" aria-label={t('Side panel')} data-side-dialog-container>
    <PanelErrorBoundary name={t('The panel')}>
      <Panels panels={tabs} />
    </PanelErrorBoundary>
    {children}
  </aside>
)

function Panels({ panels }: { panels: SidePanelTabs }) {
  const requested = useUiState((state) => state.panel)
  const warning = useThrottledRunState(({ frame }) => frame && getSafetyWarning(frame))
  const tabs = panels.map(
    (panel): TabDefinition<SidePanelId> =>
      panel.id === 'safety' ? { ...panel, warning: warning ?? undefined } : panel,
  )
  const { id: open, Body } = panels.find(({ id }) => id === requested) ?? panels[0]
  return (
    <Tabs name={t('Panels')} tabs={tabs} open={open} onOpen={selectSidePanelTab}>
      <ToastErrorBoundary>
        <Body />
      </ToastErrorBoundary>
    </Tabs>
  )
}

/** Shows the selected message or server. */
function SelectionDetails() {
  return useRunState(({ selection }) => selection?.kind === 'message') ? <MessagePanel /> : <ServerPanel />
}

function getSafetyWarning({ end, safety, events }: Frame): string | null {
  if (end !== null) return t('The run ends here')
  return safety.pauseEvents.includes(events - 1) ? t('A safety property is violated here') : null
}
