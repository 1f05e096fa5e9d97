import { useId } from 'react'
import type { Frame, ServerFrame } from '../../../engine/protocol/protocol.ts'
import { Button } from '../../components/Button.tsx'
import type { ServerAction } from '../../extensions/registry.ts'
import { useRun } from '../../hooks/run-context.ts'
import { listServerActions, STORAGE_LOSS_ACTION_KINDS } from '../actions/server-actions.ts'

/** These actions have their own sections in the panel. */
const OMITTED_ACTIONS: readonly ServerAction['kind'][] = ['command', 'links']

export function ActionButtons({ frame, server }: { frame: Frame; server: ServerFrame }) {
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

/** Renders a dropdown if one choice is currently selected, otherwise a button per choice. */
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
