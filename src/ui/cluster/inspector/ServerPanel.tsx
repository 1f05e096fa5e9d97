import { useId } from 'react'
import { SAFETY_PROPERTY_TEXT } from '../../../content/narration/safety/safety.ts'
import { formatNodeName } from '../../../core/base/ids.ts'
import type { Frame, ServerViewModel } from '../../../engine/protocol/protocol.ts'
import { selectServer } from '../../../services/selection/selection.ts'
import { selectSidePanelTab } from '../../../services/ui-state/ui-store.ts'
import { Button } from '../../components/Button.tsx'
import { termColor } from '../../components/format.ts'
import type { ServerAction } from '../../extensions/registry.ts'
import { useRun, useThrottledRunState } from '../../hooks/run-context.ts'
import { listServerActions, STORAGE_LOSS_ACTION_KINDS } from '../actions/server-actions.ts'
import { CommandBox } from '../clients/CommandBox.tsx'
import { getMembershipStatus, type MembershipStatus } from '../selectors/members.ts'
import { logIndexesInViolation, serversInViolation } from '../selectors/violations.ts'
import { PeersTable } from './PeersTable.tsx'
import { ServerLinksSection } from './ServerLinksSection.tsx'
import {
  ClientSessionsSection,
  KeyValueStoreSection,
  LeaderStateSection,
  MembershipSection,
  PendingDiskWriteSection,
  PersistentStateSection,
  SnapshotSection,
  VolatileStateSection,
} from './ServerStateSections.tsx'
import './inspector.css'

/**
 * Side panel with the selected server's full state and actions. Without a selection, it offers a server
 * picker.
 */
export function ServerPanel() {
  const frame = useThrottledRunState((state) => state.frame)
  const selection = useThrottledRunState((state) => state.selection)
  if (frame === null) return null
  const id = selection?.kind === 'server' ? selection.server : null
  const server = frame.servers.find((candidate) => candidate.id === id)
  return server === undefined ? <ServerPicker frame={frame} /> : <Inspector frame={frame} server={server} />
}

function Inspector({ frame, server }: { frame: Frame; server: ServerViewModel }) {
  const { id } = server
  const isSingleServer = frame.servers.length === 1
  return (
    <div className="panel">
      <header className="panel-title">
        <b>{formatNodeName(id)}</b>
        <ServerStatusLine frame={frame} server={server} />
      </header>
      <ViolationNote violation={frame.violation} server={id} />
      <ActionButtons frame={frame} server={server} />
      <PersistentStateSection frame={frame} server={server} />
      <SnapshotSection server={server} />
      <PendingDiskWriteSection server={server} />
      <VolatileStateSection frame={frame} server={server} />
      <MembershipSection frame={frame} server={server} />
      <LeaderStateSection server={server} />
      <PeersTable server={server} settings={frame.settings} />
      <KeyValueStoreSection server={server} />
      <ClientSessionsSection server={server} />
      <section>
        <h3>
          Send it a command <small>from client C1, even if it is not the leader</small>
        </h3>
        <CommandBox key={id} server={id} name={`Command for ${formatNodeName(id)}`} />
      </section>
      {!isSingleServer && <ServerLinksSection key={id} frame={frame} server={id} />}
    </div>
  )
}

/** A warning that the server is involved in the current safety violation. Renders nothing otherwise. */
function ViolationNote({ violation, server }: { violation: Frame['violation']; server: number }) {
  if (violation === null || !serversInViolation(violation).includes(server)) return null
  const indexes = logIndexesInViolation(violation)
  const entries =
    indexes.length === 0
      ? ''
      : `, about ${indexes.length === 1 ? 'entry' : 'entries'} ${indexes.join(' and ')}`
  return (
    <p className="panel-blame">
      <b>{SAFETY_PROPERTY_TEXT[violation.kind].name}</b> is violated here{entries}.{' '}
      <Button small onClick={() => selectSidePanelTab('safety')}>
        See Safety
      </Button>
    </p>
  )
}

