import { dequal } from 'dequal'
import { ChevronDown } from 'lucide-react'
import { useRef } from 'react'
import { useStore } from 'zustand'
import { useShallow } from 'zustand/shallow'
import { currentLeader } from '#analysis/queries/cluster.ts'
import { formatNodeName } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import type { KeyValueCommand } from '#core/raft/model/commands.ts'
import { formatCommandAsInLog } from '#core/raft/model/format-command.ts'
import { type BarButton, listBarButtons, pressBarButton } from '#services/actions/bar-buttons.ts'
import {
  cancelWaitingAction,
  canElectLeader,
  getWaitingActionsStore,
} from '#services/actions/quick-actions.ts'
import { listEpisodes, replayEpisode } from '#services/actions/replay.ts'
import { findInterruptedCommand, findRepairToReplay } from '#services/actions/suggestions.ts'
import { isPresenting, useUiState } from '#services/ui-state/ui-store.ts'
import { Button, type ButtonProps } from '../../components/Button.tsx'
import { DropdownMenu } from '../../components/menu/DropdownMenu.tsx'
import type { MenuItems } from '../../components/menu/menu-item.ts'
import { useRun, useThrottledRunState } from '../../hooks/run-context.ts'

/**
 * Three things to try, their sequels, and a menu with the rest. Retry and Restart take their room from the first
 * button, so that the others never move. They do so only at an intervention, so that waiting never puts them where
 * the user is about to click.
 */
export function QuickActions() {
  const buttons = useBarButtons()
  const restart = buttons.find(({ kind }) => kind === 'restart')
  const retry = buttons.find(({ kind }) => kind === 'retry')
  const senders = buttons.filter(isSendButton)
  const interrupted = useInterruptedCommand()
  return (
    <div className="action-row quick-actions" role="toolbar" aria-label={t('Actions')}>
      <div className="quick-actions-group">
        {senders.map((button, i) => (
          // Keyed by position, so that the focus stays when a label changes.
          <ActionButton
            key={String(i)}
            button={button}
            isNarrow={[...senders, interrupted, restart].filter(Boolean).length > 2}
          />
        ))}
        {interrupted !== null && (
          <ActionButton
            className="sequel"
            button={retry ?? { kind: 'retry', command: interrupted }}
            disabledReason={retry === undefined ? t('There is nothing to retry right now.') : null}
            isNarrow
          />
        )}
        <RestartButton button={restart} />
      </div>
      <CrashButton />
      <NetworkButton isCut={buttons.some(({ kind }) => kind === 'heal')} />
      <MoreMenu retry={retry} />
    </div>
  )
}

const BUTTONS_WHILE_LOADING: readonly BarButton[] = [
  { kind: 'send' },
  { kind: 'crashLeader' },
  { kind: 'split' },
]

/** Returns the same list for as long as the buttons stay the same, so that a new frame does not render the bar. */
function useBarButtons(): readonly BarButton[] {
  const shown = useRef(BUTTONS_WHILE_LOADING)
  return useThrottledRunState(({ frame, scenario }) => {
    const buttons = frame === null ? BUTTONS_WHILE_LOADING : listBarButtons(frame, scenario)
    if (!dequal(buttons, shown.current)) shown.current = buttons
    return shown.current
  })
}

/** Returns the command for which Retry has a button. It keeps that until the next intervention, even if a reply comes. */
function useInterruptedCommand(): KeyValueCommand | null {
  const kept = useRef<{ after: unknown; command: KeyValueCommand | null }>({ after: null, command: null })
  return useThrottledRunState(({ frame, scenario }) => {
    const after = scenario.script[(frame?.scriptDone ?? 0) - 1]
    if (after !== kept.current.after)
      kept.current = { after, command: frame && findInterruptedCommand(frame, scenario) }
    return kept.current.command
  })
}

const isSendButton = ({ kind }: BarButton): boolean =>
  kind === 'send' || kind === 'sendTo' || kind === 'sendToMajority'

/** After the last restart, it stays until the next intervention, so that it keeps the focus and takes a surplus click. */
function RestartButton({ button }: { readonly button: BarButton | undefined }) {
  const restarted = useThrottledRunState(({ frame, scenario, edited }) => {
    const act = scenario.script[(frame?.scriptDone ?? 0) - 1]?.act
    return edited && act?.kind === 'Restart' ? act.server : null
  })
  if (button !== undefined) return <ActionButton className="sequel" button={button} />
  if (restarted === null) return null
  return (
    <ActionButton
      className="sequel"
      button={{ kind: 'restart', server: restarted }}
      disabledReason={t('No server is down.')}
    />
  )
}

function CrashButton() {
  const isLeaderless = useThrottledRunState(
    ({ frame }) => frame !== null && currentLeader(frame.servers) === null && !canElectLeader(frame),
  )
  return (
    <ActionButton
      button={{ kind: 'crashLeader' }}
      disabledReason={isLeaderless ? t('There is no leader.') : null}
    />
  )
}

