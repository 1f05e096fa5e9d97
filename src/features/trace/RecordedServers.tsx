import { formatNodeName } from '../../core/base/ids.ts'
import { selectServer } from '../../services/selection/selection.ts'
import { useRun, useThrottledRunState } from '../../ui/hooks/run-context.ts'

/** Tabulates the servers' recorded state. Traces contain no timers, disk state or replication progress. */
export function ServerTable() {
  const run = useRun()
  const servers = useThrottledRunState(({ frame }) => frame?.servers ?? [])
  const selected = useThrottledRunState(({ selection }) =>
    selection?.kind === 'server' ? selection.server : null,
  )
  return (
    <div className="panel">
      <table className="trace-servers">
        <thead>
          <tr>
            <th>Server</th>
            <th>Role</th>
            <th>currentTerm</th>
            <th>votedFor</th>
            <th>commitIndex</th>
            <th>Last entry</th>
          </tr>
        </thead>
        <tbody>
          {servers.map(({ id, state, role, currentTerm, votedFor, commitIndex, lastIndex, lastTerm }) => (
            <tr key={id} data-selected={id === selected || undefined}>
              <th scope="row">
                <button type="button" onClick={() => selectServer(run, id)}>
                  {formatNodeName(id)}
                </button>
              </th>
              <td>{state === 'down' ? 'crashed' : role}</td>
              <td>{currentTerm}</td>
              <td>{votedFor === null ? '–' : formatNodeName(votedFor)}</td>
              <td>{commitIndex}</td>
              <td>{lastIndex === 0 ? '–' : `${lastIndex}, term ${lastTerm}`}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  )
}
