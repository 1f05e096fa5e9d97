import { useEffect, useState } from 'react'
import type { Frame, Position } from '../../../engine/protocol/protocol.ts'
import { cancelSeekAndPause } from '../../../services/actions/navigate.ts'
import { Button } from '../../components/Button.tsx'
import { formatInteger } from '../../components/format.ts'
import { useRun, useRunState } from '../../hooks/run-context.ts'
import './simulating.css'

/** Seeks that finish sooner show no progress overlay. */
const PROGRESS_DELAY_MS = 300

/** Shows the progress of a long seek, with a button to stop it. */
export function SeekProgressOverlay() {
  const run = useRun()
  const isSeeking = useRunState(
    ({ status, frame }) =>
      status.kind === 'ready' && frame?.reached === false && run.player.seekTarget !== null,
  )
  const [isLong, setLong] = useState(false)
  useEffect(() => {
    if (!isSeeking) return
    const timer = setTimeout(() => setLong(true), PROGRESS_DELAY_MS)
    return () => {
      clearTimeout(timer)
      setLong(false)
    }
  }, [isSeeking])
  return isSeeking && isLong ? <Progress /> : null
}

function Progress() {
  const run = useRun()
  const text = useRunState(({ frame }) => progressText(run.player.seekTarget, frame))
  return (
    <div className="simulating">
      <p>
        <b role="status">Simulating …</b> <span className="tabular">{text}</span>
      </p>
      <Button small variant="primary" onClick={() => cancelSeekAndPause(run)}>
        Stop
      </Button>
    </div>
  )
}

function progressText(goal: Position | null, frame: Frame | null): string {
  if (goal === null || frame === null) return ''
  if (goal.kind === 'events') return `${formatInteger(frame.events)} of ${formatInteger(goal.events)} events`
  return `${formatSeconds(frame.time)} of ${formatSeconds(goal.at)} s`
}

const formatSeconds = (micros: number): string => formatInteger(Math.round(micros / 100_000) / 10)
