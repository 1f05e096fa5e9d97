import { canElectLeader, currentLeader } from '#analysis/queries/cluster.ts'
import type { ServerId } from '#core/base/ids.ts'
import type { KeyValueCommand } from '#core/raft/model/commands.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import type { Run } from '#engine/client/run/run.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import { requestQuickAction } from '../actions/quick-actions.ts'
import { findCutOffLeader, findServerToRestart } from '../actions/suggestions.ts'
import { toggleRingTool } from '../selection/selection.ts'

/** A one-click button, such as Send or Split. The view adds its label. */
export type BarButton =
  | { readonly kind: 'send' }
  /** Sends a new command to a leader that was cut off from the majority. */
  | { readonly kind: 'sendTo'; readonly server: ServerId }
  /** Sends a new command to the leader of the larger side of a partition, once it has one. */
  | { readonly kind: 'sendToMajority' }
  /** Sends an unanswered command again. It has no slot: the ring shows it at the client. */
  | { readonly kind: 'retry'; readonly command: KeyValueCommand }
  | { readonly kind: 'crashLeader' }
  /** Lets the user choose a server to crash, while there can be no leader. */
  | { readonly kind: 'crashAny' }
  | { readonly kind: 'restart'; readonly server: ServerId }
  | { readonly kind: 'split' }
  | { readonly kind: 'heal' }

/** The action bar's slots before *More*, from left to right. Each has at most two buttons. */
export type BarSlots = Readonly<Record<'commands' | 'servers' | 'network', readonly BarButton[]>>

/** Fills the slots for a state of the cluster. Every button has something to act on, so a slot can be empty. */
export function fillBarSlots(frame: Frame, scenario: Scenario): BarSlots {
  const cutOffLeader = findCutOffLeader(frame)
  const crashedServer = findServerToRestart(frame, scenario)
  const hasRunningServer = frame.servers.some(({ state }) => state !== 'down')
  return {
    commands:
      cutOffLeader === null
        ? [{ kind: 'send' }]
        : [{ kind: 'sendTo', server: cutOffLeader }, { kind: 'sendToMajority' }],
    servers: [
      ...(hasRunningServer ? [chooseCrashButton(frame)] : []),
      ...(crashedServer === null ? [] : [{ kind: 'restart', server: crashedServer } as const]),
    ],
    network: frame.servers.length === 1 ? [] : [{ kind: frame.cuts.length > 0 ? 'heal' : 'split' }],
  }
}

/** Offers to crash the leader as long as one may yet be elected, because the action can wait for that. */
export const chooseCrashButton = (frame: Frame): BarButton => ({
  kind: currentLeader(frame.servers) !== null || canElectLeader(frame) ? 'crashLeader' : 'crashAny',
})

/**
 * Performs a button's action, as one undoable edit. The action may first wait, for example for a leader to be
 * elected.
 */
export function pressBarButton(run: Run, button: BarButton): void {
  if (button.kind === 'crashAny') toggleRingTool(run, 'crash')
  else requestQuickAction(run, 'server' in button ? button : button.kind)
}
