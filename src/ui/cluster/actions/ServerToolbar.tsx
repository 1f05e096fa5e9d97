import { ChevronDown } from 'lucide-react'
import { formatNodeName, type ServerId } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import { Button } from '../../components/Button.tsx'
import { DropdownMenu } from '../../components/menu/DropdownMenu.tsx'
import type { MenuItem, MenuItems } from '../../components/menu/menu-item.ts'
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
      <DropdownMenu key={id} trigger={more} items={toMenuItems(rest)} side="top" />
    </SelectionToolbar>
  )
}

/** Lists the actions that lose storage last, under a warning. */
function toMenuItems(actions: readonly ServerAction[]): MenuItems {
  const ordinary = actions.filter((action) => !losesStorage(action)).map(toMenuItem)
  const storageLosses = actions.filter(losesStorage).map(toMenuItem)
  if (storageLosses.length === 0) return ordinary
  return [
    ...ordinary,
    { kind: 'separator' },
    {
      kind: 'group',
      key: 'storage losses',
      label: t('Outside Raft’s assumptions'),
      isWarning: true,
      items: storageLosses,
    },
  ]
}

const losesStorage = ({ kind }: ServerAction) => STORAGE_LOSS_ACTION_KINDS.includes(kind)

function toMenuItem({ kind, label, disabledReason, onSelect }: ServerAction): MenuItem {
  const row = { key: kind, label, detail: disabledReason, disabled: disabledReason !== null }
  return typeof onSelect === 'function'
    ? { kind: 'action', ...row, onSelect }
    : { kind: 'submenu', ...row, items: toSubmenuItems(kind, onSelect) }
}

/** Any number of links can be cut. Other choices are either plain actions or the values of one setting. */
function toSubmenuItems(actionKind: string, choices: readonly ServerActionChoice[]): MenuItems {
  if (choices.every(({ checked }) => checked === null))
    return choices.map(({ label, onSelect }) => ({ kind: 'action', label, onSelect }))
  const options = choices.map((choice) => ({ ...choice, checked: choice.checked === true }))
  return actionKind === 'links'
    ? options.map((option) => ({ kind: 'checkbox', ...option, keepsMenuOpen: true }))
    : [{ kind: 'radioGroup', options }]
}