function NetworkButton({ isCut }: { readonly isCut: boolean }) {
  const run = useRun()
  const isAlone = useThrottledRunState(({ frame }) => frame?.servers.length === 1)
  const repair = useThrottledRunState(
    useShallow(({ frame, scenario }) => frame && findRepairToReplay(frame, scenario, listEpisodes(run))),
  )
  const isWaiting = useWaitingActions('split').length > 0
  if (isCut && !isWaiting) return <ActionButton button={{ kind: 'heal' }} />
  if (repair !== null && !isWaiting)
    return (
      <ActionButton
        button={{ kind: 'split' }}
        disabledReason={repair === 'under way' ? t('The repair is still under way.') : null}
        onClick={() => repair !== 'under way' && replayEpisode(run, repair)}
      >
        {t('Replay the repair')}
      </ActionButton>
    )
  return (
    <ActionButton
      button={{ kind: 'split' }}
      disabledReason={isAlone ? t('There is no other server.') : null}
    />
  )
}

/** Returns the presses of one button that are still waiting. */
function useWaitingActions(kind: BarButton['kind']) {
  const { actions } = useStore(getWaitingActionsStore(useRun()))
  return actions.filter((action) => action === kind)
}

interface ActionButtonProps extends Partial<ButtonProps> {
  /** Supplies the label and the action, unless `children` and `onClick` replace them. */
  readonly button: BarButton
  /** Whether it has room for only two short words. */
  readonly isNarrow?: boolean
}

/** A button of the bar. While its action waits, the label says so, and a click adds a command or else cancels it. */
function ActionButton({
  button,
  isNarrow = false,
  disabledReason = null,
  children,
  ...props
}: ActionButtonProps) {
  const run = useRun()
  const presses = useWaitingActions(button.kind)
  const [waiting] = presses
  const hasEnded = useThrottledRunState(({ frame }) => frame !== null && frame.end !== null)
  const isSend = isSendButton(button)
  return (
    <Button
      // Beside an editor, the main action is to run the code.
      variant={isSend && !run.hasProgram ? 'primary' : 'plain'}
      singleClick={!isSend}
      onClick={() =>
        waiting === undefined || isSend ? pressBarButton(run, button) : cancelWaitingAction(run, waiting)
      }
      {...props}
      {...(waiting !== undefined && {
        className: `waiting ${props.className ?? ''}`,
        title: isSend ? t('Waiting for a leader. Press Esc to cancel.') : t('Select it again to cancel'),
      })}
      disabledReason={hasEnded ? t('The run has ended.') : disabledReason}
    >
      {waiting === undefined
        ? (children ?? formatLabel(button))
        : formatWaitingLabel(button, presses.length, isNarrow)}
    </Button>
  )
}

function formatWaitingLabel({ kind }: BarButton, count: number, isNarrow: boolean): string {
  if (kind === 'heal') return t('Healing after the write…')
  return count > 1 || isNarrow ? t('{count} queued', { count }) : t('Waiting for a leader…')
}

function formatLabel(button: BarButton): string {
  switch (button.kind) {
    case 'send':
      return t('Send a command')
    case 'sendTo':
      return t('Send to {server}', { server: formatNodeName(button.server) })
    case 'sendToMajority':
      return t('Send to majority')
    case 'retry':
      return t('Retry {command}', { command: formatCommandAsInLog(button.command) })
    case 'crashLeader':
      return t('Crash the leader')
    case 'restart':
      return t('Restart {server}', { server: formatNodeName(button.server) })
    case 'split':
      return t('Split the network')
    case 'heal':
      return t('Heal the network')
  }
}

function MoreMenu({ retry }: { readonly retry: BarButton | undefined }) {
  const run = useRun()
  const { hasProgram } = run
  const presenting = useUiState(isPresenting)
  const trigger = (
    <Button aria-label={t('More actions')}>
      {t('More')}
      <ChevronDown aria-hidden="true" />
    </Button>
  )
  const items: MenuItems = [
    // The menu opens upward, so an item that appears at its top moves no other.
    retry !== undefined && {
      kind: 'action',
      label: formatLabel(retry),
      onSelect: () => pressBarButton(run, retry),
    },
    { kind: 'command', command: 'tool.command', label: t('Type a command…'), showsShortcut: true },
    { kind: 'command', command: 'tool.crash', label: t('Crash or restart servers…'), showsShortcut: true },
    { kind: 'command', command: 'tool.timeout', label: t('Time out a server…'), showsShortcut: true },
    {
      kind: 'command',
      command: 'tool.partition',
      label: t('Choose servers to split off…'),
      showsShortcut: true,
    },
    !hasProgram && {
      kind: 'command',
      command: 'tool.members',
      label: t('Change the members…'),
      showsShortcut: true,
    },
    // Present mode has no other button for the settings.
    presenting && !hasProgram && { kind: 'command', command: 'dialog.settings', label: t('Settings…') },
    { kind: 'separator' },
    { kind: 'command', command: 'cluster.crashLeaderAndDrop' },
    // Their button may be showing a sequel.
    { kind: 'command', command: 'cluster.split' },
    { kind: 'command', command: 'cluster.heal', showsShortcut: true },
  ]
  return <DropdownMenu trigger={trigger} items={items} side="top" />
}
