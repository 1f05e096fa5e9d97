import { t } from '#core/i18n/translate.ts'
import type { MenuItem, MenuItems } from '../../components/menu/menu-item.ts'
import type { ServerAction, ServerActionChoice } from '../../extensions/registry.ts'
import { STORAGE_LOSS_ACTION_KINDS } from './server-actions.ts'

/** Turns a server's actions into a menu. Those that lose storage come last, under a warning. */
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
