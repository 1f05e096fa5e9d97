// The one-click actions that the action bar shows while nothing is selected:
//
//   [Send a command] [Crash the leader] [Split the network] [More]
//
// After an intervention, the bar offers the natural next action. Retry, Restart and "Replay the repair" appear beside
// Send. Split turns into Heal, and back.
//
// An action that needs a leader waits until there is one, and its button says so meanwhile. Heal waits for the user's
// writes to finish, so that the logs on the two sides can diverge first.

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
import './action-bar.css'

/** The CSS class of the buttons that follow up on an intervention and share a column with Send. */
const FOLLOW_UP_CLASS = 'sequel'

/**
 * Renders the row of one-click actions. The follow-ups share a column with Send, so that the other buttons do not
 * move when they appear.
 */
export function QuickActions() {
  const { buttons, downServers, interruptedCommand, hasReplay } = useBarLayout()
  const restartButton = buttons.find(({ kind }) => kind === 'restart')
  const sendButtons = buttons.filter(isSendButton)
  const firstColumnButtonCount =
    sendButtons.length + [hasReplay, interruptedCommand, restartButton].filter(Boolean).length
  // `interruptedCommand` was fixed at the last intervention, and decides whether there is a Retry button.
  // `retryableCommand` follows playback, and decides whether that button is enabled.
  const retryableCommand = useThrottledRunState(useShallow(({ frame }) => frame && findOfferedRetry(frame)))
  return (
    <div className="action-row quick-actions" role="toolbar" aria-label={t('Actions')}>
      <div className="quick-actions-group">
        {sendButtons.map((button, i) => (
          // Keyed by position, so that the focus stays when a label changes.
          <SendButton key={String(i)} button={button} isNarrow={firstColumnButtonCount > 2} />
        ))}
        {hasReplay && <ReplayButton />}
        {interruptedCommand !== null && (
          <RetryButton
            command={interruptedCommand}
            canRetryNow={dequal(interruptedCommand, retryableCommand)}
          />
        )}
        <RestartButton button={restartButton} downServers={downServers} />
      </div>
      <CrashButton />
      <NetworkButton isCut={buttons.some(({ kind }) => kind === 'heal')} />
      <MoreMenu retry={retryableCommand && { kind: 'retry', command: retryableCommand }} />
    </div>
  )
}

/** Which action is where in the bar. */
interface BarLayout {
  readonly buttons: readonly BarButton[]
  /** The crashed servers, which Restart offers. */
  readonly downServers: readonly ServerId[]
  /** A write that an intervention left unanswered, and that gets a Retry button. `null` if there is none. */
  readonly interruptedCommand: KeyValueCommand | null
  /** Whether "Replay the repair" has a button, besides its item in the menu. */
  readonly hasReplay: boolean
}

const LAYOUT_WHILE_LOADING: BarLayout = {
  buttons: [{ kind: 'send' }],
  downServers: [],
  interruptedCommand: null,
  hasReplay: false,
}

/**
 * Chooses the layout from `frame`, the cluster's state at the latest intervention, so that playback alone never puts a
 * different action where the user is about to click. The buttons still follow the live state in place: they can be
 * disabled, hidden or relabeled.
 */
function useBarLayout(): BarLayout {
  const run = useRun()
  const frame = useFrameAtLastIntervention()
  return useMemo(() => {
    if (frame === null) return LAYOUT_WHILE_LOADING
    const { scenario } = run.state.getState()
    const downServers = frame.servers.filter(({ state }) => state === 'down').map(({ id }) => id)
    // After a command, Replay would appear where the user has just pressed Send. Beside Restart, it does not fit.
    const hasPlaceForReplay =
      scenario.script[frame.interventionCount - 1]?.act.kind === 'Heal' && downServers.length === 0
    return {
      buttons: listBarButtons(frame, scenario),
      downServers,
      interruptedCommand: findInterruptedCommand(frame, scenario),
      hasReplay:
        hasPlaceForReplay &&
        findRepairToReplay(frame, scenario, listEpisodes(run), run.player.schedule.story.beats) !== null,
    }
  }, [run, frame])
}

const isSendButton = ({ kind }: BarButton): boolean =>
  kind === 'send' || kind === 'sendTo' || kind === 'sendToMajority'

