// Lists and labels what the user may do at a goal. A goal permits actions in two ways. Its `allow` lists controls, such
// as `crash`, which apply to any server, link or message that the user selects. Its `buttons` are specific actions,
// such as "Crash S1".
//
// An `Action` is the button or menu item that makes a move.

import { allowsKind, getGoalMoves, isMoveAllowed, MESSAGE_CONTROLS } from '#analysis/goals/controls.ts'
import { describeIntervention } from '#content/narration/interventions.ts'
import { formatNodeList } from '#content/narration/node-list.ts'
import { formatPartitionGroups } from '#content/narration/sentence.ts'
import { describeSettingsChange } from '#content/narration/settings.ts'
import { formatNodeName } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import { formatCommandAsInLog } from '#core/raft/model/format-command.ts'
import { GOAL_KEY, type GoalControl, type GoalQuestion } from '#core/scenario/goal.ts'
import { groupMovesByClick } from '#core/scenario/goal-moves.ts'
import { translateStoredName } from '#core/scenario/stored-text.ts'
import { canHaveEffect } from '#core/simulation/interventions/intervention-traits.ts'
import type { Intervention } from '#core/simulation/model/script.ts'
import type { Run } from '#engine/client/run/run.ts'
import type { LinkOrWall, ServerPair } from '#engine/client/run/state.ts'
import type { Frame, ServerViewModel } from '#engine/protocol/protocol.ts'
import { getLinkCut, setLinkCut, whyCannotTriggerElectionTimeout } from '#services/actions/cluster.ts'
import { addIntervention } from '#services/actions/edit.ts'
import { buildCommandIntervention, suggestCommand } from '#services/actions/suggestions.ts'
import { getLessonStore } from '#services/lesson-player/lesson-state.ts'
import { getOpenGoal } from '#services/lesson-player/questions.ts'
import type { PictureTarget } from '#services/selection/selection.ts'
import { listServerActions } from '../../controls/actions/server-actions.ts'
import {
  type Action,
  createWallAction,
  type ListMenuItems,
  listMessageActions,
  toActionItem,
} from '../../controls/actions/target-actions.ts'

/** The controls that apply to a server, each with the instruction to show if the goal has no other such control. */
const SERVER_CONTROL_INSTRUCTIONS: Partial<Record<GoalControl, string>> = {
  crash: t('Select a server to crash or restart it.'),
  restart: t('Select a crashed server to restart it.'),
  pause: t('Select a server to pause or resume it.'),
  'time-out': t('Select a server to make it time out.'),
  'set-timer': t('Hold a timer’s dot, then turn it. Or select a server.'),
  isolate: t('Select a server to cut it off from the others.'),
  write: t('Select a server to send it a write.'),
  read: t('Select a server to read from it.'),
}

/** Lists a goal's controls for servers. It omits `restart` if there is `crash`, which also allows restarting. */
function listServerControls({ allow }: GoalQuestion): GoalControl[] {
  const controls = allow.filter((control) => control in SERVER_CONTROL_INSTRUCTIONS)
  return allow.includes('crash') ? controls.filter((control) => control !== 'restart') : controls
}

/** Whether any server can be acted on by selecting it. */
export const hasServerControls = (question: GoalQuestion): boolean => listServerControls(question).length > 0

/** Whether any message can be acted on by selecting it. */
export const hasMessageControls = ({ allow }: GoalQuestion): boolean =>
  allow.some((control) => MESSAGE_CONTROLS.includes(control))

/** Lists the moves that have a button: the goal's own, and Heal if one of its controls includes that. */
export function listGoalButtonMoves(question: GoalQuestion): readonly Intervention[] {
  const { buttons } = question
  const needsHealButton = allowsKind(question, 'Heal') && !buttons.some(({ kind }) => kind === 'Heal')
  return needsHealButton ? [...buttons, { kind: 'Heal' }] : buttons
}

/** Whether every move that a goal allows has a button. */
export const hasOnlyButtons = ({ allow }: GoalQuestion): boolean =>
  allow.every((control) => control === 'heal')

/** Whether a goal allows nothing but one button. */
export const hasOnlyOneMove = (question: GoalQuestion): boolean =>
  hasOnlyButtons(question) && listGoalButtonMoves(question).length === 1

/** Tells the user what to select in the ring. Returns no sentence if there are only buttons. */
export function listGoalInstructions(question: GoalQuestion): string[] {
  return [
    getServerInstruction(question),
    question.allow.includes('cut-link') && t('Select a link to cut or restore it.'),
    hasMessageControls(question) && t('Select a message to act on it.'),
  ].filter((sentence) => typeof sentence === 'string')
}

