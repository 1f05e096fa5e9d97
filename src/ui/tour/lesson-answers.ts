import { createContext, useEffect, useLayoutEffect, useMemo } from 'react'
import { type LessonAnswers, listGradedQuestions } from '#services/lessons/grading.ts'
import { submitTourAnswer } from '#services/tour/questions.ts'
import { getCurrentTourPart, getTourStore } from '#services/tour/tour.ts'
import { isPresenting, useUiState } from '#services/ui-state/ui-store.ts'
import { useRun } from '../hooks/run-context.ts'
import { useTour } from '../hooks/use-tour.ts'

/** The seed that orders the options of a lesson's multiple-choice questions. */
export const ShuffleSeedContext = createContext(0)

/**
 * Connects the lesson being played to the answers that its page keeps. Reports the first answer to each graded
 * question, and shows that answer again whenever the user returns to the question.
 *
 * An audience should see each question unanswered, so present mode restores nothing, and showing the solution
 * there does not count as skipping the question.
 */
export function useLessonAnswers(
  answers: LessonAnswers | undefined,
  onAnswer: ((questionId: string, chosen: readonly number[]) => void) | undefined,
): void {
  const run = useRun()
  const lesson = useTour((tour) => getCurrentTourPart(tour).lesson)
  const question = useTour(({ entries, index }) => entries[index]?.step.question)
  const id = useMemo(
    () => lesson && listGradedQuestions(lesson).find((graded) => graded.question === question)?.id,
    [lesson, question],
  )
  const saved = id === undefined ? undefined : answers?.[id]
  const isOpen = useTour((tour) => !tour.isAnswerRevealed && !tour.isAnimating && !tour.isSeeking)
  const isRetry = useTour((tour) => tour.isRetry)
  const hasAudience = useUiState(() => isPresenting())
  useLayoutEffect(() => {
    if (isOpen && !isRetry && !hasAudience && saved !== undefined) submitTourAnswer(run, saved)
  }, [run, isOpen, isRetry, hasAudience, saved])
  useEffect(() => {
    if (id === undefined || saved !== undefined) return
    return getTourStore(run).subscribe(({ isAnswerRevealed, chosenAnswers }, before) => {
      if (!isAnswerRevealed || before.isAnswerRevealed) return
      if (chosenAnswers.length > 0 || !isPresenting()) onAnswer?.(id, chosenAnswers)
    })
  }, [run, id, saved, onAnswer])
}
