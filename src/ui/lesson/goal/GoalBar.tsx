import { Check, ChevronDown, Pause, Play, RotateCcw } from 'lucide-react'
import { useEffect, useLayoutEffect, useRef } from 'react'
import { allowsKind } from '#analysis/goals/controls.ts'
import { formatNodeName } from '#core/base/ids.ts'
import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import type { GoalQuestion } from '#core/scenario/goal.ts'
import type { InFlightMessage } from '#core/simulation/cluster/network.ts'
import type { Frame, ServerViewModel } from '#engine/protocol/protocol.ts'
import { getGoalPlayer } from '#services/lesson-player/goal-player.ts'
import type { GoalAttempt } from '#services/lesson-player/lesson-state.ts'
import { getOpenGoal } from '#services/lesson-player/questions.ts'
import { setSelection, toggleRingTool } from '#services/selection/selection.ts'
import { Button } from '../../components/Button.tsx'
import { useIsSmallScreen } from '../../components/hooks/browser.ts'
import { useRun, useRunState, useThrottledRunState } from '../../components/hooks/run-context.ts'
import { useCurrentStep, useLessonState } from '../../components/hooks/use-lesson-state.ts'
import { DropdownMenu } from '../../components/menu/DropdownMenu.tsx'
import type { MenuItems } from '../../components/menu/menu-item.ts'
import { isMessageSelected } from '../../components/selectors/messages.ts'
import { formatFlight, formatLinkName } from '../../components/selectors/target-names.ts'
import { MessageActions } from '../../controls/actions/MessageActions.tsx'
import { nameMessageToolbar, SelectionToolbar } from '../../controls/actions/SelectionToolbar.tsx'
import { ToolControls } from '../../controls/actions/ToolControls.tsx'
import { type Action, toActionItem } from '../../controls/actions/target-actions.ts'
import { listAttemptMoves, mayNeedReset } from './attempt-moves.ts'
import {
  createGoalButton,
  createGoalLinkAction,
  hasMessageControls,
  hasNoMoveLeft,
  hasOnlyButtons,
  hasOnlyOneMove,
  hasServerControls,
  listGoalButtonMoves,
  listGoalInstructions,
  listGoalLinkActions,
  listGoalServerActions,
} from './goal-actions.ts'
import { HintButton } from './HintButton.tsx'

import '../../controls/actions/action-bar.css'
import './goal.css'

/** The action bar of a goal step: what to do next, the allowed actions, Play and Reset. */
export function GoalBar() {
  const run = useRun()
  // Create the goal player, which from then on sets up an attempt whenever the lesson reaches a goal.
  useEffect(() => void getGoalPlayer(run), [run])
  const playing = useRunState((state) => state.playing)
  const question = useCurrentStep()?.question
  const phase = useLessonState(({ attempt }) => attempt?.phase)
  const isPlayingToStep = useLessonState((state) => state.isPlayingToStep)
  const canMakeMoves = useLessonState(getOpenGoal) !== null
  const frame = useThrottledRunState((state) => state.frame)
  const hasMoved = useLessonState((state) => listAttemptMoves(state).length > 0)
  // Until the attempt has been set up, the bar has no buttons.
  if (question?.kind !== 'goal' || phase === undefined || frame === null)
    return (
      <div className="action-bar goal-bar">
        {question?.kind === 'goal' && isPlayingToStep && (
          <p className="goal-status">{t('Watch first. Your turn is next.')}</p>
        )}
      </div>
    )
  const isUsersTurn = phase === 'ready' || phase === 'trying'
  const awaitsMove = isUsersTurn && (!hasMoved || (!playing && needsSimultaneousMoves(question)))
  const instruction = isUsersTurn && joinSentences(...listGoalInstructions(question))
  return (
    <div
      className="action-bar goal-bar"
      data-phase={phase}
      aria-live="off"
      data-invites-click={(awaitsMove && hasServerControls(question)) || undefined}
    >
      {instruction && <p className="goal-instruction">{instruction}</p>}
      <GoalStatus question={question} phase={phase} />
      {canMakeMoves ? (
        <GoalControls question={question} frame={frame} />
      ) : (
        !(phase === 'reached' && hasOnlyOneMove(question)) && (
          <div className="action-row goal-actions">
            <ResetButton label={phase === 'reached' ? t('Try another way') : t('Try it yourself')} />
            <OwnMovesButton />
          </div>
        )
      )}
    </div>
  )
}

