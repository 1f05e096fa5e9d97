import { formatConfidenceInterval, formatProbability } from '../../content/narration/futures/probability.ts'
import { seekToEvent } from '../../services/actions/navigate.ts'
import { formatMillis } from '../../ui/components/format.ts'
import { useRun } from '../../ui/hooks/run-context.ts'
import { wilsonInterval } from './interval.ts'
import { useLikelihoodState } from './use-likely.ts'

/** Lists the points of the curve as an accessible table. */
export function EstimateTable() {
  const run = useRun()
  const points = useLikelihoodState((state) => state.points)
  return (
    <details className="likelihood-table">
      <summary>{points.length} moments as a table</summary>
      <table>
        <thead>
          <tr>
            <th scope="col">From</th>
            <th scope="col">Share</th>
            <th scope="col">95 % confidence</th>
            <th scope="col">Futures</th>
          </tr>
        </thead>
        <tbody>
          {points.map((point) => (
            <tr key={point.events}>
              <th scope="row">
                <button type="button" className="panel-link" onClick={() => seekToEvent(run, point.events)}>
                  {formatMillis(point.at)} ms
                </button>
              </th>
              <td>{formatProbability(point.share)}</td>
              <td>
                {point.certain
                  ? 'came about'
                  : formatConfidenceInterval({ ...point, ...wilsonInterval(point.hits, point.tried) })}
              </td>
              <td>{point.certain ? '–' : point.tried}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </details>
  )
}
