import type { ElectionForecast } from '../../analysis/ask/elections.ts'
import { describeCandidacy, formatWinnersHeading } from '../../content/narration/futures/answers.ts'
import type { TourQuestion } from '../../core/scenario/tour-step.ts'
import { formatServerName } from '../../ui/components/format.ts'
import { TourMarkupText } from '../../ui/tour/Marked.tsx'
import { HandoutFigure } from './Still.tsx'
import type { HandoutStep } from './take-pictures.ts'

/** Shows the correct answer to a step's question and explains it. */
export function PrintedSolution({ stop: { question }, candidacies, whatIfRun }: HandoutStep) {
  if (question === null || question.kind === 'do') return null
  const right = formatCorrectAnswer(question, candidacies ?? [])
  return (
    <>
      <h3>{question.text}</h3>
      <p>
        {right !== '' && <b>{right}. </b>}
        <TourMarkupText text={getExplanation(question)} />
      </p>
      <ul>
        {question.kind === 'choice' &&
          groupWrongOptions(question).map(([reply, texts]) => (
            <li key={reply}>
              Not {texts.map((text) => `“${text}”`).join(' or ')}: <TourMarkupText text={reply} />
            </li>
          ))}
        {candidacies
          ?.filter(({ instead }) => instead !== 'down')
          .map((candidacy) => (
            <li key={candidacy.server}>
              <b>{formatServerName(candidacy.server)}</b> {describeCandidacy(candidacy)}
            </li>
          ))}
      </ul>
      {whatIfRun !== null && <HandoutFigure frozenRun={whatIfRun} hasLogs />}
    </>
  )
}

function formatCorrectAnswer(question: TourQuestion, candidacies: readonly ElectionForecast[]): string {
  switch (question.kind) {
    case 'choice':
      return question.right === null ? '' : (question.options[question.right]?.text ?? '')
    case 'servers':
      return formatServers(question.right)
    case 'winners':
      if (!candidacies.some(({ wins }) => wins)) return formatWinnersHeading(candidacies)
      return formatServers(candidacies.filter(({ wins }) => wins).map(({ server }) => server))
    case 'number':
      return `${question.right}`
    default:
      return ''
  }
}

const formatServers = (servers: readonly number[]): string =>
  servers.length === 0 ? 'None of them' : servers.map(formatServerName).join(', ')

type ChoiceQuestion = Extract<TourQuestion, { readonly kind: 'choice' }>

/**
 * Returns the explanation of the correct answer. If there is no correct option, all options share one reply.
 */
const getExplanation = (question: TourQuestion): string =>
  question.kind === 'choice'
    ? (question.options[question.right ?? 0]?.reply ?? '')
    : 'reply' in question
      ? question.reply
      : ''

/** Groups the wrong options by their explanation. */
function groupWrongOptions({
  options,
  right,
}: ChoiceQuestion): readonly (readonly [reply: string, texts: string[]])[] {
  const texts = new Map<string, string[]>()
  for (const { text, reply } of options) texts.set(reply, [...(texts.get(reply) ?? []), text])
  texts.delete(options[right ?? 0]?.reply ?? '')
  return [...texts]
}
