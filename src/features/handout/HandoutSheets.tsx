import type { CSSProperties } from 'react'
import { Suspense } from 'react'
import type { ElectionForecast } from '#analysis/ask/elections.ts'
import { formatDecisionAnswer } from '#content/decisions/answer-text.ts'
import {
  describeElectionForecast,
  formatElectionWinnersHeading,
} from '#content/narration/futures/election-forecasts.ts'
import { formatList } from '#core/i18n/join.ts'
import { t, tInContext } from '#core/i18n/translate.ts'
import type { Question } from '#core/scenario/step.ts'
import type { ServerViewModel } from '#engine/protocol/protocol.ts'
import { buildOutline } from '#services/lesson-player/outline.ts'
import { getOptionOrder } from '#services/lessons/option-order.ts'
import { createQrCode } from '#services/sharing/qr.ts'
import { buildQrCodeUrl } from '#services/sharing/qr-target.ts'
import { formatServerName } from '#ui/components/format.ts'
import { tRich } from '#ui/components/rich-message.ts'
import { FeatureSlot } from '#ui/extensions/registry.ts'
import { formatSolution } from '#ui/lesson/goal/goal-actions.ts'
import { LessonSources } from '#ui/lesson/LessonSources.tsx'
import { MarkupText } from '#ui/lesson/MarkupText.tsx'
import { HandoutFigure } from './HandoutFigure.tsx'
import type { HandoutSource, HandoutStep } from './handout-content.ts'

/** The content of a printable handout. */
export interface Handout extends HandoutSource {
  readonly steps: readonly HandoutStep[]
}

interface Props extends Handout {
  /** Called with the index of a step once its experiment has been run and drawn. */
  readonly onFigureSettled: (index: number) => void
}

/**
 * Renders a handout. The step after a question usually answers it, so the questions come first, on their own
 * pages. All steps follow, and then the solutions.
 */
export function HandoutSheets({ lesson, steps, fragment, onFigureSettled }: Props) {
  const numbered = steps.map((captured, i) => ({ number: i + 1, captured }))
  const questionSteps = numbered.filter(({ captured }) => hasQuestion(captured))
  const sections = buildOutline(lesson).map(({ title, firstStep, steps: { length } }) => ({
    title,
    items: numbered.slice(firstStep - 1, firstStep - 1 + length),
  }))
  return (
    // Always printed in the light theme.
    <article className="handout-paper" data-theme="light">
      <header>
        <div>
          <h2>{lesson.title}</h2>
          {lesson.description !== '' && <p>{lesson.description}</p>}
        </div>
        <HandoutQrCode to={fragment} />
      </header>
      {questionSteps.length > 0 && (
        <section className="handout-worksheet">
          <h2>{t('Questions')}</h2>
          <p>{t('Answer these questions before you read on. The numbers refer to the steps that follow.')}</p>
          <ol>
            {questionSteps.map(({ number, captured }, i) => (
              <PrintedStep
                key={number}
                number={number}
                {...captured}
                asksQuestion
                startsPage={questionSteps[i - 1]?.number === number - 1}
              />
            ))}
          </ol>
        </section>
      )}
      {sections.map(({ title, items }, i) => (
        <section key={i} className="handout-steps">
          <h2>{sections.length === 1 ? t('Step by step') : title}</h2>
          <LessonSources sources={items[0]?.captured.step.origin?.sources ?? lesson.sources} />
          <ol>
            {items.map(({ number, captured }, k) => (
              <PrintedStep
                key={number}
                number={number}
                {...captured}
                previousText={items[k - 1]?.captured.step.text}
                onFigureSettled={() => onFigureSettled(number - 1)}
              />
            ))}
          </ol>
        </section>
      ))}
      {questionSteps.length > 0 && (
        <section className="handout-solutions">
          <h2>{t('Solutions')}</h2>
          <ol>
            {questionSteps.map(({ number, captured }) => (
              <li key={number} value={number}>
                <PrintedSolution {...captured} />
              </li>
            ))}
          </ol>
        </section>
      )}
    </article>
  )
}

const hasQuestion = ({ step: { question } }: HandoutStep): boolean => question !== null

interface PrintedStepProps extends HandoutStep {
  readonly number: number
  /** Whether to print the step's question with room for an answer. */
  readonly asksQuestion?: boolean
  /** Set if the step's text may answer the question that is printed before it. */
  readonly startsPage?: boolean
  /** The stored text of the step above. A step that only keeps that text on screen prints just its figure. */
  readonly previousText?: string | undefined
  /** Called once the step's experiment has been run and drawn. */
  readonly onFigureSettled?: () => void
}

function PrintedStep({
  number,
  step,
  lesson,
  frozenRun,
  asksQuestion,
  startsPage,
  previousText,
  onFigureSettled = () => {},
}: PrintedStepProps) {
  const { question } = step
  const text = frozenRun !== null && previousText?.startsWith(step.text) ? '' : step.text
  const servers = frozenRun?.state.getState().frame?.servers ?? []
  const printedQuestion = question !== null && asksQuestion && (
    <PrintedQuestion question={question} lesson={lesson} servers={servers} />
  )
  return (
    <li value={number} className={startsPage ? 'handout-new-page' : undefined}>
      {frozenRun === null && <h3 className="handout-title">{step.title}</h3>}
      <p className="handout-text">
        <MarkupText text={text} />
      </p>
      {step.experiment !== undefined && (
        <Suspense>
          <FeatureSlot name="experimentFigure" source={step.experiment} onSettled={onFigureSettled} />
        </Suspense>
      )}
      {frozenRun === null ? (
        printedQuestion
      ) : (
        <HandoutFigure frozenRun={frozenRun} hasLogs={step.shows.includes('logs')}>
          {printedQuestion}
        </HandoutFigure>
      )}
    </li>
  )
}

