import { dequal } from 'dequal'
import { type ComponentType, use, useEffect, useEffectEvent } from 'react'
import { isSameScene } from '#content/lessons/lesson.ts'
import { t } from '#core/i18n/translate.ts'
import type { GoalQuestion } from '#core/scenario/goal.ts'
import { groupMovesByClick } from '#core/scenario/goal-moves.ts'
import type { LessonState } from '#services/lesson-player/lesson-state.ts'
import { useIsSmallScreen } from '../../components/hooks/browser.ts'
import { useRun } from '../../components/hooks/run-context.ts'
import { useLessonState } from '../../components/hooks/use-lesson-state.ts'

import { listAttemptMoves } from './attempt-moves.ts'
import { formatMove } from './goal-actions.ts'
import { GoalReachedContext } from './goal-reached.ts'
import { HintButton } from './HintButton.tsx'
import './goal.css'
import '../question/step-content.css'

interface Props {
  readonly question: GoalQuestion
  /** Renders a hint or the reply. It is passed in, because importing it would create a cycle between folders. */
  readonly Reply: ComponentType<{ readonly text: string }>
}

/**
 * Shows the hints while the user tries, and the goal's reply afterward. A user who did not reach the goal also sees the
 * solution's moves. Success is reported to `GoalReachedContext`. On a small screen, `GoalBar` has the Hint button.
 */
export function GoalTask({ question, Reply: Paragraph }: Props) {
  const run = useRun()
  const attempt = useLessonState((state) => state.attempt)
  const isRevealed = useLessonState((state) => state.isAnswerRevealed)
  const continuesDifferently = useLessonState((state) => willContinueDifferently(state, question))
  const isSmallScreen = useIsSmallScreen()
  const onReached = use(GoalReachedContext)
  const reportReached = useEffectEvent(() => onReached?.(run.state.getState().scenario.script))
  const isReached = attempt?.phase === 'reached'
  useEffect(() => {
    if (isReached) reportReached()
  }, [isReached])
  const { hints, reply, solution, isImpossible } = question
  if (!isRevealed) {
    if (attempt === null) return null
    return (
      <>
        {hints.slice(0, attempt.hintCount).map((hint) => (
          <Paragraph key={hint} text={hint} />
        ))}
        {!isSmallScreen && <HintButton hints={hints} />}
      </>
    )
  }
  const isSolutionPlaying = attempt?.phase === 'showing'
  // Some goals are impossible on purpose. Their `solution` is an attempt that fails.
  const solutionLabel = isImpossible ? t('An attempt') : t('A solution')
  // Cutting or restoring a link takes one click but two moves, one for each direction. List only the first.
  const listedMoves = groupMovesByClick(solution).map(({ acts }) => acts[0])
  return (
    <>
      {!isReached && solution.length > 0 && (
        <ol className="goal-solution" aria-label={solutionLabel}>
          {listedMoves.map((move, i) => (
            <li key={i}>{formatMove(move)}</li>
          ))}
        </ol>
      )}
      {!isSolutionPlaying && reply !== '' && <Paragraph text={reply} />}
      {continuesDifferently && (
        <p className="question-hint">{t('You found another way. The next step continues from ours.')}</p>
      )}
    </>
  )
}

/**
 * Whether the lesson's next step continues the same run from the author's solution, although the user has reached
 * the goal with other moves.
 */
function willContinueDifferently(state: LessonState, { solution }: GoalQuestion): boolean {
  const { attempt, lesson, index } = state
  if (attempt?.phase !== 'reached') return false
  const continuesSameRun = isSameScene(lesson.steps[index + 1]?.scene, lesson.steps[index]?.scene)
  if (!continuesSameRun) return false
  const solutionMoves = solution.map(({ act }) => act)
  return !dequal(listAttemptMoves(state), solutionMoves)
}
