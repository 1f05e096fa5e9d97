import type { ElectionForecast } from '../../analysis/search/elections.ts'
import { describeCandidacy, formatWinnersHeading } from '../../content/narration/futures/answers.ts'
import type { TourQuestion } from '../../core/scenario/stops.ts'
import { serverName } from '../../ui/components/format.ts'
import { Marked } from '../../ui/tour/Marked.tsx'
import { Still } from './Still.tsx'
import type { Pictured } from './take-pictures.ts'

/** Shows the correct answer to a step's question and explains it. */
export function Solution({ stop: { question }, candidacies, tried }: Pictured) {
  if (question === null || question.kind === 'do') return null
  const right = rightIn(question, candidacies ?? [])
  return (
    <>
      <h3>{question.text}</h3>
      <p>
        {right !== '' && <b>{right}. </b>}
        <Marked text={reasonIn(question)} />
      </p>
      <ul>
        {question.kind === 'choice' &&
          mistakesIn(question).map(([reply, texts]) => (
            <li key={reply}>
              Not {texts.map((text) => `“${text}”`).join(' or ')}: <Marked text={reply} />
            </li>
          ))}
        {candidacies
          ?.filter(({ instead }) => instead !== 'down')
          .map((candidacy) => (
            <li key={candidacy.server}>
              <b>{serverName(candidacy.server)}</b> {describeCandidacy(candidacy)}
            </li>
          ))}
      </ul>
      {tried !== null && <Still still={tried} hasLogs />}
    </>
  )
}

function rightIn(question: TourQuestion, candidacies: readonly ElectionForecast[]): string {
  switch (question.kind) {
    case 'choice':
      return question.right === null ? '' : (question.options[question.right]?.text ?? '')
    case 'servers':
      return namesOf(question.right)
    case 'winners':
      if (!candidacies.some(({ wins }) => wins)) return formatWinnersHeading(candidacies)
      return namesOf(candidacies.filter(({ wins }) => wins).map(({ server }) => server))
    case 'number':
      return `${question.right}`
    default:
      return ''
  }
}

const namesOf = (servers: readonly number[]): string =>
  servers.length === 0 ? 'None of them' : servers.map(serverName).join(', ')

type Choice = Extract<TourQuestion, { readonly kind: 'choice' }>

/**
 * Returns the explanation of the correct answer. If there is no correct option, all options share one reply.
 */
const reasonIn = (question: TourQuestion): string =>
  question.kind === 'choice'
    ? (question.options[question.right ?? 0]?.reply ?? '')
    : 'reply' in question
      ? question.reply
      : ''

/** Groups the wrong options by their explanation. */
function mistakesIn({ options, right }: Choice): readonly (readonly [reply: string, texts: string[]])[] {
  const texts = new Map<string, string[]>()
  for (const { text, reply } of options) texts.set(reply, [...(texts.get(reply) ?? []), text])
  texts.delete(options[right ?? 0]?.reply ?? '')
  return [...texts]
}
