import { ChevronUp } from 'lucide-react'
import type { Lesson } from '#content/lessons/lesson.ts'
import { t } from '#core/i18n/translate.ts'
import type { GoalQuestion } from '#core/scenario/goal.ts'
import { getOpenGoal } from '#services/lesson-player/questions.ts'
import { Button } from '#ui/components/Button.tsx'
import { useRun, useThrottledRunState } from '#ui/components/hooks/run-context.ts'
import { useCurrentStep, useIsAtStep, useLessonState } from '#ui/components/hooks/use-lesson-state.ts'
import { DropdownMenu } from '#ui/components/menu/DropdownMenu.tsx'
import type { MenuItems } from '#ui/components/menu/menu-item.ts'
import { createGoalButton } from '#ui/lesson/goal/goal-actions.ts'
import { HarmButton } from '#ui/lesson/question/DecisionFeedback.tsx'
import { MajorityFollowUps } from '#ui/lesson/question/MajorityPicker.tsx'

/**
 * The presenter's buttons for the question on the current slide. Most kinds of question have none, except:
 * - `decide` (act in a server's place) offers a run in which the wrong decision does harm.
 * - `majorities` (pick two majorities) offers runs that follow up on the picks.
 * - A goal offers its moves.
 * @param props.onDetour Plays such a run, after which the presentation returns to this slide.
 */
export function QuestionActions({ onDetour }: { readonly onDetour: (lesson: Lesson) => void }) {
  const question = useCurrentStep()?.question
  const goal = useLessonState(getOpenGoal)
  const isAtStep = useIsAtStep()
  if (!isAtStep) return null
  if (question?.kind === 'decide') return <HarmButton onSelect={onDetour} />
  if (question?.kind === 'majorities') return <MajorityFollowUps question={question} onFollow={onDetour} />
  return goal && <GoalMoves goal={goal} />
}

/**
 * A menu of the specific moves that a goal lists, such as crashing one particular server. Moves that the goal allows on
 * any server or link are not in the menu, because the presenter makes them on the cluster's picture.
 */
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
