import { ChevronDown, ChevronUp } from 'lucide-react'
import { type ReactNode, useLayoutEffect } from 'react'
import { useStore } from 'zustand'
import { t } from '#core/i18n/translate.ts'
import type { ViewCommandHandler } from '#services/commands/command.ts'
import { debuggerVisibilityStore, isDebuggerOpen } from '#services/ui-state/debugger-visibility.ts'
import { PANE_IDS, type PaneId, paneStore, resetPanes, updatePane } from '#services/ui-state/panes.ts'
import { isSideDialog, selectSidePanelTab, useUiState } from '#services/ui-state/ui-store.ts'
import { ScreenReaderAnnouncer } from '../cluster/events/ScreenReaderAnnouncer.tsx'
import { LogMatrix } from '../cluster/logs/LogMatrix.tsx'
import { PlaybackBar } from '../cluster/playback/PlaybackBar.tsx'
import { CommandButton } from '../components/CommandButton.tsx'
import { PanelErrorBoundary } from '../errors/boundaries.tsx'
import { useIsSmallScreen, useMediaQuery } from '../hooks/browser.ts'
import { DebuggerOpenContext } from '../hooks/debugger-context.ts'
import { useRun, useRunState, useThrottledRunState } from '../hooks/run-context.ts'
import { useKeyboardCommands } from '../keyboard/use-keyboard-commands.ts'
import { SidePanel, type SidePanelTabs } from './SidePanel.tsx'
import { type PaneDefinition, SplitPane } from './SplitPane.tsx'
import { StatePane, StateTabs } from './StatePane.tsx'
import './workbench.css'

interface Props {
  readonly className?: string
  readonly header: ReactNode
  /** The content of the bar above the stage, which names the run and holds its actions. */
  readonly toolbar: ReactNode
  readonly stage: ReactNode
  /** Whether the stage needs extra width because it shows two clusters. */
  readonly isStageWide?: boolean
  /** The bar with which the user acts on the cluster. */
  readonly actions?: ReactNode
  readonly caption: ReactNode
  readonly timeline: ReactNode
  readonly sideTabs: SidePanelTabs
  /** A dismissible prompt, shown below the side panel or, on a small screen, below the logs. */
  readonly prompt?: ReactNode
}

const SIDE_PANE: PaneDefinition = {
  id: 'side',
  name: t('the side panel'),
  orientation: 'horizontal',
  defaultSize: '26.5%',
  minSizePx: 316,
  neighborMinSizePx: 580,
}
const STATE_PANE: PaneDefinition = {
  id: 'state',
  name: t('the logs and variables'),
  orientation: 'horizontal',
  defaultSize: '50%',
  minSizePx: 250,
  neighborMinSizePx: 320,
}
const NARROW_STATE_PANE: PaneDefinition = { ...STATE_PANE, defaultSize: '30%' }
const TIMELINE_PANE: PaneDefinition = {
  id: 'timeline',
  name: t('the timeline'),
  orientation: 'vertical',
  defaultSize: '190px',
  minSizePx: 120,
  neighborMinSizePx: 360,
}

/** Windows in which the timeline would take height that the logs and variables need. */
const SHORT_WINDOW_QUERY = '(max-height: 879px)'

/**
 * The layout shared by the simulator and the trace viewer: the stage, the logs and variables, a tabbed side
 * panel, the caption, the playback bar and the timeline. It also installs the view's keyboard shortcuts.
 */
