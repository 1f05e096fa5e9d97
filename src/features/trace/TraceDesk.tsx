import { useEffect } from 'react'
import { useStore } from 'zustand'
import { setServerNames } from '../../core/base/ids.ts'
import type { Run } from '../../engine/client/run/run.ts'
import { isPresenting, stopPresenting, useUiState } from '../../services/ui-state/page.ts'
import { PlaybackBar } from '../../ui/cluster/playback/PlaybackBar.tsx'
import { ClusterStage } from '../../ui/cluster/stage/ClusterStage.tsx'
import { timelineCamera } from '../../ui/cluster/timeline/camera.ts'
import { Timeline } from '../../ui/cluster/timeline/Timeline.tsx'
import { PanelErrorBoundary } from '../../ui/errors/Area.tsx'
import { ToastErrorBoundary } from '../../ui/errors/Part.tsx'
import { RunContext, useRun } from '../../ui/hooks/run-context.ts'
import { useKeyboardCommands } from '../../ui/keyboard/use-commands.ts'
import { EVENTS_PANEL, SAFETY_PANEL, SidePanel, type SidePanelTabs } from '../../ui/workspace/Aside.tsx'
import { ReferenceComparison } from './Beside.tsx'
import { TraceProblemBar } from './ProblemBar.tsx'
import { TraceProblemMarkers } from './ProblemMarks.tsx'
import { ServerTable } from './RecordedServers.tsx'
import { referenceRunStore } from './state/correct-raft.ts'
import { TracePresentationView } from './TraceHall.tsx'
import { TraceHeader } from './TraceHeader.tsx'
import { TracePanel } from './TracePanel.tsx'
import { type PlayableTrace, TraceContext, useTrace } from './trace-context.ts'
import './trace-desk.css'

const PANELS: SidePanelTabs = [
  { id: 'trace', label: 'Your trace', short: 'Trace', Body: TracePanel },
  EVENTS_PANEL,
  { id: 'server', label: 'Server', Body: ServerTable },
  SAFETY_PANEL,
]

/** Plays back a trace with the regular stage and timeline, next to the trace's source lines. */
export function TraceWorkspace({ trace }: { trace: PlayableTrace }) {
  const own = useRun()
  const { run, read } = trace.playback
  // Set during render, so that the children use the trace's server names from their first render.
  setServerNames(read.names)
  useEffect(() => {
    setServerNames(read.names)
    return () => setServerNames([])
  }, [read])
  useEffect(() => {
    run.player.start()
    return () => run.player.stop()
  }, [run])
  useZoomToLatency(read.latencyMicros)
  return (
    <RunContext value={run}>
      <TraceContext value={trace}>
        <ActiveView own={own} />
      </TraceContext>
    </RunContext>
  )
}

/** Switches between the workspace and presentation mode. */
function ActiveView({ own }: { own: Run }) {
  const presenting = useUiState(isPresenting)
  if (!presenting) return <WorkspaceLayout own={own} />
  return (
    <ToastErrorBoundary onError={stopPresenting}>
      <TracePresentationView />
    </ToastErrorBoundary>
  )
}

function WorkspaceLayout({ own }: { own: Run }) {
  const correct = useStore(referenceRunStore, ({ run }) => run)
  const isChecking = useTrace().result === null
  useKeyboardCommands()
  return (
    <div className="app trace-workspace" data-checking={isChecking || undefined}>
      <TraceHeader />
      <main className="app-main">
        <div className="app-stage">
          {correct === null ? <ClusterStage /> : <ReferenceComparison correct={correct} own={own} />}
        </div>
        <SidePanel panels={PANELS} />
      </main>
      <PanelErrorBoundary name="The caption">
        <TraceProblemBar />
      </PanelErrorBoundary>
      <footer className="app-time">
        <PanelErrorBoundary name="The playback bar">
          <PlaybackBar />
        </PanelErrorBoundary>
        <PanelErrorBoundary name="The timeline">
          <Timeline>
            <TraceProblemMarkers />
          </Timeline>
        </PanelErrorBoundary>
      </footer>
    </div>
  )
}

/** The width of a typical message on the timeline. */
const MESSAGE_WIDTH_PX = 12

/** Zooms the timeline so that a typical message is `MESSAGE_WIDTH_PX` wide. Restores the zoom on unmount. */
function useZoomToLatency(latencyMicros: number): void {
  useEffect(() => {
    const { perPixel, start } = timelineCamera
    if (latencyMicros > 0) timelineCamera.zoom((perPixel * MESSAGE_WIDTH_PX) / latencyMicros, 0)
    return () => {
      timelineCamera.zoom(timelineCamera.perPixel / perPixel, 0)
      timelineCamera.start = start
    }
  }, [latencyMicros])
}
