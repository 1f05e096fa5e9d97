import { Menu } from '@base-ui/react/menu'
import { ChevronRight } from 'lucide-react'
import { useStore } from 'zustand'
import { preferencesStore } from '#services/ui-state/preferences.ts'
import { KeyHint } from '../Button.tsx'
import { executeUiCommand, findUiCommand, getShortcutHint } from '../extensions/command-table.ts'
import { useRun, useRunState } from '../hooks/run-context.ts'
import type {
  ActionItem,
  CheckboxItem,
  CommandItem,
  GroupItem,
  LinkItem,
  MenuItem,
  MenuItems,
  RadioGroupItem,
  SubmenuItem,
} from './menu-item.ts'
import './menu.css'

/** Renders the items of a `MenuPopup`. */
export function MenuItemList({ items }: { readonly items: MenuItems }) {
  return items.map((item, position) => item && <Item key={item.key ?? position} item={item} />)
}

function Item({ item }: { readonly item: MenuItem }) {
  switch (item.kind) {
    case 'action':
      return <Action item={item} />
    case 'command':
      return <Command item={item} />
    case 'link':
      return <Link item={item} />
    case 'checkbox':
      return <Checkbox item={item} />
    case 'radioGroup':
      return <RadioGroup item={item} />
    case 'group':
      return <Group item={item} />
    case 'submenu':
      return <Submenu item={item} />
    case 'separator':
      return <Menu.Separator className="menu-separator" />
  }
}

function Action({ item }: { readonly item: ActionItem }) {
  const { label, detail, hotkey, disabled, onSelect } = item
  return (
    <Menu.Item className="menu-item" disabled={disabled} onClick={() => onSelect()}>
      {label}
      {hotkey && <KeyHint>{hotkey}</KeyHint>}
      {detail && <small>{detail}</small>}
    </Menu.Item>
  )
}

/** An item that runs a UI command. It is disabled whenever the command is. */
function Command({ item }: { readonly item: CommandItem }) {
  const run = useRun()
  const command = findUiCommand(item.command)
  const disabled = useRunState(() => command?.enabled?.(run) === false)
  const allowsSingleKeys = useStore(preferencesStore, (state) => state.singleKeys)
  if (command === undefined) return null
  const action: ActionItem = {
    kind: 'action',
    label: item.label ?? command.label,
    detail: item.detail ?? null,
    hotkey: item.showsShortcut && allowsSingleKeys ? getShortcutHint(item.command) : item.hotkey,
    disabled,
    onSelect: () => executeUiCommand(run, item.command),
  }
  return <Action item={action} />
}

function Link({ item }: { readonly item: LinkItem }) {
  const { label, href, 'aria-current': current, onClick } = item
  return (
    <Menu.LinkItem className="menu-item" href={href} aria-current={current} closeOnClick onClick={onClick}>
      {label}
    </Menu.LinkItem>
  )
}

function Checkbox({ item }: { readonly item: CheckboxItem }) {
  const { label, checked, disabledReason = null, keepsMenuOpen, onSelect } = item
  return (
    <Menu.CheckboxItem
      className="menu-item"
      checked={checked}
      disabled={disabledReason !== null}
      title={disabledReason ?? undefined}
      closeOnClick={!keepsMenuOpen}
      onCheckedChange={() => onSelect()}
    >
      {label}
      <Menu.CheckboxItemIndicator className="menu-indicator">✓</Menu.CheckboxItemIndicator>
    </Menu.CheckboxItem>
  )
}

/** An option's value is its index. With no option checked, the group's value is -1, which matches none. */
function RadioGroup({ item: { options } }: { readonly item: RadioGroupItem }) {
  return (
    <Menu.RadioGroup value={options.findIndex(({ checked }) => checked)}>
      {options.map(({ label, detail, onSelect }, position) => (
        <Menu.RadioItem
          key={String(position)}
          className="menu-item"
          value={position}
          closeOnClick
          onClick={() => onSelect()}
        >
          {label}
          <Menu.RadioItemIndicator className="menu-indicator">✓</Menu.RadioItemIndicator>
          {detail && <small>{detail}</small>}
        </Menu.RadioItem>
      ))}
    </Menu.RadioGroup>
  )
}

function Group({ item: { label, items } }: { readonly item: GroupItem }) {
  return (
    <Menu.Group>
      <Menu.GroupLabel className="menu-heading">{label}</Menu.GroupLabel>
      <MenuItemList items={items} />
    </Menu.Group>
  )
}

/** The padding of `.menu`. A submenu moves up by this much, which puts its first item beside the one that opens it. */
const MENU_PADDING_PX = 5

function Submenu({ item: { label, detail, disabled, items } }: { readonly item: SubmenuItem }) {
  return (
    <Menu.SubmenuRoot>
      <Menu.SubmenuTrigger className="menu-item" disabled={disabled}>
        {label}
        {!disabled && <ChevronRight aria-hidden="true" />}
        {detail && <small>{detail}</small>}
      </Menu.SubmenuTrigger>
      <Menu.Portal>
        <Menu.Positioner className="menu-positioner" sideOffset={2} alignOffset={-MENU_PADDING_PX}>
          <Menu.Popup className="menu">
            <MenuItemList items={items} />
          </Menu.Popup>
        </Menu.Positioner>
      </Menu.Portal>
    </Menu.SubmenuRoot>
  )
}
