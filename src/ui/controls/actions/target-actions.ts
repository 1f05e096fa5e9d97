// What the user can do to a *target*: a message, a network link or a server on the ring. The action bar and the context
// menu are both built from these lists.

import { ALL_MOVES, type AllowedMoves } from '#analysis/goals/controls.ts'
import { getSides, hasCut, listCutsBetween } from '#analysis/queries/partition.ts'
import { formatNodeName, millis } from '#core/base/ids.ts'
import { t, tInContext } from '#core/i18n/translate.ts'
import { HOLD_DELAY, isHeld } from '#core/simulation/cluster/message-progress.ts'
import type { InFlightMessage } from '#core/simulation/cluster/network.ts'
import type { Intervention, MessageId } from '#core/simulation/model/script.ts'
import type { Run } from '#engine/client/run/run.ts'
import type { LinkOrWall } from '#engine/client/run/state.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import { getLinkCut, setLinkCut } from '#services/actions/cluster.ts'
import { addIntervention, addInterventions } from '#services/actions/edit.ts'
import { planNetworkChange } from '#services/actions/network-change.ts'
import type { PictureTarget } from '#services/selection/selection.ts'
import { listFeatureModules } from '../../components/extensions/registry.ts'
import type { MenuItem, MenuItems } from '../../components/menu/menu-item.ts'
import { findFlight } from '../../components/selectors/messages.ts'
import { isToolbarAction, listServerActions } from './server-actions.ts'
import { toFaultSubmenus, toMenuItems } from './server-menu.ts'

/** How much later a message arrives each time the user presses Delay. */
const MESSAGE_DELAY = millis(50)

/** Something that a button or a menu item does. */
export interface Action {
  readonly label: string
  /** Why the action is disabled, or `null` if it is enabled. */
  readonly disabledReason: string | null
  readonly onSelect: () => void
}

/** Lists the items of a target's context menu. There is no menu if the list is empty. */
export type ListMenuItems = (run: Run, frame: Frame, target: PictureTarget) => MenuItems

/** The context menu of a view that allows every action. It starts with the action bar's buttons. */
export const listAllMenuItems: ListMenuItems = (run, frame, target) => {
  if (target.kind === 'message') {
    const flight = findFlight(frame, target.message)
    return [
      ...listMessageActions(run, frame, target.message),
      ...(flight === undefined ? [] : listFeatureMessageActions(run, frame, flight)),
    ].map(toActionItem)
  }
  if (target.kind === 'link')
    return listLinkActions(run, frame, target.link)
      .filter(({ isCurrent }) => !isCurrent)
      .map(toActionItem)
  const server = frame.servers[target.server - 1]
  if (server === undefined) return []
  const actions = listServerActions(run, frame, server)
  return [
    ...toMenuItems(actions.filter(isToolbarAction), server),
    {
      kind: 'submenu',
      label: t('More'),
      items: toMenuItems(
        actions.filter((action) => !isToolbarAction(action)),
        server,
      ),
    },
    ...toFaultSubmenus(actions),
  ]
}

interface MessageAction extends Action {
  /** The kind of intervention that the action adds. */
  readonly kind: Intervention['kind']
  /** The tooltip. */
  readonly title: string
  /** Whether a narrow action bar, as on a phone, hides the action's button. */
  readonly needsWideBar: boolean
}

/**
 * Lists the actions that drop, hold, duplicate or deliver a message, as far as they are offered. Without Deliver, a held
 * message could never move on, so a short delay takes the place of the hold.
 */
export function listMessageActions(
  run: Run,
  frame: Frame,
  { from, to, n, copy }: MessageId,
  isOffered = ALL_MOVES.hasKind,
): MessageAction[] {
  const message: MessageId = { from, to, n, copy }
  const createAction = (label: string, title: string, intervention: Intervention): MessageAction => ({
    kind: intervention.kind,
    needsWideBar: false,
    label,
    title,
    disabledReason: whyCannotActOnMessage(frame, message),
    onSelect: () => addIntervention(run, intervention),
  })
  const hold = createAction(t('Hold'), t('Hold the message until you deliver or drop it'), {
    kind: 'Delay',
    message,
    by: HOLD_DELAY,
  })
  const delay = createAction(tInContext('message action', 'Delay'), t('Delay the message by another 50 ms'), {
    kind: 'Delay',
    message,
    by: MESSAGE_DELAY,
  })
  const flight = findFlight(frame, message)
  const holdOrDelay = isOffered('Deliver') ? hold : delay
  return [
    createAction(t('Drop'), t('Drop the message'), { kind: 'Drop', message }),
    createDropOthersAction(run, frame, message),
    flight && isHeld(flight)
      ? { ...holdOrDelay, disabledReason: t('The message is already held.') }
      : holdOrDelay,
    createAction(tInContext('message action', 'Duplicate'), t('Send a second copy'), {
      kind: 'Duplicate',
      message,
    }),
    createAction(t('Deliver'), t('Deliver the message now'), { kind: 'Deliver', message }),
  ].filter(({ kind }) => isOffered(kind))
}

