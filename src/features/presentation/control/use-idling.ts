import { useEffect } from 'react'
import { canStartIdling, startIdling, stopIdling } from '#services/lesson-player/idling.ts'
import { useRun } from '#ui/components/hooks/run-context.ts'
import { useLessonPlayback } from '#ui/components/hooks/use-lesson-state.ts'

/**
 * Keeps playback running on a slide whose cluster only exchanges heartbeats, so that it does not look frozen. This
 * idling stops when the cluster is hidden or the component unmounts.
 */
export function useIdling(isClusterVisible: boolean): void {
  const run = useRun()
  const canStart = useLessonPlayback(canStartIdling)
  useEffect(() => {
    if (isClusterVisible && canStart) startIdling(run)
  }, [run, isClusterVisible, canStart])
  // Stopping needs its own effect. Starting makes `canStart` false, so a cleanup above would stop the idling at once.
  useEffect(() => {
    if (!isClusterVisible) return
    return () => stopIdling(run)
  }, [run, isClusterVisible])
}
