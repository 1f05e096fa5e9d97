import { useRef } from 'react'
import { useRun, useRunState } from '../../hooks/run-context.ts'
import { findSubjectPane, type PicturePane } from './subject-pane.ts'

/** Returns the pane that the current run is about at the displayed position. See `findSubjectPane`. */
export function useSubjectPane(since = 0): PicturePane | null {
  const run = useRun()
  const pane = useRef<PicturePane | null>(null)
  return useRunState(() => {
    const moment = run.player.getMoment()
    // After an edit, the schedule no longer matches the frame on screen, so the pane stays until the next frame arrives.
    if (moment !== null && run.isCurrentFrame(moment.frame))
      pane.current = findSubjectPane(run.player.currentSchedule, moment.position, since)
    return pane.current
  })
}
