import { useState } from 'react'
import { formatNodeName, type ServerId, serverId } from '../../../core/base/ids.ts'
import type { ClientFrame, Frame } from '../../../engine/protocol/protocol.ts'
import { useThrottledRunState } from '../../hooks/run-context.ts'
import { CommandBox } from './CommandBox.tsx'
import './clients.css'
import { OperationRow } from './OperationRow.tsx'
import { RateSlider } from './SteadyRate.tsx'

const MAX_FINISHED_SHOWN = 6

/**
 * Side panel with the controls and recent commands of the manual client C1 and the steady-rate client C2
 * (Raft §8).
 */
export function ClientsPanel() {
  const frame = useThrottledRunState((state) => state.frame)
  if (frame === null) return null
  const [manual, steady] = frame.clients
  return (
    <div className="panel">
      {manual !== undefined && <ManualClient frame={frame} client={manual} />}
      {steady !== undefined && <SteadyClient frame={frame} client={steady} />}
    </div>
  )
}

function ManualClient({ frame, client }: { frame: Frame; client: ClientFrame }) {
  const [to, setTo] = useState<ServerId | null>(null)
  const server = frame.servers.some(({ id }) => id === to) ? to : null
  return (
    <section>
      <h3>
        C1, your commands <KnownLeader client={client} />
      </h3>
      <label className="clients-to">
        Send to
        <select
          className="panel-select small"
          value={server ?? ''}
          onChange={({ target }) => setTo(target.value === '' ? null : serverId(Number(target.value)))}
        >
          <option value="">
            {client.leader === null ? 'any server' : `the leader it knows, ${formatNodeName(client.leader)}`}
          </option>
          {frame.servers.map(({ id }) => (
            <option key={id} value={id}>
              {formatNodeName(id)}
            </option>
          ))}
        </select>
      </label>
      <CommandBox id="command-box" name="Command for the cluster" server={server} />
      <OperationList client={client} emptyText="No command sent yet. Try put x 3." />
    </section>
  )
}

function SteadyClient({ frame, client }: { frame: Frame; client: ClientFrame }) {
  const rate = frame.settings.clientRate
  const emptyText = rate === 0 ? 'It is off. Set a rate to start it.' : 'Its first command is due soon.'
  return (
    <section>
      <h3>
        C2, a steady stream <KnownLeader client={client} />
      </h3>
      <RateSlider rate={rate} />
      <OperationList client={client} emptyText={emptyText} />
    </section>
  )
}

function KnownLeader({ client: { leader } }: { client: ClientFrame }) {
  return (
    <small>{leader === null ? 'knows no leader' : `thinks ${formatNodeName(leader)} is the leader`}</small>
  )
}

function OperationList({ client, emptyText }: { client: ClientFrame; emptyText: string }) {
  const { open, done } = client
  if (open.length + done.length === 0) return <p className="clients-empty">{emptyText}</p>
  return (
    <ol className="clients-operations" aria-label={`Commands of ${formatNodeName(client.id)}`}>
      {open.map((operation) => (
        <OperationRow key={operation.serial} client={client.id} operation={operation} />
      ))}
      {done
        .slice(-MAX_FINISHED_SHOWN)
        .reverse()
        .map((operation) => (
          <OperationRow key={operation.serial} client={client.id} operation={operation} />
        ))}
    </ol>
  )
}
