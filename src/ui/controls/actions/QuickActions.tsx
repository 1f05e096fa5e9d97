// The one-click actions that the action bar shows while nothing is selected. They fill four slots, which keep their
// place and width. After an intervention, a slot offers the natural next action, and may divide in two for it:
//
//    commands                        servers                        network
//   [Send a command               ] [Crash the leader            ] [Split the network] [More]
//   [Send to majority] [Send to S3] [Crash the leader] [Restart S1] [Heal the network] [More]

import { ChevronDown } from 'lucide-react'
import { type MouseEvent, useMemo } from 'react'
import { useStore } from 'zustand'
import { useShallow } from 'zustand/shallow'
import { t } from '#core/i18n/translate.ts'
import type { Run } from '#engine/client/run/run.ts'
import { findOfferedRetry } from '#services/actions/quick-actions.ts'
import { findRepairToReplay } from '#services/actions/replay.ts'
import { findWorkingLeader } from '#services/actions/suggestions.ts'
import {
  countHiddenActions,
  expectsLeader,
  getWaitingActionsStore,
  sendsNewCommand,
} from '#services/actions/waiting-actions.ts'
import {
  type BarButton,
  type BarSlots,
  chooseCrashButton,
  fillBarSlots,
  pressBarButton,
} from '#services/commands/bar-buttons.ts'
import { canDirectRun } from '#services/commands/core-commands.ts'
import { isPresenting, useUiState } from '#services/ui-state/ui-store.ts'
import { Button } from '../../components/Button.tsx'
import {
  useFrameAtLastIntervention,
  useRun,
  useThrottledRunState,
} from '../../components/hooks/run-context.ts'
import { useLessonPlayback } from '../../components/hooks/use-lesson-state.ts'
import { DropdownMenu } from '../../components/menu/DropdownMenu.tsx'
import type { MenuItem, MenuItems } from '../../components/menu/menu-item.ts'
import { useSeekBarState } from '../playback/seek-bar-state.ts'
import { ActionButton, useWaitingActions } from './ActionButton.tsx'
import { formatLabels } from './button-labels.ts'
import { orderBySide } from './send-order.ts'
import './action-bar.css'

/** What a view can ask of the one-click actions. */
export interface QuickActionsProps {
  /** Whether sending a command is the thing to do next, because the view has no primary button of its own. */
  readonly isSendPrimary?: boolean
  /** The view's own items, for the end of the More menu. */
  readonly moreItems?: MenuItems
}

/** Renders the row of one-click actions. Once the run has ended, it says so instead. */
export function QuickActions({ isSendPrimary = false, moreItems = [] }: QuickActionsProps) {
  const slots = useBarSlots()
  const hasEnded = useThrottledRunState(({ frame }) => frame !== null && frame.end !== null)
  return (
    <div className="action-row quick-actions" role="toolbar" aria-label={t('Actions')}>
      {hasEnded ? (
        <p>{t('The run has ended.')}</p>
      ) : (
        Object.entries(slots).map(([name, buttons]) => (
          <div key={name} className="action-slot">
            {buttons.map((button, i) => (
              // Keyed by position, so that the focus stays when a label changes.
              <SlotButton
                key={String(i)}
                button={button}
                isNarrow={buttons.length > 1}
                isPrimary={isSendPrimary && sendsNewCommand(button.kind)}
              />
            ))}
          </div>
        ))
      )}
      <MoreMenu viewItems={moreItems} />
    </div>
  )
}

const SLOTS_WHILE_LOADING: BarSlots = {
  commands: [{ kind: 'send' }],
  servers: [{ kind: 'crashLeader' }],
  network: [{ kind: 'split' }],
}

/**
 * Fills the slots from the cluster's state at the latest intervention, so that playback alone never puts a different
 * action where the user is about to click.
 */
function useBarSlots(): BarSlots {
  const run = useRun()
  const frame = useFrameAtLastIntervention()
  return useMemo(() => {
    if (frame === null) return SLOTS_WHILE_LOADING
    const slots = fillBarSlots(frame, run.state.getState().scenario)
    return { ...slots, commands: orderBySide(slots.commands, frame, run.player.getMoment()?.facts ?? []) }
  }, [run, frame])
}

interface SlotButtonProps {
  readonly button: BarButton
  /** Whether the button shares its slot. */
  readonly isNarrow: boolean
  readonly isPrimary: boolean
}

