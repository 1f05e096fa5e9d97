import { Check, Minus, X } from 'lucide-react'
import { useStore } from 'zustand'
import type { Lesson } from '#content/lessons/lesson.ts'
import { t } from '#core/i18n/translate.ts'
import { jumpToStep } from '#services/lesson-player/lesson-state.ts'
import { gradeLesson, type LessonAnswers } from '#services/lessons/grading.ts'
import { courseProgressStore } from '#services/persistence/progress.ts'
import { experimentUrlFragment } from '#services/routing/routes.ts'
import { Button } from '../components/Button.tsx'
import { FamiliarTermsContext } from '../components/GlossaryText.tsx'
import { useRun } from '../components/hooks/run-context.ts'
import { useCurrentStep } from '../components/hooks/use-lesson-state.ts'
import { MarkupLine } from './text/MarkupText.tsx'
import { useFamiliarTerms } from './text/use-familiar-terms.ts'
import './lesson-summary.css'

interface Props {
  readonly lesson: Lesson
  readonly answers: LessonAnswers
  /** Discards the answers. Without it, the lesson cannot be retaken. */
  readonly onRetry: (() => void) | undefined
  /** The index of the first step that the user skipped, if the lesson needs it to be complete. */
  readonly unreadIndex?: number | null | undefined
}

const RESULT_ICONS = {
  correct: <Check role="img" aria-label={t('Correct')} />,
  incorrect: <X role="img" aria-label={t('Incorrect')} />,
  unanswered: <Minus role="img" aria-label={t('Not answered')} />,
}

/** The end of a lesson: the recap, the score, and each question's result with a way back to it. */
export function LessonSummary({ lesson, answers, onRetry, unreadIndex = null }: Props) {
  const run = useRun()
  const { score, total, questions } = gradeLesson(lesson, answers)
  // Read this from the saved progress, not from `answers`: a completed lesson stays completed when it is retaken, or
  // when a revision replaces its questions.
  const isDone = useStore(courseProgressStore, ({ done }) => done.includes(lesson.id))
  const canRetry = onRetry !== undefined
  const hasUnansweredQuestion = questions.some(({ isAnswered }) => !isAnswered)
  const { recap, experiment } = lesson
  const familiarTerms = useFamiliarTerms(useCurrentStep())
  const retry = () => {
    onRetry?.()
    void jumpToStep(run, 0)
  }
  return (
    <div className="lesson-summary">
      {recap.length > 0 && (
        <FamiliarTermsContext value={familiarTerms}>
          <h2>{t('Recap')}</h2>
          <ul className="lesson-recap bullets">
            {recap.map((sentence) => (
              <li key={sentence}>
                <p>
                  <MarkupLine text={sentence} />
                </p>
              </li>
            ))}
          </ul>
        </FamiliarTermsContext>
      )}
      {total > 0 && <h2>{t('Your score: {score} of {total}', { score, total })}</h2>}
      {canRetry && !isDone && hasUnansweredQuestion && (
        <p>
          {t(
            /* id: lessonIncomplete */ 'To complete this lesson, answer every question without revealing the answer first.',
          )}
        </p>
      )}
      {!isDone && !hasUnansweredQuestion && unreadIndex !== null && (
        <p>
          {t(
            /* id: lessonHasSkippedSteps */ 'To complete this lesson, go through the steps that you skipped.',
          )}{' '}
          <Button small onClick={() => void jumpToStep(run, unreadIndex)}>
            {t('Go to step {number}', { number: unreadIndex + 1 })}
          </Button>
        </p>
      )}
      {total > 0 && (
        <ol className="lesson-results" aria-label={t('Results')}>
          {questions.map(({ id, stepIndex, text, ...grade }) => {
            const result = getResult(grade)
            return (
              <li key={id} data-result={result}>
                <button type="button" onClick={() => void jumpToStep(run, stepIndex)}>
                  {RESULT_ICONS[result]} {text}
                </button>
              </li>
            )
          })}
        </ol>
      )}
      <div className="lesson-summary-actions">
        {canRetry && total > 0 && <Button onClick={retry}>{t('Try again')}</Button>}
        {experiment !== undefined && (
          <a href={experimentUrlFragment(experiment)}>{t('Run the experiment')}</a>
        )}
      </div>
    </div>
  )
}

function getResult(grade: { isAnswered: boolean; isCorrect: boolean }): keyof typeof RESULT_ICONS {
  if (grade.isCorrect) return 'correct'
  return grade.isAnswered ? 'incorrect' : 'unanswered'
}