/** A QR code that opens the handout's content in the app, or a note on screen if there is no link that fits in one. */
function HandoutQrCode({ to }: { to: string | null }) {
  if (location.protocol === 'file:') return null
  const code = to === null ? null : createQrCode(buildQrCodeUrl(to))
  if (code === null)
    return (
      <p className="handout-no-qr-code">
        {t(/* id: handoutHasNoQrCode */ 'This is too long for a QR code, so the handout has none.')}
      </p>
    )
  return (
    <p className="handout-qr-code" style={{ '--modules': code.width } as CSSProperties}>
      {t('See it run')}
      <svg
        viewBox={`0 0 ${code.width} ${code.width}`}
        shapeRendering="crispEdges"
        role="img"
        aria-label={t('QR code')}
      >
        <path d={code.path} />
      </svg>
    </p>
  )
}

interface PrintedQuestionProps {
  readonly lesson: HandoutStep['lesson']
  readonly question: Question
  readonly servers: readonly ServerViewModel[]
}

/** A printed question, with checkboxes and space for an explanation. */
function PrintedQuestion({ question, lesson, servers }: PrintedQuestionProps) {
  const options = listOptions({ question, lesson, servers })
  return (
    <div className="handout-question">
      <h3>
        <MarkupText text={question.text} />
      </h3>
      {options.length > 0 && (
        <ul>
          {options.map((option) => (
            <li key={option}>{option}</li>
          ))}
        </ul>
      )}
      <p className="handout-answer-space">{options.length > 0 && t('Why?')}</p>
    </div>
  )
}

function listOptions({ question, lesson, servers }: PrintedQuestionProps): readonly string[] {
  if (question.kind === 'choice')
    return getOptionOrder(question, lesson).map((i) => question.options[i]?.text ?? '')
  // The figure of a decision shows its options.
  if (question.kind !== 'servers' && question.kind !== 'winners') return []
  return servers.filter(({ state }) => state !== 'down').map(({ id }) => formatServerName(id))
}

/** Shows the correct answer to a step's question and explains it. */
function PrintedSolution({ step: { question }, electionForecasts, whatIfRun }: HandoutStep) {
  if (question === null) return null
  const correctAnswer = formatCorrectAnswer(question, electionForecasts ?? [])
  return (
    <>
      <h3>{question.text}</h3>
      <p>
        {correctAnswer !== '' && <b>{t('{answer}.', { answer: correctAnswer })} </b>}
        <MarkupText text={getExplanation(question)} />
      </p>
      <ul>
        {question.kind === 'choice' &&
          groupWrongOptions(question).map(([reply, texts]) => (
            <li key={reply}>
              {tRich('Not {answers}: {feedback}', {
                answers: formatList(
                  texts.map((text) => t('“{text}”', { text })),
                  'disjunction',
                ),
                feedback: <MarkupText text={reply} />,
              })}
            </li>
          ))}
        {electionForecasts
          ?.filter(({ noElectionReason }) => noElectionReason !== 'down')
          .map((candidacy) => (
            <li key={candidacy.server}>
              <b>{formatServerName(candidacy.server)}</b> {describeElectionForecast(candidacy)}
            </li>
          ))}
      </ul>
      {whatIfRun !== null && <HandoutFigure frozenRun={whatIfRun} hasLogs />}
    </>
  )
}

function formatCorrectAnswer(question: Question, electionForecasts: readonly ElectionForecast[]): string {
  switch (question.kind) {
    case 'choice':
      return question.right === null ? '' : (question.options[question.right]?.text ?? '')
    case 'servers':
      return formatServers(question.right)
    case 'winners':
      if (!electionForecasts.some(({ wins }) => wins)) return formatElectionWinnersHeading(electionForecasts)
      return formatServers(electionForecasts.filter(({ wins }) => wins).map(({ server }) => server))
    case 'decide':
      return formatDecisionAnswer(question.decision, question.right)
    case 'goal':
      return formatSolution(question)
    case 'number':
      return `${question.right}`
    default:
      return ''
  }
}

const formatServers = (servers: readonly number[]): string =>
  servers.length === 0 ? tInContext('no servers', 'None of them') : formatList(servers.map(formatServerName))

type ChoiceQuestion = Extract<Question, { readonly kind: 'choice' }>

/** Returns the text that explains a quiz question's correct answer, or an empty string if there is none. */
const getExplanation = (question: Question): string =>
  question.kind === 'choice'
    ? (question.options[question.right ?? 0]?.reply ?? '')
    : 'reply' in question
      ? question.reply
      : ''

/** Groups the wrong options of a multiple-choice question by their feedback text. */
function groupWrongOptions({
  options,
  right,
}: ChoiceQuestion): readonly (readonly [reply: string, texts: string[]])[] {
  const texts = new Map<string, string[]>()
  for (const { text, reply } of options) texts.set(reply, [...(texts.get(reply) ?? []), text])
  texts.delete(options[right ?? 0]?.reply ?? '')
  return [...texts]
}
