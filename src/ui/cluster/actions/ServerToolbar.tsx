import { ChevronDown, ChevronRight } from 'lucide-react'
import { formatNodeName, type ServerId } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import { Button } from '../../components/Button.tsx'
import { DropdownMenu, Menu, suppressShortcuts } from '../../components/DropdownMenu.tsx'
import type { ServerAction, ServerActionChoice } from '../../extensions/registry.ts'
import { useRun, useThrottledRunState } from '../../hooks/run-context.ts'
import { SelectionToolbar } from './SelectionToolbar.tsx'
import {
  listServerActions,
  SERVER_TOOLBAR_ACTION_COUNT,
  STORAGE_LOSS_ACTION_KINDS,
} from './server-actions.ts'

/** The actions for the selected server: a button for each common one, and a menu for the rest. */
export function ServerToolbar({ id, hasDetails }: { id: ServerId; hasDetails: boolean }) {
  const run = useRun()
  const frame = useThrottledRunState((state) => state.frame)
  const server = frame?.servers[id - 1]
  const actions = frame === null || server === undefined ? [] : listServerActions(run, frame, server)
  const rest = actions.slice(SERVER_TOOLBAR_ACTION_COUNT)
  const name = formatNodeName(id)
  const more = (
    <Button variant="quiet" aria-label={t('More for {server}', { server: name })}>
      {t('More')}
      <ChevronDown aria-hidden="true" />
    </Button>
  )
  return (
    <SelectionToolbar label={name} title={name} hasDetails={hasDetails}>
      {actions
        .slice(0, SERVER_TOOLBAR_ACTION_COUNT)
        .map(({ kind, label, fullLabel = label, hotkey, disabledReason, onSelect }) => (
          <Button
            key={kind}
            variant="quiet"
            aria-label={fullLabel}
            title={hotkey === undefined ? fullLabel : t('{label} ({hotkey})', { label: fullLabel, hotkey })}
            disabledReason={disabledReason}
            onClick={typeof onSelect === 'function' ? onSelect : undefined}
          >
            {label}
          </Button>
        ))}
      <DropdownMenu key={id} trigger={more} side="top">
        {rest.filter((action) => !losesStorage(action)).map(renderActionItem)}
        {rest.some(losesStorage) && (
          <>
            <Menu.Separator className="menu-separator" />
            <Menu.Group>
              <Menu.GroupLabel className="menu-label">{t('Outside Raft’s assumptions')}</Menu.GroupLabel>
              {rest.filter(losesStorage).map(renderActionItem)}
            </Menu.Group>
          </>
        )}
      </DropdownMenu>
    </SelectionToolbar>
  )
}

const losesStorage = ({ kind }: ServerAction) => STORAGE_LOSS_ACTION_KINDS.includes(kind)

const renderActionItem = (action: ServerAction) => <ActionItem key={action.kind} action={action} />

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

/** Renders an action's options as menu checkboxes. The menu stays open after a click. */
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
