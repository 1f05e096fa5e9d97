import type { TourQuestion } from '../../core/scenario/tour-step.ts'
import type { ServerFrame } from '../../engine/protocol/protocol.ts'
import { formatServerName } from '../../ui/components/format.ts'
import { TourMarkupText } from '../../ui/tour/Marked.tsx'

interface PrintedQuestionProps {
  readonly question: TourQuestion
  readonly servers: readonly ServerFrame[]
}

/** A printed question, with checkboxes and space for an explanation. */
export function PrintedQuestion({ question, servers }: PrintedQuestionProps) {
  if (question.kind === 'do')
    return (
      <p className="handout-next">
        What happens next: <b>{question.button}</b>
      </p>
    )
  const options = listOptions(question, servers)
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
      <p className="handout-answer-space">{options.length > 0 && 'Why?'}</p>
    </div>
  )
}

function listOptions(question: TourQuestion, servers: readonly ServerFrame[]): readonly string[] {
  if (question.kind === 'choice') return question.options.map(({ text }) => text)
  if (question.kind === 'number' || question.kind === 'what if') return []
  return servers.filter(({ state }) => state !== 'down').map(({ id }) => formatServerName(id))
}
