import { useEffect } from 'react'
import { useStore } from 'zustand'
import { formatAnswer, getReply } from '#content/lessons/answer-text.ts'
import type { Lesson, LessonStep } from '#content/lessons/lesson.ts'
import {
  describeElectionForecast,
  describeElectionWinners,
} from '#content/narration/futures/election-forecasts.ts'
import { t, tInContext } from '#core/i18n/translate.ts'
import type { Question } from '#core/scenario/step.ts'
import { getCurrentStep } from '#services/lesson-player/lesson-state.ts'
import { findCorrectAnswer } from '#services/lessons/grading.ts'
import { getOptionLetters } from '#services/lessons/option-letters.ts'
import { getOptionOrder } from '#services/lessons/option-order.ts'
import { savedLessonStore, watchSavedLessons } from '#services/lessons/saved-lessons.ts'
import { findHostedPage, hostedPagesStore } from '#services/sharing/hosted-pages.ts'
import { formatServerName } from '#ui/components/format.ts'
import { useElectionForecasts } from '#ui/components/hooks/use-election-forecasts.ts'
import { useLessonState } from '#ui/components/hooks/use-lesson-state.ts'
import { formatSolution } from '#ui/lesson/goal/goal-actions.ts'
import { MarkupText } from '#ui/lesson/text/MarkupText.tsx'
import './speaker.css'

interface Props {
  /** Whether the presenter has left the lesson to try something out. The answer is hidden meanwhile. */
  readonly isSuspended: boolean
  /**
   * Whether the projector shows a dialog, such as the QR code. A warning then appears if the web page on which the
   * lesson is published is outdated.
   */
  readonly hasDialog: boolean
}

/** Shows the presenter's private notes and the answer to the current question. */
export function SpeakerNotes({ isSuspended, hasDialog }: Props) {
  const state = useLessonState((state) => state)
  if (state.lesson.steps.length === 0)
    return (
      <div className="prompter">
        <h1>{t('This scenario has no steps or notes.')}</h1>
      </div>
    )
  const step = state.isAtTitle ? undefined : getCurrentStep(state)
  const question = isSuspended ? null : step?.question
  return (
    <div className="prompter">
      <h1>{step?.section || state.lesson.title}</h1>
      {hasDialog && state.lesson.savedId !== undefined && <PageWarning lesson={state.lesson} />}
      {step?.notes && <p className="prompter-notes">{step.notes}</p>}
      {isSuspended && (
        <section aria-label={tInContext('heading', 'Now')}>
          <h2>{tInContext('heading', 'Now')}</h2>
          <p>{t(/* id: speakerLeftLesson */ 'You have left the lesson. Next or Back returns to it.')}</p>
        </section>
      )}
      {step && question && (
        <section className="prompter-answer" aria-label={t('Answer')}>
          <h2>
            {state.isAnswerRevealed
              ? t('Answer')
              : t(/* id: answerNotShown */ 'Answer (not shown to the audience yet)')}
          </h2>
          {question.kind === 'winners' && <ElectionWinners key={state.index} step={step} />}
          {listAnswerParagraphs(question, state.lesson)
            .filter(Boolean)
            .map((paragraph) => (
              <p key={paragraph}>
                <MarkupText text={paragraph} />
              </p>
            ))}
        </section>
      )}
    </div>
  )
}

/**
 * Warns if the published web page of a saved lesson is outdated. Detecting that requires the lesson's Markdown, which
 * the projector's window does not send, so this component loads the saved lessons itself.
 */
function PageWarning({ lesson }: { readonly lesson: Lesson }) {
  useEffect(watchSavedLessons, [])
  // Renders again when the pages that `findHostedPage` searches change.
  useStore(hostedPagesStore)
  const saved = useStore(savedLessonStore, ({ all }) => all?.find(({ id }) => id === lesson.savedId))
  const warning = saved && findHostedPage(lesson)?.warning
  return warning ? <p className="notice">{warning}</p> : null
}

/** Returns the answer that the question's author wrote and its explanation, as markup. Paragraphs may be empty. */
function listAnswerParagraphs(question: Question, lesson: Lesson): string[] {
  if (question.kind === 'choice') {
    const letters = getOptionLetters(question, lesson)
    // An open question has no correct option, so every option is listed.
    const listed = getOptionOrder(question, lesson).filter((i) => (question.right ?? i) === i)
    return listed.map((i) => {
      const label = [letters.get(i), formatAnswer(question, [i])].filter(Boolean).join('. ')
      // If there is no feedback on the option, the separator is removed too.
      return `**${label}** · ${getReply(question, i)}`.replace(/ · $/, '')
    })
  }
  const correct = findCorrectAnswer(question)
  const answer =
    question.kind === 'goal' ? formatSolution(question) : correct && formatAnswer(question, correct)
  return [answer ? `**${answer}**` : '', question.reply]
}

/** Answers a "who can win?" question by simulating each server's election, without affecting the projector. */
function ElectionWinners({ step }: { readonly step: LessonStep }) {
  const forecasts = useElectionForecasts(step)
  if (forecasts === null) return <p>{t('Simulating the elections…')}</p>
  return (
    <>
      <p>
        <b>{describeElectionWinners(forecasts)}</b>
      </p>
      <ul>
        {forecasts.map((forecast) => (
          <li key={forecast.server}>
            <b>{formatServerName(forecast.server)}</b> {describeElectionForecast(forecast)}
          </li>
        ))}
      </ul>
    </>
  )
}
