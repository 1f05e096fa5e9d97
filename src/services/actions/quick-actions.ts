// The one-click actions, such as Send a command and Crash the leader. A user can click faster than the cluster elects a
// leader or commits a write. So an action that needs either one waits in a queue, which is checked as playback moves.
// Only then is the action added to the scenario's script. Meanwhile, playback tells only the outline.
//
// A directed action keeps its place in the queue, and every action waits for the end of its plan. Only Elect goes ahead
// of commands that wait for a leader, because the timers would otherwise choose one.

import { dequal } from 'dequal'
import {
  findCommandToRetry,
  isWriteStranded,
  listMessagesOf,
  listUserOperations,
} from '#analysis/queries/clients.ts'
import { canElectLeader, currentLeader } from '#analysis/queries/cluster.ts'
import { isInOutline } from '#analysis/story/outline.ts'
import type { ServerId } from '#core/base/ids.ts'
import type { KeyValueCommand } from '#core/raft/model/commands.ts'
import { isHeld } from '#core/simulation/cluster/message-progress.ts'
import { trackWork } from '#engine/client/pending-work.ts'
import { memoizePerRun, type Run } from '#engine/client/run/run.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import { notifyChunkLoadError } from '../ui-state/ui-store.ts'
import { crashServers } from './cluster.ts'
import { addIntervention } from './edit.ts'
import { freezeTime } from './freeze-time.ts'
import { type DirectedAction, findPlanRest, getPlanStore, isPlanUnderWay } from './plan-state.ts'
import { getPlaybackStatus } from './playback.ts'
import { sendCommand } from './send-command.ts'
import { chooseMinority, findWorkingLeader } from './suggestions.ts'
import {
  DIRECTED_KINDS,
  getActionKind,
  getWaitingActionsStore,
  isDirected,
  letTimeRun,
  listRepeatableActions,
  type PlainAction,
  type QuickAction,
  sendsNewCommand,
  type WaitingActions,
} from './waiting-actions.ts'

interface QuickActionTraits {
  /**
   * Whether it is too early for the action, for example because there is no leader to crash yet.
   * @param earlier The actions that are ahead of it in the queue.
   * @param isRequestedWhilePaused True at the click, if the run is paused. False at each later check of the queue.
   */
  mustWait(frame: Frame, earlier: readonly QuickAction[], isRequestedWhilePaused: boolean, run: Run): boolean
  /** Edits the script, unless there is nothing to act on. */
  perform(run: Run, frame: Frame): void
}

const QUICK_ACTIONS: Readonly<Record<PlainAction, QuickActionTraits>> = {
  send: { mustWait: mustCommandWait, perform: sendNewCommand },
  // Like `send`, but waits for a working leader. Until the majority has one, a follower would redirect the client to
  // the old leader on the other side of the partition.
  sendToMajority: { mustWait: isAwaitingWorkingLeader, perform: sendNewCommand },
  // Waits like `sendToMajority`, because a leader that is cut off would leave the command unanswered again.
  retry: {
    mustWait: (frame, earlier) => mustCommandWait(frame, earlier) || isAwaitingWorkingLeader(frame),
    perform(run, frame) {
      const { commandToRetry } = getWaitingActionsStore(run).getState()
      // A reply may have come during the wait.
      const latest = listUserOperations(frame.clients).findLast(({ command }) =>
        dequal(command, commandToRetry),
      )
      if (commandToRetry && !latest?.result) sendCommand(run, chooseRecipient(frame), commandToRetry)
    },
  },
  crashLeader: {
    mustWait: isAwaitingLeader,
    perform(run, { servers }) {
      const leader = currentLeader(servers)
      if (leader !== null) crashServers(run, [leader.id])
    },
  },
  // Waits only for a run's first leader, because a split before that would leave no leader to cut off.
  split: {
    mustWait: (frame, _earlier, _isPaused, run) => isAwaitingLeader(frame) && !hasHadLeader(run),
    perform(run, frame) {
      const minority = chooseMinority(frame)
      const others = frame.servers.map(({ id }) => id).filter((id) => !minority.includes(id))
      if (others.length > 0) addIntervention(run, { kind: 'Partition', groups: [minority, others] })
    },
  },
  // Waits for the user's earlier writes to finish, because healing sooner would keep the logs of the two sides from
  // diverging. In a paused run, the user has chosen the exact position, so it waits only for queued commands.
  heal: {
    mustWait: (frame, earlier, isRequestedWhilePaused, run) =>
      earlier.some(sendsNewCommand) ||
      (!isRequestedWhilePaused &&
        isWriteUnderWay(frame, getWaitingActionsStore(run).getState().lastSerialBeforeHeal)),
    perform(run, { cuts }) {
      if (cuts.length > 0) addIntervention(run, { kind: 'Heal' })
    },
  },
}

