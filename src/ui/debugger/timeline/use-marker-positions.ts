import { type RefObject, useEffect } from 'react'
import { requestRedraw } from '#engine/client/run/frame-loop.ts'
import { useRun } from '../../components/hooks/run-context.ts'
import { timelineCamera } from './camera.ts'

/**
 * Keeps each child of `container` positioned on the timeline at the time in its `data-at` attribute (µs),
 * hiding it when out of view. The children are moved directly in every animation frame, without a React render.
 */
export function useTimelineMarkerPositions(container: RefObject<HTMLElement | null>): void {
  const run = useRun()
  // Request an animation frame after every render, because the render may have added children without a position.
  useEffect(requestRedraw)
  useEffect(
    () =>
      run.player.onTick(() => {
        for (const mark of container.current?.children ?? []) {
          if (!(mark instanceof HTMLElement)) continue
          const x = timelineCamera.xOf(Number(mark.dataset['at']))
          mark.hidden = x < 0 || x > timelineCamera.width
          mark.style.transform = `translateX(${x}px)`
        }
      }),
    [run.player.onTick, container],
  )
}
