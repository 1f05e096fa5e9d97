import type { Frame } from '../../engine/protocol/protocol.ts'
import { openPanel, type SidePanelId, useUiState } from '../../services/ui-state/page.ts'
import { ClientsPanel } from '../cluster/clients/ClientsPanel.tsx'
import { ScreenReaderAnnouncer } from '../cluster/events/Announcer.tsx'
import { EventListPanel } from '../cluster/events/WhatHappened.tsx'
import { MessagePanel } from '../cluster/inspector/MessagePanel.tsx'
import { ServerPanel } from '../cluster/inspector/ServerPanel.tsx'
import { LogMatrix } from '../cluster/logs/Logs.tsx'
import { SafetyPanel } from '../cluster/safety/SafetyPanel.tsx'
import { UpcomingEventsPanel } from '../cluster/upcoming/WhatComesNext.tsx'
import { serverName } from '../components/format.ts'
import { type Tab, Tabs } from '../components/Tabs.tsx'
import { Area } from '../errors/Area.tsx'
import { Part } from '../errors/Part.tsx'
import { type PanelDefinition, registeredFeatures } from '../extensions/registry.ts'
import { useCalm } from '../hooks/run-context.ts'
import '../cluster/panels/panels.css'

/** The side panel tab that lists past events. */
export const EVENTS_PANEL: PanelDefinition = {
  id: 'happened',
  label: 'What happened',
  short: 'Happened',
  Body: EventListPanel,
}

/** The side panel tab that shows the status of the safety properties. */
export const SAFETY_PANEL: PanelDefinition = { id: 'safety', label: 'Safety', Body: SafetyPanel }

/** Tabs in display order. The first is the default. */
export type PanelList = readonly [PanelDefinition, ...PanelDefinition[]]

const simulationPanels = (): PanelList => [
  EVENTS_PANEL,
  { id: 'next', label: 'What comes next', short: 'Next', Body: UpcomingEventsPanel },
  ...registeredFeatures().flatMap(({ panels }) => panels ?? []),
  { id: 'server', label: 'Server', Body: ServerPanel },
  { id: 'message', label: 'Message', Body: MessagePanel },
  { id: 'clients', label: 'Clients', Body: ClientsPanel },
  SAFETY_PANEL,
]

/** The column beside the stage: the logs above tabbed `panels`, which default to those of a simulation. */
export const Aside = ({ panels = simulationPanels() }: { panels?: PanelList }) => (
  <aside className="app-side" aria-label="Logs and details">
    <Area name="The log view">
      <LogMatrix />
    </Area>
    <Area name="The panel">
      <Panels panels={panels} />
    </Area>
  </aside>
)

function Panels({ panels }: { panels: PanelList }) {
  const wanted = useUiState((state) => state.panel)
  const selected = useCalm((state) => (state.selection?.kind === 'server' ? state.selection.server : null))
  const hasBegun = useCalm(({ frame }) => frame !== null && frame.events > 0)
  const alarm = useCalm(({ frame }) => frame && alarmAt(frame))
  const tabs = panels.map((panel): Tab<SidePanelId> => {
    if (panel.id === 'server' && selected !== null)
      return { ...panel, label: `Server ${serverName(selected)}`, short: serverName(selected) }
    return panel.id === 'safety' ? { ...panel, alarm: alarm ?? undefined } : panel
  })
  const { id: open, Body } = panels.find(({ id }) => id === wanted) ?? panels[0]
  return (
    <section className="panels" aria-label="Details">
      <Tabs name="Panels" tabs={tabs} open={open} onOpen={openPanel}>
        <Part>
          <Body />
        </Part>
      </Tabs>
      {hasBegun && <ScreenReaderAnnouncer />}
    </section>
  )
}

function alarmAt({ end, safety, events }: Frame): string | null {
  if (end !== null) return 'The run ends here'
  return safety.stops.includes(events - 1) ? 'A promise is broken here' : null
}