/** Whether a stored value is a one-click action. */
export const isQuickAction = (action: QuickAction): boolean =>
  (typeof action === 'string'
    ? Object.keys(QUICK_ACTIONS)
    : [...DIRECTED_KINDS, 'restart', 'sendTo']
  ).includes(getActionKind(action))

function getTraits(action: QuickAction): QuickActionTraits {
  if (typeof action === 'string') return QUICK_ACTIONS[action]
  if (isDirected(action))
    return {
      mustWait: (...situation) => mustDirectedActionWait(action, ...situation),
      perform: (run) => startPlanning(run, action),
    }
  const { kind, server } = action
  return {
    mustWait: () => false,
    perform(run, { servers }) {
      if (kind === 'sendTo') sendCommand(run, server)
      else if (servers[server - 1]?.state === 'down') addIntervention(run, { kind: 'Restart', server })
    },
  }
}

function mustDirectedActionWait(
  { kind }: DirectedAction,
  ...[frame, earlier, isRequestedWhilePaused, run]: Parameters<QuickActionTraits['mustWait']>
): boolean {
  const isAtRest = findPlanRest(run) !== null
  // Commands that wait for a successor get the one that the user names. A run's first leader is left to the timers.
  const suppliesLeader = kind === 'elect' && isAwaitingWorkingLeader(frame) && (isAtRest || hasHadLeader(run))
  if (earlier.some((action) => !suppliesLeader || !(sendsNewCommand(action) || action === 'retry')))
    return true
  if (kind === 'crashDuringWrite' && !isAtRest && isAwaitingLeader(frame)) return true
  // A write under way would make the outcome depend on how fast the user clicks, unless they have paused in it.
  return !isRequestedWhilePaused && isWriteUnderWay(frame)
}

/** The planners, once they have been downloaded. Another `import()` would let the page draw a frame first. */
let planners: typeof import('./direct.ts') | undefined

/** Time stands still while the planner loads and runs. */
function startPlanning(run: Run, action: DirectedAction): void {
  const { operations } = run.state.getState()
  const unfreeze = freezeTime(run)
  getPlanStore(run).setState({ isBusy: true })
  const plan = async () => {
    planners ??= await import('./direct.ts').catch(() => void notifyChunkLoadError())
    await planners?.direct(run, action, { operations, requestAgain: () => requestQuickAction(run, action) })
  }
  void trackWork(plan()).finally(() => {
    unfreeze()
    getPlanStore(run).setState({ isBusy: false })
  })
}

/** Whether an action has to wait, for a plan or for its own reasons. See `QuickActionTraits.mustWait`. */
const mustWait = (
  action: QuickAction,
  ...[frame, earlier, isPaused, run]: Parameters<QuickActionTraits['mustWait']>
) =>
  isPlanUnderWay(run) || earlier.some(isDirected) || getTraits(action).mustWait(frame, earlier, isPaused, run)

/**
 * Performs a one-click action as an undoable edit. If it is too early, the action is queued, and a paused run
 * resumes. A new command can be queued several times, but any other action only once in a row.
 */
export function requestQuickAction(run: Run, action: QuickAction): void {
  const store = getWaitingActionsStore(run)
  watchQueue(run)
  run.withSettledFrame((frame) => {
    const { actions } = store.getState()
    const repeatable = isDirected(action) ? actions.slice(-1) : listRepeatableActions(store.getState())
    const isCommand = sendsNewCommand(action) || getActionKind(action) === 'sendTo'
    if (frame.end !== null || (!isCommand && repeatable.some((other) => dequal(other, action)))) return
    if (action === 'retry') store.setState({ commandToRetry: findCommandToRetry(frame) })
    if (action === 'heal') {
      const lastSerial = listUserOperations(frame.clients).at(-1)?.serial ?? 0
      store.setState({ lastSerialBeforeHeal: lastSerial + actions.filter(sendsNewCommand).length })
    }
    const isPaused = getPlaybackStatus(run) !== 'playing'
    if (!mustWait(action, frame, actions, isPaused, run)) return getTraits(action).perform(run, frame)
    // A retry goes ahead of the commands that wait, because its own is older.
    const index = action === 'retry' ? actions.length - repeatable.length : actions.length
    store.setState({ actions: actions.toSpliced(index, 0, action), requestedAtEventCount: frame.eventCount })
    // A plan that is being made starts playback itself, and so does the end of a short rest.
    if (!getPlanStore(run).getState().isBusy) letTimeRun(run)
  })
}

/** Returns the command that Retry stands for: the one whose retry is waiting, or else the next to retry, or `null`. */
export function findOfferedRetry(run: Run, frame: Frame): KeyValueCommand | null {
  const { actions, commandToRetry = null } = getWaitingActionsStore(run).getState()
  return actions.includes('retry') ? commandToRetry : findCommandToRetry(frame)
}

/** Puts actions back into a run's queue, as after a reload. */
export function restoreWaitingActions(run: Run, queue: WaitingActions): void {
  watchQueue(run)
  getWaitingActionsStore(run).setState(queue)
}

