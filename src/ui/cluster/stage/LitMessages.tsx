import type { Target } from '../../../core/scenario/stops.ts'
import { reducedMotionQuery } from '../../hooks/media-query.ts'
import { useRun, useRunState } from '../../hooks/run-context.ts'
import { isSame } from '../selectors/is-selected.ts'
import { progress, stepped } from './flights.ts'
import { type Layout, pointOnWay } from './geometry.ts'

/** Rings around the messages that the words on the page speak of. Time stands still then, and so do the messages. */
export function LitMessages({ layout, targets }: { layout: Layout; targets: readonly Target[] }) {
  const run = useRun()
  const names = targets.flatMap((target) => (target.kind === 'message' ? [target.message] : []))
  const frame = useRunState((state) => (names.length === 0 ? null : state.frame))
  if (frame === null) return null
  const isCalm = reducedMotionQuery().matches
  return frame.flights
    .filter((flight) => names.some((name) => isSame(name, flight.name)))
    .map((flight) => {
      const { from, to } = flight.message
      const along = progress(flight, run.player.now)
      const { x, y } = pointOnWay(layout, from, to, isCalm ? stepped(along) : along)
      return (
        <circle
          key={Object.values(flight.name).join()}
          className="flight-lit"
          cx={x}
          cy={y}
          r={16 * Math.max(0.8, layout.scale)}
        />
      )
    })
}
