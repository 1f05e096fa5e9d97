import { ChevronDown } from 'lucide-react'
import { useRef, useState } from 'react'
import { formatNodeName, type ServerId } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import { isServerIsolated } from '#services/actions/cluster.ts'
import { Button } from '../../components/Button.tsx'
import { useRun, useThrottledRunState } from '../../components/hooks/run-context.ts'
import { DropdownMenu } from '../../components/menu/DropdownMenu.tsx'
import { ActionButton } from './ActionButton.tsx'
import { SelectionToolbar } from './SelectionToolbar.tsx'
import { isToolbarAction, listServerActions } from './server-actions.ts'
import { toFaultSubmenus, toMenuItems } from './server-menu.ts'
import './action-bar.css'

/**
 * The action bar's toolbar for the selected server: a button for each common action, such as Crash, and a More menu
 * for the others. `hasDetails` adds a button that opens the server in the side panel.
 */
export function ServerToolbar({ id, hasDetails }: { id: ServerId; hasDetails: boolean }) {
  const run = useRun()
  const frame = useThrottledRunState((state) => state.frame)
  const server = frame?.servers[id - 1]
  const actions = frame === null || server === undefined ? [] : listServerActions(run, frame, server)
  const buttonActions = actions.filter(isToolbarAction)
  // A narrow bar has no space for Command, so the menu has it instead.
  const commandButton = useRef<HTMLButtonElement>(null)
  const [isNarrow, setIsNarrow] = useState(false)
  const menuActions = actions.filter(
    (action) => !isToolbarAction(action) || (isNarrow && action.kind === 'command'),
  )
  const items = server === undefined ? [] : [...toMenuItems(menuActions, server), ...toFaultSubmenus(actions)]
  const name = formatNodeName(id)
  const moreButton = (
    <Button variant="quiet" aria-label={t('More for {server}', { server: name })}>
      {t('More')}
      <ChevronDown aria-hidden="true" />
    </Button>
  )
  return (
    <SelectionToolbar label={name} title={name} hasDetails={hasDetails}>
      {buttonActions.map(({ kind, label, fullLabel = label, hotkey, disabledReason, onSelect }) => (
        <Button
          key={kind}
          variant="quiet"
          {...(kind === 'command' && { className: 'needs-wide-bar', ref: commandButton })}
          aria-label={fullLabel}
          title={hotkey === undefined ? fullLabel : t('{label} ({hotkey})', { label: fullLabel, hotkey })}
          disabledReason={disabledReason}
          // `onSelect` can also be the items of a submenu, but only actions in the menu have those.
          onClick={typeof onSelect === 'function' ? onSelect : undefined}
        >
          {label}
        </Button>
      ))}
      <DropdownMenu
        key={id}
        trigger={moreButton}
        items={items}
        side="top"
        actsOnCluster
        onOpen={() => setIsNarrow(commandButton.current?.offsetWidth === 0)}
      />
      {/* Healing is what usually follows, and the toolbar has taken its button's place. */}
      <ActionButton
        variant="quiet"
        button={{ kind: 'heal' }}
        disabledReason={frame?.cuts.length ? null : t('No link is cut.')}
        // An isolated server's own button heals. This one keeps its space, so that the others do not move.
        style={frame !== null && isServerIsolated(frame, id) ? { visibility: 'hidden' } : undefined}
      />
    </SelectionToolbar>
  )
}
