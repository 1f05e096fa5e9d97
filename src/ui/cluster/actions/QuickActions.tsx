import { ChevronDown } from 'lucide-react'
import { useState } from 'react'
import { useStore } from 'zustand'
import { useShallow } from 'zustand/shallow'
import { currentLeader } from '#analysis/queries/cluster.ts'
import { formatNodeName } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import { formatCommandAsInLog } from '#core/raft/model/format-command.ts'
import { addIntervention } from '#services/actions/edit.ts'
import {
  cancelWaitingAction,
  canElectLeader,
  getWaitingActionsStore,
  type QuickAction,
  requestQuickAction,
  sendCommand,
} from '#services/actions/quick-actions.ts'
import { listEpisodes, replayEpisode } from '#services/actions/replay.ts'
import {
  findCommandToOverwrite,
  findCommandToRetry,
  findRepairToReplay,
  findServerToRestart,
  listRivalRecipients,
} from '#services/actions/suggestions.ts'
import { isPresenting, useUiState } from '#services/ui-state/ui-store.ts'
import { Button, type ButtonProps } from '../../components/Button.tsx'
import { CommandMenuItem, DropdownMenu, Menu } from '../../components/DropdownMenu.tsx'
import { useRun, useThrottledRunState } from '../../hooks/run-context.ts'

/** How long after a repair its replay is offered, in milliseconds of viewing time. Its mark on the seek bar stays. */
const REPLAY_OFFER_MS = 12_000

/** Three things to try, each of which turns into its natural sequel in place, and a menu with the rest. */
export function QuickActions() {
  return (
    <div className="action-row quick-actions" role="toolbar" aria-label={t('Actions')}>
      <div className="quick-actions-send">
        <SendButtons />
      </div>
      <CrashButton />
      <NetworkButton />
      <MoreMenu />
    </div>
  )
}

/** Sends a new command. The button splits in two to offer a choice of leaders, or a retry of a lost write. */
function SendButtons() {
  const run = useRun()
  const [older, newer] = useThrottledRunState(
    useShallow(({ frame }) => (frame ? listRivalRecipients(frame) : [])),
  )
  const lost = useThrottledRunState(useShallow(({ frame }) => frame && findCommandToRetry(frame)))
  const stranded = useThrottledRunState(useShallow(({ frame }) => frame && findCommandToOverwrite(frame)))
  if (older !== undefined && newer !== undefined)
    return [older, newer].map((recipient, i) => (
      <ActionButton
        // Keyed by position, so that the focus stays when a label changes.
        key={String(i)}
        variant="primary"
        {...(recipient === 'majority'
          ? { action: 'sendToMajority' }
          : { onClick: () => sendCommand(run, recipient) })}
      >
        {recipient === 'majority'
          ? t('Send to majority')
          : t('Send to {server}', { server: formatNodeName(recipient) })}
      </ActionButton>
    ))
  return [
    <ActionButton key="0" variant="primary" action="send">
      {stranded === null || lost !== null
        ? t('Send a command')
        : t('Send a command to overwrite {command}', { command: formatCommandAsInLog(stranded) })}
    </ActionButton>,
    lost !== null && (
      <ActionButton key="1" singleClick onClick={() => sendCommand(run, null, lost)}>
        {t('Retry {command}', { command: formatCommandAsInLog(lost) })}
      </ActionButton>
    ),
  ]
}

function CrashButton() {
  const run = useRun()
  const down = useThrottledRunState(({ frame, scenario }) => frame && findServerToRestart(frame, scenario))
  const isLeaderless = useThrottledRunState(
    ({ frame }) => frame !== null && currentLeader(frame.servers) === null && !canElectLeader(frame),
  )
  const isWaiting = useIsWaiting('crashLeader')
  if (down !== null && !isWaiting)
    return (
      <ActionButton singleClick onClick={() => addIntervention(run, { kind: 'Restart', server: down })}>
        {t('Restart {server}', { server: formatNodeName(down) })}
      </ActionButton>
    )
  return (
    <ActionButton
      singleClick
      action="crashLeader"
      disabledReason={isLeaderless ? t('There is no leader.') : null}
    >
      {t('Crash the leader')}
    </ActionButton>
  )
}

