import { useEffect, useState } from 'react'
import { Run } from '../../../engine/client/run/run.ts'
import { pause } from '../../../services/actions/navigate.ts'
import { ClusterStage } from '../../../ui/cluster/stage/Stage.tsx'
import { Notice } from '../../../ui/components/Notice.tsx'
import { RunContext } from '../../../ui/hooks/run-context.ts'
import { Dialogs } from '../../../ui/workspace/Dialogs.tsx'
import { Clock } from './Clock.tsx'
import type { Line, Shown, Wish } from './channel.ts'
import { followHall } from './follow.ts'
import { Prompter } from './Prompter.tsx'
import { SpeakerWays } from './SpeakerWays.tsx'
import './speaker.css'

/** A hall that says nothing for so long is closed. */
const SILENT_MS = 4000

/** The speaker's own window: what the hall sees, what comes next, and everything to steer it with. */
export function SpeakerPage({ hall }: { hall: string }) {
  const [run, setRun] = useState<Run | null>(null)
  const [line, setLine] = useState<Line<Wish> | null>(null)
  const [shown, setShown] = useState<Shown | null>(null)
  useEffect(() => {
    const made = new Run()
    pause(made)
    made.player.start()
    made.start()
    let silence = 0
    const opened = followHall(made, hall, (next) => {
      clearTimeout(silence)
      silence = window.setTimeout(() => setShown(null), SILENT_MS)
      setShown(next)
    })
    setRun(made)
    setLine(opened)
    return () => {
      clearTimeout(silence)
      opened.close()
      made.close()
    }
  }, [hall])
  if (run === null || line === null) return null
  if (shown === null) return <NoHall />
  return (
    <RunContext value={run}>
      <div className="speaker">
        <main className="speaker-stage">
          <ClusterStage />
        </main>
        <aside className="speaker-side" aria-label="Notes">
          <Clock />
          <Prompter shown={shown} />
        </aside>
        <SpeakerWays shown={shown} tell={line.tell} />
        <Notice />
        <Dialogs />
      </div>
    </RunContext>
  )
}

const NoHall = () => (
  <main className="speaker-missing">
    <h1>The lecture is not open</h1>
    <p>This window shows notes and the next stop while the lecture runs in another window of this browser.</p>
  </main>
)
