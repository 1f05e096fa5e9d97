import { useRef } from 'react'
import { useRun, useRunState } from '../../hooks/run-context.ts'
import { findSubjectPane, type PicturePane } from './subject-pane.ts'

/**
 * Returns which pane, the ring or the logs, best shows what is happening at the displayed position. A small screen
 * gives that pane the space. Returns `null` if nothing has called for either yet.
 * @param since Ignores what happened before this simulated time, in µs.
 */
export function useSubjectPane(since = 0): PicturePane | null {
  const run = useRun()
  const pane = useRef<PicturePane | null>(null)
  return useRunState(() => {
    const moment = run.player.getMoment()
    // After the user edits the run, the playback schedule no longer matches the frame on screen. Keep the previous pane
    // until a frame of the edited run arrives.
    if (moment !== null && run.isCurrentFrame(moment.frame))
      pane.current = findSubjectPane(run.player.currentSchedule, moment.position, since)
    return pane.current
  })
}