/** From now on, checks a run's queue whenever an action may have stopped having to wait. */
const watchQueue = memoizePerRun((run) => {
  const store = getWaitingActionsStore(run)
  // Act in a microtask, because the player is still handling the frame that it has just published.
  const check = () => {
    if (store.getState().actions.length > 0) queueMicrotask(() => performNextWaitingAction(run))
  }
  run.player.onTick(check)
  getPlanStore(run).subscribe(check)
  run.state.subscribe(({ frame }, before) => frame !== before.frame && check())
})

/** Performs the first action in the queue that no longer has to wait, if there is one. */
function performNextWaitingAction(run: Run): void {
  const store = getWaitingActionsStore(run)
  run.withSettledFrame((frame) => {
    const { actions } = store.getState()
    const isRequestedWhilePaused = false
    const index = actions.findIndex(
      (action, i) => !mustWait(action, frame, actions.slice(0, i), isRequestedWhilePaused, run),
    )
    const next = actions[index]
    const isAtRest = findPlanRest(run) !== null && !isPlanUnderWay(run)
    if (next !== undefined && (isAtRest || !mustShowOutcome(run, frame, next))) {
      store.setState({ actions: actions.toSpliced(index, 1) })
      getTraits(next).perform(run, frame)
    }
    // A rest waits for the user, who has already chosen something that takes time.
    if (isAtRest && !isPlanUnderWay(run) && store.getState().actions.length > 0) letTimeRun(run)
  })
}

/** The next caption may be due as soon as one has been read. An action comes this much sooner, so as to be first. */
const HEAD_START_MS = 200

/** Whether to delay the `next` action until the user has read an outcome, such as the victory that it waited for. */
function mustShowOutcome(run: Run, { lastEvent, servers }: Frame, next: QuickAction): boolean {
  // Without a leader, the timers would decide in the meantime.
  if (isDirected(next) && currentLeader(servers) === null) return false
  // Commands that waited together are sent together.
  if (sendsNewCommand(next) && lastEvent?.facts.some(({ kind }) => kind === 'ClientSent')) return false
  const { beat, viewingMs = 0 } = run.player.getMoment() ?? {}
  const isOutcome = !!beat && (isInOutline(beat) || beat.topic === 'reply')
  return isOutcome && viewingMs < beat.readMs - HEAD_START_MS
}

/**
 * Whether a command must wait, either for its turn or for a leader. Without client sessions, a command is
 * sent only once and would be lost at a crashed server, so it waits for an election. If no leader can be
 * elected, it is sent anyway, to show that the cluster is unavailable. With sessions, the client retries
 * until it finds a leader.
 */
function mustCommandWait(frame: Frame, earlier: readonly QuickAction[]): boolean {
  const wouldOvertake = earlier.some((action) => !canCommandOvertake(action))
  return wouldOvertake || (!frame.settings.sessions && isAwaitingLeader(frame))
}

/** Whether a command may be sent ahead of a queued action. It may pass other new commands, and a waiting heal. */
const canCommandOvertake = (action: QuickAction): boolean => action === 'heal' || sendsNewCommand(action)

function sendNewCommand(run: Run, frame: Frame): void {
  sendCommand(run, chooseRecipient(frame))
}

/** `null` leaves the choice to the client. */
const chooseRecipient = ({ servers }: Frame): ServerId | null => currentLeader(servers)?.id ?? null

function isAwaitingLeader(frame: Frame): boolean {
  return currentLeader(frame.servers) === null && canElectLeader(frame)
}

function isAwaitingWorkingLeader(frame: Frame): boolean {
  return findWorkingLeader(frame) === null && canElectLeader(frame)
}

/** A run that is too long for all its records to be kept counts as having had one. */
const hasHadLeader = ({ player, records }: Run): boolean =>
  records.completeFromEvent > 0 ||
  (player.getMoment()?.facts ?? []).some(({ fact }) => fact.kind === 'BecameLeader')

/** Whether a write of the user's, up to `lastSerial`, is on its way to a server, or is with a leader that can commit it and reply. */
function isWriteUnderWay(frame: Frame, lastSerial = Infinity): boolean {
  const [client] = frame.clients
  if (client === undefined) return false
  const leader = findWorkingLeader(frame)
  const isWithLeader = client.pending.some(
    (write) =>
      write.serial <= lastSerial &&
      write.server === leader &&
      write.command.kind !== 'Get' &&
      !isWriteStranded(write, frame) &&
      !listMessagesOf(write, client.id, frame).some(isHeld),
  )
  if (isWithLeader) return true
  return frame.inFlightMessages
    .filter((flight) => !isHeld(flight))
    .some(
      ({ message }) =>
        message.kind === 'ClientRequest' &&
        message.from === client.id &&
        message.serial <= lastSerial &&
        message.command.kind !== 'Get',
    )
}
