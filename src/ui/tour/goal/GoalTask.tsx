import { dequal } from 'dequal'
import { Lightbulb } from 'lucide-react'
import { type ComponentType, use, useEffect, useEffectEvent } from 'react'
import { t } from '#core/i18n/translate.ts'
import { type GoalQuestion, groupMovesByClick } from '#core/scenario/goal.ts'
import { getGoalPlayer } from '#services/goals/goal-player.ts'
import type { Tour } from '#services/tour/tour.ts'
import { Button } from '../../components/Button.tsx'
import { useRun } from '../../hooks/run-context.ts'
import { useTour } from '../../hooks/use-tour.ts'
import { listAttemptMoves } from './attempt-moves.ts'
import { formatMove } from './goal-actions.ts'
import { GoalReachedContext } from './goal-reached.ts'
import './goal.css'

export interface GoalTaskProps {
  readonly question: GoalQuestion
  /** Renders a paragraph of feedback. */
  readonly Reply: ComponentType<{ readonly text: string; readonly lead?: string }>
}

/** What follows a goal's task: its hints while the user tries, and then its reply. */
export function GoalTask({ question, Reply }: GoalTaskProps) {
  const run = useRun()
  const attempt = useTour((tour) => tour.attempt)
  const isRevealed = useTour((tour) => tour.isAnswerRevealed)
  const continuesDifferently = useTour((tour) => willContinueDifferently(tour, question))
  const onReached = use(GoalReachedContext)
  const report = useEffectEvent(() => onReached?.(run.state.getState().scenario.script))
  const isReached = attempt?.phase === 'reached'
  useEffect(() => {
    if (isReached) report()
  }, [isReached])
  const { hints, reply, solution, isImpossible } = question
  if (!isRevealed) {
    if (attempt === null) return null
    const { hintCount } = attempt
    return (
      <>
        {hints.slice(0, hintCount).map((hint) => (
          <Reply key={hint} text={hint} />
        ))}
        {hints.length > 0 && (
          <Button
            variant="quiet"
            className="goal-hint"
            disabled={hintCount >= hints.length}
            onClick={() => getGoalPlayer(run).showHint()}
          >
            <Lightbulb aria-hidden="true" />
            {hintCount === 0 || hintCount >= hints.length ? t('Hint') : t('Another hint')}
          </Button>
        )}
      </>
    )
  }
  return (
    <>
      {!isReached && solution.length > 0 && (
        <ol className="goal-solution" aria-label={isImpossible ? t('An attempt') : t('A solution')}>
          {groupMovesByClick(solution).map(({ acts: [act] }, i) => (
            <li key={i}>{formatMove(act)}</li>
          ))}
        </ol>
      )}
      {attempt?.phase !== 'showing' && reply !== '' && <Reply text={reply} />}
      {continuesDifferently && (
        <p className="question-hint">{t('You found another way. The next step continues from ours.')}</p>
      )}
    </>
  )
}

/** Whether the user has reached the goal with other moves than those that the next step shows. */
function willContinueDifferently(tour: Tour, { solution }: GoalQuestion): boolean {
  const { attempt, entries, index } = tour
  if (attempt?.phase !== 'reached' || entries[index + 1]?.scene !== entries[index]?.scene) return false
  return !dequal(
    listAttemptMoves(tour),
    solution.map(({ act }) => act),
  )
}
