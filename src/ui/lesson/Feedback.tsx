import { Check, X } from 'lucide-react'
import { formatAnswer, getReply } from '#content/lessons/answer-text.ts'
import { t } from '#core/i18n/translate.ts'
import type { Question } from '#core/scenario/step.ts'
import { isPredictionStep } from '#services/lesson-player/current-step.ts'
import { getCorrectAnswerServers } from '#services/lesson-player/questions.ts'
import { findCorrectAnswer, isCorrectAnswer } from '#services/lessons/grading.ts'
import { useLessonState } from '../hooks/use-lesson-state.ts'
import { MarkupText } from './MarkupText.tsx'

/**
 * Says whether the answer was correct and explains it. After a wrong or skipped answer, gives the solution. A
 * prediction gets the explanations without a verdict.
 */
export function Feedback({ question }: { question: Question }) {
  const state = useLessonState((state) => state)
  const chosen = state.chosenAnswers
  const correct = findCorrectAnswer(question, getCorrectAnswerServers(state) ?? undefined)
  const explain = ([option]: readonly number[]) => getReply(question, option)

  if (question.kind === 'goal') return null
  if (correct === null) return explain(chosen) === '' ? null : <Reply text={explain(chosen)} />
  const isPrediction = isPredictionStep(state)
  if (isPrediction && isCorrectAnswer(chosen, correct)) {
    const lead =
      question.kind === 'decide'
        ? t('That is what Raft does.')
        : t(/* id: predictionHeld */ 'As you predicted.')
    return <Reply lead={lead} text={explain(correct)} />
  }
  if (isCorrectAnswer(chosen, correct))
    return <Reply verdict="correct" lead={t(/* id: answerCorrect */ 'Correct.')} text={explain(correct)} />
  const mistake =
    question.kind !== 'choice'
      ? t('Your answer: {answer}', { answer: formatAnswer(question, chosen) })
      : explain(chosen) === explain(correct)
        ? ''
        : explain(chosen)
  if (isPrediction)
    return (
      <>
        {chosen.length > 0 && mistake !== '' && <Reply text={mistake} />}
        <Reply
          lead={t('Answer: {answer}', { answer: formatAnswer(question, correct) })}
          text={explain(correct)}
        />
      </>
    )
  return (
    <>
      {chosen.length > 0 && <Reply verdict="wrong" lead={t('Incorrect.')} text={mistake} />}
      <Reply
        lead={t('Correct answer: {answer}', { answer: formatAnswer(question, correct) })}
        text={explain(correct)}
      />
    </>
  )
}

/** A paragraph of feedback, which scrolls into view when it appears. */
export function Reply({
  verdict,
  lead,
  text,
}: {
  verdict?: 'correct' | 'wrong'
  lead?: string
  text: string
}) {
  return (
    <p className="question-feedback" data-verdict={verdict} ref={revealReply}>
      {lead !== undefined && (
        <strong>
          {verdict === 'correct' && <Check aria-hidden="true" />}
          {verdict === 'wrong' && <X aria-hidden="true" />}
          {lead}
        </strong>
      )}{' '}
      <MarkupText text={text} />
    </p>
  )
}

/** Scrolls the feedback on an answer and the rules below it into view, from its first paragraph if they do not fit. */
function revealReply(element: Element | null): void {
  const rules = element?.closest('.step-content')?.querySelector('.step-rules')
  const last = rules ?? element
  last?.scrollIntoView({ block: 'nearest' })
  element?.parentElement?.querySelector('.question-feedback')?.scrollIntoView({ block: 'nearest' })
}