function NetworkButton() {
  const run = useRun()
  const isCut = useThrottledRunState(({ frame }) => frame !== null && frame.cuts.length > 0)
  const isAlone = useThrottledRunState(({ frame }) => frame?.servers.length === 1)
  const repair = useThrottledRunState(
    useShallow(({ frame, scenario }) => frame && findRepairToReplay(frame, scenario, listEpisodes(run))),
  )
  const isRepairOld = useThrottledRunState(
    () =>
      repair !== null &&
      repair !== 'under way' &&
      (run.player.getMoment()?.ageOf(repair.end) ?? 0) > REPLAY_OFFER_MS,
  )
  // The offer does not expire under the pointer.
  const [isPointedAt, setPointedAt] = useState(false)
  const pointing = { onPointerMove: () => setPointedAt(true), onPointerLeave: () => setPointedAt(false) }
  const isWaiting = useIsWaiting('split')
  if (isCut && !isWaiting)
    return (
      <ActionButton singleClick action="heal" {...pointing}>
        {t('Heal the network')}
      </ActionButton>
    )
  if (repair !== null && (!isRepairOld || isPointedAt) && !isWaiting)
    return (
      <ActionButton
        singleClick
        disabledReason={repair === 'under way' ? t('The repair is still under way.') : null}
        {...pointing}
        onClick={() => repair !== 'under way' && replayEpisode(run, repair)}
      >
        {t('Replay the repair')}
      </ActionButton>
    )
  return (
    <ActionButton
      singleClick
      action="split"
      onPointerLeave={pointing.onPointerLeave}
      disabledReason={isAlone ? t('There is no other server.') : null}
    >
      {t('Split the network')}
    </ActionButton>
  )
}

function useIsWaiting(action: QuickAction | undefined): boolean {
  return useStore(getWaitingActionsStore(useRun()), ({ actions }) =>
    actions.some((other) => other === action),
  )
}

interface ActionButtonProps extends ButtonProps {
  /** The action to request, in place of `onClick`. While it waits, the label says what for, and a click cancels it. */
  readonly action?: QuickAction
}

function ActionButton({ action, disabledReason = null, children, ...props }: ActionButtonProps) {
  const run = useRun()
  const isWaiting = useIsWaiting(action)
  const hasEnded = useThrottledRunState(({ frame }) => frame !== null && frame.end !== null)
  const waitingLabel = action === 'heal' ? t('Healing after the write…') : t('Waiting for a leader…')
  return (
    <Button
      {...props}
      // Beside an editor, the main action is to run the code.
      {...(run.hasProgram && { variant: 'plain' })}
      {...(action !== undefined && { onClick: () => requestQuickAction(run, action) })}
      {...(action !== undefined &&
        isWaiting && {
          className: 'waiting',
          title: t('Select it again to cancel'),
          singleClick: true,
          onClick: () => cancelWaitingAction(run, action),
        })}
      disabledReason={hasEnded ? t('The run has ended.') : disabledReason}
    >
      {isWaiting ? waitingLabel : children}
    </Button>
  )
}

function MoreMenu() {
  const { hasProgram } = useRun()
  const presenting = useUiState(isPresenting)
  const trigger = (
    <Button aria-label={t('More actions')}>
      {t('More')}
      <ChevronDown aria-hidden="true" />
    </Button>
  )
  return (
    <DropdownMenu trigger={trigger} side="top">
      <CommandMenuItem command="tool.command" label={t('Type a command…')} showsShortcut />
      <CommandMenuItem command="tool.crash" label={t('Crash or restart servers…')} showsShortcut />
      <CommandMenuItem command="tool.timeout" label={t('Time out a server…')} showsShortcut />
      <CommandMenuItem command="tool.partition" label={t('Draw a partition…')} showsShortcut />
      {!hasProgram && (
        <CommandMenuItem command="tool.members" label={t('Change the members…')} showsShortcut />
      )}
      {/* Present mode has no other button for the settings. */}
      {presenting && !hasProgram && <CommandMenuItem command="dialog.settings" label={t('Settings…')} />}
      <Menu.Separator className="menu-separator" />
      {/* Their buttons may be showing a sequel. */}
      <CommandMenuItem command="cluster.crashLeader" />
      <CommandMenuItem command="cluster.crashLeaderAndDrop" />
      <CommandMenuItem command="cluster.split" />
      <CommandMenuItem command="cluster.heal" showsShortcut />
    </DropdownMenu>
  )
}
