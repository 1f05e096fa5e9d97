import { ChevronLeft, ChevronRight, ListChecks, X } from 'lucide-react'
import type { ComponentType, ReactNode } from 'react'
import { useStore } from 'zustand'
import { t } from '#core/i18n/translate.ts'
import { getCauseListStore } from '#services/actions/causes.ts'
import type { ViewCommandHandler } from '#services/commands/command.ts'
import { hasActiveStageToolOrSelection } from '#services/commands/core-commands.ts'
import { AlgorithmPanel } from '../cluster/algorithm/AlgorithmPanel.tsx'
import { CauseListPanel } from '../cluster/caption/CauseList.tsx'
import { EventCaption } from '../cluster/caption/EventCaption.tsx'
import { StateMachinesTable } from '../cluster/variables/StateMachinesTable.tsx'
import { VariablesTable } from '../cluster/variables/VariablesTable.tsx'
import { Button } from '../components/Button.tsx'
import { CommandButton } from '../components/CommandButton.tsx'
import { type TabDefinition, Tabs } from '../components/Tabs.tsx'
import { PanelErrorBoundary } from '../errors/boundaries.tsx'
import { useRun, useRunState } from '../hooks/run-context.ts'
import { useTour } from '../hooks/use-tour.ts'
import {
  type DebuggerTab,
  getDebuggerStore,
  getDebuggerTab,
  setDebuggerTab,
  toggleDebuggerTab,
  whyCannotShowDebugger,
} from './debugger-state.ts'
import '../cluster/panels/panels.css'
import './debugger.css'

const TABS: readonly (TabDefinition<DebuggerTab> & { readonly Body: ComponentType })[] = [
  { id: 'algorithm', label: t('Algorithm'), Body: AlgorithmPanel },
  { id: 'variables', label: t('Variables'), Body: VariablesTable },
  { id: 'state-machines', label: t('State machines'), Body: StateMachinesTable },
  { id: 'causes', label: t('Why?'), Body: CauseListPanel },
]

interface Props {
  /** Whether to show the tabs and buttons, or only the content of the open tab. */
  readonly hasControls?: boolean
  /** Replaces the content of the Algorithm tab. */
  readonly algorithm?: ReactNode
}

/**
 * The rules, variables, state machines and causes of the current event, for the views that have no workbench:
 * present mode, lessons and embeds. It fills its parent, and renders nothing while it is closed.
 */
export function DebuggerPane({
  hasControls = true,
  algorithm = <AlgorithmPanel compact={!hasControls} />,
}: Props) {
  const run = useRun()
  const open = useDebuggerTab()
  const tab = TABS.find(({ id }) => id === open)
  if (tab === undefined) return null
  const content = (
    <div className="debugger-body">
      <PanelErrorBoundary key={tab.id} name={t('The panel')}>
        {tab.id === 'algorithm' ? algorithm : <tab.Body />}
      </PanelErrorBoundary>
    </div>
  )
  return (
    <section className="debugger" aria-label={DEBUGGER_LABEL}>
      {hasControls ? (
        <>
          <div className="debugger-buttons">
            <CommandButton command="time.previousEvent" variant="quiet" small iconOnly hideShortcut>
              <ChevronLeft aria-hidden="true" />
            </CommandButton>
            <CommandButton command="time.nextEvent" variant="quiet" small iconOnly hideShortcut>
              <ChevronRight aria-hidden="true" />
            </CommandButton>
            <Button
              variant="quiet"
              small
              label={t('Close the panel')}
              onClick={() => setDebuggerTab(run, null)}
            >
              <X aria-hidden="true" />
            </Button>
          </div>
          <Tabs name={t('Panels')} tabs={TABS} open={tab.id} onOpen={(id) => setDebuggerTab(run, id)}>
            {content}
          </Tabs>
        </>
      ) : (
        content
      )}
    </section>
  )
}

const DEBUGGER_LABEL = t('Algorithm and variables')

/** The icon button that opens and closes the debugger pane. */
export function DebuggerButton() {
  const run = useRun()
  const isOpen = useDebuggerTab() !== null
  const disabledReason = useRunState(() => whyCannotShowDebugger(run))
  return (
    <Button
      variant="quiet"
      label={DEBUGGER_LABEL}
      disabledReason={disabledReason}
      aria-expanded={isOpen}
      onClick={() => setDebuggerTab(run, isOpen ? null : 'algorithm')}
    >
      <ListChecks aria-hidden="true" />
    </Button>
  )
}

/** The caption of the latest event, with a "Why?" button that opens the debugger pane. */
export function DebuggerCaption() {
  const run = useRun()
  const isOpen = useDebuggerTab() === 'causes'
  const hasBegun = useRunState(({ frame }) => frame !== null && frame.events > 0)
  const button = (
    <Button className="why-button" aria-expanded={isOpen} onClick={() => toggleDebuggerTab(run, 'causes')}>
      {t('Why?')}
    </Button>
  )
  return <EventCaption whyButton={hasBegun && button} />
}

/** The command handlers of a view that has a debugger pane. */
export const DEBUGGER_BINDINGS: readonly ViewCommandHandler[] = [
  { id: 'debugger.algorithm', run: (run) => toggleDebuggerTab(run, 'algorithm') },
  { id: 'debugger.variables', run: (run) => toggleDebuggerTab(run, 'variables') },
  { id: 'debugger.stateMachines', run: (run) => toggleDebuggerTab(run, 'state-machines') },
  { id: 'time.why', run: (run) => toggleDebuggerTab(run, 'causes') },
  {
    id: 'page.cancel',
    enabled: (run) => getDebuggerTab(run) !== null && !hasActiveStageToolOrSelection(run),
    run: (run) => setDebuggerTab(run, null),
  },
]

/** Returns the open tab of the debugger pane, or `null` if it is closed. */
export function useDebuggerTab(): DebuggerTab | null {
  const run = useRun()
  useStore(getDebuggerStore(run))
  useStore(getCauseListStore(run))
  useTour((tour) => tour)
  return useRunState(() => getDebuggerTab(run))
}
