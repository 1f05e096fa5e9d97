import { useEffect } from 'react'
import { useStore } from 'zustand'
import { callServers } from '../../core/base/ids.ts'
import type { Run } from '../../engine/client/run/run.ts'
import { isPresenting, stopPresenting, usePage } from '../../services/ui-state/page.ts'
import { PlaybackBar } from '../../ui/cluster/playback/Transport.tsx'
import { ClusterStage } from '../../ui/cluster/stage/Stage.tsx'
import { timelineCamera } from '../../ui/cluster/timeline/camera.ts'
import { Timeline } from '../../ui/cluster/timeline/Timeline.tsx'
import { Area } from '../../ui/errors/Area.tsx'
import { Part } from '../../ui/errors/Part.tsx'
import { RunContext, useRun } from '../../ui/hooks/run-context.ts'
import { useCommands } from '../../ui/keyboard/use-commands.ts'
import { Aside, EVENTS_PANEL, type PanelList, SAFETY_PANEL } from '../../ui/workspace/Aside.tsx'
import { Beside } from './Beside.tsx'
import { ProblemBar } from './ProblemBar.tsx'
import { ProblemMarks } from './ProblemMarks.tsx'
import { RecordedServers } from './RecordedServers.tsx'
import { correctRaft } from './state/correct-raft.ts'
import { TraceHall } from './TraceHall.tsx'
import { TraceHeader } from './TraceHeader.tsx'
import { TracePanel } from './TracePanel.tsx'
import { type ShownTrace, TraceContext, useTrace } from './trace-context.ts'
import './trace-desk.css'

const PANELS: PanelList = [
  { id: 'trace', label: 'Your trace', short: 'Trace', Body: TracePanel },
  EVENTS_PANEL,
  { id: 'server', label: 'Server', Body: RecordedServers },
  SAFETY_PANEL,
]

/** The run in a trace, as any run is looked at, with the lines of the trace beside it. */
export function TraceDesk({ trace }: { trace: ShownTrace }) {
  const own = useRun()
  const { run, read } = trace.shown
  // Before anything is drawn: every name on the page is the trace's.
  callServers(read.names)
  useEffect(() => {
    callServers(read.names)
    return () => callServers([])
  }, [read])
  useEffect(() => {
    run.player.start()
    return () => run.player.stop()
  }, [run])
  useZoom(read.flight)
  return (
    <RunContext value={run}>
      <TraceContext value={trace}>
        <Shown own={own} />
      </TraceContext>
    </RunContext>
  )
}

/** On the viewer's desk, or before an audience. */
function Shown({ own }: { own: Run }) {
  const presenting = usePage(isPresenting)
  if (!presenting) return <Desk own={own} />
  return (
    <Part onMissing={stopPresenting}>
      <TraceHall />
    </Part>
  )
}

function Desk({ own }: { own: Run }) {
  const correct = useStore(correctRaft, ({ run }) => run)
  const isJudging = useTrace().judged === null
  useCommands()
  return (
    <div className="app trace-desk" data-judging={isJudging || undefined}>
      <TraceHeader />
      <main className="app-main">
        <div className="app-stage">
          {correct === null ? <ClusterStage /> : <Beside correct={correct} own={own} />}
        </div>
        <Aside panels={PANELS} />
      </main>
      <Area name="The caption">
        <ProblemBar />
      </Area>
      <footer className="app-time">
        <Area name="The playback bar">
          <PlaybackBar />
        </Area>
        <Area name="The timeline">
          <Timeline>
            <ProblemMarks />
          </Timeline>
        </Area>
      </footer>
    </div>
  )
}

/** How wide a message is on the timeline, in CSS pixels. */
const WIDE = 12

/** Programs differ in how fast their messages are: the timeline shows them as long as those of a simulated run. */
function useZoom(flight: number): void {
  useEffect(() => {
    const { perPixel, start } = timelineCamera
    if (flight > 0) timelineCamera.zoom((perPixel * WIDE) / flight, 0)
    return () => {
      timelineCamera.zoom(timelineCamera.perPixel / perPixel, 0)
      timelineCamera.start = start
    }
  }, [flight])
}
