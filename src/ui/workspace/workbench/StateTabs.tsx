import type { ComponentType } from 'react'
import { t } from '#core/i18n/translate.ts'
import { type StateTabId, selectStateTab, useUiState } from '#services/ui-state/ui-store.ts'
import { PanelErrorBoundary } from '../../components/errors/boundaries.tsx'
import { useRun } from '../../components/hooks/run-context.ts'
import { lazyPane } from '../../components/lazy/lazy-component.tsx'
import { Tabs } from '../../components/Tabs.tsx'
import { ClientsPanel } from '../../debugger/ClientsPanel.tsx'
import { VariablesTable } from '../../debugger/variables/VariablesTable.tsx'
import { STATE_TABS } from './panel-names.ts'
import '../../debugger/panels/panels.css'
import './debugger-layout.css'

const BODIES: Readonly<Record<StateTabId, ComponentType>> = {
  variables: VariablesTable,
  roles: lazyPane(() => import('../../pictures/close-up/Figure.tsx').then((module) => module.RolesPanel)),
  clients: ClientsPanel,
}

/**
 * The debugger's tabs for the state of the cluster: every server's variables, the roles and the clients. A trace has
 * only the variables.
 */
export function StateTabs() {
  const { isStateKnown } = useRun().capabilities
  const open = useUiState((state) => (isStateKnown ? state.stateTab : 'variables'))
  const tabs = STATE_TABS.filter(({ id }) => isStateKnown || id === 'variables')
  const Body = BODIES[open]
  return (
    <section className="panels state-tabs" data-tab={open} aria-label={t('State')}>
      <h2 className="visually-hidden">{t('State')}</h2>
      <Tabs name={t('State')} tabs={tabs} open={open} onOpen={selectStateTab}>
        <PanelErrorBoundary name={t('The table')}>
          <Body />
        </PanelErrorBoundary>
      </Tabs>
    </section>
  )
}