/** Whether the solution has several moves and no time passes between them, so that pressing Play would spoil it. */
const needsSimultaneousMoves = ({ solution }: GoalQuestion): boolean =>
  solution.length > 1 && solution.every(({ wait }) => wait === 0)

/** Whether the user has to reset before they can get any closer to the goal. */
function useIsStuck(question: GoalQuestion): boolean {
  const isAtDeadEnd = useLessonState(({ attempt }) => attempt?.isAtDeadEnd === true)
  return useRunState(({ frame }) => frame !== null && hasNoMoveLeft(question, frame)) || isAtDeadEnd
}

/** Whether to remind the user of Reset, because their moves suggest a dead end. Unlike `useIsStuck`, it is a guess. */
function useSuggestsReset(): boolean {
  const moveCount = useRunState(({ undoable }) => undoable.length)
  return useLessonState((state) => mayNeedReset(state, moveCount))
}

function GoalStatus({ question, phase }: { question: GoalQuestion; phase: GoalAttempt['phase'] }) {
  const prompt = useGoalPrompt(question, phase)
  const ref = useFocusOnSuccess(phase)
  const textByPhase = {
    ready: prompt,
    trying: prompt,
    reached: t(/* id: goalReached */ 'You did it!'),
    showing: question.isImpossible ? t('Watch one attempt.') : t('Watch one way to do it.'),
    shown: '',
  }
  return (
    <p className="goal-status" role="status" tabIndex={-1} ref={ref}>
      {phase === 'reached' && <Check aria-hidden="true" />}
      {textByPhase[phase]}
    </p>
  )
}

/** Reaching the goal removes its buttons. Returns the ref for the element that takes the focus then. */
function useFocusOnSuccess(phase: GoalAttempt['phase']) {
  const ref = useRef<HTMLParagraphElement>(null)
  const previousPhase = useRef(phase)
  useLayoutEffect(() => {
    if (phase === 'reached' && previousPhase.current !== 'reached')
      ref.current?.focus({ preventScroll: true })
    previousPhase.current = phase
  }, [phase])
  return ref
}

/**
 * Returns the sentence that tells the user what to do on their turn. Finishing a move that they have begun takes
 * priority. Advice on how to continue appears only while playback is paused.
 */
function useGoalPrompt(question: GoalQuestion, phase: GoalAttempt['phase']): string {
  const isChoosing = useRunState(({ selection, selectedLink }) => selection !== null || selectedLink !== null)
  const hasTool = useRunState(({ tool }) => tool !== 'select')
  const playing = useRunState((state) => state.playing)
  const advice = useGoalAdvice(question)
  if (isChoosing) return t('Choose an action.')
  // A tool, such as the one that splits the network, shows its own instructions.
  if (hasTool || phase === 'ready') return ''
  return playing ? t('Watch what happens…') : advice
}

/** Says whether a paused attempt is worth continuing. The reasons to reset are checked from most to least certain. */
function useGoalAdvice(question: GoalQuestion): string {
  const hasEnded = useRunState(({ frame }) => frame?.end != null)
  const isStuck = useIsStuck(question)
  const suggestsReset = useSuggestsReset()
  if (hasEnded) return t(/* id: goalRunEnded */ 'The run has stopped. Reset to try again.')
  if (question.isImpossible)
    return isStuck
      ? t(/* id: goalAttemptFailed */ 'That attempt failed. Reset, or give up.')
      : t(/* id: goalHolds */ 'That has not worked yet. Keep going, or give up.')
  if (isStuck) return t(/* id: goalDeadEnd */ 'That is a dead end. Reset to try again.')
  if (needsSimultaneousMoves(question))
    return suggestsReset
      ? t(/* id: goalMoveAtOnce */ 'Reset, and make all your moves while time stands still.')
      : t(/* id: goalFrozen */ 'Time stands still. Make your next move.')
  return suggestsReset
    ? t(/* id: goalNotYet */ 'Not there yet. If you are stuck, reset and try again.')
    : t(/* id: goalPaused */ 'Paused. Make your next move, or press Play.')
}

