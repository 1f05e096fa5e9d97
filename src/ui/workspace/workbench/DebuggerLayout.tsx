// The layouts of the simulator and the trace viewer while their debugger is open. This module is downloaded when the
// debugger is first opened. On a large screen, the panes are resizable and arranged like this:
//
//   ring                   | logs, variables | side
//   caption, playback bar                    | panel
//   timeline                                 |

import { type ReactNode, useEffect } from 'react'
import { t } from '#core/i18n/translate.ts'
import { setDebuggerOpen } from '#services/ui-state/debugger-visibility.ts'
import { smoothScrollIntoView } from '../../components/dom.ts'
import { useMediaQuery } from '../../components/hooks/browser.ts'
import { useRun } from '../../components/hooks/run-context.ts'
import { scrollToRequestedPanel } from '../../controls/show-panel.ts'
import { SidePanel, type SidePanelTabs } from './SidePanel.tsx'
import { type PaneDefinition, SplitPane } from './SplitPane.tsx'
import { StateTabs } from './StateTabs.tsx'
import { SIMULATION_TABS } from './simulation-tabs.tsx'
import { SIDE_PANE_SIZE, type WorkbenchParts } from './workbench-parts.ts'
import './debugger-layout.css'
import './workbench.css'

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
  /** The views to arrange, which are the same ones that the page shows without the debugger. */
  readonly parts: WorkbenchParts
  readonly sideTabs: SidePanelTabs | undefined
}

/** The layout of a large screen with the debugger open. Dragging the side panel shut closes the debugger. */
export function DebuggerPanes({ parts, sideTabs = SIMULATION_TABS }: Props) {
  const run = useRun()
  const { ring, logs, actions, caption, playback, timeline } = parts
  // A short window cannot stack the logs, the variables and the timeline, so the variables move below the side panel.
  const areVariablesInSidePane = useMediaQuery('(max-height: 820px)') && Boolean(timeline)
  const center = (
    <div className="workbench-center">
      <SplitPane
        pane={STATE_PANE}
        isOpen={Boolean(logs)}
        neighbor={
          <div className="workbench-picture" data-ring="alone">
            {ring}
            {!logs && actions}
          </div>
        }
      >
        <div className="state-pane">
          {logs}
          {actions}
          {!areVariablesInSidePane && <StateTabs />}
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
      <div className="side-pane">
        <SidePanel tabs={sideTabs} />
        {areVariablesInSidePane && logs && <StateTabs />}
      </div>
    </SplitPane>
  )
}

/** The layout of a small screen with the debugger open. The ring and the playback bar stay while the rest scrolls. */
export function DebuggerColumn({
  parts,
  sideTabs = SIMULATION_TABS,
  note,
}: Props & { readonly note: ReactNode }) {
  const hasTimeline = Boolean(parts.timeline)
  // Scroll to the timeline when it opens. Its button is in the pinned bar, so it could otherwise open out of sight.
  useEffect(() => {
    if (hasTimeline) smoothScrollIntoView(document.querySelector('.workbench-timeline'), 'nearest')
  }, [hasTimeline])
  // The debugger may have been opened in order to show one panel. Scroll to that panel, now that it is on the page.
  useEffect(scrollToRequestedPanel, [])
  return (
    <main className="debugger-column">
      <div className="debugger-pinned">
        {parts.ring}
        {parts.playback}
      </div>
      <div className="debugger-sections">
        {note}
        {parts.logs}
        {parts.actions}
        {parts.caption}
        {parts.timeline}
        <StateTabs />
        <SidePanel tabs={sideTabs} />
      </div>
    </main>
  )
}
