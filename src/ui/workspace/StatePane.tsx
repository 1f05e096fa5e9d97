import { type ComponentType, useRef } from 'react'
import { t } from '#core/i18n/translate.ts'
import { type StateTabId, selectStateTab, useUiState } from '#services/ui-state/ui-store.ts'
import { ClientsPanel } from '../cluster/clients/ClientsPanel.tsx'
import { LogMatrix } from '../cluster/logs/LogMatrix.tsx'
import { StateMachinesTable } from '../cluster/variables/StateMachinesTable.tsx'
import { VariablesTable } from '../cluster/variables/VariablesTable.tsx'
import { type TabDefinition, Tabs } from '../components/Tabs.tsx'
import { PanelErrorBoundary } from '../errors/boundaries.tsx'
import { useElementSize } from '../hooks/browser.ts'
import { useRun, useRunState } from '../hooks/run-context.ts'

/** The height of everything in the pane except the rows of the logs and of the variables table. */
const FIXED_HEIGHT_PX = 160
const VARIABLES_ROW_HEIGHT_PX = 21

/** The logs above the tabs with the servers' other state. Log rows shrink so that both fit without scrolling. */
export function StatePane() {
  const box = useRef<HTMLDivElement>(null)
  const { height } = useElementSize(box, {})
  const servers = useRunState(({ frame, scenario }) => frame?.servers.length ?? scenario.servers)
  return (
    <div className="state-pane" ref={box}>
      <PanelErrorBoundary name={t('The log view')}>
        <LogMatrix maxRowsHeightPx={height - FIXED_HEIGHT_PX - servers * VARIABLES_ROW_HEIGHT_PX} />
      </PanelErrorBoundary>
      <StateTabs />
    </div>
  )
}

type StateTab = TabDefinition<StateTabId> & {
  readonly Body: ComponentType
  readonly keywords: readonly string[]
}

const VARIABLES_TAB: StateTab = {
  id: 'variables',
  label: t('Variables'),
  Body: VariablesTable,
  keywords: ['currentTerm', 'votedFor', 'commitIndex', 'lastApplied', 'nextIndex', 'matchIndex'],
}
const RECORDED_TABS = [VARIABLES_TAB]
/** The tabs below the logs of a simulation, with words that find them in the command palette. */
export const SIMULATION_STATE_TABS: readonly StateTab[] = [
  VARIABLES_TAB,
  {
    id: 'stateMachines',
    label: t('State machines'),
    Body: StateMachinesTable,
    keywords: [t('key-value store'), t('compare')],
  },
  { id: 'clients', label: t('Clients'), Body: ClientsPanel, keywords: [t('commands'), t('replies')] },
]

/** Tabs with every server's variables and state machine, and the clients. A trace records only the variables. */
export function StateTabs() {
  const tabs = useRun().isRecorded ? RECORDED_TABS : SIMULATION_STATE_TABS
  const requested = useUiState((state) => state.stateTab)
  const { id: open, Body } = tabs.find(({ id }) => id === requested) ?? VARIABLES_TAB
  return (
    <section className="panels state-tabs" aria-label={t('State')}>
      <Tabs name={t('State')} tabs={tabs} open={open} onOpen={selectStateTab}>
        <PanelErrorBoundary name={t('The table')}>
          <Body />
        </PanelErrorBoundary>
      </Tabs>
    </section>
  )
}
