import { useEffect } from 'react'
import { canStartIdling, startIdling, stopIdling } from '#services/lesson-player/idling.ts'
import { useRun } from '#ui/hooks/run-context.ts'
import { useLessonPlayback } from '#ui/hooks/use-lesson-state.ts'

/** Keeps the heartbeats of an idle cluster going, for as long as its slide is presented and `isVisible`. */
export function useIdling(isVisible: boolean): void {
  const run = useRun()
  const canStart = useLessonPlayback(canStartIdling)
  useEffect(() => {
    if (isVisible && canStart) startIdling(run)
  }, [run, isVisible, canStart])
  useEffect(() => (isVisible ? () => stopIdling(run) : undefined), [run, isVisible])
}
