import type { ReactNode } from 'react'
import { isSameScene, type Lesson } from '#content/lessons/lesson.ts'
import { t } from '#core/i18n/translate.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import type { LessonPosition } from '#services/lesson-player/lesson-state.ts'
import { getCompletionId, type LessonAnswers, listLessonPoints } from '#services/lessons/grading.ts'

/** Why a lesson is being played. That decides what its page shows and allows. */
export type LessonMode = ReadingMode | AssignedLessonMode | ExerciseMode

/** The user goes through a lesson on their own, or presents it. */
interface ReadingMode {
  readonly kind: 'reading'
  /** Discards the answers, for the "Try again" button below the score. */
  readonly onRetry: () => void
}

/** A student goes through a lesson as homework, with one attempt at each question. */
interface AssignedLessonMode {
  readonly kind: 'assignedLesson'
  /** Determines the order in which this student sees multiple-choice options. */
  readonly shuffleSeed: number
  /** The index of the furthest step that this student has seen. */
  readonly furthestIndex: number
}

/** The lesson is the one step of an exercise. It shows its place in a series, and has no title slide or summary. */
interface ExerciseMode {
  readonly kind: 'practice' | 'assignedExercise'
  /** Replaces the step number in the header. */
  readonly status: ReactNode
  /** Replaces Back and the progress bar. */
  readonly seriesButtons: ReactNode
}

/** Whether the lesson is an exercise, assigned or not. */
export const isExercise = (mode: LessonMode): mode is ExerciseMode =>
  mode.kind === 'practice' || mode.kind === 'assignedExercise'

/** Each of these is a way to find out an answer without giving one, or to earn a point without the work. */
export interface LessonPermissions {
  /** Reveal a solution. Without a second attempt, one key press too many would cost the point. */
  readonly canSkipQuestions: boolean
  /** Enter present mode, which shows a solution without using up the attempt, or show a QR code. */
  readonly canPresent: boolean
  /** Look into the run, or ahead in it: with the debugger, the timeline, Ask, What if or "Open in simulator". */
  readonly canUseTools: boolean
  /** Share, export or edit the lesson, with its solutions. */
  readonly canCopy: boolean
  /** The index of the last step that can be jumped to. */
  readonly lastOpenIndex: number
  /** The index of the last step that can be shown. Next may lead one step further than a jump. */
  readonly lastAllowedIndex: number
}

/** Says why a step after `lastOpenIndex` does not open. */
export const STEP_LOCKED_MESSAGE = t('Finish the earlier steps first.')

const EVERYTHING: LessonPermissions = {
  canSkipQuestions: true,
  canPresent: true,
  canUseTools: true,
  canCopy: true,
  lastOpenIndex: Number.POSITIVE_INFINITY,
  lastAllowedIndex: Number.POSITIVE_INFINITY,
}

const HOMEWORK: LessonPermissions = {
  ...EVERYTHING,
  canSkipQuestions: false,
  canPresent: false,
  canUseTools: false,
  canCopy: false,
}

/** Returns what the user may do at a step. During a detour, pass the step that it started from. */
export function getPermissions(
  mode: LessonMode,
  position: LessonPosition,
  answers: LessonAnswers = {},
): LessonPermissions {
  switch (mode.kind) {
    case 'reading':
      return EVERYTHING
    case 'practice':
      return { ...EVERYTHING, canCopy: false }
    case 'assignedExercise':
      return HOMEWORK
    case 'assignedLesson':
      return getAssignedLessonPermissions(mode, position, answers)
  }
}

/**
 * The steps after an unanswered question would give its answer away, and so would the tools anywhere in its run. The
 * point for finishing takes seeing every step.
 */
function getAssignedLessonPermissions(
  { furthestIndex }: AssignedLessonMode,
  { lesson, index }: LessonPosition,
  answers: LessonAnswers,
): LessonPermissions {
  const { open, answered } = listQuestionSteps(lesson, answers)
  const completionId = getCompletionId(lesson.id)
  const mustSeeEveryStep = lesson.countedIds?.includes(completionId) && !answers[completionId]
  // Answers may have come from another computer, in a result file.
  const lastSeenIndex = mustSeeEveryStep ? Math.max(furthestIndex, ...answered) : Number.POSITIVE_INFINITY
  const sceneAt = (i: number) => lesson.steps[i]?.scene ?? null
  return {
    ...HOMEWORK,
    canUseTools: !open.some((i) => mayBeAbout(sceneAt(i), sceneAt(index))),
    lastOpenIndex: Math.min(lastSeenIndex, ...open),
    lastAllowedIndex: Math.min(lastSeenIndex + 1, ...open),
  }
}

/** Whether a question may be about a scene. Another script can have the same start, and a text step can be about any. */
const mayBeAbout = (asked: Scenario | null, shown: Scenario | null): boolean =>
  asked === null || (shown !== null && isSameScene({ ...asked, script: shown.script }, shown))

/** Lists the indexes of the steps whose questions are worth a point. */
function listQuestionSteps(lesson: Lesson, answers: LessonAnswers): Record<'open' | 'answered', number[]> {
  const questions = listLessonPoints(lesson).filter((point) => 'question' in point)
  return {
    open: questions.filter(({ id }) => !answers[id]).map(({ stepIndex }) => stepIndex),
    answered: questions.filter(({ id }) => answers[id]).map(({ stepIndex }) => stepIndex),
  }
}
