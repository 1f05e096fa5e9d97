import { useEffect } from 'react'
import { getLessonStore } from '#services/lesson-player/lesson-state.ts'
import { resetRingTool } from '#services/selection/selection.ts'
import { useRun } from '#ui/components/hooks/run-context.ts'

/** Closes the active tool when the slide changes. It would stop the next slide, or turn pointing there into a cut. */
export function useToolResetBetweenSlides(): void {
  const run = useRun()
  useEffect(
    () =>
      getLessonStore(run).subscribe(({ index }, before) => {
        if (index !== before.index) resetRingTool(run)
      }),
    [run],
  )
}
