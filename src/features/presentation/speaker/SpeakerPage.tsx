import { useEffect, useState } from 'react'
import { Run } from '../../../engine/client/run/run.ts'
import { pausePlayback } from '../../../services/actions/navigate.ts'
import { ClusterStage } from '../../../ui/cluster/stage/ClusterStage.tsx'
import { ToastRegion } from '../../../ui/components/Notice.tsx'
import { RunContext } from '../../../ui/hooks/run-context.ts'
import { WorkspaceOverlays } from '../../../ui/workspace/Dialogs.tsx'
import { SpeakerClock } from './Clock.tsx'
import type { PresentationStatus, PresenterCommand, SpeakerChannel } from './channel.ts'
import { mirrorPresentation } from './follow.ts'
import { SpeakerNotes } from './Prompter.tsx'
import { SpeakerControls } from './SpeakerWays.tsx'
import './speaker.css'

/** The audience window counts as closed after this long without a status message. */
const DISCONNECT_TIMEOUT_MS = 4000

/**
 * The speaker window: mirrors the audience window, shows notes and the next step, and controls the
 * presentation.
 */
export function SpeakerPage({ presentationId }: { presentationId: string }) {
  const [run, setRun] = useState<Run | null>(null)
  const [channel, setChannel] = useState<SpeakerChannel<PresenterCommand> | null>(null)
  const [status, setStatus] = useState<PresentationStatus | null>(null)
  useEffect(() => {
    const mirror = new Run()
    pausePlayback(mirror)
    mirror.player.start()
    mirror.start()
    let timeout = 0
    const opened = mirrorPresentation(mirror, presentationId, (next) => {
      clearTimeout(timeout)
      timeout = window.setTimeout(() => setStatus(null), DISCONNECT_TIMEOUT_MS)
      setStatus(next)
    })
    setRun(mirror)
    setChannel(opened)
    return () => {
      clearTimeout(timeout)
      opened.close()
      mirror.close()
    }
  }, [presentationId])
  if (run === null || channel === null) return null
  if (status === null) return <Disconnected />
  return (
    <RunContext value={run}>
      <div className="speaker">
        <main className="speaker-stage">
          <ClusterStage />
        </main>
        <aside className="speaker-side" aria-label="Notes">
          <SpeakerClock />
          <SpeakerNotes status={status} />
        </aside>
        <SpeakerControls status={status} send={channel.send} />
        <ToastRegion />
        <WorkspaceOverlays />
      </div>
    </RunContext>
  )
}

const Disconnected = () => (
  <main className="speaker-missing">
    <h1>The lecture is not open</h1>
    <p>This window shows notes and the next stop while the lecture runs in another window of this browser.</p>
  </main>
)
