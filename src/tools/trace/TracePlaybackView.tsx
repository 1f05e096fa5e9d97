import { useEffect } from 'react'
import { t } from '#core/i18n/translate.ts'
import { DisplayFormatScope } from '#ui/components/DisplayFormatScope.tsx'
import { PanelErrorBoundary } from '#ui/components/errors/boundaries.tsx'
import { usePageTitle } from '#ui/components/hooks/browser.ts'
import { RunContext } from '#ui/components/hooks/run-context.ts'
import { useFocusRecovery } from '#ui/components/keyboard/focus.ts'
import { EventListPanel } from '#ui/debugger/events/EventListPanel.tsx'
import { timelineCamera } from '#ui/debugger/timeline/camera.ts'
import { Timeline } from '#ui/debugger/timeline/Timeline.tsx'
import { RingPane } from '#ui/pictures/ring/RingPane.tsx'
import { PageWithSafety, type SidePanelTabs } from '#ui/workspace/workbench/SidePanel.tsx'
import { Workbench } from '#ui/workspace/workbench/Workbench.tsx'
import { TraceOutcomeChip, TraceProblemBar, TraceProblemMarkers } from './problem-indicators.tsx'
import { TraceAlgorithmPanel } from './TraceAlgorithmPanel.tsx'
import { TraceHeader } from './TraceHeader.tsx'
import { TracePanel } from './TracePanel.tsx'
import { TraceSafetyPanel } from './TraceSafetyPanel.tsx'
import { type PlayableTrace, TraceContext } from './trace-context.ts'
import './styles/trace-workspace.css'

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

/**
 * Plays back a trace in the simulator's `Workbench`, with its own header, caption and side tabs, next to the lines of
 * the trace file.
 */
export function TracePlaybackView({ trace }: { trace: PlayableTrace }) {
  // Show server names, log indexes and terms as the user's program writes them.
  const { names, numbering } = trace.playback.metadata
  return (
    <DisplayFormatScope format={{ serverNames: names, numbering }}>
      <TracePlayer trace={trace} />
    </DisplayFormatScope>
  )
}

function TracePlayer({ trace }: { trace: PlayableTrace }) {
  useFocusRecovery()
  usePageTitle(t('Check your Raft'))
  const { run, metadata } = trace.playback
  useEffect(() => {
    run.player.start()
    return () => run.player.stop()
  }, [run])
  useZoomToLatency(metadata.latencyMicros)
  return (
    <RunContext value={run}>
      <TraceContext value={trace}>
        <TraceWorkbench />
      </TraceContext>
    </RunContext>
  )
}

function TraceWorkbench() {
  return (
    <Workbench
      className="trace-workspace"
      header={<TraceHeader />}
      ring={<RingPane safetyChip={<TraceOutcomeChip />} />}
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
/** The point of the timeline that stays in place while it zooms. */
const LEFT_EDGE_X = 0

/** Zooms the timeline so that a typical message is `MESSAGE_WIDTH_PX` wide. Restores the zoom on unmount. */
function useZoomToLatency(latencyMicros: number): void {
  useEffect(() => {
    const { microsPerPixel: savedMicrosPerPixel, start: savedStart } = timelineCamera
    // A latency of 0 means that it is unknown.
    if (latencyMicros > 0) {
      const zoomFactor = (savedMicrosPerPixel * MESSAGE_WIDTH_PX) / latencyMicros
      timelineCamera.zoom(zoomFactor, LEFT_EDGE_X)
    }
    return () => {
      timelineCamera.zoom(timelineCamera.microsPerPixel / savedMicrosPerPixel, LEFT_EDGE_X)
      timelineCamera.start = savedStart
    }
  }, [latencyMicros])
}
