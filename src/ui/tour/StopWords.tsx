import { useTour } from '../hooks/use-tour.ts'
import { Ask } from './Ask.tsx'
import { Marked } from './Marked.tsx'

/** Shows the text and question of the tour's current step. Renders nothing if there is no step. */
export function StopWords() {
  const stop = useTour((tour) => tour.entries[tour.index]?.step)
  const isAnswered = useTour((tour) => tour.isAnswered)
  if (stop === undefined) return null
  const { text, question } = stop
  // The election results need the space, so they replace the text.
  const isTried = question?.kind === 'winners' && isAnswered
  return (
    <>
      {!isTried && (
        <p className="stop-text">
          <Marked text={text} />
        </p>
      )}
      {question !== null && <Ask question={question} />}
    </>
  )
}
