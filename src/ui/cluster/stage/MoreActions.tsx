import { Menu } from '@base-ui/react/menu'
import { ChevronRight } from 'lucide-react'
import type { KeyboardEvent } from 'react'
import { formatNodeName, type ServerId } from '../../../core/base/ids.ts'
import type { ServerAction, ServerActionChoice } from '../../extensions/registry.ts'
import { useRun, useThrottledRunState } from '../../hooks/run-context.ts'
import {
  listServerActions,
  QUICK_ACTION_COUNT,
  STORAGE_LOSS_ACTION_KINDS,
} from '../actions/server-actions.ts'
import './more-actions.css'

interface OverflowMenuProps {
  readonly id: ServerId
  /** The button that opened the menu. */
  readonly anchor: HTMLElement | null
  readonly onClose: () => void
}

/** Menu of the server actions that have no toolbar button. */
export function OverflowMenu({ id, anchor, onClose }: OverflowMenuProps) {
  const run = useRun()
  const frame = useThrottledRunState((state) => state.frame)
  const server = frame?.servers[id - 1]
  if (frame === null || server === undefined) return null
  const actions = listServerActions(run, frame, server).slice(QUICK_ACTION_COUNT)
  const losesStorage = ({ kind }: ServerAction) => STORAGE_LOSS_ACTION_KINDS.includes(kind)
  return (
    <Menu.Root open onOpenChange={(open) => !open && onClose()}>
      <Menu.Portal>
        <Menu.Positioner className="menu-positioner" anchor={anchor} side="bottom" align="end" sideOffset={6}>
          <Menu.Popup
            className="menu"
            finalFocus={false}
            onKeyDown={suppressShortcuts}
            aria-label={formatNodeName(id)}
          >
            {actions
              .filter((action) => !losesStorage(action))
              .map((action) => (
                <ActionItem key={action.kind} action={action} />
              ))}
            <Menu.Separator className="menu-separator" />
            <Menu.Group>
              <Menu.GroupLabel className="menu-label">Outside Raft’s assumptions</Menu.GroupLabel>
              {actions.filter(losesStorage).map((action) => (
                <ActionItem key={action.kind} action={action} />
              ))}
            </Menu.Group>
          </Menu.Popup>
        </Menu.Positioner>
      </Menu.Portal>
    </Menu.Root>
  )
}

/** Disables global shortcuts while the menu is open, so that Escape only closes the menu. */
function suppressShortcuts(event: KeyboardEvent): void {
  if (event.key === 'Escape') event.preventDefault()
  else event.stopPropagation()
}

function ActionItem({ action: { kind, label, disabledReason, onSelect } }: { action: ServerAction }) {
  if (typeof onSelect === 'function')
    return (
      <Menu.Item className="menu-item" disabled={disabledReason !== null} onClick={onSelect}>
        {label}
        {disabledReason !== null && <small>{disabledReason}</small>}
      </Menu.Item>
    )
  return (
    <Menu.SubmenuRoot>
      <Menu.SubmenuTrigger className="menu-item" disabled={disabledReason !== null}>
        {label}
        {disabledReason === null ? <ChevronRight aria-hidden="true" /> : <small>{disabledReason}</small>}
      </Menu.SubmenuTrigger>
      <Menu.Portal>
        <Menu.Positioner className="menu-positioner" sideOffset={2} alignOffset={-5}>
          <Menu.Popup className="menu" onKeyDown={suppressShortcuts}>
            {kind === 'links' ? <CheckboxItems choices={onSelect} /> : <RadioItems choices={onSelect} />}
          </Menu.Popup>
        </Menu.Positioner>
      </Menu.Portal>
    </Menu.SubmenuRoot>
  )
}

/** Independent toggles. The menu stays open after a click. */
const CheckboxItems = ({ choices }: { choices: readonly ServerActionChoice[] }) =>
  choices.map(({ label, checked, onSelect }) => (
    <Menu.CheckboxItem
      key={label}
      className="menu-item"
      checked={checked === true}
      onCheckedChange={onSelect}
    >
      {label}
      <Menu.CheckboxItemIndicator className="menu-indicator">✓</Menu.CheckboxItemIndicator>
    </Menu.CheckboxItem>
  ))

const RadioItems = ({ choices }: { choices: readonly ServerActionChoice[] }) => (
  <Menu.RadioGroup value={choices.find(({ checked }) => checked)?.label}>
    {choices.map(({ label, checked, onSelect }) =>
      checked === null ? (
        <Menu.Item key={label} className="menu-item" onClick={onSelect}>
          {label}
        </Menu.Item>
      ) : (
        <Menu.RadioItem key={label} className="menu-item" value={label} closeOnClick onClick={onSelect}>
          {label}
          <Menu.RadioItemIndicator className="menu-indicator">✓</Menu.RadioItemIndicator>
        </Menu.RadioItem>
      ),
    )}
  </Menu.RadioGroup>
)