interface ControlsProps {
  readonly question: GoalQuestion
  /** The state of the cluster that is displayed. */
  readonly frame: Frame
}

/** Shows the goal's buttons or, in their place, the actions for the selected tool, server, message or link. */
function GoalControls({ question, frame }: ControlsProps) {
  const run = useRun()
  const selection = useRunState((state) => state.selection)
  const tool = useRunState((state) => state.tool)
  const server = selection?.kind === 'server' ? frame.servers[selection.server - 1] : undefined
  const serverActions = server === undefined ? [] : listGoalServerActions(run, question, frame, server)
  const message = hasMessageControls(question)
    ? frame.inFlightMessages.find(({ id }) => isMessageSelected(selection, id))
    : undefined
  const canCutLinks = question.allow.includes('cut-link')
  const link = useRunState((state) => state.selectedLink)
  const linkActions = link === null ? [] : listGoalLinkActions(run, question, frame, link)
  const hasServerToolbar = server !== undefined && (serverActions.length > 0 || canCutLinks)
  // Playback pauses while anything is selected, so clear a selection that has no actions at once.
  useLayoutEffect(() => {
    if (selection !== null && !hasServerToolbar && message === undefined) setSelection(run, null)
  })

  function renderSelectionControls() {
    if (tool !== 'select') return <ToolControls tool={tool} />
    if (hasServerToolbar)
      return (
        <SelectionToolbar label={formatNodeName(server.id)} title={formatNodeName(server.id)}>
          {serverActions.map(renderAction)}
          {canCutLinks && <LinkMenu frame={frame} server={server} />}
        </SelectionToolbar>
      )
    if (message !== undefined)
      return (
        <SelectionToolbar {...nameMessageToolbar(message)}>
          <MessageActions message={message.id} isOffered={(kind) => allowsKind(question, kind)} />
        </SelectionToolbar>
      )
    if (link !== null && linkActions.length > 0)
      return <SelectionToolbar label={formatLinkName(link)}>{linkActions.map(renderAction)}</SelectionToolbar>
    return null
  }

  const selectionControls = renderSelectionControls()
  // The buttons keep their space while the selection's controls cover them, so that the picture does not move.
  return (
    <div className="goal-controls">
      <div aria-hidden={selectionControls !== null || undefined}>
        <GoalButtons question={question} frame={frame} />
      </div>
      {selectionControls}
    </div>
  )
}

/** The buttons that need no selection: the goal's own actions, Hint on a small screen, and the clock's. */
function GoalButtons({ question, frame }: ControlsProps) {
  const run = useRun()
  const isSmallScreen = useIsSmallScreen()
  const isAtStart = useLessonState(({ attempt }) => attempt?.phase === 'ready')
  const variant = isAtStart && hasOnlyOneMove(question) ? 'primary' : 'plain'
  const hasEnded = frame.end !== null
  return (
    <div className="action-row goal-actions" role="toolbar" aria-label={t('Actions')}>
      {listGoalButtonMoves(question).map((move, i) => (
        <MoveButton key={i} action={createGoalButton(run, frame, move)} variant={variant} />
      ))}
      {question.allow.includes('partition') && (
        <Button className="goal-action" disabled={hasEnded} onClick={() => toggleRingTool(run, 'partition')}>
          {t('Split the network')}
        </Button>
      )}
      {hasMessageControls(question) && <MessageMenu messages={frame.inFlightMessages} />}
      {isSmallScreen && <HintButton hints={question.hints} />}
      <ClockButtons question={question} frame={frame} />
    </div>
  )
}

