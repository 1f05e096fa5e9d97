import { TourMarkupText } from '../../../ui/tour/Marked.tsx'
import type { PresentationStatus } from './channel.ts'

/** Shows the private notes, the current step's text and a preview of the next step. */
export const SpeakerNotes = ({
  status: { title, notes, words, question, next, isAway },
}: {
  status: PresentationStatus
}) => (
  <div className="prompter">
    <h1>{title}</h1>
    {notes !== '' && <p className="prompter-notes">{notes}</p>}
    <section aria-label="Now">
      <h2>Now</h2>
      {isAway ? (
        <p>You are trying something. “Back” returns to the lecture.</p>
      ) : (
        <p>
          <TourMarkupText text={words} />
        </p>
      )}
      {!isAway && question !== '' && <p className="prompter-question">{question}</p>}
    </section>
    <section aria-label="Next">
      <h2>Next</h2>
      <p>{next === '' ? 'This is the last stop.' : <TourMarkupText text={next} />}</p>
    </section>
  </div>
)