/** A button that sends a new client command. "Send to majority" becomes "Send to S3" while S3 leads the majority. */
function SendButton({ button, isNarrow }: Pick<Required<ActionButtonProps>, 'button' | 'isNarrow'>) {
  const majorityLeader = useThrottledRunState(({ frame }) =>
    frame !== null && button.kind === 'sendToMajority' ? findWorkingLeader(frame) : null,
  )
  // In present mode, labels cannot wrap, so a narrow "Send a command" is shortened to "Send".
  const isShort = useUiState(isPresenting) && isNarrow && button.kind === 'send'
  const labeledAs: BarButton = majorityLeader === null ? button : { kind: 'sendTo', server: majorityLeader }
  return (
    <ActionButton button={button} isNarrow={isNarrow}>
      {isShort ? t('Send') : formatLabel(labeledAs)}
    </ActionButton>
  )
}

/**
 * A button that resends an unanswered command. If a reply arrives after all, the button turns invisible but keeps its
 * space. Otherwise, Send would grow into that space, and a late click on Retry would send a new command.
 */
function RetryButton({
  command,
  canRetryNow,
}: {
  readonly command: KeyValueCommand
  readonly canRetryNow: boolean
}) {
  const isUnanswered = useThrottledRunState(({ frame }) =>
    listUnansweredCommands(frame?.clients ?? []).some((operation) => dequal(operation.command, command)),
  )
  return (
    <ActionButton
      className={FOLLOW_UP_CLASS}
      style={isUnanswered ? undefined : { visibility: 'hidden' }}
      button={{ kind: 'retry', command }}
      disabledReason={canRetryNow ? null : t('There is nothing to retry right now.')}
      isNarrow
    />
  )
}

/**
 * Restarts the crashed server, or opens a menu if there are several. After the last server has been restarted, the
 * button stays, disabled, until the next intervention. That way it keeps the keyboard focus, and an extra click does
 * not land on Send.
 * @param button The action to offer, or `undefined` if no server is down.
 */
