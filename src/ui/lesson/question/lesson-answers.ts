// The lesson player forgets an answer when the user leaves the question's step. The page that hosts the lesson keeps
// the answers, to score them. This file passes answers between the two.

import { createContext, useEffect, useLayoutEffect, useMemo } from 'react'
import { getLessonStore } from '#services/lesson-player/lesson-state.ts'
import { submitAnswer } from '#services/lesson-player/questions.ts'
import { getCompletionPoint, type LessonAnswers, listGradedQuestions } from '#services/lessons/grading.ts'
import { toFields } from '#services/storage/merges.ts'
import { declareStored } from '#services/storage/stored-value.ts'
import { isPresenting, useUiState } from '#services/ui-state/ui-store.ts'
import { useRun } from '../../components/hooks/run-context.ts'
import { useLessonState } from '../../components/hooks/use-lesson-state.ts'

/** The seed of a lesson that is not assigned. In an assigned lesson, each student has a seed of their own. */
export const DEFAULT_SHUFFLE_SEED = 0

/** The seed that orders the options of a lesson's multiple-choice questions. */
export const ShuffleSeedContext = createContext(DEFAULT_SHUFFLE_SEED)

type AnswerListener = (questionId: string, chosen: readonly number[]) => void

/**
 * Reports the first answer to each graded question to `onAnswer`, and shows the answer in `answers` again whenever the
 * user returns to the question. Also reports the end of a lesson, if finishing it is worth a point.
 */
export function useLessonAnswers(
  answers: LessonAnswers | undefined,
  onAnswer: AnswerListener | undefined,
): void {
  const questionId = useStepQuestionId()
  const savedAnswer = questionId === undefined ? undefined : answers?.[questionId]
  useRestoreAnswer(savedAnswer)
  useReportAnswer(savedAnswer === undefined ? questionId : undefined, onAnswer)
  useReportCompletion(answers, onAnswer)
  useUngradedAnswerAfterReload(questionId === undefined)
}

const ungradedAnswer = declareStored({ key: 'whitewater.ungradedAnswer', isPerTab: true, parse: toFields })

/**
 * Keeps the answer on screen across a reload, which is also how the language is switched. The host page saves only the
 * answers that it scores, which leaves out predictions.
 */
function useUngradedAnswerAfterReload(isUngraded: boolean): void {
  const run = useRun()
  const step = useLessonState(({ lesson, index }) => `${lesson.id}/${index}`)
  const isShown = useLessonState((state) => !state.isPlayingToStep && !state.isSeeking)
  useEffect(() => {
    if (!isUngraded || !isShown) return
    const answer = ungradedAnswer.get()[step]
    ungradedAnswer.remove()
    if (Array.isArray(answer)) submitAnswer(run, answer)
    const keep = () => {
      const { isAnswerRevealed, chosenAnswers } = getLessonStore(run).getState()
      if (isAnswerRevealed && chosenAnswers.length > 0) ungradedAnswer.set({ [step]: chosenAnswers })
    }
    addEventListener('pagehide', keep)
    return () => removeEventListener('pagehide', keep)
  }, [run, step, isUngraded, isShown])
}

/**
 * Submits the saved answer again once its question is shown. It skips this during a retry, and in present mode, where
 * the audience should see the question unanswered.
 */
function useRestoreAnswer(savedAnswer: readonly number[] | undefined): void {
  const run = useRun()
  const isAsking = useLessonState(
    (state) => !state.isAnswerRevealed && !state.isPlayingToStep && !state.isSeeking,
  )
  const isRetry = useLessonState((state) => state.isRetry)
  const hasAudience = useUiState(() => isPresenting())
  useLayoutEffect(() => {
    if (isAsking && !isRetry && !hasAudience && savedAnswer !== undefined) submitAnswer(run, savedAnswer)
  }, [run, isAsking, isRetry, hasAudience, savedAnswer])
}

/** Reports what the user has chosen when the solution of an unanswered question is revealed. */
function useReportAnswer(unansweredId: string | undefined, onAnswer: AnswerListener | undefined): void {
  const run = useRun()
  useEffect(() => {
    if (unansweredId === undefined) return
    return getLessonStore(run).subscribe(({ isAnswerRevealed, chosenAnswers }, before) => {
      if (!isAnswerRevealed || before.isAnswerRevealed) return
      // An empty answer means that the user skipped the question. Showing an audience the solution is not skipping.
      if (chosenAnswers.length > 0 || !isPresenting()) onAnswer?.(unansweredId, chosenAnswers)
    })
  }, [run, unansweredId, onAnswer])
}

/** An assignment can give a point for finishing a lesson. That point is reported like a correct answer. */
function useReportCompletion(answers: LessonAnswers | undefined, onAnswer: AnswerListener | undefined): void {
  const lesson = useLessonState((state) => state.lesson)
  const isFinished = useLessonState(
    (state) => state.isFinished && state.index === state.lesson.steps.length - 1,
  )
  useEffect(() => {
    const { id, correct } = getCompletionPoint(lesson)
    if (isFinished && lesson.countedIds?.includes(id) && answers?.[id] === undefined) onAnswer?.(id, correct)
  }, [isFinished, lesson, answers, onAnswer])
}

/** Returns the ID of the current step's graded question, even if an assignment does not count it. A detour has none. */
export function useStepQuestionId(): string | undefined {
  const lesson = useLessonState((state) => state.lesson)
  const index = useLessonState((state) => (state.detourFrom === null ? state.index : -1))
  const questions = useMemo(() => listGradedQuestions(lesson), [lesson])
  return questions.find(({ stepIndex }) => stepIndex === index)?.id
}
