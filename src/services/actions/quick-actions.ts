// The one-click actions. A user can click faster than the cluster elects a leader or commits a write, so an action
// that needs either waits for it, and enters the script only then.

import { createStore } from 'zustand/vanilla'
import { canServerReachQuorum, currentLeader } from '#analysis/queries/cluster.ts'
import type { ServerId } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import type { KeyValueCommand } from '#core/raft/model/commands.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import { factImportance } from '#core/simulation/history/notable-events.ts'
import type { Intervention } from '#core/simulation/model/script.ts'
import { memoizePerRun, type Run } from '#engine/client/run/run.ts'
import type { RunState } from '#engine/client/run/state.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import { isPresenting, showToast } from '../ui-state/ui-store.ts'
import { addIntervention } from './edit.ts'
import { resumePlayback } from './playback.ts'
import { buildCommandIntervention, chooseMinority, findWorkingLeader, suggestCommand } from './suggestions.ts'

/** A one-click action that may have to wait. */
export type QuickAction = 'send' | 'sendToMajority' | 'crashLeader' | 'split' | 'heal'

interface QuickActionTraits {
  /**
   * Whether the action would miss its point now.
   * @param earlier The actions that were waiting before it.
   * @param isMomentChosen Whether the user has paused to act at exactly this moment.
   */
  mustWait(frame: Frame, earlier: readonly QuickAction[], isMomentChosen?: boolean): boolean
  /** Returns the intervention to add, or `null` if there is nothing to act on. */
  build(frame: Frame, scenario: Scenario): Intervention | null
}

const QUICK_ACTIONS: Readonly<Record<QuickAction, QuickActionTraits>> = {
  // Without a leader, the client looks for one itself.
  send: { mustWait: (_, earlier) => earlier.includes('split'), build: buildCommandForLeader },
  // A follower would redirect the client to the leader that it has lost.
  sendToMajority: {
    mustWait: (frame) => findWorkingLeader(frame) === null && canElectLeader(frame),
    build: buildCommandForLeader,
  },
  crashLeader: {
    mustWait: isAwaitingLeader,
    build({ servers }) {
      const leader = currentLeader(servers)
      return leader && { kind: 'Crash', server: leader.id }
    },
  },
  split: {
    mustWait: isAwaitingLeader,
    build(frame) {
      const minority = chooseMinority(frame)
      const rest = frame.servers.map(({ id }) => id).filter((id) => !minority.includes(id))
      return rest.length === 0 ? null : { kind: 'Partition', groups: [minority, rest] }
    },
  },
  // Healing any sooner would leave the two sides with nothing to disagree about.
  heal: {
    mustWait: (frame, earlier, isMomentChosen) =>
      earlier.includes('sendToMajority') || (!isMomentChosen && isWriteUnderWay(frame)),
    build: ({ cuts }) => (cuts.length === 0 ? null : { kind: 'Heal' }),
  },
}

/**
 * Performs a one-click action as an undoable edit, now or as soon as it makes sense. A paused run stays paused.
 * Asking again while the action waits changes nothing.
 */
export function requestQuickAction(run: Run, action: QuickAction): void {
  const store = getWaitingActionsStore(run)
  run.withSettledFrame((frame) => {
    const { actions } = store.getState()
    if (frame.end !== null || actions.includes(action)) return
    const isPaused = !run.state.getState().playing
    if (!QUICK_ACTIONS[action].mustWait(frame, actions, isPaused)) return perform(run, frame, action)
    store.setState({ actions: [...actions, action], since: frame.eventCount })
    // A slide is always paused, and a toast would cover it.
    if (isPaused && isPresenting()) resumePlayback(run)
    else if (isPaused)
      showToast(t('This action waits for a leader, but the run is paused.'), 'plain', {
        label: t('Play'),
        run: () => resumePlayback(run),
      })
  })
}

/**
 * Sends a command, by default a new one.
 * @param server The recipient, or `null` for the current leader, if there is one.
 */
export function sendCommand(run: Run, server: ServerId | null, command?: KeyValueCommand): void {
  run.withSettledFrame((frame) => {
    const recipient = server ?? currentLeader(frame.servers)?.id ?? null
    const sent = command ?? suggestCommand(run.state.getState().scenario)
    addIntervention(run, buildCommandIntervention(frame, recipient, sent))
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
  /** Oldest first. */
  readonly actions: readonly QuickAction[]
  /** The number of events that had happened when the newest one was requested. */
  readonly since: number
}

/** Returns the store of a run's waiting actions. Rewinding, undoing or opening a scenario drops them. */
export const getWaitingActionsStore = memoizePerRun((run) => {
  const store = createStore<WaitingActions>(() => ({ actions: [], since: 0 }))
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
    // Let the viewer see the event that the action has been waiting for.
    if (frame.lastEvent?.facts.some((fact) => factImportance(fact) === 'notable')) return
    const { actions } = store.getState()
    const next = actions.find((action, i) => !QUICK_ACTIONS[action].mustWait(frame, actions.slice(0, i)))
    if (next === undefined) return
    store.setState({ actions: actions.filter((action) => action !== next) })
    perform(run, frame, next)
  })
}

function perform(run: Run, frame: Frame, action: QuickAction): void {
  const intervention = QUICK_ACTIONS[action].build(frame, run.state.getState().scenario)
  if (intervention !== null) addIntervention(run, intervention)
}

function buildCommandForLeader(frame: Frame, scenario: Scenario): Intervention {
  const leader = findWorkingLeader(frame) ?? currentLeader(frame.servers)?.id ?? null
  return buildCommandIntervention(frame, leader, suggestCommand(scenario))
}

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
    client.open.some(({ server, command }) => server === leader && command.kind !== 'Get') ||
    frame.inFlightMessages.some(
      ({ message }) => message.from === client.id && 'command' in message && message.command.kind !== 'Get',
    )
  )
}
