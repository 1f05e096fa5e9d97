import { useTour } from '../hooks/use-tour.ts'
import { QuestionForm } from './Ask.tsx'
import { TourMarkupText } from './Marked.tsx'

/** Shows the text and question of the tour's current step. Renders nothing if there is no step. */
export function TourStepContent() {
  const step = useTour((tour) => tour.entries[tour.index]?.step)
  const isAnswered = useTour((tour) => tour.isAnswered)
  if (step === undefined) return null
  const { text, question } = step
  // The election results need the space, so they replace the text.
  const showsElectionResults = question?.kind === 'winners' && isAnswered
  return (
    <>
      {!showsElectionResults && (
        <p className="step-text">
          <TourMarkupText text={text} />
        </p>
      )}
      {question !== null && <QuestionForm question={question} />}
    </>
  )
}