/** Returns the action that keeps a message and drops the rest of its broadcast, as one undoable edit. */
function createDropOthersAction(run: Run, frame: Frame, message: MessageId): MessageAction {
  const isAlone = listRestOfBroadcast(frame, message).length === 0
  return {
    kind: 'Drop',
    needsWideBar: true,
    label: t('Drop others'),
    title: t('Keep this message, and drop the others that were sent with it'),
    disabledReason:
      whyCannotActOnMessage(frame, message) ??
      (isAlone ? t('No message that was sent with it is in flight.') : null),
    // The displayed frame may be outdated during a seek, so wait for the final one and list the messages again.
    onSelect: () =>
      run.withSettledFrame((settled) => {
        const drops = listRestOfBroadcast(settled, message).map(
          ({ id }) => ({ kind: 'Drop', message: id }) as const,
        )
        if (drops.length > 0) addInterventions(run, drops)
      }),
  }
}

/** Lists the in-flight messages of the same kind as `id` that its sender sent to other recipients in the same event. */
function listRestOfBroadcast(frame: Frame, id: MessageId): InFlightMessage[] {
  const flight = findFlight(frame, id)
  return frame.inFlightMessages.filter(
    ({ sentIn, message }) =>
      sentIn === flight?.sentIn &&
      message.kind === flight.message.kind &&
      message.from === id.from &&
      message.to !== id.to,
  )
}

/** Lists the message actions that optional features add. There are none if the servers run the user's own code. */
export function listFeatureMessageActions(run: Run, frame: Frame, flight: InFlightMessage) {
  if (!run.capabilities.canEditServers) return []
  return listFeatureModules()
    .flatMap((feature) => feature.messageActions?.(run, flight) ?? [])
    .map((action) => ({ ...action, disabledReason: whyCannotActOnMessage(frame, flight.id) }))
}

const whyCannotActOnMessage = (frame: Frame, message: MessageId): string | null =>
  findFlight(frame, message) === undefined ? t('The message is not in flight.') : whyCannotAct(frame)

/** Lists the actions that cut a link in both directions or one, or restore it. `isCurrent` marks the link's state. */
export function listLinkActions(run: Run, frame: Frame, link: LinkOrWall) {
  if (link === 'wall') return [{ ...createWallAction(run, frame, ALL_MOVES), cut: 'none', isCurrent: false }]
  const [first, second] = link.map(formatNodeName)
  const actions = [
    ['both', t('Cut both')],
    ['forward', t('Cut {link}', { link: `${first}→${second}` })],
    ['backward', t('Cut {link}', { link: `${second}→${first}` })],
    ['none', tInContext('network link', 'Restore')],
  ] as const
  return actions.map(([cut, label]) => ({
    cut,
    label,
    isCurrent: cut === getLinkCut(frame.cuts, link),
    disabledReason: whyCannotAct(frame),
    onSelect: () => setLinkCut(run, link, cut),
  }))
}

/** Returns the action that joins the sides of a partition. A cut within a side stays, if `allowed` has a way to keep it. */
export const createWallAction = (run: Run, frame: Frame, allowed: AllowedMoves): Action => ({
  label: t('Heal'),
  disabledReason: getSides(frame).length === 0 ? t('The network is not partitioned.') : whyCannotAct(frame),
  onSelect: () =>
    run.withSettledFrame((settled) => {
      const wall = listCutsBetween(getSides(settled))
      const otherCuts = settled.cuts.filter((link) => !hasCut(wall, ...link))
      const cutAgain = allowed.hasKind('Cut')
        ? otherCuts.map(([from, to]) => ({ kind: 'Cut', from, to }) as const)
        : []
      if (wall.length > 0)
        addInterventions(
          run,
          planNetworkChange(settled, otherCuts, allowed) ?? [{ kind: 'Heal' }, ...cutAgain],
        )
    }),
})

const whyCannotAct = ({ end }: Frame): string | null => (end === null ? null : t('The run has ended.'))

/** Turns an action into a menu item, which shows the reason if it is disabled. */
export const toActionItem = ({ label, disabledReason, onSelect }: Action): MenuItem => ({
  kind: 'action',
  label,
  detail: disabledReason,
  disabled: disabledReason !== null,
  onSelect,
})
