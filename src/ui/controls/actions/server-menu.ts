import { t } from '#core/i18n/translate.ts'
import type { ServerViewModel } from '#engine/protocol/protocol.ts'
import type { ServerAction, ServerActionChoice } from '../../components/extensions/registry.ts'
import type { MenuItem, MenuItems } from '../../components/menu/menu-item.ts'

const DISK_AND_CLOCK_KINDS: readonly string[] = ['disk', 'stall', 'clock']
/** Raft assumes that stable storage is never lost. */
const STORAGE_LOSS_KINDS: readonly string[] = ['forget vote', 'lose tail', 'lose disk']
const LEADER_KINDS: readonly string[] = ['heartbeat', 'transfer']

/**
 * Turns a server's actions into the items of a menu that is short enough for a projector. It leaves out a leader's
 * actions on other servers, and the actions that `toFaultSubmenus` offers.
 */
export function toMenuItems(actions: readonly ServerAction[], { role }: ServerViewModel): MenuItems {
  const omittedKinds = [
    ...DISK_AND_CLOCK_KINDS,
    ...STORAGE_LOSS_KINDS,
    ...(role === 'leader' ? [] : LEADER_KINDS),
  ]
  return actions.filter(({ kind }) => !omittedKinds.includes(kind)).map(toMenuItem)
}

/** Returns the submenus for a server's rarer faults, which end its menu. Each names the faults that are in effect. */
export function toFaultSubmenus(actions: readonly ServerAction[]): MenuItems {
  const toSubmenu = (label: string, kinds: readonly string[]): MenuItem | false => {
    const members = actions.filter(({ kind }) => kinds.includes(kind))
    const detail = members.flatMap(({ activeFault }) => activeFault ?? []).join(' · ')
    return (
      members.length > 0 && { kind: 'submenu', key: label, label, detail, items: members.map(toMenuItem) }
    )
  }
  return [
    toSubmenu(t('Disk and clock'), DISK_AND_CLOCK_KINDS),
    toSubmenu(t('Outside Raft’s assumptions'), STORAGE_LOSS_KINDS),
  ]
}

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