function getServerInstruction(question: GoalQuestion): string | undefined {
  const [control, ...otherControls] = listServerControls(question)
  if (control === undefined) return undefined
  return otherControls.length === 0
    ? SERVER_CONTROL_INSTRUCTIONS[control]
    : t('Select a server to see what you can do.')
}

/** Lists the context menu's items in a lesson: what the goal in progress allows, and nothing if there is none. */
export const listGoalMenuItems: ListMenuItems = (run, frame, target) => {
  const question = getOpenGoal(getLessonStore(run).getState())
  return question === null ? [] : listGoalActions(run, question, frame, target).map(toActionItem)
}

function listGoalActions(run: Run, question: GoalQuestion, frame: Frame, target: PictureTarget): Action[] {
  if (target.kind === 'message')
    return listMessageActions(run, frame, target.message, (kind) => allowsKind(question, kind))
  if (target.kind === 'link') return listGoalLinkActions(run, question, frame, target.link)
  const server = frame.servers[target.server - 1]
  return server === undefined ? [] : listGoalServerActions(run, question, frame, server)
}

/** Lists what a goal lets the user do to a link or the wall. */
export function listGoalLinkActions(
  run: Run,
  question: GoalQuestion,
  frame: Frame,
  link: LinkOrWall,
): Action[] {
  if (link !== 'wall')
    return question.allow.includes('cut-link') ? [createGoalLinkAction(run, frame, link)] : []
  return isMoveAllowed(question, { kind: 'Heal' })
    ? [createWallAction(run, frame, getGoalMoves(question))]
    : []
}

/** Returns the action that cuts a link in both directions, or restores it if it is cut. */
export function createGoalLinkAction(run: Run, frame: Frame, link: ServerPair): Action {
  const isCut = getLinkCut(frame.cuts, link) !== 'none'
  const names = { a: formatNodeName(link[0]), b: formatNodeName(link[1]) }
  return {
    label: isCut
      ? t('Restore the link between {a} and {b}', names)
      : t('Cut the link between {a} and {b}', names),
    disabledReason: frame.end === null ? null : t('The run has ended.'),
    onSelect: () => setLinkCut(run, link, isCut ? 'none' : 'both'),
  }
}

/** Lists what a goal lets the user do to one server. */
export function listGoalServerActions(
  run: Run,
  question: GoalQuestion,
  frame: Frame,
  server: ServerViewModel,
): Action[] {
  // Without controls for servers, offer those of the goal's enabled buttons that act on this server.
  if (!hasServerControls(question))
    return question.buttons
      .filter((move) => 'server' in move && move.server === server.id)
      .map((move) => createGoalButton(run, frame, move))
      .filter(({ disabledReason }) => disabledReason === null)
  return [
    ...listFaultActions(run, question, frame, server),
    ...listCommandActions(run, question, frame, server),
  ]
}

/** Lists those of the simulator's actions on a server, such as Crash and Pause, that the goal allows. */
function listFaultActions(run: Run, question: GoalQuestion, frame: Frame, server: ServerViewModel): Action[] {
  const { allow } = question
  // The keys are the `kind`s of `listServerActions`, which are spelled differently from a goal's controls.
  const isAllowedByKind: Readonly<Record<string, boolean>> = {
    // The same action restarts a server that is down.
    crash: allowsKind(question, server.state === 'down' ? 'Restart' : 'Crash'),
    pause: allow.includes('pause'),
    'time out': allowsKind(question, 'TimeOut'),
    isolate: allow.includes('isolate'),
  }
  // An action whose `onSelect` is not a function opens a submenu.
  return listServerActions(run, frame, server).flatMap(({ kind, label, disabledReason, onSelect }) =>
    isAllowedByKind[kind] && typeof onSelect === 'function' ? [{ label, disabledReason, onSelect }] : [],
  )
}

/** Lists the actions that send a server a write or a read, as far as the goal allows them. */
function listCommandActions(
  run: Run,
  { allow }: GoalQuestion,
  frame: Frame,
  server: ServerViewModel,
): Action[] {
  // Both use `GOAL_KEY`, a fixed key in the replicated key-value store.
  const writes = allow.includes('write')
    ? [{ ...suggestCommand(run.state.getState().scenario), key: GOAL_KEY }]
    : []
  const reads = allow.includes('read') ? [{ kind: 'Get', key: GOAL_KEY } as const] : []
  return [...writes, ...reads].map((command) => ({
    ...createGoalButton(run, frame, buildCommandIntervention(frame, server.id, command)),
    // The label leaves out the server, which the user has just selected.
    label: formatMove({ kind: 'Command', server: null, command }),
  }))
}

