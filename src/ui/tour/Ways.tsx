import { ChevronLeft } from 'lucide-react'
import { revealAnswerOrAdvanceTour } from '../../services/tour/questions.ts'
import { jumpToTourStep, stepTour, type Tour } from '../../services/tour/tour.ts'
import { Button } from '../components/Button.tsx'
import { useRun } from '../hooks/run-context.ts'
import { useIsAtStop, usePlace, useTour } from '../hooks/use-tour.ts'
import './stop.css'

/** The label and handler of the button shown after a tour's last step, such as "Next lesson". */
export interface Onward {
  readonly label: string
  readonly go: () => void
}

/** A tour's Back and Next buttons, with one dot per step. At the last step, `endAction` replaces Next. */
export function Ways({ onward, hotkey }: { onward: Onward | null; hotkey?: string | undefined }) {
  const run = useRun()
  const place = usePlace()
  const isAtStop = useIsAtStop()
  const count = useTour((tour) => tour.entries.length)
  const isTravelling = useTour((tour) => tour.isAnimating)
  const way = useWayOn()
  const isOver = place === count - 1 && !isTravelling && way === 'Next'
  return (
    <div className="stop-ways">
      <Button
        look="quiet"
        disabled={place < 0 || (place === 0 && isAtStop)}
        onClick={() => stepTour(run, -1)}
      >
        <ChevronLeft aria-hidden="true" /> Back
      </Button>
      <ol className="stop-dots" aria-label="Stops">
        {Array.from({ length: count }, (_, i) => (
          <li key={i}>
            <button
              type="button"
              aria-label={`Stop ${i + 1}`}
              aria-current={i === place ? 'step' : undefined}
              data-past={i < place ? '' : undefined}
              onClick={() => void jumpToTourStep(run, i)}
            />
          </li>
        ))}
      </ol>
      {isOver ? (
        // Show "The end" only while the playhead is actually at the last step.
        (isAtStop || onward !== null) && (
          <Button look="primary" disabled={onward === null} onClick={onward?.go}>
            {onward?.label ?? 'The end'}
          </Button>
        )
      ) : (
        <Button look="primary" onClick={() => revealAnswerOrAdvanceTour(run)} hotkey={hotkey}>
          {way}
        </Button>
      )}
    </div>
  )
}

/** Returns the current label of the tour's forward button, such as "Next", "Show me" or "Skip ahead". */
export function useWayOn(): string {
  const isAtStop = useIsAtStop()
  return useTour((tour) => wayOn(tour, isAtStop))
}

function wayOn({ entries, index, isAnimating, isAnswered, chosen }: Tour, isAtStop: boolean): string {
  const question = entries[index]?.step.question ?? null
  if (isAnimating) return 'Skip ahead'
  if (!isAtStop || question === null) return 'Next'
  if (question.kind === 'do') return question.button
  if (isAnswered) return 'Next'
  return chosen.length === 0 && question.kind !== 'what if' ? 'Show me' : 'Try it'
}