function ServerStatusLine({ frame, server }: { frame: Frame; server: ServerViewModel }) {
  const { role, state, currentTerm, waitingCount } = server
  if (state === 'down') return <span>Crashed: its memory is lost, its disk is kept</span>
  const label = `${describeRole(role, getMembershipStatus(frame.servers, server))}, term ${currentTerm}`
  const queueText = waitingCount === 1 ? 'one message waits' : `${waitingCount} messages wait`
  return (
    <>
      <span style={role === 'leader' ? { color: termColor(currentTerm), fontWeight: 600 } : undefined}>
        {label}
      </span>
      {state === 'paused' && <span className="chip">Paused, {queueText}</span>}
    </>
  )
}

const ROLE_LABELS = {
  follower: 'Follower',
  'pre-candidate': 'Pre-candidate: asks whether it could win',
  candidate: 'Candidate',
  leader: 'Leader',
} as const

/** Combines the server's role and membership status into one label. */
function describeRole(
  role: ServerViewModel['role'],
  { membership, countedBy }: { readonly membership: MembershipStatus; readonly countedBy: string },
): string {
  const name = ROLE_LABELS[role]
  if (membership === 'learner') return role === 'follower' ? 'Learner (non-voting)' : `${name}, non-voting`
  if (membership === 'outside') return role === 'follower' ? 'Not a member' : `${name}, not a member`
  return countedBy === '' ? name : `${name}, member for ${countedBy}`
}

function ServerPicker({ frame }: { frame: Frame }) {
  const run = useRun()
  return (
    <div className="panel">
      <div className="panel-empty">
        <p>
          <b>No server is selected.</b>
          Choose one here or on the stage to see its state and act on it.
        </p>
        <span className="panel-actions">
          {frame.servers.map(({ id }) => (
            <Button key={id} small onClick={() => selectServer(run, id)}>
              {formatNodeName(id)}
            </Button>
          ))}
        </span>
      </div>
    </div>
  )
}

/** The server actions that get no button, because they have their own sections in the panel. */
const OMITTED_ACTIONS: readonly ServerAction['kind'][] = ['command', 'links']

function ActionButtons({ frame, server }: { frame: Frame; server: ServerViewModel }) {
  const actions = listServerActions(useRun(), frame, server).filter(
    ({ kind }) => !OMITTED_ACTIONS.includes(kind),
  )
  const losesStorage = ({ kind }: ServerAction) => STORAGE_LOSS_ACTION_KINDS.includes(kind)
  return (
    <>
      <fieldset className="panel-actions">
        <legend className="visually-hidden">Actions</legend>
        {actions
          .filter((action) => !losesStorage(action))
          .map((action) => (
            <ActionControl key={action.kind} action={action} />
          ))}
      </fieldset>
      <fieldset className="panel-actions">
        <legend className="inspector-outside">Outside Raft’s assumptions</legend>
        {actions.filter(losesStorage).map((action) => (
          <ActionControl key={action.kind} action={action} />
        ))}
      </fieldset>
    </>
  )
}

function ActionControl({ action }: { action: ServerAction }) {
  const { kind, label, icon: Icon, disabledReason, onSelect } = action
  if (typeof onSelect !== 'function' && disabledReason === null)
    return <Choices label={label} choices={onSelect} />
  return (
    <Button
      small
      variant={kind === 'crash' && label === 'Crash' ? 'danger' : 'plain'}
      disabledReason={disabledReason}
      onClick={typeof onSelect === 'function' ? onSelect : undefined}
    >
      <Icon aria-hidden="true" />
      {label}
    </Button>
  )
}

/** Renders an action's options: as a dropdown if one is selected, otherwise as one button each. */
function Choices({
  label,
  choices,
}: {
  label: string
  choices: Exclude<ServerAction['onSelect'], () => void>
}) {
  const id = useId()
  const selectedIndex = choices.findIndex(({ checked }) => checked)
  if (selectedIndex === -1)
    return (
      <fieldset className="inspector-choices">
        <legend className="visually-hidden">{label}</legend>
        <span aria-hidden="true">{label}</span>
        {choices.map((choice) => (
          <Button key={choice.label} small onClick={choice.onSelect}>
            {choice.label}
          </Button>
        ))}
      </fieldset>
    )
  return (
    <span className="inspector-choices">
      <label htmlFor={id}>{label}</label>
      <select
        id={id}
        className="panel-select small"
        value={selectedIndex}
        onChange={({ target }) => choices[Number(target.value)]?.onSelect()}
      >
        {choices.map((choice, i) => (
          <option key={choice.label} value={i}>
            {choice.label}
          </option>
        ))}
      </select>
    </span>
  )
}
