import { dequal } from 'dequal'
import { memo, type ReactNode, useEffect, useRef, useState } from 'react'
import { unreachable } from '#core/base/assert.ts'
import { type ClientId, formatNodeName, type ServerId, serverId } from '#core/base/ids.ts'
import { joinPhrases } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { formatCommandAsInLog, formatCommandResult } from '#core/raft/model/format-command.ts'
import type { ClientOperation } from '#core/simulation/cluster/clients.ts'
import type { Run } from '#engine/client/run/run.ts'
import type { ClientViewModel, Frame } from '#engine/protocol/protocol.ts'
import { addIntervention } from '#services/actions/edit.ts'
import { seekToEvent } from '#services/actions/playback.ts'
import { Button } from '../../components/Button.tsx'
import { formatDurationMs } from '../../components/format.ts'
import { tRich } from '../../components/rich-message.ts'
import { useRun, useThrottledRunState } from '../../hooks/run-context.ts'
import { Countdown, ElapsedTime } from '../panels/Countdown.tsx'
import { PanelSection } from '../panels/panel-parts.tsx'
import { isStaleRead } from '../selectors/messages.ts'
import { ClientPlaceSelect } from './ClientPlaceSelect.tsx'
import { CommandBox } from './CommandBox.tsx'
import './clients.css'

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

function ManualClient({ frame, client }: { frame: Frame; client: ClientViewModel }) {
  const [to, setTo] = useState<ServerId | null>(null)
  const server = frame.servers.some(({ id }) => id === to) ? to : null
  return (
    <PanelSection title={t('C1, your commands')} note={describeKnownLeader(client)}>
      <div className="clients-route">
        <label className="clients-to">
          {t('Send to')}{' '}
          <select
            className="field small"
            value={server ?? ''}
            onChange={({ target }) => setTo(target.value === '' ? null : serverId(Number(target.value)))}
          >
            <option value="">
              {client.leader === null
                ? t('any server')
                : t('its last known leader, {leader}', { leader: formatNodeName(client.leader) })}
            </option>
            {frame.servers.map(({ id }) => (
              <option key={id} value={id}>
                {formatNodeName(id)}
              </option>
            ))}
          </select>
        </label>
        <Location frame={frame} client={client} />
      </div>
      <CommandBox name={t('Command for the cluster')} server={server} />
      <OperationList client={client} emptyText={t('No commands sent yet. Try put x 3.')} />
    </PanelSection>
  )
}

function SteadyClient({ frame, client }: { frame: Frame; client: ClientViewModel }) {
  const rate = frame.settings.clientRate
  const emptyText =
    rate === 0 ? t('This client is off. Set a rate to start it.') : t('Its first command is due soon.')
  return (
    <PanelSection title={t('C2, a steady stream of commands')} note={describeKnownLeader(client)}>
      <RateSlider rate={rate} />
      <Location frame={frame} client={client} />
      <OperationList client={client} emptyText={emptyText} />
    </PanelSection>
  )
}

function Location({ frame, client }: { frame: Frame; client: ClientViewModel }) {
  return (
    <div className="clients-to">
      {t('Location')}
      <ClientPlaceSelect frame={frame} client={client.id} className="field small" />
    </div>
  )
}

const describeKnownLeader = ({ leader }: ClientViewModel): string =>
  leader === null
    ? t('no known leader')
    : t('thinks {leader} is the leader', { leader: formatNodeName(leader) })

function OperationList({ client, emptyText }: { client: ClientViewModel; emptyText: string }) {
  const { open, done } = client
  if (open.length + done.length === 0) return <p className="clients-empty">{emptyText}</p>
  return (
    <ol
      className="clients-operations"
      aria-label={t('Commands from {client}', { client: formatNodeName(client.id) })}
    >
      {[...open, ...done.slice(-MAX_FINISHED_SHOWN).reverse()].map((operation) => (
        <ClientOperationRow key={operation.serial} client={client.id} operation={operation} />
      ))}
    </ol>
  )
}

interface OperationRowProps {
  readonly client: ClientId
  readonly operation: ClientOperation
}

/** A client command with its status or result. */
export const ClientOperationRow = memo(function ClientOperationRow({ client, operation }: OperationRowProps) {
  const run = useRun()
  const { command, state, serial, cause } = operation
  const open = state === 'waiting' || state === 'backing off'
  return (
    <li data-state={state}>
      <span className="operation-mark" aria-hidden="true">
        {STATUS_SYMBOLS[state]}
      </span>
      <span className="mono operation-command">{formatCommandAsInLog(command)}</span>
      <span className="operation-state">{describeOperationStatus(run, { client, operation })}</span>
      {open ? (
        <Button
          small
          variant="quiet"
          title={t('Time out this request now')}
          onClick={() => addIntervention(run, { kind: 'ClientTimeOut', client, serial })}
        >
          {state === 'waiting' ? t('Time out') : t('Retry now')}
        </Button>
      ) : (
        <Button
          small
          variant="quiet"
          title={t('Go to the moment it finished')}
          onClick={() => seekToEvent(run, cause + 1)}
        >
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
  const duration = formatDurationMs(dueAt - issuedAt)
  const withAttempt = (status: ReactNode) =>
    attempt > 1 ? tRich('{status}, {attempt}', { status, attempt: describeAttempt(operation) }) : status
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

const MAX_COMMANDS_PER_SECOND = 100

/** Sets the steady client's commands per second. The change applies when the slider is released. */
function RateSlider({ rate }: { rate: number }) {
  const run = useRun()
  const [dragged, setDragged] = useState<number | null>(null)
  const slider = useRef<HTMLInputElement>(null)
  // React's onChange fires throughout a drag. The native change event fires once, on release.
  useEffect(() => {
    const input = slider.current
    if (input === null) return
    const onCommit = () => {
      setDragged(null)
      addIntervention(run, { kind: 'Change', settings: { clientRate: Number(input.value) } })
    }
    input.addEventListener('change', onCommit)
    return () => input.removeEventListener('change', onCommit)
  }, [run])
  const shown = dragged ?? rate
  return (
    <label className="steady-rate">
      <span>{t('Rate')}</span>
      <input
        ref={slider}
        type="range"
        min={0}
        max={Math.max(MAX_COMMANDS_PER_SECOND, rate)}
        step={1}
        value={shown}
        aria-valuetext={t('{rate, plural, one {# command} other {# commands}} per second', { rate: shown })}
        onChange={(event) => setDragged(Number(event.target.value))}
      />
      <output className="mono">{shown === 0 ? t('off') : t('{rate} per s', { rate: shown })}</output>
    </label>
  )
}
