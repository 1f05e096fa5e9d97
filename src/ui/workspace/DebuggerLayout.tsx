// The entry point of the debugger's code, which the workbench downloads when the debugger is first opened.

import { useEffect } from 'react'
import { t } from '#core/i18n/translate.ts'
import { setDebuggerOpen } from '#services/ui-state/debugger-visibility.ts'
import { scrollToRequestedPanel } from '../cluster/panels/show-panel.ts'
import { useRun } from '../hooks/run-context.ts'
import { SidePanel, type SidePanelTabs } from './SidePanel.tsx'
import { type PaneDefinition, SplitPane } from './SplitPane.tsx'
import { StateTabs } from './StateTabs.tsx'
import { SIMULATION_TABS } from './simulation-tabs.tsx'
import { SIDE_PANE_SIZE, type WorkbenchParts } from './workbench-parts.ts'
import './debugger-layout.css'

const SIDE_PANE: PaneDefinition = {
  id: 'side',
  name: t('the side panel'),
  orientation: 'horizontal',
  defaultSize: `${SIDE_PANE_SIZE.defaultPercent}%`,
  minSizePx: SIDE_PANE_SIZE.minPx,
  neighborMinSizePx: SIDE_PANE_SIZE.neighborMinPx,
}
const STATE_PANE: PaneDefinition = {
  id: 'state',
  name: t('the logs and variables'),
  orientation: 'horizontal',
  defaultSize: '55%',
  minSizePx: 320,
  neighborMinSizePx: 250,
}
const TIMELINE_PANE: PaneDefinition = {
  id: 'timeline',
  name: t('the timeline'),
  orientation: 'vertical',
  defaultSize: '190px',
  minSizePx: 120,
  neighborMinSizePx: 360,
}

interface Props {
  readonly parts: WorkbenchParts
  readonly sideTabs: SidePanelTabs | undefined
}

/** The layout of a large screen with the debugger open. Dragging the side panel shut closes the debugger. */
export function DebuggerPanes({ parts, sideTabs = SIMULATION_TABS }: Props) {
  const run = useRun()
  const { stage, logs, actions, caption, playback, timeline } = parts
  const center = (
    <div className="workbench-center">
      <SplitPane
        pane={STATE_PANE}
        isOpen={Boolean(logs)}
        neighbor={
          <div className="workbench-picture" data-stage="alone">
            {stage}
            {!logs && actions}
          </div>
        }
      >
        <div className="state-pane">
          {logs}
          {actions}
          <StateTabs />
        </div>
      </SplitPane>
      {caption}
      {playback}
    </div>
  )
  return (
    <SplitPane
      pane={SIDE_PANE}
      isOpen
      onCollapse={() => setDebuggerOpen(run, false)}
      neighbor={
        <SplitPane pane={TIMELINE_PANE} isOpen={Boolean(timeline)} neighbor={center}>
          {timeline}
        </SplitPane>
      }
    >
      <SidePanel tabs={sideTabs} />
    </SplitPane>
  )
}

/** The debugger on a small screen, where it follows the first screen in one column. */
export function DebuggerSections({ sideTabs = SIMULATION_TABS }: Pick<Props, 'sideTabs'>) {
  useEffect(scrollToRequestedPanel, [])
  return (
    <>
      <StateTabs />
      <SidePanel tabs={sideTabs} />
    </>
  )
}
