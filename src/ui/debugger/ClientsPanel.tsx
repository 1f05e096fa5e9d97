// The debugger's Clients panel. The simulation has two clients (Raft §8): C1 sends the commands that the user enters,
// and C2 generates commands at a steady rate.

import { dequal } from 'dequal'
import { memo, type ReactNode } from 'react'
import { unreachable } from '#core/base/assert.ts'
import { type ClientId, formatNodeName } from '#core/base/ids.ts'
import { joinPhrases } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { formatCommandAsInLog } from '#core/raft/model/format-command.ts'
import { formatCommandResult } from '#core/raft/model/format-result.ts'
import type { ClientOperation } from '#core/simulation/cluster/clients.ts'
import type { Run } from '#engine/client/run/run.ts'
import type { ClientViewModel } from '#engine/protocol/protocol.ts'
import { addIntervention } from '#services/actions/edit.ts'
import { seekToEvent } from '#services/actions/playback.ts'
import { openDialog } from '#services/ui-state/ui-store.ts'
import { Button } from '../components/Button.tsx'
import { formatDurationMs } from '../components/format.ts'
import { useRun, useThrottledRunState } from '../components/hooks/run-context.ts'
import { tRich } from '../components/rich-message.ts'
import { isStaleRead } from '../components/selectors/messages.ts'
import { CommandBox } from '../controls/CommandBox.tsx'
import { Countdown, ElapsedTime } from './panels/Countdown.tsx'
import { PanelSection } from './panels/panel-parts.tsx'
import './clients.css'
import './panels/panels.css'

/** How many finished operations are listed for each client. */
const MAX_FINISHED_SHOWN = 6

/** Lists each client's recent operations, and offers an input for new commands. */
export function ClientsPanel() {
  const frame = useThrottledRunState((state) => state.frame)
  const [manual, steady] = frame?.clients ?? []
  if (frame === null || manual === undefined || steady === undefined) return null
  const steadyEmptyText =
    frame.settings.clientRate === 0 ? t('This client is off.') : t('Its first command is due soon.')
  return (
    <div className="panel">
      <PanelSection title={t('C1, your commands')} note={describeKnownLeader(manual)}>
        <CommandBox name={t('Command for the cluster')} server={null} />
        <OperationList client={manual} emptyText={t('No commands sent yet. Try put x 3.')} />
      </PanelSection>
      <PanelSection title={t('C2, a steady stream of commands')} note={describeKnownLeader(steady)}>
        <button type="button" className="text-button" onClick={() => openDialog('settings', 'clientRate')}>
          {t('Set its rate…')}
        </button>
        <OperationList client={steady} emptyText={steadyEmptyText} />
      </PanelSection>
    </div>
  )
}

const describeKnownLeader = ({ leader }: ClientViewModel): string =>
  leader === null
    ? t('no known leader')
    : t('thinks {leader} is the leader', { leader: formatNodeName(leader) })

/** Lists a client's unfinished operations, followed by the latest finished ones, newest first. */
function OperationList({ client, emptyText }: { client: ClientViewModel; emptyText: string }) {
  const { pending, done } = client
  if (pending.length + done.length === 0) return <p className="clients-empty">{emptyText}</p>
  return (
    <ol
      className="clients-operations"
      aria-label={t('Commands from {client}', { client: formatNodeName(client.id) })}
    >
      {[...pending, ...done.slice(-MAX_FINISHED_SHOWN).reverse()].map((operation) => (
        <ClientOperationRow key={operation.serial} client={client.id} operation={operation} />
      ))}
    </ol>
  )
}

interface OperationRowProps {
  readonly client: ClientId
  readonly operation: ClientOperation
}

/** An operation's command and status. Its button fires the retry timer, if any, or seeks to where it finished. */
export const ClientOperationRow = memo(function ClientOperationRow({ client, operation }: OperationRowProps) {
  const run = useRun()
  const { command, state, serial, cause } = operation
  // `cause` is the zero-based index of the event that set `state`. Seeking takes the number of events to run.
  const seekToLastChange = () => seekToEvent(run, cause + 1)
  const hasRetryTimer = state === 'waiting' || state === 'backing off'
  const isFinished = state === 'answered' || state === 'given up'
  return (
    <li data-state={state}>
      <span className="operation-mark" aria-hidden="true">
        {STATUS_SYMBOLS[state]}
      </span>
      <span className="mono operation-command">{formatCommandAsInLog(command)}</span>
      <span className="operation-state">{describeOperationStatus(run, { client, operation })}</span>
      {hasRetryTimer && (
        <Button
          small
          variant="quiet"
          title={t('Time out this request now')}
          onClick={() => addIntervention(run, { kind: 'ClientTimeOut', client, serial })}
        >
          {state === 'waiting' ? t('Time out') : t('Retry now')}
        </Button>
      )}
      {isFinished && (
        <Button small variant="quiet" title={t('Go to the moment it finished')} onClick={seekToLastChange}>
          {t('Show')}
        </Button>
      )}
    </li>
  )
}, dequal)

const STATUS_SYMBOLS: Readonly<Record<ClientOperation['state'], string>> = {
  waiting: '…',
  'backing off': '…',
  'no session': '…',
  answered: '✓',
  'given up': '✗',
}

function describeOperationStatus(run: Run, { client, operation }: OperationRowProps): ReactNode {
  const { state, server, attempt, issuedAt, dueAt, result, command } = operation
  const name = formatNodeName(server)
  // `dueAt` is the time of the next retry or, once the operation has finished, the time at which it finished.
  const duration = formatDurationMs(dueAt - issuedAt)
  const withAttempt = (status: ReactNode) =>
    attempt > 1 ? tRich('{status}, {attempt}', { status, attempt: describeAttempt(operation) }) : status
  // The simulator can know that a command is lost while the client is still waiting, so this overrides `state`.
  if (operation.lostIn !== undefined) return t('no reply; the command was lost')
  switch (state) {
    case 'waiting':
      return withAttempt(
        tRich('waiting {duration} for {server}', { duration: <ElapsedTime at={issuedAt} />, server: name }),
      )
    case 'backing off':
      return withAttempt(
        tRich('no known leader; will retry in {duration}', { duration: <Countdown at={dueAt} /> }),
      )
    case 'no session':
      return t('waiting for a session')
    case 'answered': {
      const reply = joinPhrases(
        result === null ? t('done') : formatCommandResult(command, result),
        t('from {server} after {duration}', { server: name, duration }),
      )
      if (!isStaleRead(run.records.facts, client, operation)) return withAttempt(reply)
      const warning = (text: ReactNode) => <b className="operation-stale">{text}</b>
      return withAttempt(tRich('<warning>stale: </warning>{reply}', { warning, reply }))
    }
    case 'given up':
      return t('gave up after {duration}; the command may still take effect', { duration })
    default:
      return unreachable(state)
  }
}

const describeAttempt = ({ attempt, session }: ClientOperation): string =>
  session === null
    ? t('attempt {attempt}', { attempt })
    : t('attempt {attempt}, session {session}', { attempt, session })
