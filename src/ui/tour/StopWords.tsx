import { useTour } from '../hooks/use-tour.ts'
import { Ask } from './Ask.tsx'
import { Marked } from './Marked.tsx'

/** What there is to say at the tour's stop, and its question. */
export function StopWords() {
  const stop = useTour((tour) => tour.legs[tour.index]?.stop)
  const isAnswered = useTour((tour) => tour.isAnswered)
  if (stop === undefined) return null
  const { text, question } = stop
  // What the cluster tried needs the room, and the next stop goes on from it.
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
