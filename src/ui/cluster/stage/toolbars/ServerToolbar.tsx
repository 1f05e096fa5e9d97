import { Menu } from '@base-ui/react/menu'
import { ChevronRight, Ellipsis } from 'lucide-react'
import { type KeyboardEvent, type RefObject, useLayoutEffect, useRef, useState } from 'react'
import { findServerWithCurrentMembership } from '../../../../analysis/queries/cluster.ts'
import { formatNodeName, type ServerId } from '../../../../core/base/ids.ts'
import { Button } from '../../../components/Button.tsx'
import { ToastErrorBoundary } from '../../../errors/boundaries.tsx'
import type { ServerAction, ServerActionChoice } from '../../../extensions/registry.ts'
import { useRun, useRunState, useThrottledRunState } from '../../../hooks/run-context.ts'
import {
  listServerActions,
  SERVER_TOOLBAR_ACTION_COUNT,
  STORAGE_LOSS_ACTION_KINDS,
} from '../../actions/server-actions.ts'
import type { StageLayout } from '../layout/stage-layout.ts'
import { type BoundingBox, positionServerToolbar } from './toolbar-placement.ts'
import './server-toolbar.css'
import '../../../components/menu.css'

/** A floating toolbar of actions next to the selected server. */
export function ServerToolbar({ layout, isSideBySide }: { layout: StageLayout; isSideBySide: boolean }) {
  const run = useRun()
  const id = useRunState(({ selection, tool }) =>
    selection?.kind === 'server' && tool !== 'partition' ? selection.server : null,
  )
  const frame = useThrottledRunState((state) => state.frame)
  const bar = useRef<HTMLDivElement>(null)
  const boxes = useOverlayBounds(bar, id)
  const server = id === null ? undefined : frame?.servers[id - 1]
  if (frame === null || server === undefined) return null
  const hasBadges = findServerWithCurrentMembership(frame.servers)?.members.next != null
  const { x: left, y: top } = positionServerToolbar(layout, server.id, { hasBadges, boxes, isSideBySide })
  const name = formatNodeName(server.id)
  return (
    <div className="server-actions" style={{ left, top }} role="toolbar" aria-label={name} ref={bar}>
      {listServerActions(run, frame, server)
        .slice(0, SERVER_TOOLBAR_ACTION_COUNT)
        .map(
          ({ kind, label, fullLabel = `${label} ${name}`, icon: Icon, hotkey, disabledReason, onSelect }) => (
            <Button
              key={kind}
              variant="quiet"
              small
              label={fullLabel}
              hotkey={hotkey}
              disabledReason={disabledReason}
              onClick={typeof onSelect === 'function' ? onSelect : undefined}
            >
              <Icon aria-hidden="true" />
            </Button>
          ),
        )}
      <OverflowButton key={server.id} id={server.id} />
    </div>
  )
}

/**
 * Measures the status chips and extra legend rows, relative to the stage, so that the toolbar can avoid them.
 */
function useOverlayBounds(bar: RefObject<HTMLElement | null>, id: ServerId | null): readonly BoundingBox[] {
  const [boxes, setBoxes] = useState<readonly BoundingBox[]>([])
  useLayoutEffect(() => {
    const stage = bar.current?.parentElement
    if (id === null || stage == null) return
    const measure = () => {
      const { left, top } = stage.getBoundingClientRect()
      const found = [...stage.querySelectorAll('.status-chips .chip, .legend[open] .legend-extensions')].map(
        (element) => {
          const box = element.getBoundingClientRect()
          return {
            left: box.left - left,
            top: box.top - top,
            right: box.right - left,
            bottom: box.bottom - top,
          }
        },
      )
      setBoxes(found)
    }
    // Most chips are not observed for size: the toolbar should not move when a number gains a digit.
    const observer = new ResizeObserver(measure)
    // The majority chip is the exception, because its width varies a lot.
    const watch = () => {
      for (const element of stage.querySelectorAll('.status-chips .majority, .legend'))
        observer.observe(element)
    }
    watch()
    measure()
    observer.observe(stage)
    const chips = new MutationObserver(() => {
      watch()
      measure()
    })
    for (const element of stage.querySelectorAll('.status-chips')) chips.observe(element, { childList: true })
    return () => {
      observer.disconnect()
      chips.disconnect()
    }
  }, [bar, id])
  return boxes
}

function OverflowButton({ id }: { id: ServerId }) {
  const [open, setOpen] = useState(false)
  const button = useRef<HTMLButtonElement>(null)
  const close = () => setOpen(false)
  return (
    <>
      <Button
        ref={button}
        variant="quiet"
        small
        label={`More for ${formatNodeName(id)}`}
        aria-haspopup="menu"
        aria-expanded={open}
        onClick={() => setOpen(!open)}
      >
        <Ellipsis aria-hidden="true" />
      </Button>
      {open && (
        <ToastErrorBoundary onError={close}>
          <OverflowMenu id={id} anchor={button.current} onClose={close} />
        </ToastErrorBoundary>
      )}
    </>
  )
}

interface OverflowMenuProps {
  readonly id: ServerId
  /** The button that opened the menu. */
  readonly anchor: HTMLElement | null
  readonly onClose: () => void
}

/** Menu of the server actions that have no toolbar button. */
function OverflowMenu({ id, anchor, onClose }: OverflowMenuProps) {
  const run = useRun()
  const frame = useThrottledRunState((state) => state.frame)
  const server = frame?.servers[id - 1]
  if (frame === null || server === undefined) return null
  const actions = listServerActions(run, frame, server).slice(SERVER_TOOLBAR_ACTION_COUNT)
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
