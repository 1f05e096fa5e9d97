// The course's challenges. Each gives the learner a cluster and a goal, such as recreating Figure 8, to reach by
// crashing servers, cutting links and so on.

import { challenges } from '#compiled/challenges'
import { assert } from '#core/base/assert.ts'
import type { GoalQuestion } from '#core/scenario/goal.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import type { Lesson } from '../lessons/lesson.ts'
import { translateLesson } from '../lessons/translate-lesson.ts'

/**
 * A lesson with a single step, whose question is a goal.
 *
 * Homework is graded by replaying the student's saved actions in `scenario`, so never change a challenge's scenario.
 * If you change its goal, add the old goal to `FORMER_GOALS` in replay.ts, so that existing assignments still pass.
 */
export interface CourseChallenge extends Lesson {
  /** The scenario that the step shows. Its script is the model solution. */
  readonly scenario: Scenario
  readonly question: GoalQuestion
}

/** The challenges in the Markdown files of this folder, in display order and in the active language. */
export const COURSE_CHALLENGES: readonly CourseChallenge[] = challenges.map(translateLesson).map((lesson) => {
  const { scene: scenario, question } = lesson.steps[0] ?? {}
  assert(scenario != null && question?.kind === 'goal', 'a challenge starts with a goal')
  return { ...lesson, scenario, question }
})
