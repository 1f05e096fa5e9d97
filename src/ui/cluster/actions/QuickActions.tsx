import { dequal } from 'dequal'
import { ChevronDown } from 'lucide-react'
import { useMemo } from 'react'
import { useStore } from 'zustand'
import { useShallow } from 'zustand/shallow'
import { listUnansweredCommands } from '#analysis/queries/clients.ts'
import { currentLeader } from '#analysis/queries/cluster.ts'
import { formatNodeName, type ServerId } from '#core/base/ids.ts'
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
import {
  findInterruptedCommand,
  findOfferedRetry,
  findRepairToReplay,
  findWorkingLeader,
} from '#services/actions/suggestions.ts'
import { isPresenting, useUiState } from '#services/ui-state/ui-store.ts'
import { Button, type ButtonProps } from '../../components/Button.tsx'
import { DropdownMenu } from '../../components/menu/DropdownMenu.tsx'
import type { MenuItem, MenuItems } from '../../components/menu/menu-item.ts'
import { useFrameAtLastIntervention, useRun, useThrottledRunState } from '../../hooks/run-context.ts'

/**
 * Three things to try, their sequels, and a menu with the rest. Retry and Restart take their room from the first
 * button, so that the others never move.
 */
export function QuickActions() {
  const { buttons, down, interrupted, hasReplay } = useBarLayout()
  const restart = buttons.find(({ kind }) => kind === 'restart')
  const senders = buttons.filter(isSendButton)
  const retryable = useThrottledRunState(useShallow(({ frame }) => frame && findOfferedRetry(frame)))
  return (
    <div className="action-row quick-actions" role="toolbar" aria-label={t('Actions')}>
      <div className="quick-actions-group">
        {senders.map((button, i) => (
          // Keyed by position, so that the focus stays when a label changes.
          <SendButton
            key={String(i)}
            button={button}
            isNarrow={[...senders, interrupted, restart].filter(Boolean).length > 2}
          />
        ))}
        {interrupted !== null && (
          <RetryButton command={interrupted} isOffered={dequal(interrupted, retryable)} />
        )}
        <RestartButton button={restart} down={down} />
      </div>
      <CrashButton />
      <NetworkButton isCut={buttons.some(({ kind }) => kind === 'heal')} hasReplay={hasReplay} />
      <MoreMenu retry={retryable && { kind: 'retry', command: retryable }} />
    </div>
  )
}

/** Which action is where in the bar. */
interface BarLayout {
  readonly buttons: readonly BarButton[]
  /** The servers that Restart offers. */
  readonly down: readonly ServerId[]
  /** The command for which Retry has a button, if any. */
  readonly interrupted: KeyValueCommand | null
  /** Whether the network's button replays a repair. */
  readonly hasReplay: boolean
}

const LAYOUT_WHILE_LOADING: BarLayout = {
  buttons: [{ kind: 'send' }],
  down: [],
  interrupted: null,
  hasReplay: false,
}

/**
 * The layout is chosen at each intervention, so that waiting never puts another action where the user is about to
 * click. In between, a button can only become available or unavailable, or gain a name.
 */
function useBarLayout(): BarLayout {
  const run = useRun()
  const frame = useFrameAtLastIntervention()
  return useMemo(() => {
    if (frame === null) return LAYOUT_WHILE_LOADING
    const { scenario } = run.state.getState()
    return {
      buttons: listBarButtons(frame, scenario),
      down: frame.servers.filter(({ state }) => state === 'down').map(({ id }) => id),
      interrupted: findInterruptedCommand(frame, scenario),
      hasReplay: findRepairToReplay(frame, scenario, listEpisodes(run)) !== null,
    }
  }, [run, frame])
}

const isSendButton = ({ kind }: BarButton): boolean =>
  kind === 'send' || kind === 'sendTo' || kind === 'sendToMajority'

