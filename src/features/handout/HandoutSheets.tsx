import { Suspense } from 'react'
import type { ElectionForecast } from '#analysis/ask/elections.ts'
import { formatDecisionAnswer } from '#content/decisions/answer-text.ts'
import {
  describeElectionForecast,
  formatElectionWinnersHeading,
} from '#content/narration/futures/election-forecasts.ts'
import { formatList } from '#core/i18n/join.ts'
import { t, tInContext } from '#core/i18n/translate.ts'
import { translateStepText } from '#core/scenario/stored-text.ts'
import type { TourQuestion } from '#core/scenario/tour-step.ts'
import type { ServerViewModel } from '#engine/protocol/protocol.ts'
import { getOptionOrder } from '#services/lessons/option-order.ts'
import { createQrCode, isScannableWhenProjected } from '#services/sharing/qr.ts'
import { buildQrCodeUrl } from '#services/sharing/qr-target.ts'
import type { TourPart } from '#services/tour/tour.ts'
import { formatServerName } from '#ui/components/format.ts'
import { tRich } from '#ui/components/rich-message.ts'
import { FeatureSlot } from '#ui/extensions/registry.ts'
import { formatSolution } from '#ui/tour/goal/goal-actions.ts'
import { TourMarkupText } from '#ui/tour/TourMarkupText.tsx'
import { TourSources } from '#ui/tour/TourSources.tsx'
import { HandoutFigure } from './HandoutFigure.tsx'
import type { HandoutStep } from './handout-content.ts'

/** The content of a printable handout, with one part per lesson, scenario or experiment. */
export interface Handout {
  /** The title and description of a lecture. Other handouts have one part, and take its title. */
  readonly lecture?: { readonly title: string; readonly about: string }
  readonly parts: readonly (Pick<TourPart, 'title' | 'sources' | 'experiment'> & {
    readonly steps: readonly HandoutStep[]
  })[]
  /** URL fragment of the lesson, lecture or scenario that the handout was made from. */
  readonly fragment: string
}

interface Props extends Handout {
  /** Called with the index of a part once its experiment has been run and drawn. */
  readonly onFigureSettled: (part: number) => void
}

/**
 * Renders a handout. The step after a question usually answers it, so the questions come first, on their own
 * pages. All steps follow, and then the solutions.
 */
export function HandoutSheets({ lecture, parts, fragment, onFigureSettled }: Props) {
  const numbered = numberSteps(parts)
  const questionSteps = numbered.flatMap(({ items }) => items.filter(({ captured }) => hasQuestion(captured)))
  return (
    // Always printed in the light theme.
    <article className="handout-paper" data-theme="light">
      <header>
        <div>
          <h2>{lecture?.title ?? parts[0]?.title}</h2>
          {lecture?.about && <p>{lecture.about}</p>}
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
      {numbered.map(({ title, sources, experiment, items }, i) => (
        <section key={i} className="handout-steps">
          <h2>{lecture === undefined ? t('Step by step') : title}</h2>
          <TourSources sources={sources} />
          <ol>
            {items.map(({ number, captured }, k) =>
              experiment === undefined ? (
                <PrintedStep
                  key={number}
                  number={number}
                  {...captured}
                  previousText={items[k - 1]?.captured.step.text}
                />
              ) : (
                <li key={number} value={number}>
                  <p className="handout-text">{translateStepText(captured.step.text)}</p>
                  <Suspense>
                    <FeatureSlot
                      name="experimentFigure"
                      source={experiment}
                      onSettled={() => onFigureSettled(i)}
                    />
                  </Suspense>
                </li>
              ),
            )}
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

const hasQuestion = ({ step: { question } }: HandoutStep): boolean =>
  question !== null && question.kind !== 'do'

/** Numbers the steps consecutively across all parts. */
function numberSteps(parts: Handout['parts']) {
  let last = 0
  return parts.map(({ steps, ...part }) => ({
    ...part,
    items: steps.map((captured) => ({ number: ++last, captured })),
  }))
}

interface PrintedStepProps extends HandoutStep {
  readonly number: number
  /** Whether to print the step's question with room for an answer. */
  readonly asksQuestion?: boolean
  /** Set if the step's text may answer the question that is printed before it. */
  readonly startsPage?: boolean
  /** The stored text of the step above. A step that only keeps that text on screen prints just its figure. */
  readonly previousText?: string | undefined
}

function PrintedStep({
  number,
  step,
  lesson,
  frozenRun,
  hasLogs,
  asksQuestion,
  startsPage,
  previousText,
}: PrintedStepProps) {
  const { question } = step
  const text = previousText?.startsWith(step.text) ? '' : translateStepText(step.text)
  const servers = frozenRun.state.getState().frame?.servers ?? []
  return (
    <li value={number} className={startsPage ? 'handout-new-page' : undefined}>
      <p className="handout-text">
        <TourMarkupText text={text} />
      </p>
      <HandoutFigure frozenRun={frozenRun} hasLogs={hasLogs}>
        {question !== null && (asksQuestion || question.kind === 'do') && (
          <PrintedQuestion question={question} lesson={lesson} servers={servers} />
        )}
      </HandoutFigure>
    </li>
  )
}

/** A QR code that opens the handout's content in the app. Omitted for `file:` URLs and overly long links. */
function HandoutQrCode({ to }: { to: string }) {
  const code = location.protocol === 'file:' ? null : createQrCode(buildQrCodeUrl(to))
  if (code === null || !isScannableWhenProjected(code)) return null
  return (
    <p className="handout-qr-code">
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
  readonly question: TourQuestion
  readonly servers: readonly ServerViewModel[]
}

/** A printed question, with checkboxes and space for an explanation. */
function PrintedQuestion({ question, lesson, servers }: PrintedQuestionProps) {
  if (question.kind === 'do')
    return (
      <p className="handout-next">
        {tRich('What happens next: <b>{action}</b>', { action: question.button })}
      </p>
    )
  const options = listOptions({ question, lesson, servers })
  return (
    <div className="handout-question">
      <h3>
        <TourMarkupText text={question.text} />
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
  if (question === null || question.kind === 'do') return null
  const correctAnswer = formatCorrectAnswer(question, electionForecasts ?? [])
  return (
    <>
      <h3>{question.text}</h3>
      <p>
        {correctAnswer !== '' && <b>{t('{answer}.', { answer: correctAnswer })} </b>}
        <TourMarkupText text={getExplanation(question)} />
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
                feedback: <TourMarkupText text={reply} />,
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

function formatCorrectAnswer(question: TourQuestion, electionForecasts: readonly ElectionForecast[]): string {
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

type ChoiceQuestion = Extract<TourQuestion, { readonly kind: 'choice' }>

/** Returns the text that explains a quiz question's correct answer, or an empty string if there is none. */
const getExplanation = (question: TourQuestion): string =>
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
