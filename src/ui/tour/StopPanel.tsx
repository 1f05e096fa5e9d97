import { Button } from '../components/Button.tsx'
import { shortcutHint } from '../extensions/command-table.ts'
import { useTour } from '../hooks/use-tour.ts'
import { StopWords } from './StopWords.tsx'
import { type Onward, Ways } from './Ways.tsx'

/** Shows the current step's content above the navigation buttons. */
export function StopPanel({ onward, onTry }: { onward: Onward | null; onTry: () => void }) {
  const isTravelling = useTour((tour) => tour.isAnimating)
  const isAwaited = useTour((tour) => tour.isSeeking)
  return (
    <section className="stop" aria-label="This stop">
      <div className="stop-words" aria-live="polite" data-travelling={isTravelling ? '' : undefined}>
        {/* The text refers to the stage, so it waits until the stage has reached the step. */}
        {isAwaited && <p className="stop-awaited">Simulating …</p>}
        {!isAwaited && !isTravelling && (
          <>
            <StopWords />
            <Button look="quiet" className="stop-try" aria-live="off" onClick={onTry}>
              Try it yourself
            </Button>
          </>
        )}
      </div>
      <Ways onward={onward} hotkey={shortcutHint('tour.next')} />
    </section>
  )
}