export function Workbench(props: Props) {
  const { className = '', header, toolbar, stage, isStageWide, caption, timeline, sideTabs, prompt } = props
  const isSmallScreen = useIsSmallScreen()
  const isOpen = useOpenPanes()
  const run = useRun()
  const hasDebugger = useStore(debuggerVisibilityStore, (visibility) => isDebuggerOpen(run, visibility))
  const hasBegun = useThrottledRunState(({ frame }) => frame !== null && frame.events > 0)
  const toggles = (isSmallScreen ? (['timeline'] as const) : PANE_IDS).map(
    (id): ViewCommandHandler => ({ id: `pane.${id}`, run: () => updatePane(id, { isOpen: !isOpen[id] }) }),
  )
  useKeyboardCommands({ bindings: [...toggles, { id: 'pane.reset', run: () => resetPanes() }] })

  const top = <div className="workbench-toolbar">{toolbar}</div>
  const cluster = (
    <div className="app-stage">
      {stage}
      {props.actions}
    </div>
  )
  const playback = (
    <div className="workbench-playback">
      <PanelErrorBoundary name={t('The playback bar')}>
        <PlaybackBar>
          <CommandButton
            command="pane.timeline"
            className="workbench-timeline-toggle"
            aria-label={t('Timeline')}
            aria-expanded={isOpen.timeline}
          >
            <span>{t('Timeline')}</span>
            {isOpen.timeline ? <ChevronDown aria-hidden="true" /> : <ChevronUp aria-hidden="true" />}
          </CommandButton>
        </PlaybackBar>
      </PanelErrorBoundary>
    </div>
  )
  const lanes = <div className="workbench-timeline">{timeline}</div>
  const side = <SidePanel tabs={sideTabs}>{!isSmallScreen && prompt}</SidePanel>
  return (
    <DebuggerOpenContext value={hasDebugger}>
      <div className={`workbench ${className}`}>
        {header}
        {isSmallScreen ? (
          <main className="workbench-column">
            <div className="workbench-first-screen">
              {top}
              {cluster}
              {caption}
              {playback}
              {isOpen.timeline && lanes}
              <PanelErrorBoundary name={t('The log view')}>
                <LogMatrix maxRowsHeightPx={0} />
              </PanelErrorBoundary>
              {prompt}
            </div>
            <StateTabs />
            {side}
          </main>
        ) : (
          <main className="workbench-panes">
            <SplitPane
              pane={SIDE_PANE}
              isOpen={isOpen.side}
              neighbor={
                <SplitPane
                  pane={TIMELINE_PANE}
                  isOpen={isOpen.timeline}
                  neighbor={
                    <div className="workbench-center">
                      {top}
                      <SplitPane
                        pane={isStageWide ? NARROW_STATE_PANE : STATE_PANE}
                        isOpen={isOpen.state}
                        neighbor={cluster}
                      >
                        <StatePane />
                      </SplitPane>
                      {caption}
                      {playback}
                    </div>
                  }
                >
                  {lanes}
                </SplitPane>
              }
            >
              {side}
            </SplitPane>
          </main>
        )}
        {hasBegun && <ScreenReaderAnnouncer />}
      </div>
    </DebuggerOpenContext>
  )
}

/** Returns which panes are open. A pane opens by itself when something is about to be shown in it. */
function useOpenPanes(): Record<PaneId, boolean> {
  const panes = useStore(paneStore)
  const isShortWindow = useMediaQuery(SHORT_WINDOW_QUERY)
  const isSmallScreen = useIsSmallScreen()
  const hasSideDialog = useUiState(({ dialog }) => isSideDialog(dialog))
  const showsProbabilityCurve = useRunState((state) => state.showsProbabilityCurve)
  useLayoutEffect(() => {
    if (showsProbabilityCurve) updatePane('timeline', { isOpen: true })
  }, [showsProbabilityCurve])
  const breakpointHit = useRunState(({ ruleStop }) => (ruleStop?.isBreakpoint ? ruleStop : null))
  useLayoutEffect(() => {
    if (breakpointHit === null) return
    selectSidePanelTab('algorithm')
    updatePane('side', { isOpen: true })
  }, [breakpointHit])
  return {
    state: panes.state.isOpen ?? true,
    side: hasSideDialog || (panes.side.isOpen ?? true),
    timeline: panes.timeline.isOpen ?? !(isShortWindow || isSmallScreen),
  }
}
