import { ArrowRight, Check, X } from 'lucide-react'
import { type ReactNode, use } from 'react'
import { useShallow } from 'zustand/react/shallow'
import { NO_SERVER_LABEL } from '#content/lessons/answer-text.ts'
import { isTextStep } from '#content/lessons/lesson.ts'
import {
  describeElectionForecast,
  formatElectionWinnersHeading,
} from '#content/narration/futures/election-forecasts.ts'
import { t } from '#core/i18n/translate.ts'
import { NO_SERVER_ANSWER, type Question } from '#core/scenario/step.ts'
import { isPredictionStep } from '#services/lesson-player/current-step.ts'
import { getCurrentStep } from '#services/lesson-player/lesson-state.ts'
import { getStepLabel } from '#services/lesson-player/outline.ts'
import {
  chooseAnswer,
  clearAnswer,
  getNarratedStep,
  revealAnswerOrAdvance,
} from '#services/lesson-player/questions.ts'
import { getCompletionId } from '#services/lessons/grading.ts'
import { getOptionLetters } from '#services/lessons/option-letters.ts'
import { getOptionOrder } from '#services/lessons/option-order.ts'
import { formatServerName } from '../../components/format.ts'
import { FamiliarTermsContext } from '../../components/GlossaryText.tsx'
import { useRun, useRunState } from '../../components/hooks/run-context.ts'
import { useLessonState } from '../../components/hooks/use-lesson-state.ts'
import { lazyPane } from '../../components/lazy/lazy-component.tsx'
import { Feedback, Reply } from '../question/Feedback.tsx'
import { DEFAULT_SHUFFLE_SEED, ShuffleSeedContext, useStepQuestionId } from '../question/lesson-answers.ts'
import { OptionLetter } from '../question/OptionLetter.tsx'
import { MarkupText } from '../text/MarkupText.tsx'
import { useFamiliarTerms } from '../text/use-familiar-terms.ts'
import '../../components/question-option.css'
import '../question/step-content.css'

const DecisionFeedback = lazyPane(() =>
  import('../question/DecisionFeedback.tsx').then((module) => module.DecisionFeedback),
)
const MajorityPicker = lazyPane(() =>
  import('../question/MajorityPicker.tsx').then((module) => module.MajorityPicker),
)

const GoalTask = lazyPane(() => import('../goal/GoalTask.tsx').then((module) => module.GoalTask))

/**
 * Shows the text and question of the lesson's current step. While playback moves toward the step, the question is
 * hidden. Renders nothing if there is no step.
 * @param props.controls The buttons that act on the cluster, to go right below the sentence that asks for them.
 */
export function StepContent({ controls }: { readonly controls?: ReactNode }) {
  const step = useLessonState(getNarratedStep)
  const isPlayingToStep = useLessonState((state) => state.isPlayingToStep)
  const isAnswerRevealed = useLessonState((state) => state.isAnswerRevealed)
  const familiarTerms = useFamiliarTerms(step)
  if (step === undefined) return null
  const { question } = step
  // The election results need the space, so they replace the text.
  const showsElectionResults = question?.kind === 'winners' && isAnswerRevealed
  const questionForm = question !== null && <QuestionForm question={question} controls={controls} />
  return (
    <FamiliarTermsContext value={familiarTerms}>
      {/* A text-only step is drawn in place of the picture, outside this live region, so announce its label here. */}
      {isTextStep(step) && <p className="visually-hidden">{getStepLabel(step)}</p>}
      {!showsElectionResults && !isTextStep(step) && (
        <p className="step-text" data-animating={isPlayingToStep ? '' : undefined}>
          <MarkupText text={step.text} />
        </p>
      )}
      {isPlayingToStep ? controls : questionForm}
    </FamiliarTermsContext>
  )
}

/**
 * Shows a step's question and inputs and, once it is answered, the solution and explanation. A `decide` question has
 * its inputs in the picture. A `what if` question has none, and the forward button shows its outcome.
 */
function QuestionForm({ question, controls }: { question: Question; controls: ReactNode }) {
  const isAnswerRevealed = useLessonState((state) => state.isAnswerRevealed)
  const showsElectionResults = question.kind === 'winners' && isAnswerRevealed
  return (
    <div className="question">
      {!showsElectionResults && <QuestionLabel question={question} />}
      {!showsElectionResults && <h2>{question.text}</h2>}
      {controls}
      {question.kind === 'choice' && <ChoiceOptions question={question} />}
      {question.kind === 'servers' && !isAnswerRevealed && (
        <ServerOptions isSingle={question.right.length === 1} />
      )}
      {question.kind === 'winners' && !isAnswerRevealed && <ServerOptions isSingle={false} />}
      {question.kind === 'number' && <NumberField isAnswerRevealed={isAnswerRevealed} />}
      {question.kind === 'majorities' && <MajorityPicker question={question} />}
      {showsElectionResults && <ElectionResults />}
      {question.kind === 'goal' && <GoalTask question={question} Reply={Reply} />}
      {isAnswerRevealed &&
        (question.kind === 'decide' ? (
          <DecisionFeedback question={question} />
        ) : (
          <Feedback question={question} />
        ))}
    </div>
  )
}

