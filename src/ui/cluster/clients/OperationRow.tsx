import { memo } from 'react'
import { unreachable } from '../../../core/base/assert.ts'
import { type ClientId, formatNodeName } from '../../../core/base/ids.ts'
import { formatClientCommand, formatCommandResult } from '../../../core/raft/format-command.ts'
import type { ClientOperation } from '../../../core/simulation/clients.ts'
import { addIntervention } from '../../../services/actions/edit.ts'
import { seekToEvent } from '../../../services/actions/navigate.ts'
import { Button } from '../../components/Button.tsx'
import { formatDurationMs } from '../../components/format.ts'
import { useRun } from '../../hooks/run-context.ts'
import { Countdown, ElapsedTime } from '../panels/Countdown.tsx'
import { isStaleRead } from './is-stale.ts'

interface OperationRowProps {
  readonly client: ClientId
  readonly operation: ClientOperation
}

/** A client command with its status or result. */
export const OperationRow = memo(function OperationRow({ client, operation }: OperationRowProps) {
  const run = useRun()
  const { command, state, serial, cause } = operation
  const open = state === 'waiting' || state === 'backing off'
  return (
    <li data-state={state}>
      <span className="operation-mark" aria-hidden="true">
        {STATUS_SYMBOLS[state]}
      </span>
      <span className="mono operation-command">{formatClientCommand(command)}</span>
      <span className="operation-state">
        <OperationStatus client={client} operation={operation} />
      </span>
      {open ? (
        <Button
          small
          variant="quiet"
          title="Time out this request now"
          onClick={() => addIntervention(run, { kind: 'ClientTimeOut', client, serial })}
        >
          {state === 'waiting' ? 'Time out' : 'Try now'}
        </Button>
      ) : (
        <Button
          small
          variant="quiet"
          title="Go to the moment it finished"
          onClick={() => seekToEvent(run, cause + 1)}
        >
          Show
        </Button>
      )}
    </li>
  )
}, arePropsEqual)

/** Compares by value, because every frame carries a new copy of the operation. */
function arePropsEqual(a: OperationRowProps, b: OperationRowProps): boolean {
  const [old, now] = [a.operation, b.operation]
  return (
    old.serial === now.serial &&
    old.state === now.state &&
    old.attempt === now.attempt &&
    old.cause === now.cause
  )
}

const STATUS_SYMBOLS: Readonly<Record<ClientOperation['state'], string>> = {
  waiting: '…',
  'backing off': '…',
  'no session': '…',
  answered: '✓',
  'given up': '✗',
}

function OperationStatus({ client, operation }: OperationRowProps) {
  const run = useRun()
  const { state, server, attempt, issuedAt, dueAt, result, command } = operation
  const inSession = operation.session === null ? '' : `, session ${operation.session}`
  const tried = attempt > 1 ? `, attempt ${attempt}${inSession}` : ''
  switch (state) {
    case 'waiting':
      return (
        <>
          waiting <ElapsedTime at={issuedAt} /> for {formatNodeName(server)}
          {tried}
        </>
      )
    case 'backing off':
      return (
        <>
          knows no leader{tried}; will retry in <Countdown at={dueAt} />
        </>
      )
    case 'no session':
      return 'waiting for a session'
    case 'answered':
      return (
        <>
          {isStaleRead(run, client, operation) && <b className="operation-stale">stale: </b>}
          {result === null ? 'done' : formatCommandResult(command, result)}, from {formatNodeName(server)}{' '}
          after {formatDurationMs(dueAt - issuedAt)}
          {tried}
        </>
      )
    case 'given up':
      return `gave up after ${formatDurationMs(dueAt - issuedAt)}; the command may still take effect`
    default:
      return unreachable(state)
  }
}
