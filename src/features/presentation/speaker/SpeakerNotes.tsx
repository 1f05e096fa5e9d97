import { useEffect, useState } from 'react'
import type { ElectionForecast } from '#analysis/ask/elections.ts'
import { formatDecisionAnswer } from '#content/decisions/answer-text.ts'
import type { LessonStep } from '#content/lessons/lesson.ts'
import {
  describeElectionForecast,
  describeElectionWinners,
} from '#content/narration/futures/election-forecasts.ts'
import { formatList } from '#core/i18n/join.ts'
import { t, tInContext } from '#core/i18n/translate.ts'
import type { Question } from '#core/scenario/step.ts'
import type { Position } from '#engine/protocol/protocol.ts'
import { getCurrentStep, getStepPosition, type LessonState } from '#services/lesson-player/lesson-state.ts'
import { getStepLabel } from '#services/lesson-player/outline.ts'
import { formatServerName } from '#ui/components/format.ts'
import { useRun, useRunState } from '#ui/hooks/run-context.ts'
import { useDeepValue } from '#ui/hooks/use-deep.ts'
import { useLessonState } from '#ui/hooks/use-lesson-state.ts'
import { formatSolution } from '#ui/lesson/goal/goal-actions.ts'
import { MarkupText } from '#ui/lesson/MarkupText.tsx'
import type { PresentationStatus } from './channel.ts'

/** Shows the presenter's private notes, the answer to the current question, and the next slide's title. */
export function SpeakerNotes({
  status: { isSuspended, stepCount, stepNumber },
}: {
  status: PresentationStatus
}) {
  const state = useLessonState((state) => state)
  if (stepCount === 0)
    return (
      <div className="prompter">
        <h1>{t('This scenario has no steps or notes.')}</h1>
      </div>
    )
  const step = state.isAtTitle ? undefined : getCurrentStep(state)
  const question = isSuspended ? null : step?.question
  const next = getNextStep(state)
  return (
    <div className="prompter">
      <h1>{step?.section || state.lesson.title}</h1>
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
          {question.kind === 'winners' && (
            <ElectionWinners key={stepNumber} position={getStepPosition(step)} />
          )}
          {listAnswerParagraphs(question)
            .filter(Boolean)
            .map((paragraph) => (
              <p key={paragraph}>
                <MarkupText text={paragraph} />
              </p>
            ))}
        </section>
      )}
      <section aria-label={t('Next')}>
        <h2>{t('Next')}</h2>
        <p>
          {next === undefined ? (
            t('This is the last step.')
          ) : (
            <MarkupText text={next.question?.text ?? getStepLabel(next)} />
          )}
        </p>
      </section>
    </div>
  )
}

/** Returns the step that follows. After the last one of a detour, that is the step that was left. */
function getNextStep({ lesson, index, isAtTitle, detourFrom }: LessonState): LessonStep | undefined {
  if (isAtTitle) return lesson.steps[index]
  return lesson.steps[index + 1] ?? (detourFrom === null ? undefined : getCurrentStep(detourFrom))
}

/** Returns the answer that the question's author wrote and its explanation, in the markup of steps. */
function listAnswerParagraphs(question: Question): string[] {
  switch (question.kind) {
    case 'choice':
      // An open question has no correct option, so every option is listed.
      return question.options
        .filter((_, i) => i === (question.right ?? i))
        .map(({ text, reply }) => `**${text}** · ${reply}`.replace(/ · $/, ''))
    case 'servers':
      return [
        `**${formatList(question.right.map(formatServerName)) || tInContext('no servers', 'None of them')}**`,
        question.reply,
      ]
    case 'decide':
      return [`**${formatDecisionAnswer(question.decision, question.right)}**`, question.reply]
    case 'goal':
      return [formatSolution(question) && `**${formatSolution(question)}**`, question.reply]
    case 'number':
      return [`**${question.right}**`, question.reply]
    default:
      return [question.reply]
  }
}

/** Simulates each server's election in the speaker window's own run. */
function ElectionWinners(props: { position: Position }) {
  // Every render brings a new copy.
  const position = useDeepValue(props.position)
  const run = useRun()
  const scenario = useRunState((state) => state.scenario)
  const [found, setFound] = useState<{ scenario: unknown; forecasts: readonly ElectionForecast[] } | null>(
    null,
  )
  useEffect(() => {
    void run.request({ kind: 'winners', position }).then((answer) => {
      if (answer !== null) setFound({ scenario, forecasts: answer.electionForecasts })
    })
  }, [run, scenario, position])
  if (found?.scenario !== scenario) return <p>{t('Simulating the elections…')}</p>
  return (
    <>
      <p>
        <b>{describeElectionWinners(found.forecasts)}</b>
      </p>
      <ul>
        {found.forecasts.map((forecast) => (
          <li key={forecast.server}>
            <b>{formatServerName(forecast.server)}</b> {describeElectionForecast(forecast)}
          </li>
        ))}
      </ul>
    </>
  )
}
