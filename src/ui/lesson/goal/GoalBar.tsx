import { Check, ChevronDown, Pause, Play, RotateCcw } from 'lucide-react'
import { useEffect, useLayoutEffect } from 'react'
import { allowsKind } from '#analysis/goals/controls.ts'
import { formatNodeName } from '#core/base/ids.ts'
import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import type { GoalQuestion } from '#core/scenario/goal.ts'
import type { InFlightMessage } from '#core/simulation/cluster/network.ts'
import type { Frame, ServerViewModel } from '#engine/protocol/protocol.ts'
import { getGoalPlayer } from '#services/goals/goal-player.ts'
import type { GoalAttempt } from '#services/lesson-player/lesson-state.ts'
import { getOpenGoal } from '#services/lesson-player/questions.ts'
import { setSelection, toggleRingTool } from '#services/selection/selection.ts'
import { MessageActions } from '../../cluster/actions/MessageActions.tsx'
import { SelectionToolbar } from '../../cluster/actions/SelectionToolbar.tsx'
import { ToolControls } from '../../cluster/actions/ToolControls.tsx'
import { type Action, toActionItem } from '../../cluster/actions/target-actions.ts'
import { isMessageSelected } from '../../cluster/selectors/messages.ts'
import { formatFlight, formatLinkName } from '../../cluster/selectors/target-names.ts'
import { Button } from '../../components/Button.tsx'
import { DropdownMenu } from '../../components/menu/DropdownMenu.tsx'
import type { MenuItems } from '../../components/menu/menu-item.ts'
import { useIsSmallScreen } from '../../hooks/browser.ts'
import { useRun, useRunState, useThrottledRunState } from '../../hooks/run-context.ts'
import { useCurrentStep, useLessonState } from '../../hooks/use-lesson-state.ts'
import { mayNeedReset } from './attempt-moves.ts'
import {
  createGoalButton,
  createGoalLinkAction,
  hasNoMoveLeft,
  hasServerControls,
  listGoalInstructions,
  listGoalServerActions,
  picksMessages,
} from './goal-actions.ts'
import { HintButton } from './HintButton.tsx'

import '../../cluster/actions/action-bar.css'
import './goal.css'

/** The action bar of a goal step: what to do next, the allowed actions, Play and Reset. */
export function GoalBar() {
  const run = useRun()
  useEffect(() => void getGoalPlayer(run), [run])
  const playing = useRunState((state) => state.playing)
  const question = useCurrentStep()?.question
  const phase = useLessonState(({ attempt }) => attempt?.phase)
  const isAnimating = useLessonState((state) => state.isAnimating)
  const isOpen = useLessonState(getOpenGoal) !== null
  const frame = useThrottledRunState((state) => state.frame)
  if (question?.kind !== 'goal' || phase === undefined || frame === null)
    return (
      <div className="action-bar goal-bar">
        {question?.kind === 'goal' && isAnimating && (
          <p className="goal-status">{t('Watch first. Your turn is next.')}</p>
        )}
      </div>
    )
  const awaitsMove = phase === 'ready' || (phase === 'trying' && !playing && needsSimultaneousMoves(question))
  return (
    <div
      className="action-bar goal-bar"
      data-phase={phase}
      data-has-instruction={listGoalInstructions(question).length > 0 || undefined}
      aria-live="off"
      data-invites-click={(awaitsMove && hasServerControls(question)) || undefined}
    >
      <GoalStatus question={question} phase={phase} />
      {isOpen ? (
        <GoalControls question={question} frame={frame} />
      ) : (
        <div className="action-row goal-actions">
          <ResetButton label={phase === 'reached' ? t('Try another way') : t('Try it yourself')} />
        </div>
      )}
    </div>
  )
}

/** Whether all moves of the solution come at one moment, so that pressing Play would spoil it. */
const needsSimultaneousMoves = ({ solution }: GoalQuestion): boolean =>
  solution.length > 1 && solution.every(({ wait }) => wait === 0)

