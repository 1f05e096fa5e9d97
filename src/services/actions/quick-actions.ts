// The one-click actions. A user can click faster than the cluster elects a leader or commits a write, so an action
// that needs either waits for it, and enters the script only then.

import { createStore } from 'zustand/vanilla'
import { isWriteStranded } from '#analysis/queries/clients.ts'
import { canServerReachQuorum, currentLeader } from '#analysis/queries/cluster.ts'
import type { ServerId } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import { factImportance } from '#core/simulation/history/notable-events.ts'
import { memoizePerRun, type Run } from '#engine/client/run/run.ts'
import type { RunState } from '#engine/client/run/state.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import { isPresenting, showToast } from '../ui-state/ui-store.ts'
import { crashServers } from './cluster.ts'
import { addIntervention } from './edit.ts'
import { getPlaybackStatus, resumePlayback } from './playback.ts'
import { sendCommand } from './send-command.ts'
import { chooseMinority, findCommandToRetry, findWorkingLeader } from './suggestions.ts'

/** A one-click action that may have to wait. */
export type QuickAction = 'send' | 'sendToMajority' | 'retry' | 'crashLeader' | 'split' | 'heal'

interface QuickActionTraits {
  /**
   * Whether the action would miss its point now.
   * @param earlier The actions that were waiting before it.
   * @param isMomentChosen Whether the user has paused to act at exactly this moment.
   */
  mustWait(frame: Frame, earlier: readonly QuickAction[], isMomentChosen?: boolean): boolean
  /** Edits the script, unless there is nothing to act on. */
  perform(run: Run, frame: Frame): void
}

const QUICK_ACTIONS: Readonly<Record<QuickAction, QuickActionTraits>> = {
  send: { mustWait: mustCommandWait, perform: sendNewCommand },
  // A follower would redirect the client to the leader that it has lost.
  sendToMajority: {
    mustWait: (frame) => findWorkingLeader(frame) === null && canElectLeader(frame),
    perform: sendNewCommand,
  },
  retry: {
    mustWait: mustCommandWait,
    perform(run, frame) {
      const command = findCommandToRetry(frame)
      if (command !== null) sendCommand(run, chooseRecipient(frame), command)
    },
  },
  crashLeader: {
    mustWait: isAwaitingLeader,
    perform(run, { servers }) {
      const leader = currentLeader(servers)
      if (leader !== null) crashServers(run, [leader.id])
    },
  },
  split: {
    mustWait: isAwaitingLeader,
    perform(run, frame) {
      const minority = chooseMinority(frame)
      const rest = frame.servers.map(({ id }) => id).filter((id) => !minority.includes(id))
      if (rest.length > 0) addIntervention(run, { kind: 'Partition', groups: [minority, rest] })
    },
  },
  // Healing any sooner would leave the two sides with nothing to disagree about.
  heal: {
    mustWait: (frame, earlier, isMomentChosen) =>
      earlier.some(sendsNewCommand) || (!isMomentChosen && isWriteUnderWay(frame)),
    perform(run, { cuts }) {
      if (cuts.length > 0) addIntervention(run, { kind: 'Heal' })
    },
  },
}

const sendsNewCommand = (action: QuickAction): boolean => action === 'send' || action === 'sendToMajority'

/**
 * Performs a one-click action as an undoable edit, now or as soon as it makes sense. A paused run stays paused.
 * Every request for a new command counts. Asking for another action again while it waits changes nothing.
 */
export function requestQuickAction(run: Run, action: QuickAction): void {
  const store = getWaitingActionsStore(run)
  run.withSettledFrame((frame) => {
    const { actions } = store.getState()
    if (frame.end !== null || (actions.includes(action) && !sendsNewCommand(action))) return
    const { mustWait, perform } = QUICK_ACTIONS[action]
    const isPaused = getPlaybackStatus(run) !== 'playing'
    if (!mustWait(frame, actions, isPaused)) return perform(run, frame)
    // A retry goes first, because a new command can withdraw the offer.
    store.setState({
      actions: action === 'retry' ? [action, ...actions] : [...actions, action],
      since: frame.eventCount,
    })
    if (isPaused) playOrOfferToPlay(run)
  })
}

function playOrOfferToPlay(run: Run): void {
  // A toast would cover the slide.
  if (isPresenting() || getPlaybackStatus(run) !== 'pausedByUser') return resumePlayback(run)
  showToast(t('This action waits for a leader, but the run is paused.'), 'plain', {
    label: t('Play'),
    run: () => resumePlayback(run),
  })
}

