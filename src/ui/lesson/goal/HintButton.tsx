import { Lightbulb } from 'lucide-react'
import { t } from '#core/i18n/translate.ts'
import type { GoalQuestion } from '#core/scenario/goal.ts'
import { getGoalPlayer } from '#services/lesson-player/goal-player.ts'
import { Button } from '../../components/Button.tsx'
import { useRun } from '../../components/hooks/run-context.ts'
import { useLessonState } from '../../components/hooks/use-lesson-state.ts'
import './goal.css'

/** Reveals the next hint for a goal. Renders nothing if the goal has no hints. */
export function HintButton({ hints }: Pick<GoalQuestion, 'hints'>) {
  const run = useRun()
  const revealedCount = useLessonState(({ attempt }) => attempt?.hintCount ?? 0)
  if (hints.length === 0) return null
  const hasMoreHints = revealedCount < hints.length
  return (
    <Button
      variant="quiet"
      className="goal-hint"
      disabled={!hasMoreHints}
      onClick={() => getGoalPlayer(run).showHint()}
    >
      <Lightbulb aria-hidden="true" />
      {revealedCount === 0 || !hasMoreHints ? t('Hint') : t('Another hint')}
    </Button>
  )
}
