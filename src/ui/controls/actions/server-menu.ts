import { t } from '#core/i18n/translate.ts'
import type { ServerAction, ServerActionChoice } from '../../components/extensions/registry.ts'
import type { MenuItem, MenuItems } from '../../components/menu/menu-item.ts'
import { STORAGE_LOSS_ACTION_KINDS } from './server-actions.ts'

/**
 * Turns a server's actions into the items of its More menu or context menu. The actions that erase persistent state
 * come last, under a warning, because Raft assumes that stable storage is never lost.
 */
export function toMenuItems(actions: readonly ServerAction[]): MenuItems {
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

/** Returns a plain item if `onSelect` is a handler, or a submenu if it is a list of choices. */
function toMenuItem({ kind, label, disabledReason, onSelect }: ServerAction): MenuItem {
  const row = { key: kind, label, detail: disabledReason, disabled: disabledReason !== null }
  return typeof onSelect === 'function'
    ? { kind: 'action', ...row, onSelect }
    : { kind: 'submenu', ...row, items: toSubmenuItems(kind, onSelect) }
}

/**
 * Turns an action's choices into the items of its submenu. Choices without a checked state are plain items. Network
 * links are checkboxes, because any number of them can be cut. The values of a setting form a radio group.
 */
function toSubmenuItems(actionKind: string, choices: readonly ServerActionChoice[]): MenuItems {
  if (choices.every(({ checked }) => checked === null))
    return choices.map(({ label, onSelect }) => ({ kind: 'action', label, onSelect }))
  const options = choices.map((choice) => ({ ...choice, checked: choice.checked === true }))
  return actionKind === 'links'
    ? options.map((option) => ({ kind: 'checkbox', ...option, keepsMenuOpen: true }))
    : [{ kind: 'radioGroup', options }]
}