/** Renders a button of a slot. Some follow the live state, without leaving their place. */
function SlotButton({ button, isNarrow, isPrimary }: SlotButtonProps) {
  // While a split is waiting for a leader, its button stays, so that the user can cancel it.
  const isSplitWaiting = useWaitingActions('split').length > 0
  const shown = useThrottledRunState(
    useShallow(({ frame }): BarButton => {
      if (button.kind === 'heal' && isSplitWaiting) return { kind: 'split' }
      // The last leader can step down by itself.
      return frame !== null && button.kind === 'crashLeader' ? chooseCrashButton(frame) : button
    }),
  )
  // "Send to majority" becomes "Send to S3" while S3 leads the majority.
  const majorityLeader = useThrottledRunState(({ frame }) =>
    frame !== null && button.kind === 'sendToMajority' ? findWorkingLeader(frame) : null,
  )
  if (shown.kind === 'restart') return <RestartButton button={shown} />
  const labels = formatLabels(majorityLeader === null ? shown : { kind: 'sendTo', server: majorityLeader })
  return (
    <ActionButton
      button={shown}
      labels={labels}
      isNarrow={isNarrow}
      variant={isPrimary ? 'primary' : 'plain'}
    />
  )
}

/** Restarts the crashed server, or opens a menu if there are several. */
function RestartButton({ button }: Pick<SlotButtonProps, 'button'>) {
  const run = useRun()
  const downServers = useFrameAtLastIntervention()?.servers.filter(({ state }) => state === 'down') ?? []
  const choices = downServers.map(({ id }) => toMenuItem(run, { kind: 'restart', server: id }))
  const hasMenu = choices.length > 1
  const trigger = (
    <ActionButton
      button={button}
      {...(hasMenu ? { labels: [t('Restart'), t('Restart')] } : { onClickCapture: focusNeighbor })}
    >
      {hasMenu && <ChevronDown aria-hidden="true" />}
    </ActionButton>
  )
  return <DropdownMenu trigger={trigger} items={hasMenu ? choices : null} side="top" actsOnCluster />
}

/** Restarting the last server removes its button, so the focus moves to the other one in the slot. */
const focusNeighbor = ({ currentTarget }: MouseEvent) =>
  (currentTarget.previousElementSibling as HTMLElement | null)?.focus()

const toMenuItem = (run: Run, button: BarButton): MenuItem => ({
  kind: 'action',
  label: formatLabels(button)[0],
  onSelect: () => pressBarButton(run, button),
})

/** The menu of less common actions. It also has Replay and Retry, whose buttons are on the seek bar and the ring. */
function MoreMenu({ viewItems }: { readonly viewItems: MenuItems }) {
  const run = useRun()
  const { canEditServers } = run.capabilities
  const episodes = useSeekBarState((state) => state.episodes)
  const hasRepair = useThrottledRunState(
    ({ frame }) => frame !== null && findRepairToReplay(run, frame, episodes) !== null,
  )
  const command = useThrottledRunState(useShallow(({ frame }) => frame && findOfferedRetry(run, frame)))
  const presenting = useUiState(isPresenting)
  const canDirect = useLessonPlayback(canDirectRun)
  const hasLeader = useThrottledRunState(() => expectsLeader(run))
  // The directed actions have no button that could show that they wait.
  const count = useStore(getWaitingActionsStore(run), countHiddenActions)
  const trigger = (
    <Button aria-label={t('More actions')} className="more-actions">
      {t('More')}
      <ChevronDown aria-hidden="true" />
      {count > 0 && <small title={t('Press Esc to cancel')}>{t('{count} queued', { count })}</small>}
    </Button>
  )
  const items: MenuItems = [
    // The menu opens upward, so these two go at the top, where they can appear without moving the other items.
    hasRepair && { kind: 'command', command: 'time.replayRepair' },
    command !== null && toMenuItem(run, { kind: 'retry', command }),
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
    canDirect && { kind: 'command', command: 'tool.write' },
    canDirect && { kind: 'command', command: hasLeader ? 'cluster.crashAndSplitVote' : 'cluster.splitVote' },
    // Split and Heal share one button in the bar, which may be showing something else, so both are always listed here.
    { kind: 'command', command: 'cluster.split' },
    { kind: 'command', command: 'cluster.heal', showsShortcut: true },
    ...viewItems,
  ]
  return <DropdownMenu trigger={trigger} items={items} side="top" actsOnCluster />
}
