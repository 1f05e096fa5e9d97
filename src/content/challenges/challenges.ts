import { challenges } from '#compiled/challenges'
import { assert } from '#core/base/assert.ts'
import type { GoalQuestion } from '#core/scenario/goal.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import type { Lesson } from '../lessons/lesson.ts'
import { translateLesson } from '../lessons/translate-lesson.ts'

/**
 * A lesson whose only step is a goal. Saved homework is replayed against its scene and goal, so never change the scene,
 * and keep a goal that you replace in `FORMER_GOALS`, for the assignments that were made with it.
 */
export interface CourseChallenge extends Lesson {
  /** The scene, whose script is the solution. */
  readonly scenario: Scenario
  readonly question: GoalQuestion
}

/** The challenges in the Markdown files of this folder, in display order and in the active language. */
export const COURSE_CHALLENGES: readonly CourseChallenge[] = challenges.map(translateLesson).map((lesson) => {
  const { scene: scenario, question } = lesson.steps[0] ?? {}
  assert(scenario != null && question?.kind === 'goal', 'a challenge starts with a goal')
  return { ...lesson, scenario, question }
})
