import type { HighlightTarget } from '../../../core/scenario/tour-step.ts'
import { reducedMotionQuery } from '../../hooks/media-query.ts'
import { useRun, useRunState } from '../../hooks/run-context.ts'
import { isSameMessageId } from '../selectors/is-selected.ts'
import { messageProgressAt, quantizeProgress } from './flights.ts'
import { pointOnMessagePath, type StageLayout } from './geometry.ts'

/** Circles the highlighted messages. Highlights appear only while paused, so the circles need no animation. */
export function HighlightedMessages({
  layout,
  targets,
}: {
  layout: StageLayout
  targets: readonly HighlightTarget[]
}) {
  const run = useRun()
  const names = targets.flatMap((target) => (target.kind === 'message' ? [target.message] : []))
  const frame = useRunState((state) => (names.length === 0 ? null : state.frame))
  if (frame === null) return null
  const reducedMotion = reducedMotionQuery().matches
  return frame.flights
    .filter((flight) => names.some((name) => isSameMessageId(name, flight.name)))
    .map((flight) => {
      const { from, to } = flight.message
      const along = messageProgressAt(flight, run.player.now)
      const { x, y } = pointOnMessagePath(layout, from, to, reducedMotion ? quantizeProgress(along) : along)
      return (
        <circle
          key={Object.values(flight.name).join()}
          className="message-highlight"
          cx={x}
          cy={y}
          r={16 * Math.max(0.8, layout.scale)}
        />
      )
    })
}
