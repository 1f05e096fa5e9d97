import { HardDrive, MemoryStick } from 'lucide-react'
import { formatNodeName, type ServerId } from '../../../core/base/ids.ts'
import type { Frame, ServerFrame } from '../../../engine/protocol/protocol.ts'
import { formatDurationMs, termColor } from '../../components/format.ts'
import { Countdown } from '../panels/Countdown.tsx'
import { Field } from './Field.tsx'
import { LeaderHeardField } from './LaterState.tsx'

/** Shows the "Persistent state on all servers" from Figure 2 of the Raft paper. */
export function PersistentStateSection({ frame, server }: { frame: Frame; server: ServerFrame }) {
  const { currentTerm, votedFor, lastIndex, lastTerm, diskLatency, writing } = server
  const latency = diskLatency ?? frame.settings.diskLatency
  return (
    <section>
      <h3>
        <HardDrive aria-hidden="true" /> {writing === null ? 'On disk' : 'On disk, or being written'}{' '}
        <small>
          {writing === null
            ? 'currentTerm, votedFor and log[] survive a crash'
            : 'what is written survives a crash'}
        </small>
      </h3>
      <dl className="inspector-fields">
        <Field name="currentTerm">
          <TermValue term={currentTerm} />
        </Field>
        <Field name="votedFor">{nameOrNone(votedFor)}</Field>
        <Field name="lastLogIndex">{lastIndex}</Field>
        <Field name="lastLogTerm">
          <TermValue term={lastTerm} />
        </Field>
        {latency > 0 && (
          <Field name="disk latency">
            {formatDurationMs(latency)}
            {diskLatency !== null && <small>this disk only</small>}
          </Field>
        )}
      </dl>
    </section>
  )
}

/**
 * Shows the "Volatile state on all servers" from Figure 2 of the Raft paper, plus the role, timer and clock
 * rate.
 */
export function VolatileStateSection({ frame, server }: { frame: Frame; server: ServerFrame }) {
  const { role, leaderId, commitIndex, lastApplied, clockRate, state } = server
  const lost = state === 'down' ? 'lost in the crash; this is what it restarts with' : 'lost in a crash'
  return (
    <section>
      <h3>
        <MemoryStick aria-hidden="true" /> In memory <small>{lost}</small>
      </h3>
      <dl className="inspector-fields">
        <Field name="role">{role}</Field>
        <Field name="leaderId">{nameOrNone(leaderId)}</Field>
        <Field name="commitIndex">{commitIndex}</Field>
        <Field name="lastApplied">{lastApplied}</Field>
        <Field name="election timer">
          <ElectionTimer server={server} />
        </Field>
        <Field name="clock">{clockRate / 10} %</Field>
        <LeaderHeardField frame={frame} server={server} />
      </dl>
    </section>
  )
}

function ElectionTimer({ server: { state, role, electionDue } }: { server: ServerFrame }) {
  if (state === 'down') return 'off'
  if (state === 'paused') return 'stopped'
  if (role === 'leader' || electionDue === Infinity) return 'none'
  return (
    <>
      <Countdown at={electionDue} />
      <small>left</small>
    </>
  )
}

/** Shows the contents of the server's state machine. */
export function KeyValueStoreSection({ server: { store, lastApplied } }: { server: ServerFrame }) {
  return (
    <section>
      <h3>
        Key-value store <small>the result of entries 1 to lastApplied</small>
      </h3>
      {store.length === 0 ? (
        <p className="inspector-empty">{lastApplied === 0 ? 'Empty: no entry is applied yet.' : 'Empty.'}</p>
      ) : (
        <ul className="inspector-store">
          {store.map(([key, value]) => (
            <li key={key}>
              <b>{key}</b> = {value}
            </li>
          ))}
        </ul>
      )}
    </section>
  )
}

function TermValue({ term }: { term: number }) {
  return term === 0 ? '0' : <b style={{ color: termColor(term) }}>{term}</b>
}

const nameOrNone = (id: ServerId | null): string => (id === null ? 'none' : formatNodeName(id))
