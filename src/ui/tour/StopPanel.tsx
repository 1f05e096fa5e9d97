import { Button } from '../components/Button.tsx'
import { getShortcutHint } from '../extensions/command-table.ts'
import { useTour } from '../hooks/use-tour.ts'
import { TourStepContent } from './StopWords.tsx'
import { type TourEndAction, TourNavigation } from './Ways.tsx'

/** Shows the current step's content above the navigation buttons. */
export function StepPanel({ endAction, onTry }: { endAction: TourEndAction | null; onTry: () => void }) {
  const isTravelling = useTour((tour) => tour.isAnimating)
  const isAwaited = useTour((tour) => tour.isSeeking)
  return (
    <section className="step-panel" aria-label="This stop">
      <div className="step-content" aria-live="polite" data-seeking={isTravelling ? '' : undefined}>
        {/* The text refers to the stage, so it waits until the stage has reached the step. */}
        {isAwaited && <p className="step-loading">Simulating …</p>}
        {!isAwaited && !isTravelling && (
          <>
            <TourStepContent />
            <Button variant="quiet" className="step-try" aria-live="off" onClick={onTry}>
              Try it yourself
            </Button>
          </>
        )}
      </div>
      <TourNavigation endAction={endAction} hotkey={getShortcutHint('tour.next')} />
    </section>
  )
}