/** Whether the user has to reset before they can get any closer to the goal. */
function useIsStuck(question: GoalQuestion): boolean {
  const isAtDeadEnd = useLessonState(({ attempt }) => attempt?.isAtDeadEnd === true)
  return useRunState(({ frame }) => frame !== null && hasNoMoveLeft(question, frame)) || isAtDeadEnd
}

/** Whether the attempt may be at a dead end. */
function useSuggestsReset(): boolean {
  const moveCount = useRunState(({ undoable }) => undoable.length)
  return useLessonState((state) => mayNeedReset(state, moveCount))
}

function GoalStatus({ question, phase }: { question: GoalQuestion; phase: GoalAttempt['phase'] }) {
  const prompt = useGoalPrompt(question, phase)
  const textByPhase = {
    ready: prompt,
    trying: prompt,
    reached: t(/* id: goalReached */ 'You did it!'),
    showing: question.isImpossible ? t('Watch one attempt.') : t('Watch one way to do it.'),
    shown: '',
  }
  return (
    <p className="goal-status" role="status">
      {phase === 'reached' && <Check aria-hidden="true" />}
      {textByPhase[phase]}
    </p>
  )
}

/** Tells the user what to do while it is their turn. A move that they have begun comes first, and advice waits for a pause. */
function useGoalPrompt(question: GoalQuestion, phase: GoalAttempt['phase']): string {
  const isChoosing = useRunState(({ selection, selectedLink }) => selection !== null || selectedLink !== null)
  const hasTool = useRunState(({ tool }) => tool !== 'select')
  const playing = useRunState((state) => state.playing)
  const advice = useGoalAdvice(question)
  if (isChoosing) return t('Choose an action.')
  // A tool has its own instructions.
  if (hasTool) return ''
  if (phase === 'ready') return joinSentences(...listGoalInstructions(question))
  return playing ? t('Watch what happens…') : advice
}

/** Says whether a paused attempt is worth continuing. The surest reason to reset comes first. */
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
    : t(/* id: goalPaused */ 'Time is paused. Make your next move, or press Play.')
}

interface ControlsProps {
  readonly question: GoalQuestion
  readonly frame: Frame
}

function GoalControls({ question, frame }: ControlsProps) {
  const run = useRun()
  const selection = useRunState((state) => state.selection)
  const tool = useRunState((state) => state.tool)
  const server = selection?.kind === 'server' ? frame.servers[selection.server - 1] : undefined
  const actions = server === undefined ? [] : listGoalServerActions(run, question, frame, server)
  const flight = picksMessages(question)
    ? frame.inFlightMessages.find(({ name }) => isMessageSelected(selection, name))
    : undefined
  const cutsLinks = question.allow.includes('cut-link')
  const link = useRunState((state) => (cutsLinks ? state.selectedLink : null))
  const showsServer = server !== undefined && (actions.length > 0 || cutsLinks)
  // A selection stops the clock, so one that offers nothing is cleared at once.
  useLayoutEffect(() => {
    if (selection !== null && !showsServer && flight === undefined) setSelection(run, null)
  })
  const choice =
    tool !== 'select' ? (
      <ToolControls tool={tool} />
    ) : showsServer ? (
      <SelectionToolbar label={formatNodeName(server.id)} title={formatNodeName(server.id)}>
        {actions.map(renderAction)}
        {cutsLinks && <LinkMenu frame={frame} server={server} />}
      </SelectionToolbar>
    ) : flight !== undefined ? (
      <SelectionToolbar label={t('Message')} title={formatFlight(flight)}>
        <MessageActions message={flight.name} isOffered={(kind) => allowsKind(question, kind)} />
      </SelectionToolbar>
    ) : link !== null ? (
      <SelectionToolbar label={formatLinkName(link)}>
        {renderAction(createGoalLinkAction(run, frame, link), 0)}
      </SelectionToolbar>
    ) : null
  // The buttons keep their room while a choice covers them, so that the picture does not move.
  return (
    <div className="goal-controls">
      <div aria-hidden={choice !== null || undefined}>
        <GoalButtons question={question} frame={frame} />
      </div>
      {choice}
    </div>
  )
}