function RestartButton({
  button,
  downServers,
}: { readonly button: BarButton | undefined } & Pick<BarLayout, 'downServers'>) {
  const run = useRun()
  const justRestarted = useThrottledRunState(({ frame, scenario, isEdited }) => {
    const appliedInterventionCount = frame?.interventionCount ?? 0
    const lastIntervention = scenario.script[appliedInterventionCount - 1]?.act
    // In an unedited scenario, every restart was scripted by its author, so the user has not clicked this button.
    return isEdited && lastIntervention?.kind === 'Restart' ? lastIntervention.server : null
  })
  const leftoverButton: BarButton | null =
    justRestarted === null ? null : { kind: 'restart', server: justRestarted }
  const shownButton = button ?? leftoverButton
  if (shownButton === null) return null
  const choices = downServers.map((server): MenuItem => {
    const choice = { kind: 'restart', server } as const
    return { kind: 'action', label: formatLabel(choice), onSelect: () => pressBarButton(run, choice) }
  })
  const hasMenu = choices.length > 1
  const trigger = (
    <ActionButton
      className={FOLLOW_UP_CLASS}
      button={shownButton}
      disabledReason={button ? null : t('No server is down.')}
    >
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

/** Crashes the leader. It stays enabled while a leader may yet be elected, because the action can wait for that. */
function CrashButton() {
  const isLeaderImpossible = useThrottledRunState(
    ({ frame }) => frame !== null && currentLeader(frame.servers) === null && !canElectLeader(frame),
  )
  return (
    <ActionButton
      button={{ kind: 'crashLeader' }}
      disabledReason={isLeaderImpossible ? t('There is no leader.') : null}
    />
  )
}

/** Offers Heal while any link is cut, and otherwise Split. */
function NetworkButton({ isCut }: { readonly isCut: boolean }) {
  const hasOnlyOneServer = useThrottledRunState(({ frame }) => frame?.servers.length === 1)
  // While a split is waiting for a leader, keep showing its button, so that the user can cancel it.
  const isSplitWaiting = useWaitingActions('split').length > 0
  if (isCut && !isSplitWaiting) return <ActionButton button={{ kind: 'heal' }} />
  return (
    <ActionButton
      button={{ kind: 'split' }}
      disabledReason={hasOnlyOneServer ? t('There is no other server.') : null}
    />
  )
}

function ReplayButton() {
  const { replay, disabledReason } = useRepairReplay()
  const label = t('Replay the repair')
  const presenting = useUiState(isPresenting)
  return (
    <Button
      className={FOLLOW_UP_CLASS}
      aria-label={label}
      singleClick
      disabledReason={disabledReason}
      onClick={replay}
    >
      <span className="replay-label" data-short={t('Replay')}>
        <span>{presenting ? t('Replay') : label}</span>
      </span>
    </Button>
  )
}

/** Returns a function that replays the repair that healing led to, or else the reason why there is none. */
function useRepairReplay(): { readonly replay?: () => void; readonly disabledReason: string | null } {
  const run = useRun()
  const repair = useThrottledRunState(
    useShallow(
      ({ frame, scenario }) =>
        frame && findRepairToReplay(frame, scenario, listEpisodes(run), run.player.schedule.story.beats),
    ),
  )
  if (repair === null) return { disabledReason: t('No log has been repaired.') }
  if (repair === 'under way') return { disabledReason: t('The repair is still under way.') }
  return { replay: () => void replayEpisode(run, repair), disabledReason: null }
}

/** Returns one item for each press of a button whose action is still waiting to be performed. */
function useWaitingActions(kind: BarButton['kind']) {
  const { actions } = useStore(getWaitingActionsStore(useRun()))
  return actions.filter((action) => action === kind)
}

interface ActionButtonProps extends Partial<ButtonProps> {
  /** Supplies the label and the action, unless `children` and `onClick` replace them. */
  readonly button: BarButton
  /** Whether the button is only wide enough for two short words. */
  readonly isNarrow?: boolean
}

/**
 * A button of the bar. While its action is waiting, the label says so, and another click cancels the action. Send
 * buttons are the exception: each further click queues one more command.
 */
function ActionButton({
  button,
  isNarrow = false,
  disabledReason = null,
  children,
  ...props
}: ActionButtonProps) {
  const run = useRun()
  const waitingActions = useWaitingActions(button.kind)
  const [waitingAction] = waitingActions
  const hasEnded = useThrottledRunState(({ frame }) => frame !== null && frame.end !== null)
  const isSend = isSendButton(button)
  const presenting = useUiState(isPresenting)
  return (
    <Button
      // If the servers run the user's own program, the page's primary action is to run that code, not to send.
      variant={isSend && !run.capabilities.showsCode ? 'primary' : 'plain'}
      singleClick={!isSend}
      onClick={() =>
        waitingAction === undefined || isSend
          ? pressBarButton(run, button)
          : cancelWaitingAction(run, waitingAction)
      }
      {...props}
      {...(waitingAction !== undefined && {
        className: `waiting ${props.className ?? ''}`,
        title: isSend ? t('Waiting for a leader. Press Esc to cancel.') : t('Select it again to cancel'),
      })}
      disabledReason={hasEnded ? t('The run has ended.') : disabledReason}
    >
      {waitingAction === undefined
        ? (children ?? formatLabel(button))
        : formatWaitingLabel(button, waitingActions.length, { isNarrow, presenting })}
    </Button>
  )
}

function formatWaitingLabel(
  button: BarButton,
  count: number,
  { isNarrow, presenting }: { isNarrow: boolean; presenting: boolean },
): string {
  // In present mode, a longer label would push the other buttons aside.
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

/** The menu of less common actions. `retry` is its Retry item, or `null` if there is nothing to retry. */
function MoreMenu({ retry }: { readonly retry: BarButton | null }) {
  const run = useRun()
  const { canEditServers } = run.capabilities
  const { replay } = useRepairReplay()
  const presenting = useUiState(isPresenting)
  const trigger = (
    <Button aria-label={t('More actions')}>
      {t('More')}
      <ChevronDown aria-hidden="true" />
    </Button>
  )
  const items: MenuItems = [
    // The menu opens upward, so these two go at the top, where they can appear without moving the other items.
    replay !== undefined && { kind: 'action', label: t('Replay the repair'), onSelect: replay },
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
    canEditServers && {
      kind: 'command',
      command: 'tool.members',
      label: t('Change the members…'),
      showsShortcut: true,
    },
    presenting && canEditServers && { kind: 'command', command: 'dialog.settings', label: t('Settings…') },
    { kind: 'separator' },
    { kind: 'command', command: 'cluster.crashLeaderAndDrop' },
    // Split and Heal share one button in the bar, which may be showing something else, so both are always listed here.
    { kind: 'command', command: 'cluster.split' },
    { kind: 'command', command: 'cluster.heal', showsShortcut: true },
  ]
  return <DropdownMenu trigger={trigger} items={items} side="top" />
}