/** Returns the label and handler of the button that makes one specific move. */
export const createGoalButton = (run: Run, frame: Frame, move: Intervention): Action => ({
  label: formatMove(move),
  disabledReason: frame.end === null ? whyMoveHasNoEffect(frame, move) : t('The run has ended.'),
  onSelect: () => addIntervention(run, move),
})

/** Returns the reason to disable a move's button, or `null` if there is none. */
function whyMoveHasNoEffect({ servers, cuts }: Frame, move: Intervention): string | null {
  if (move.kind === 'Heal') return cuts.length === 0 ? t('No link is cut.') : null
  const target = 'server' in move && move.server !== null ? servers[move.server - 1] : undefined
  if (target === undefined) return null
  const server = formatNodeName(target.id)
  if (move.kind === 'TimeOut') return whyCannotTriggerElectionTimeout(target)
  if (move.kind === 'Crash' && target.state === 'down') return t('{server} is down.', { server })
  return move.kind === 'Restart' && target.state !== 'down' ? t('{server} is not down.', { server }) : null
}

/** Whether the user has only buttons, and each of them needs a server that is down. */
export const hasNoMoveLeft = ({ allow, buttons }: GoalQuestion, frame: Frame): boolean =>
  allow.length === 0 && buttons.every((move) => isBlockedByCrash(frame, move))

/** Whether a move acts on a server that is down, and does not restart it. */
function isBlockedByCrash({ servers }: Frame, move: Intervention): boolean {
  if (!('server' in move) || move.server === null) return false
  const isRestart = canHaveEffect(move, 'restart')
  if (isRestart) return false
  return servers[move.server - 1]?.state === 'down'
}

/**
 * Formats a goal's solution on one line, one move after another. It is empty if the goal is impossible.
 * Cutting or restoring a link takes one click but two moves, one for each direction. Only the first is listed.
 */
export const formatSolution = ({ solution, isImpossible }: GoalQuestion): string =>
  isImpossible
    ? ''
    : groupMovesByClick(solution)
        .map(({ acts: [move] }) => formatMove(move))
        .join(' → ')

/** Formats a move as an instruction, such as "Crash S1". Rare kinds of move fall back on `describeIntervention`. */
export function formatMove(move: Intervention): string {
  switch (move.kind) {
    case 'Heal':
      return t('Heal the network')
    case 'Cut':
      return t('Cut {link}', { link: formatLink(move) })
    case 'Mend':
      return t('Restore {link}', { link: formatLink(move) })
    case 'Partition': {
      // The last of several groups is the remainder of the cluster, which needs no mention.
      const splitGroups = move.groups.length > 1 ? move.groups.slice(0, -1) : move.groups
      return t('Split off {servers}', { servers: formatPartitionGroups(splitGroups) })
    }
    case 'Command':
      return formatCommandMove(move)
    case 'Change':
      return t('Try {settings}', { settings: describeSettingsChange(move.settings) })
    case 'ChangeMembers':
      return move.remove.length === 0
        ? t('Add {server}', { server: formatNodeList(move.add) })
        : describeIntervention(move)
    case 'CrashSite':
      return t('Crash {site}', { site: translateStoredName(move.site) })
    case 'DisconnectSite':
      return t('Disconnect {site}', { site: translateStoredName(move.site) })
    default:
      return formatServerMove(move) ?? describeIntervention(move)
  }
}

const formatLink = ({ from, to }: Extract<Intervention, { kind: 'Cut' | 'Mend' }>): string =>
  `${formatNodeName(from)}→${formatNodeName(to)}`

function formatCommandMove(move: Extract<Intervention, { kind: 'Command' }>): string {
  const server = move.server === null ? null : formatNodeName(move.server)
  if (move.command.kind === 'Get') {
    const { key } = move.command
    return server === null ? t('Read {key}', { key }) : t('Read {key} from {server}', { key, server })
  }
  const command = formatCommandAsInLog(move.command)
  return server === null
    ? t('Send {command}', { command })
    : t('Send {command} to {server}', { command, server })
}

function formatServerMove(move: Intervention): string | null {
  if (!('server' in move) || move.server === null) return null
  const server = formatNodeName(move.server)
  if (move.kind === 'Crash') return t('Crash {server}', { server })
  if (move.kind === 'Restart') return t('Restart {server}', { server })
  if (move.kind === 'RestartWithoutTail')
    return t('Restart {server} without its last {count, plural, one {entry} other {# entries}}', {
      server,
      count: move.count,
    })
  if (move.kind === 'Pause') return t('Pause {server}', { server })
  if (move.kind === 'Resume') return t('Resume {server}', { server })
  if (move.kind === 'TimeOut') return t('Time out {server}', { server })
  return move.kind === 'Isolate' ? t('Isolate {server}', { server }) : null
}
