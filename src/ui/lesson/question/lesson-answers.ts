import { createContext, useEffect, useLayoutEffect, useMemo } from 'react'
import { getLessonStore } from '#services/lesson-player/lesson-state.ts'
import { submitAnswer } from '#services/lesson-player/questions.ts'
import { getCompletionPoint, type LessonAnswers, listLessonPoints } from '#services/lessons/grading.ts'
import { isPresenting, useUiState } from '#services/ui-state/ui-store.ts'
import { useRun } from '../../hooks/run-context.ts'
import { useLessonState } from '../../hooks/use-lesson-state.ts'

/** The seed that orders the options of a lesson's multiple-choice questions. */
export const ShuffleSeedContext = createContext(0)

/**
 * Connects the lesson being played to the answers that its page keeps. Reports the first answer to each graded
 * question, and shows that answer again whenever the user returns to the question. Also reports the end of a lesson
 * that is worth a point.
 *
 * An audience should see each question unanswered, so present mode restores nothing, and showing the solution
 * there does not count as skipping the question.
 */
export function useLessonAnswers(
  answers: LessonAnswers | undefined,
  onAnswer: ((questionId: string, chosen: readonly number[]) => void) | undefined,
): void {
  const run = useRun()
  const lesson = useLessonState((state) => state.lesson)
  const id = useStepQuestionId()
  const saved = id === undefined ? undefined : answers?.[id]
  const isOpen = useLessonState((state) => !state.isAnswerRevealed && !state.isAnimating && !state.isSeeking)
  const isRetry = useLessonState((state) => state.isRetry)
  const hasAudience = useUiState(() => isPresenting())
  useLayoutEffect(() => {
    if (isOpen && !isRetry && !hasAudience && saved !== undefined) submitAnswer(run, saved)
  }, [run, isOpen, isRetry, hasAudience, saved])
  useEffect(() => {
    if (id === undefined || saved !== undefined) return
    return getLessonStore(run).subscribe(({ isAnswerRevealed, chosenAnswers }, before) => {
      if (!isAnswerRevealed || before.isAnswerRevealed) return
      if (chosenAnswers.length > 0 || !isPresenting()) onAnswer?.(id, chosenAnswers)
    })
  }, [run, id, saved, onAnswer])
  const isFinished = useLessonState(
    (state) => state.isFinished && state.index === state.lesson.steps.length - 1,
  )
  useEffect(() => {
    const { id, correct } = getCompletionPoint(lesson)
    if (isFinished && lesson.countedIds?.includes(id) && answers?.[id] === undefined) onAnswer?.(id, correct)
  }, [isFinished, lesson, answers, onAnswer])
}

/** Returns the ID of the current step's question, if it is worth a point. */
export function useStepQuestionId(): string | undefined {
  const lesson = useLessonState((state) => state.lesson)
  const index = useLessonState((state) => state.index)
  const points = useMemo(() => listLessonPoints(lesson), [lesson])
  return points.find((point) => 'question' in point && point.stepIndex === index)?.id
}
