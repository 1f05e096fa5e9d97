import type { ReactNode } from 'react'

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

/** Each of these is a way to find out an answer without giving one. */
interface LessonPermissions {
  /** Reveal a solution, or jump to a later step. Without a second attempt, one key press too many would cost the point. */
  readonly canSkipQuestions: boolean
  /** Enter present mode, which shows a solution without using up the attempt. */
  readonly canPresent: boolean
  /** Use the header's tools, such as the debugger and "Open in simulator". */
  readonly canUseTools: boolean
  /** Share, export or edit the lesson, with its solutions. */
  readonly canCopy: boolean
}

const PERMISSIONS: Readonly<Record<LessonMode['kind'], LessonPermissions>> = {
  reading: { canSkipQuestions: true, canPresent: true, canUseTools: true, canCopy: true },
  practice: { canSkipQuestions: true, canPresent: true, canUseTools: true, canCopy: false },
  assignedLesson: { canSkipQuestions: false, canPresent: false, canUseTools: true, canCopy: false },
  assignedExercise: { canSkipQuestions: false, canPresent: false, canUseTools: false, canCopy: false },
}

/** Returns what the user may do in a mode. */
export const getPermissions = ({ kind }: LessonMode): LessonPermissions => PERMISSIONS[kind]
