import { ChevronLeft } from 'lucide-react'
import { forward } from '../../services/tour/questions.ts'
import { go, jumpTo, type Tour } from '../../services/tour/tour.ts'
import { Button } from '../components/Button.tsx'
import { useRun } from '../hooks/run-context.ts'
import { useIsAtStop, usePlace, useTour } from '../hooks/use-tour.ts'
import './stop.css'

/** Where the last stop leads. */
export interface Onward {
  readonly label: string
  readonly go: () => void
}

/** The ways from stop to stop: back, on, and to any of them. */
export function Ways({ onward, hotkey }: { onward: Onward | null; hotkey?: string | undefined }) {
  const run = useRun()
  const place = usePlace()
  const isAtStop = useIsAtStop()
  const count = useTour((tour) => tour.legs.length)
  const isTravelling = useTour((tour) => tour.isTravelling)
  const way = useWayOn()
  const isOver = place === count - 1 && !isTravelling && way === 'Next'
  return (
    <div className="stop-ways">
      <Button look="quiet" disabled={place < 0 || (place === 0 && isAtStop)} onClick={() => go(run, -1)}>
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
              onClick={() => void jumpTo(run, i)}
            />
          </li>
        ))}
      </ol>
      {isOver ? (
        // A viewer who has left the story is not at its end.
        (isAtStop || onward !== null) && (
          <Button look="primary" disabled={onward === null} onClick={onward?.go}>
            {onward?.label ?? 'The end'}
          </Button>
        )
      ) : (
        <Button look="primary" onClick={() => forward(run)} hotkey={hotkey}>
          {way}
        </Button>
      )}
    </div>
  )
}

export function useWayOn(): string {
  const isAtStop = useIsAtStop()
  return useTour((tour) => wayOn(tour, isAtStop))
}

/** What the one large button says. */
function wayOn({ legs, index, isTravelling, isAnswered, chosen }: Tour, isAtStop: boolean): string {
  const question = legs[index]?.stop.question ?? null
  if (isTravelling) return 'Skip ahead'
  if (!isAtStop || question === null) return 'Next'
  if (question.kind === 'do') return question.button
  if (isAnswered) return 'Next'
  return chosen.length === 0 && question.kind !== 'what if' ? 'Show me' : 'Try it'
}