/** Says that a question is a prediction or, in an assigned lesson, whether it counts. */
function QuestionLabel({ question: { kind } }: { question: Question }) {
  const isPrediction = useLessonState(isPredictionStep)
  const { id, countedIds } = useLessonState((state) => state.lesson)
  const questionId = useStepQuestionId()
  if (isPrediction && kind !== 'decide') return <p className="question-label">{t('Make a prediction')}</p>
  // Only an assigned lesson lists what counts toward the grade.
  if (countedIds === undefined) return null
  // If finishing the lesson is worth a point, a goal is part of earning it, so do not call the goal "Ungraded".
  if (kind === 'goal' && countedIds.includes(getCompletionId(id))) return null
  const isCounted = questionId !== undefined && countedIds.includes(questionId)
  return <p className="question-label">{isCounted ? t('Worth 1 point') : t('Ungraded')}</p>
}

function ChoiceOptions({ question }: { question: Question & { kind: 'choice' } }) {
  const run = useRun()
  const lesson = useLessonState((state) => state.lesson)
  const chosen = useLessonState((state) => state.chosenAnswers[0])
  const isAnswerRevealed = useLessonState((state) => state.isAnswerRevealed)
  const isPrediction = useLessonState(isPredictionStep)
  // `rightIndex` is `null` if no option is right or wrong.
  const { options, right: rightIndex } = question
  const isGraded = rightIndex !== null && !isPrediction
  const seed = use(ShuffleSeedContext)
  // Someone who follows a lecture on a phone sees the letters of the slide. In homework, the order is another.
  const isSlide = useLessonState((state) => (getCurrentStep(state)?.origin ?? lesson).isDeck === true)
  const letters = isSlide && seed === DEFAULT_SHUFFLE_SEED ? getOptionLetters(question, lesson) : null
  return (
    <div className="question-options">
      {getOptionOrder(question, lesson, seed).map((i) => {
        const isSolution = isAnswerRevealed && i === rightIndex
        const isCorrect = isSolution && !isPrediction
        const isOutcome = isSolution && isPrediction
        const isWrong = isAnswerRevealed && isGraded && i === chosen && !isSolution
        return (
          <button
            key={i}
            type="button"
            className="question-option"
            aria-pressed={chosen === i}
            data-correct={isCorrect ? '' : undefined}
            data-outcome={isOutcome ? '' : undefined}
            data-wrong={isWrong ? '' : undefined}
            disabled={isAnswerRevealed}
            onClick={() => chooseAnswer(run, i)}
          >
            {isCorrect && <Check role="img" aria-label={t('Correct answer:')} />}
            {isOutcome && <ArrowRight role="img" aria-label={t('Answer:')} />}
            {isWrong && <X role="img" aria-label={t('Incorrect answer:')} />}
            <OptionLetter letter={letters?.get(i)} />
            {options[i]?.text}
          </button>
        )
      })}
    </div>
  )
}

function ServerOptions({ isSingle }: { isSingle: boolean }) {
  const run = useRun()
  const chosen = useLessonState((state) => state.chosenAnswers)
  const servers = useRunState(useShallow(({ frame }) => (frame?.servers ?? []).map(({ id }) => id)))
  return (
    <>
      <p className="question-hint">
        {isSingle
          ? t('Select a server here or in the diagram.')
          : t('Select all that apply, here or in the diagram.')}
      </p>
      <div className="question-options">
        {servers.map((server) => (
          <button
            key={server}
            type="button"
            className="question-option"
            aria-pressed={chosen.includes(server)}
            onClick={() => chooseAnswer(run, server)}
          >
            {formatServerName(server)}
          </button>
        ))}
        {!isSingle && (
          <button
            type="button"
            className="question-option"
            aria-pressed={chosen.includes(NO_SERVER_ANSWER)}
            onClick={() => chooseAnswer(run, NO_SERVER_ANSWER)}
          >
            {NO_SERVER_LABEL}
          </button>
        )}
      </div>
    </>
  )
}

function NumberField({ isAnswerRevealed }: { isAnswerRevealed: boolean }) {
  const run = useRun()
  const chosen = useLessonState((state) => state.chosenAnswers[0])
  return (
    <input
      className="question-number"
      type="number"
      min={0}
      inputMode="numeric"
      aria-label={t('Your answer')}
      disabled={isAnswerRevealed}
      value={chosen ?? ''}
      onChange={({ target }) =>
        target.value === '' ? clearAnswer(run) : chooseAnswer(run, Number(target.value))
      }
      onKeyDown={(event) => {
        // The page's own keys skip text fields, but the button beside this one shows Space.
        if (chosen === undefined || !['Enter', ' '].includes(event.key)) return
        event.preventDefault()
        revealAnswerOrAdvance(run)
      }}
    />
  )
}

/** Shows which servers could win an election, and highlights those that the user guessed wrong. */
function ElectionResults() {
  const electionForecasts = useLessonState((state) => state.electionForecasts) ?? []
  const chosen = useLessonState((state) => state.chosenAnswers)
  return (
    <>
      <h2>{formatElectionWinnersHeading(electionForecasts)}</h2>
      <p className="question-hint">
        <MarkupText text={t('Each server started an election in a separate copy of this cluster.')} />
      </p>
      <ul className="question-results">
        {electionForecasts
          .filter(({ noElectionReason }) => noElectionReason !== 'down')
          .map((forecast) => {
            const { server, wins } = forecast
            const isSurprise = chosen.length > 0 && wins !== chosen.includes(server)
            return (
              <li key={server} className={isSurprise ? 'surprise' : undefined}>
                <span className={wins ? 'question-mark good' : 'question-mark bad'}>
                  {wins ? <Check aria-hidden="true" /> : <X aria-hidden="true" />}
                </span>
                <b>{formatServerName(server)}</b>
                <span>{describeElectionForecast(forecast)}</span>
              </li>
            )
          })}
      </ul>
    </>
  )
}
