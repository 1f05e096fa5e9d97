import { useEffect } from 'react'
import { canStartIdling, startIdling, stopIdling } from '#services/lesson-player/idling.ts'
import { useRun } from '#ui/hooks/run-context.ts'
import { useLessonPlayback } from '#ui/hooks/use-lesson-state.ts'

/**
 * Keeps playback running on a slide whose cluster only exchanges heartbeats, so that it does not look frozen. This
 * idling stops when `isVisible` turns false or the component unmounts.
 */
export function useIdling(isVisible: boolean): void {
  const run = useRun()
  const canStart = useLessonPlayback(canStartIdling)
  useEffect(() => {
    if (isVisible && canStart) startIdling(run)
  }, [run, isVisible, canStart])
  // Stopping needs its own effect. Starting makes `canStart` false, so a cleanup above would stop the idling at once.
  useEffect(() => {
    if (!isVisible) return
    return () => stopIdling(run)
  }, [run, isVisible])
}