function GoalButtons({ question, frame }: ControlsProps) {
  const run = useRun()
  const player = getGoalPlayer(run)
  const playing = useRunState((state) => state.playing)
  const suggestsReset = useSuggestsReset()
  const isSmallScreen = useIsSmallScreen()
  const { allow, buttons, hints } = question
  const heals = allowsKind(question, 'Heal') && !buttons.some(({ kind }) => kind === 'Heal')
  const hasEnded = frame.end !== null
  const isStuck = useIsStuck(question) || (suggestsReset && needsSimultaneousMoves(question))
  return (
    <div className="action-row goal-actions" role="toolbar" aria-label={t('Actions')}>
      {[...buttons, ...(heals ? [{ kind: 'Heal' } as const] : [])]
        .map((act) => createGoalButton(run, frame, act))
        .map(renderAction)}
      {allow.includes('partition') && (
        <Button className="goal-action" disabled={hasEnded} onClick={() => toggleRingTool(run, 'partition')}>
          {t('Split the network')}
        </Button>
      )}
      {picksMessages(question) && <MessageMenu flights={frame.inFlightMessages} />}
      <span className="goal-clock">
        <Button
          className="goal-play"
          disabled={hasEnded}
          onClick={() => (playing ? player.pause() : player.play())}
        >
          {playing ? <Pause aria-hidden="true" /> : <Play aria-hidden="true" />}
          <span>{playing ? t('Pause') : t('Play')}</span>
        </Button>
        <ResetButton label={t('Reset')} isPrimary={(hasEnded || isStuck) && !playing} />
      </span>
      {isSmallScreen && <HintButton hints={hints} />}
    </div>
  )
}

const renderAction = ({ label, disabledReason, onSelect }: Action, i: number) => (
  <Button key={i} className="goal-action" disabledReason={disabledReason} singleClick onClick={onSelect}>
    {label}
  </Button>
)

function ResetButton({ label, isPrimary = false }: { label: string; isPrimary?: boolean }) {
  const player = getGoalPlayer(useRun())
  const isAtStart = useLessonState(({ attempt }) => attempt?.phase === 'ready')
  return (
    <Button variant={isPrimary ? 'primary' : 'quiet'} disabled={isAtStart} onClick={() => player.reset()}>
      <RotateCcw aria-hidden="true" />
      <span>{label}</span>
    </Button>
  )
}

const renderMenuButton = (label: string, isDisabled = false) => (
  <Button className="goal-action" disabled={isDisabled}>
    {label}
    <ChevronDown aria-hidden="true" />
  </Button>
)

/** The keyboard's way to a server's links. */
function LinkMenu({ frame, server: { id } }: { frame: Frame; server: ServerViewModel }) {
  const run = useRun()
  const items: MenuItems = frame.servers
    .filter((other) => other.id !== id)
    .map((other) => toActionItem(createGoalLinkAction(run, frame, [id, other.id])))
  return <DropdownMenu trigger={renderMenuButton(t('Links'))} items={items} side="top" />
}

/** The keyboard's way to the messages in flight. */
function MessageMenu({ flights }: { flights: readonly InFlightMessage[] }) {
  const run = useRun()
  const trigger = renderMenuButton(t('Messages'), flights.length === 0)
  if (flights.length === 0) return trigger
  const items: MenuItems = flights.map((flight) => ({
    kind: 'action',
    key: String(flight.serial),
    label: formatFlight(flight),
    onSelect: () => setSelection(run, { kind: 'message', message: flight.name }),
  }))
  return <DropdownMenu trigger={trigger} items={items} side="top" />
}
