import { X } from 'lucide-react'
import { useEffect } from 'react'
import { useStore } from 'zustand'
import { setServerNames } from '#core/base/ids.ts'
import { PAPER_NUMBERING, setDisplayNumbering } from '#core/base/numbering.ts'
import { t } from '#core/i18n/translate.ts'
import type { Run } from '#engine/client/run/run.ts'
import { openScenario } from '#services/persistence/open-scenario.ts'
import { navigate } from '#services/routing/navigation.ts'
import { isPresenting, stopPresenting, useUiState } from '#services/ui-state/ui-store.ts'
import { EventListPanel } from '#ui/cluster/events/EventListPanel.tsx'
import { ClusterStage } from '#ui/cluster/stage/ClusterStage.tsx'
import { timelineCamera } from '#ui/cluster/timeline/camera.ts'
import { Timeline } from '#ui/cluster/timeline/Timeline.tsx'
import { Button } from '#ui/components/Button.tsx'
import { PanelErrorBoundary, ToastErrorBoundary } from '#ui/errors/boundaries.tsx'
import { RunContext, useRun } from '#ui/hooks/run-context.ts'
import { PageWithSafety, type SidePanelTabs } from '#ui/workspace/SidePanel.tsx'
import { Workbench } from '#ui/workspace/Workbench.tsx'
import { TraceOutcomeChip, TraceProblemBar, TraceProblemMarkers } from './problem-indicators.tsx'
import { referenceSimulationStore, stopReferenceSimulation } from './state/reference-run.ts'
import { TraceAlgorithmPanel } from './TraceAlgorithmPanel.tsx'
import { TraceHeader } from './TraceHeader.tsx'
import { TracePanel } from './TracePanel.tsx'
import { TracePresentationView } from './TracePresentationView.tsx'
import { TraceSafetyPanel } from './TraceSafetyPanel.tsx'
import { type PlayableTrace, TraceContext } from './trace-context.ts'
import './trace-workspace.css'

const TraceTab = () => (
  <PageWithSafety safety={<TraceSafetyPanel />}>
    <TracePanel />
  </PageWithSafety>
)

const PANELS: SidePanelTabs = [
  { id: 'trace', label: t('Trace'), Body: TraceTab, parts: ['safety'] },
  { id: 'algorithm', label: t('Algorithm'), Body: TraceAlgorithmPanel },
  { id: 'events', label: t('Events'), Body: EventListPanel },
]

/** Plays back a recorded trace in the cluster diagram and timeline, next to the lines of the trace file. */
export function TracePlaybackView({ trace }: { trace: PlayableTrace }) {
  const mainRun = useRun()
  const { run, metadata } = trace.playback
  // Set during render, so that the children use the trace's server names and numbering from their first render.
  setServerNames(metadata.names)
  setDisplayNumbering(metadata.numbering)
  useEffect(() => {
    setServerNames(metadata.names)
    setDisplayNumbering(metadata.numbering)
    return () => {
      setServerNames([])
      setDisplayNumbering(PAPER_NUMBERING)
    }
  }, [metadata])
  useEffect(() => {
    run.player.start()
    return () => run.player.stop()
  }, [run])
  useZoomToLatency(metadata.latencyMicros)
  return (
    <RunContext value={run}>
      <TraceContext value={trace}>
        <ActiveView mainRun={mainRun} />
      </TraceContext>
    </RunContext>
  )
}

/** Renders the trace in presentation mode if that is on, and in the normal layout otherwise. */
function ActiveView({ mainRun }: { mainRun: Run }) {
  const presenting = useUiState(isPresenting)
  if (!presenting) return <WorkspaceLayout mainRun={mainRun} />
  return (
    <ToastErrorBoundary onError={stopPresenting}>
      <TracePresentationView />
    </ToastErrorBoundary>
  )
}

function WorkspaceLayout({ mainRun }: { mainRun: Run }) {
  const referenceRun = useStore(referenceSimulationStore, ({ run }) => run)
  return (
    <Workbench
      className="trace-workspace"
      header={<TraceHeader />}
      stage={
        referenceRun === null ? (
          <ClusterStage safetyChip={<TraceOutcomeChip />} />
        ) : (
          <ReferenceComparison referenceRun={referenceRun} mainRun={mainRun} />
        )
      }
      isStageWide={referenceRun !== null}
      caption={
        <PanelErrorBoundary name={t('The caption')}>
          <TraceProblemBar />
        </PanelErrorBoundary>
      }
      timeline={
        <PanelErrorBoundary name={t('The timeline')}>
          <Timeline>
            <TraceProblemMarkers />
          </Timeline>
        </PanelErrorBoundary>
      }
      sideTabs={PANELS}
    />
  )
}

/** How wide a typical message appears on the timeline when a trace is opened. */
const MESSAGE_WIDTH_PX = 12

/** Zooms the timeline so that a typical message is `MESSAGE_WIDTH_PX` wide. Restores the zoom on unmount. */
function useZoomToLatency(latencyMicros: number): void {
  useEffect(() => {
    const { microsPerPixel, start } = timelineCamera
    if (latencyMicros > 0) timelineCamera.zoom((microsPerPixel * MESSAGE_WIDTH_PX) / latencyMicros, 0)
    return () => {
      timelineCamera.zoom(timelineCamera.microsPerPixel / microsPerPixel, 0)
      timelineCamera.start = start
    }
  }, [latencyMicros])
}

const TRACE_STAGE = { label: t('Cluster, your Raft'), isEditable: false }
const REFERENCE_STAGE = { label: t('Cluster, correct Raft'), isEditable: false }

/**
 * Shows the recorded cluster beside a simulation of correct Raft with the same faults and client commands.
 */
function ReferenceComparison({ referenceRun, mainRun }: { referenceRun: Run; mainRun: Run }) {
  useEffect(() => {
    referenceRun.player.start()
    return () => referenceRun.player.stop()
  }, [referenceRun])
  const open = () => {
    const { scenario, frame } = referenceRun.state.getState()
    const view =
      frame === null ? scenario.view : { ...scenario.view, at: referenceRun.player.currentPosition(frame).at }
    stopReferenceSimulation()
    void openScenario(mainRun, { ...scenario, view })
    navigate('#/')
  }
  return (
    <div className="trace-side-by-side">
      <section aria-label={t('Your Raft')}>
        <header>
          <h2>{t('Your Raft')}</h2>
        </header>
        <ClusterStage sideBySide={TRACE_STAGE} showsLogs safetyChip={<TraceOutcomeChip />} />
      </section>
      <section aria-label={t('Correct Raft')}>
        <header>
          <h2>{t('Correct Raft')}</h2>
          <span>{t('recorded faults and commands')}</span>
          <Button small onClick={open}>
            {t('Open in simulator')}
          </Button>
          <Button small variant="quiet" label={t('Close comparison')} onClick={stopReferenceSimulation}>
            <X aria-hidden="true" />
          </Button>
        </header>
        <RunContext value={referenceRun}>
          <ClusterStage sideBySide={REFERENCE_STAGE} showsLogs />
        </RunContext>
      </section>
    </div>
  )
}
