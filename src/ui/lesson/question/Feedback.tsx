import { Check, X } from 'lucide-react'
import { formatAnswer, getReply } from '#content/lessons/answer-text.ts'
import { t } from '#core/i18n/translate.ts'
import type { Question } from '#core/scenario/step.ts'
import { isPredictionStep } from '#services/lesson-player/current-step.ts'
import { getCorrectAnswerServers } from '#services/lesson-player/questions.ts'
import { findCorrectAnswer, isCorrectAnswer } from '#services/lessons/grading.ts'
import { useLessonState } from '../../components/hooks/use-lesson-state.ts'
import { MarkupText } from '../text/MarkupText.tsx'
import './step-content.css'

/**
 * Says whether the answer was correct and explains it. After a wrong or skipped answer, gives the solution. A
 * prediction gets the explanations without a verdict, unless it is a server's decision.
 */
export function Feedback({ question }: { question: Question }) {
  const state = useLessonState((state) => state)
  const chosen = state.chosenAnswers
  const correct = findCorrectAnswer(question, getCorrectAnswerServers(state) ?? undefined)
  // `GoalTask` shows the feedback on a goal.
  if (question.kind === 'goal') return null
  // A question without a right answer gets only its reply.
  if (correct === null) {
    const reply = getReply(question, chosen[0])
    return reply === '' ? null : <Reply text={reply} />
  }
  const answer = { question, chosen, correct }
  return isPredictionStep(state) ? renderPredictionFeedback(answer) : renderGradedFeedback(answer)
}

interface CheckedAnswer {
  readonly question: Question
  /** It is empty if the user skipped the question. */
  readonly chosen: readonly number[]
  readonly correct: readonly number[]
}

function renderPredictionFeedback(answer: CheckedAnswer) {
  const { question, chosen, correct } = answer
  const explanation = getReply(question, correct[0])
  const isCorrect = isCorrectAnswer(chosen, correct)
  // The board shows only what the real server did, so say whether the user did the same.
  if (question.kind === 'decide' && chosen.length > 0) {
    const lead = isCorrect
      ? t('That is what Raft does.')
      : t('Raft decides otherwise: {answer}.', { answer: formatAnswer(question, correct) })
    return <Reply verdict={isCorrect ? 'correct' : 'wrong'} lead={lead} text={explanation} />
  }
  if (isCorrect) return <Reply lead={t(/* id: predictionHeld */ 'As you predicted.')} text={explanation} />
  const mistake = describeMistake(answer)
  return (
    <>
      {chosen.length > 0 && mistake !== '' && <Reply text={mistake} />}
      <Reply lead={t('Answer: {answer}', { answer: formatAnswer(question, correct) })} text={explanation} />
    </>
  )
}

function renderGradedFeedback(answer: CheckedAnswer) {
  const { question, chosen, correct } = answer
  const explanation = getReply(question, correct[0])
  if (isCorrectAnswer(chosen, correct))
    return <Reply verdict="correct" lead={t(/* id: answerCorrect */ 'Correct.')} text={explanation} />
  return (
    <>
      {chosen.length > 0 && <Reply verdict="wrong" lead={t('Incorrect.')} text={describeMistake(answer)} />}
      <Reply
        lead={t('Correct answer: {answer}', { answer: formatAnswer(question, correct) })}
        text={explanation}
      />
    </>
  )
}

/**
 * Returns the text for a wrong answer. For a multiple-choice question, that is the chosen option's reply, or an
 * empty string if the solution has the same reply. For any other question, it repeats the user's answer.
 */
function describeMistake({ question, chosen, correct }: CheckedAnswer): string {
  if (question.kind !== 'choice')
    return t('Your answer: {answer}', { answer: formatAnswer(question, chosen) })
  const reply = getReply(question, chosen[0])
  return reply === getReply(question, correct[0]) ? '' : reply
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

/**
 * Scrolls a part of the feedback into view, along with any Raft rules that are listed below it. The verdict is
 * scrolled to last, so that it stays visible if not everything fits.
 */
export function revealReply(element: Element | null): void {
  const rules = element?.closest('.step-content')?.querySelector('.step-rules')
  const bottomElement = rules ?? element
  bottomElement?.scrollIntoView({ block: 'nearest' })
  const verdict = element?.parentElement?.querySelector('.goal-bar[data-phase=reached], .question-feedback')
  verdict?.scrollIntoView({ block: 'nearest' })
  // Of a paragraph that is taller than the panel, that has shown the end.
  verdict?.querySelector('strong')?.scrollIntoView({ block: 'nearest' })
}