/** Play and Reset, each only while it can help. */
function ClockButtons({ question, frame }: ControlsProps) {
  const player = getGoalPlayer(useRun())
  const playing = useRunState((state) => state.playing)
  const suggestsReset = useSuggestsReset()
  const canUndo = useLessonState(({ attempt }) => attempt?.phase === 'trying' && attempt.goalAhead === null)
  const hasEnded = frame.end !== null
  const needsReset = useIsStuck(question) || hasEnded || (suggestsReset && needsSimultaneousMoves(question))
  const canWait = useCanWaitingHelp(question) && !hasEnded
  return (
    <span className="goal-clock">
      {(playing || canWait) && (
        <Button
          variant="quiet"
          className="goal-play"
          onClick={() => (playing ? player.pause() : player.play())}
        >
          {playing ? <Pause aria-hidden="true" /> : <Play aria-hidden="true" />}
          <span>{playing ? t('Pause') : t('Play')}</span>
        </Button>
      )}
      {canUndo && <ResetButton label={t('Reset')} isPrimary={needsReset && !playing} />}
      <OwnMovesButton />
    </span>
  )
}

/**
 * Whether to offer Play. A lesson withholds it while a move is due at once: before the first, and between buttons that
 * have to be pressed together. A challenge, which is a lesson of one step, leaves that for the user to find out.
 */
function useCanWaitingHelp(question: GoalQuestion): boolean {
  const isChallenge = useLessonState(({ lesson }) => lesson.steps.length === 1)
  const attempt = useLessonState((state) => state.attempt)
  const suggestsReset = useSuggestsReset()
  if (isChallenge || attempt?.goalAhead) return true
  if (attempt?.phase === 'ready') return question.solution[0]?.wait !== 0
  return suggestsReset || !hasOnlyButtons(question) || !needsSimultaneousMoves(question)
}

const renderAction = (action: Action, key: number) => <MoveButton key={key} action={action} variant="plain" />

function MoveButton({ action, variant }: { action: Action; variant: 'plain' | 'primary' }) {
  const { label, disabledReason, onSelect } = action
  return (
    <Button
      variant={variant}
      className="goal-action"
      disabledReason={disabledReason}
      singleClick
      onClick={onSelect}
    >
      {label}
    </Button>
  )
}

function ResetButton({ label, isPrimary = false }: { label: string; isPrimary?: boolean }) {
  const player = getGoalPlayer(useRun())
  return (
    <Button variant={isPrimary ? 'primary' : 'quiet'} onClick={() => player.reset()}>
      <RotateCcw aria-hidden="true" />
      <span>{label}</span>
    </Button>
  )
}

/** Leads back to the user's attempt, once anything but Reset has replaced it. */
function OwnMovesButton() {
  const player = getGoalPlayer(useRun())
  const phase = useLessonState(({ attempt }) => attempt?.phase)
  const script = phase === 'trying' || phase === 'reached' ? [] : player.getOwnScript()
  if (script.length === 0) return null
  return (
    <Button variant="quiet" onClick={() => player.reset(script)}>
      {t('Back to your moves')}
    </Button>
  )
}

const renderMenuButton = (label: string, isDisabled = false) => (
  <Button className="goal-action" disabled={isDisabled}>
    {label}
    <ChevronDown aria-hidden="true" />
  </Button>
)

/** A menu that cuts or restores a server's links, for users who cannot click them in the picture. */
function LinkMenu({ frame, server: { id } }: { frame: Frame; server: ServerViewModel }) {
  const run = useRun()
  const items: MenuItems = frame.servers
    .filter((peer) => peer.id !== id)
    .map((peer) => toActionItem(createGoalLinkAction(run, frame, [id, peer.id])))
  return <DropdownMenu trigger={renderMenuButton(t('Links'))} items={items} side="top" actsOnCluster />
}

/** A menu that selects a message in flight, for users who cannot click it in the picture. */
function MessageMenu({ messages }: { messages: readonly InFlightMessage[] }) {
  const run = useRun()
  const trigger = renderMenuButton(t('Messages'), messages.length === 0)
  if (messages.length === 0) return trigger
  const items: MenuItems = messages.map((message) => ({
    kind: 'action',
    key: String(message.serial),
    label: formatFlight(message),
    onSelect: () => setSelection(run, { kind: 'message', message: message.id }),
  }))
  return <DropdownMenu trigger={trigger} items={items} side="top" actsOnCluster />
}
