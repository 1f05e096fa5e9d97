import type { TourQuestion } from '../../core/scenario/stops.ts'
import type { ServerFrame } from '../../engine/protocol/protocol.ts'
import { serverName } from '../../ui/components/format.ts'
import { Marked } from '../../ui/tour/Marked.tsx'

interface Props {
  readonly question: TourQuestion
  readonly servers: readonly ServerFrame[]
}

/** A printed question, with checkboxes and space for an explanation. */
export function QuestionOnPaper({ question, servers }: Props) {
  if (question.kind === 'do')
    return (
      <p className="handout-next">
        What happens next: <b>{question.button}</b>
      </p>
    )
  const options = optionsOf(question, servers)
  return (
    <div className="handout-question">
      <h3>
        <Marked text={question.text} />
      </h3>
      {options.length > 0 && (
        <ul>
          {options.map((option) => (
            <li key={option}>{option}</li>
          ))}
        </ul>
      )}
      <p className="handout-room">{options.length > 0 && 'Why?'}</p>
    </div>
  )
}

function optionsOf(question: TourQuestion, servers: readonly ServerFrame[]): readonly string[] {
  if (question.kind === 'choice') return question.options.map(({ text }) => text)
  if (question.kind === 'number' || question.kind === 'what if') return []
  return servers.filter(({ state }) => state !== 'down').map(({ id }) => serverName(id))
}
