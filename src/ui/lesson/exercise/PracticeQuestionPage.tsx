import { useMemo } from 'react'
import type { PracticeQuestion } from '#analysis/practice/practice.ts'
import { buildPracticeLesson } from '#content/practice/practice-lesson.ts'
import { listGradedQuestions } from '#services/lessons/grading.ts'
import { ExercisePage } from './ExercisePage.tsx'
import type { ExerciseSeries } from './series.tsx'

interface Props {
  readonly series: ExerciseSeries
  /** Must be memoized, because a new object restarts the exercise. */
  readonly question: PracticeQuestion
  /** The user's first answer, as the numbers of what they chose, or `null` while there is none. */
  readonly answer: readonly number[] | null
  /** Receives the first answer. It is empty if the user asked for the solution. */
  readonly onAnswer: (answer: readonly number[]) => void
}

/** Asks a generated practice question, by turning it into a lesson with one step. */
export function PracticeQuestionPage({ series, question, answer, onAnswer }: Props) {
  const lesson = useMemo(() => buildPracticeLesson(question), [question])
  // The page takes answers by question ID, and this lesson has only the one question.
  const answerEntries = answer === null ? [] : listGradedQuestions(lesson).map(({ id }) => [id, answer])
  return (
    <ExercisePage
      series={series}
      lesson={lesson}
      answers={Object.fromEntries(answerEntries)}
      onAnswer={(_id, chosen) => onAnswer(chosen)}
    />
  )
}