/** Drops the actions that are waiting, and returns whether there were any. */
export function cancelWaitingActions(run: Run): boolean {
  const store = getWaitingActionsStore(run)
  const wasWaiting = store.getState().actions.length > 0
  if (wasWaiting) store.setState({ actions: [] })
  return wasWaiting
}

/** Drops one waiting action. Those behind it go on. */
export function cancelWaitingAction(run: Run, action: QuickAction): void {
  getWaitingActionsStore(run).setState(({ actions }) => ({
    actions: actions.filter((other) => other !== action),
  }))
}

interface WaitingActions {
  /** In the order in which they are to be performed. */
  readonly actions: readonly QuickAction[]
  /** The number of events that had happened when the newest one was requested. */
  readonly since: number
}

/** Returns the store of a run's waiting actions. Rewinding, undoing or opening a scenario drops them. */
export const getWaitingActionsStore = memoizePerRun((run) => {
  const store = createStore<WaitingActions>(() => ({ actions: [], since: 0 }))
  // An action must not wait any longer because the cluster's work is being explained.
  run.player.skipStagesWhile(() => store.getState().actions.length > 0)
  run.state.subscribe((state, before) => {
    const { actions, since } = store.getState()
    if (actions.length === 0) return
    if (hasLeft(state, before, since)) store.setState({ actions: [] })
    // The player is still busy with the frame that it has just published.
    else if (state.frame !== before.frame) queueMicrotask(() => performNextWaitingAction(run))
  })
  return store
})

const hasLeft = ({ scenario, redoable, frame }: RunState, before: RunState, since: number): boolean =>
  scenario.view !== before.scenario.view ||
  redoable.length > before.redoable.length ||
  (frame !== null && (frame.eventCount < since || frame.end !== null))

function performNextWaitingAction(run: Run): void {
  const store = getWaitingActionsStore(run)
  run.withSettledFrame((frame) => {
    const { actions } = store.getState()
    const index = actions.findIndex(
      (action, i) => !QUICK_ACTIONS[action].mustWait(frame, actions.slice(0, i)),
    )
    const next = actions[index]
    if (next === undefined || mustShowLastEvent(frame, next)) return
    store.setState({ actions: actions.toSpliced(index, 1) })
    QUICK_ACTIONS[next].perform(run, frame)
  })
}

/** The viewer gets to see the event that an action has waited for. Commands that waited together leave together. */
function mustShowLastEvent({ lastEvent }: Frame, next: QuickAction): boolean {
  const facts = lastEvent?.facts ?? []
  if (facts.some(({ kind }) => kind === 'ClientSent')) return !sendsNewCommand(next)
  return facts.some((fact) => factImportance(fact) === 'notable')
}

/**
 * A command that is sent once would be lost at a crashed server, so it waits for an election. If no leader can be
 * elected, it leaves anyway, to show that the cluster is unavailable. With sessions, the client finds a leader itself.
 */
function mustCommandWait(frame: Frame, earlier: readonly QuickAction[]): boolean {
  const wouldOvertake = earlier.some((action) => action !== 'heal' && !sendsNewCommand(action))
  return wouldOvertake || (!frame.settings.sessions && isAwaitingLeader(frame))
}

function sendNewCommand(run: Run, frame: Frame): void {
  sendCommand(run, chooseRecipient(frame))
}

const chooseRecipient = (frame: Frame): ServerId | null =>
  findWorkingLeader(frame) ?? currentLeader(frame.servers)?.id ?? null

/** Whether some running server can reach a quorum, so that an election may succeed. */
export const canElectLeader = (frame: Frame): boolean =>
  frame.servers.some((server) => canServerReachQuorum(frame, server))

function isAwaitingLeader(frame: Frame): boolean {
  return currentLeader(frame.servers) === null && canElectLeader(frame)
}

/** Whether a write of the user's is on its way to a server, or is with a leader that can commit it. */
function isWriteUnderWay(frame: Frame): boolean {
  const [client] = frame.clients
  if (client === undefined) return false
  const leader = findWorkingLeader(frame)
  return (
    client.open.some(
      (write) => write.server === leader && write.command.kind !== 'Get' && !isWriteStranded(write, frame),
    ) ||
    frame.inFlightMessages.some(
      ({ message }) => message.from === client.id && 'command' in message && message.command.kind !== 'Get',
    )
  )
}
