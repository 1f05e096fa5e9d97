import { formatInteger } from '../../ui/components/format.ts'
import { useSearchState } from './use-finder.ts'

/** Shows the number of scenarios and events searched so far, and the search rate. */
export function SearchMetrics() {
  const kind = useSearchState((state) => state.kind)
  const { scenarios, events, seconds } = useSearchState((state) => state.tried)
  if (kind === 'idle') return null
  const rate = seconds > 0 ? Math.round(scenarios / seconds) : 0
  return (
    <dl className="find-stats">
      <Metric name="scenarios" value={formatInteger(scenarios)} />
      <Metric name="events" value={formatInteger(events)} />
      <Metric name="per second" value={formatInteger(rate)} />
      <Metric name="seconds" value={seconds.toFixed(1)} />
    </dl>
  )
}

function Metric({ name, value }: { name: string; value: string }) {
  return (
    <div>
      <dt>{name}</dt>
      <dd className="tabular">{value}</dd>
    </div>
  )
}
