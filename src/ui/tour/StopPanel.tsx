import { Button } from '../components/Button.tsx'
import { shortcutHint } from '../extensions/command-table.ts'
import { useTour } from '../hooks/use-tour.ts'
import { StopWords } from './StopWords.tsx'
import { type Onward, Ways } from './Ways.tsx'

/** A stop of a lesson: its words, and the buttons that lead on. */
export function StopPanel({ onward, onTry }: { onward: Onward | null; onTry: () => void }) {
  const isTravelling = useTour((tour) => tour.isTravelling)
  const isAwaited = useTour((tour) => tour.isAwaited)
  return (
    <section className="stop" aria-label="This stop">
      <div className="stop-words" aria-live="polite" data-travelling={isTravelling ? '' : undefined}>
        {/* The words speak of the picture: they come with it. */}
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