/** Send to majority names that side's leader while it has one. On a slide, a label cannot wrap, so Send may be short. */
function SendButton({ button, isNarrow }: Pick<Required<ActionButtonProps>, 'button' | 'isNarrow'>) {
  const server = useThrottledRunState(({ frame }) =>
    frame !== null && button.kind === 'sendToMajority' ? findWorkingLeader(frame) : null,
  )
  const isShort = useUiState(isPresenting) && isNarrow && button.kind === 'send'
  return (
    <ActionButton button={button} isNarrow={isNarrow}>
      {isShort ? t('Send') : formatLabel(server === null ? button : { kind: 'sendTo', server })}
    </ActionButton>
  )
}

/** If a reply comes after all, it leaves a gap, so that a late click does not send a new command. */
function RetryButton({
  command,
  isOffered,
}: {
  readonly command: KeyValueCommand
  readonly isOffered: boolean
}) {
  const isUnanswered = useThrottledRunState(({ frame }) =>
    listUnansweredCommands(frame?.clients ?? []).some((operation) => dequal(operation.command, command)),
  )
  return (
    <ActionButton
      className="sequel"
      style={isUnanswered ? undefined : { visibility: 'hidden' }}
      button={{ kind: 'retry', command }}
      disabledReason={isOffered ? null : t('There is nothing to retry right now.')}
      isNarrow
    />
  )
}

/**
 * Restarts the crashed server, or opens a menu if there are several. After the last restart, it stays until the next
 * intervention, so that it keeps the focus and takes a surplus click.
 */
function RestartButton({
  button,
  down,
}: { readonly button: BarButton | undefined } & Pick<BarLayout, 'down'>) {
  const run = useRun()
  const restarted = useThrottledRunState(({ frame, scenario, edited }) => {
    const act = scenario.script[(frame?.scriptDone ?? 0) - 1]?.act
    return edited && act?.kind === 'Restart' ? act.server : null
  })
  const shown = button ?? (restarted === null ? null : ({ kind: 'restart', server: restarted } as const))
  if (shown === null) return null
  const choices = down.map((server): MenuItem => {
    const choice = { kind: 'restart', server } as const
    return { kind: 'action', label: formatLabel(choice), onSelect: () => pressBarButton(run, choice) }
  })
  const hasMenu = choices.length > 1
  const trigger = (
    <ActionButton className="sequel" button={shown} disabledReason={button ? null : t('No server is down.')}>
      {hasMenu ? (
        <>
          {t('Restart')}
          <ChevronDown aria-hidden="true" />
        </>
      ) : undefined}
    </ActionButton>
  )
  return <DropdownMenu trigger={trigger} items={hasMenu ? choices : null} side="top" />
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

function NetworkButton({ isCut, hasReplay }: { readonly isCut: boolean; readonly hasReplay: boolean }) {
  const run = useRun()
  const isAlone = useThrottledRunState(({ frame }) => frame?.servers.length === 1)
  const repair = useThrottledRunState(
    useShallow(({ frame, scenario }) =>
      frame !== null && hasReplay ? findRepairToReplay(frame, scenario, listEpisodes(run)) : null,
    ),
  )
  const isWaiting = useWaitingActions('split').length > 0
  if (isCut && !isWaiting) return <ActionButton button={{ kind: 'heal' }} />
  if (hasReplay && !isWaiting)
    return (
      <ActionButton
        button={{ kind: 'split' }}
        disabledReason={whyCannotReplay(repair)}
        onClick={() => repair !== null && repair !== 'under way' && replayEpisode(run, repair)}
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

function whyCannotReplay(repair: ReturnType<typeof findRepairToReplay>): string | null {
  if (repair === null) return t('No log has been repaired.')
  return repair === 'under way' ? t('The repair is still under way.') : null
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
  const presenting = useUiState(isPresenting)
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
        : formatWaitingLabel(button, presses.length, { isNarrow, presenting })}
    </Button>
  )
}

function formatWaitingLabel(
  button: BarButton,
  count: number,
  { isNarrow, presenting }: { isNarrow: boolean; presenting: boolean },
): string {
  // On a slide, a longer label would push the other buttons aside.
  if (presenting && count === 1) return t('Waiting…')
  if (button.kind === 'heal') return t('Healing after the write…')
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

function MoreMenu({ retry }: { readonly retry: BarButton | null }) {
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
    retry !== null && {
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
