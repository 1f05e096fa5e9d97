import { ChevronLeft, ChevronRight, X } from 'lucide-react'
import type { ComponentType } from 'react'
import { t } from '#core/i18n/translate.ts'
import { WhyAnswer } from '../caption/why/WhyAnswer.tsx'
import { Button } from '../components/Button.tsx'
import { CommandButton } from '../components/CommandButton.tsx'
import { PanelErrorBoundary } from '../components/errors/boundaries.tsx'
import { type DebuggerTab, setDebuggerTab } from '../components/hooks/debugger-state.ts'
import { useRun } from '../components/hooks/run-context.ts'
import { type TabDefinition, Tabs } from '../components/Tabs.tsx'
import { AlgorithmPanel } from './algorithm/AlgorithmPanel.tsx'
import { VariablesTable } from './variables/VariablesTable.tsx'
import './panels/panels.css'
import './debugger.css'

const TABS: readonly (TabDefinition<DebuggerTab> & { readonly Body: ComponentType })[] = [
  { id: 'algorithm', label: t('Algorithm'), Body: AlgorithmPanel },
  { id: 'variables', label: t('Variables'), Body: VariablesTable },
  { id: 'why', label: t('Why?'), Body: WhyAnswer },
]

/** The props of `DebuggerPane`. */
export interface DebuggerPaneProps {
  /** Whether to show the tabs and buttons, or only the content of the open tab. */
  readonly hasControls?: boolean
}

/**
 * Renders the debugger pane's content: three tabs, and buttons that move by one event or close the pane. `open` is the
 * ID of the tab to show.
 */
export function DebuggerTabs({
  open,
  hasControls = true,
}: DebuggerPaneProps & { readonly open: DebuggerTab }) {
  const run = useRun()
  const tab = TABS.find(({ id }) => id === open)
  if (tab === undefined) return null
  const content = (
    <div className="debugger-body">
      <PanelErrorBoundary key={tab.id} name={t('The panel')}>
        {tab.id === 'algorithm' ? <AlgorithmPanel compact={!hasControls} /> : <tab.Body />}
      </PanelErrorBoundary>
    </div>
  )
  if (!hasControls) return content
  return (
    <>
      <div className="debugger-buttons">
        <CommandButton command="time.previousEvent" variant="quiet" small iconOnly hideShortcut>
          <ChevronLeft aria-hidden="true" />
        </CommandButton>
        <CommandButton command="time.nextEvent" variant="quiet" small iconOnly hideShortcut>
          <ChevronRight aria-hidden="true" />
        </CommandButton>
        <Button variant="quiet" small label={t('Close the panel')} onClick={() => setDebuggerTab(run, null)}>
          <X aria-hidden="true" />
        </Button>
      </div>
      <Tabs name={t('Panels')} tabs={TABS} open={tab.id} onOpen={(id) => setDebuggerTab(run, id)}>
        {content}
      </Tabs>
    </>
  )
}
