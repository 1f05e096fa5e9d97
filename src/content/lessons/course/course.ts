// The lessons of the built-in course. They are written as Markdown files in this folder, which the build compiles into
// `#compiled/course`.

import { lessons } from '#compiled/course'
import type { Scenario } from '#core/scenario/scenario.ts'
import { type Lesson, listScenes } from '../lesson.ts'
import { translateLesson } from '../translate-lesson.ts'

/** Lists the lessons of `COURSE_LESSONS` in the language that is active during the call. */
export const translateCourse = (): Lesson[] => lessons.map(translateLesson)

/**
 * The lessons in the Markdown files of this folder, in the active language: the introduction, the chapters of the
 * course, and then the outages.
 */
export const COURSE_LESSONS: readonly Lesson[] = translateCourse()

/**
 * The lessons modeled on public incident reports, in recommended order. Each reenacts the incident, and then shows a
 * remedy.
 */
export const OUTAGES: readonly Lesson[] = COURSE_LESSONS.filter(({ chapter }) => chapter === 'Outages')

/**
 * Returns an outage's scenario without and with its remedy. The lesson's first scene is the outage. The last what-if
 * question proposes the remedy, and the scene that follows has it applied.
 * @throws If either scene is missing.
 */
export function getOutageRuns(lesson: Lesson): { outage: Scenario; remedied: Scenario } {
  const scenes = listScenes(lesson)
  const outage = scenes[0]
  const whatIfScene = lesson.steps.findLast(({ question }) => question?.kind === 'what if')?.scene
  const remedied = whatIfScene && scenes[scenes.indexOf(whatIfScene) + 1]
  if (!outage || !remedied) throw new Error(`${lesson.id} has no run with a remedy`)
  return { outage, remedied }
}
