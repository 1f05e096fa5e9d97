import { ChevronUp } from 'lucide-react'
import { t } from '#core/i18n/translate.ts'
import type { GoalQuestion } from '#core/scenario/goal.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import { getOpenGoal } from '#services/lesson-player/questions.ts'
import { Button } from '#ui/components/Button.tsx'
import { DropdownMenu } from '#ui/components/menu/DropdownMenu.tsx'
import type { MenuItems } from '#ui/components/menu/menu-item.ts'
import { useRun, useThrottledRunState } from '#ui/hooks/run-context.ts'
import { useCurrentStep, useIsAtStep, useLessonState } from '#ui/hooks/use-lesson-state.ts'
import { createGoalButton } from '#ui/lesson/goal/goal-actions.ts'
import { HarmButton } from '#ui/lesson/question/DecisionFeedback.tsx'
import { MajorityFollowUps } from '#ui/lesson/question/MajorityPicker.tsx'

/**
 * The presenter's buttons for the current question: a goal's own moves, or what follows up on an answer. Most
 * questions have none.
 * @param props.onDetour Plays a run that follows up on the answer.
 */
export function QuestionActions({ onDetour }: { readonly onDetour: (scenario: Scenario) => void }) {
  const question = useCurrentStep()?.question
  const goal = useLessonState(getOpenGoal)
  if (!useIsAtStep()) return null
  if (question?.kind === 'decide') return <HarmButton onSelect={onDetour} />
  if (question?.kind === 'majorities') return <MajorityFollowUps question={question} onFollow={onDetour} />
  return goal && <GoalMoves goal={goal} />
}

/** The moves that a goal names. Those that it allows for any server or link are made as in the simulator. */
function GoalMoves({ goal }: { readonly goal: GoalQuestion }) {
  const run = useRun()
  const frame = useThrottledRunState((state) => state.frame)
  if (frame === null || goal.buttons.length === 0) return null
  const trigger = (
    <Button>
      {t('Moves')}
      <ChevronUp aria-hidden="true" />
    </Button>
  )
  const items: MenuItems = goal.buttons.map((act) => {
    const { label, disabledReason, onSelect } = createGoalButton(run, frame, act)
    return { kind: 'action', label, disabled: disabledReason !== null, onSelect }
  })
  return <DropdownMenu trigger={trigger} items={items} side="top" />
}
