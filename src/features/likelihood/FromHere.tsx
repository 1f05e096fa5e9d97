import { describeOutcomeProbability } from '../../content/narration/futures/probability.ts'
import { formatMillis } from '../../ui/components/format.ts'
import { useThrottledRunState } from '../../ui/hooks/run-context.ts'
import { wilsonInterval } from './interval.ts'
import { useLikelihoodState } from './use-likely.ts'

/** Describes the estimate at the playhead, or at the last sampled point before it. */
export function CurrentEstimate() {
  const events = useThrottledRunState(({ frame }) => frame?.events ?? 0)
  const time = useThrottledRunState(({ frame }) => frame?.time ?? 0)
  const points = useLikelihoodState((state) => state.points)
  const outcome = useLikelihoodState((state) => state.outcome)
  const point = points.findLast((one) => one.events <= events)
  const last = points.at(-1)
  if (point === undefined) return null
  if (point.certain)
    return (
      <p className="likelihood-here">
        <b>It has come about</b> in this very history, at {formatMillis(point.at)} ms.
      </p>
    )
  const { low, high } = wilsonInterval(point.hits, point.tried)
  const [subject, predicate] = describeOutcomeProbability({ ...point, low, high }, outcome)
  const isHere = point.events === events
  const isBeyond = point === last && !isHere && time > point.at
  return (
    <p className="likelihood-here">
      <b>{subject}</b> from {isHere ? 'here' : `${formatMillis(point.at)} ms`} {predicate}.
      {isBeyond && ' That is as far as the history was known: try anew to have it up to here.'}
    </p>
  )
}
