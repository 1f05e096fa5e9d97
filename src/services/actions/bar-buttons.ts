import type { ServerId } from '#core/base/ids.ts'
import type { KeyValueCommand } from '#core/raft/model/commands.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import type { Run } from '#engine/client/run/run.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import { addIntervention } from './edit.ts'
import { requestQuickAction } from './quick-actions.ts'
import { sendCommand } from './send-command.ts'
import { findCutOffLeader, findOfferedRetry, findServerToRestart } from './suggestions.ts'

/** A one-click button of the action bar, such as Send or Split. The view adds its label. */
export type BarButton =
  | { readonly kind: 'send' }
  /** Sends a new command to a leader that was cut off from the majority. */
  | { readonly kind: 'sendTo'; readonly server: ServerId }
  /** Sends a new command to the leader of the larger side of a partition, once it has one. */
  | { readonly kind: 'sendToMajority' }
  /** Sends an unanswered command again. The view decides whether this is a button or only a menu item. */
  | { readonly kind: 'retry'; readonly command: KeyValueCommand }
  | { readonly kind: 'crashLeader' }
  | { readonly kind: 'restart'; readonly server: ServerId }
  | { readonly kind: 'split' }
  | { readonly kind: 'heal' }

/**
 * Lists the buttons for a state of the cluster, from left to right. A button with nothing to act on is listed
 * too, and does nothing. The bar calls this once per intervention, so that its buttons do not move while the
 * run plays.
 */
export function listBarButtons(frame: Frame, scenario: Scenario): BarButton[] {
  const crashedServer = findServerToRestart(frame, scenario)
  return [
    ...listSendButtons(frame),
    ...(crashedServer === null ? [] : [{ kind: 'restart', server: crashedServer } as const]),
    { kind: 'crashLeader' },
    { kind: frame.cuts.length > 0 ? 'heal' : 'split' },
  ]
}

function listSendButtons(frame: Frame): BarButton[] {
  const cutOffLeader = findCutOffLeader(frame)
  if (cutOffLeader !== null) return [{ kind: 'sendTo', server: cutOffLeader }, { kind: 'sendToMajority' }]
  const command = findOfferedRetry(frame)
  return command === null ? [{ kind: 'send' }] : [{ kind: 'send' }, { kind: 'retry', command }]
}

/**
 * Performs a button's action, as one undoable edit. The action may first wait, for example for a leader to be
 * elected.
 */
export function pressBarButton(run: Run, button: BarButton): void {
  if (button.kind === 'sendTo') sendCommand(run, button.server)
  else if (button.kind === 'restart') addIntervention(run, { kind: 'Restart', server: button.server })
  else requestQuickAction(run, button.kind)
}
