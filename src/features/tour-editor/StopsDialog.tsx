import { previewTourStep } from '../../services/tour/tour.ts'
import { DialogFrame } from '../../ui/components/DialogFrame.tsx'
import { formatMillis } from '../../ui/components/format.ts'
import { useRun, useRunState } from '../../ui/hooks/run-context.ts'
import { useTour } from '../../ui/hooks/use-tour.ts'
import { TourStepEditor } from './StopEditor.tsx'
import { formatTourStepLabel } from './stop-names.ts'
import './stops.css'

/** Where the viewer writes the story of a scenario: its stops in order, and the open one with all that it has. */
export function TourEditorDialog() {
  const run = useRun()
  const steps = useRunState(({ scenario }) => scenario.stops)
  const index = useTour((tour) => tour.index)
  const shown = useTour((tour) => tour.entries[tour.index]?.step)
  const isPointing = useRunState(({ tool }) => tool === 'point')
  const open = shown !== undefined && steps[index] === shown ? index : -1
  // What it points at is clicked on the stage and in the logs, which this covers.
  if (isPointing) return null
  return (
    <DialogFrame title="Your story" shape="side" initialFocus={focusedElementInList}>
      {steps.length === 0 && (
        <p className="stops-none">There are no stops yet. Go to a moment that matters, and add one there.</p>
      )}
      <ol className="stops-list">
        {steps.map((step, i) => (
          <li key={i} data-open={i === open ? '' : undefined}>
            <button
              type="button"
              className="stops-row"
              aria-expanded={i === open}
              onClick={() => previewTourStep(run, i)}
            >
              <b>{i + 1}</b>
              <span>{formatTourStepLabel(step)}</span>
              <small>{formatMillis(step.at)} ms</small>
            </button>
            {i === open && <TourStepEditor index={i} step={step} count={steps.length} />}
          </li>
        ))}
      </ol>
    </DialogFrame>
  )
}

/** The wish has come true by then. */
const focusedElementInList = (): HTMLElement | null => {
  const focused = document.activeElement
  return focused instanceof HTMLElement && focused.closest('.stops-list') !== null ? focused : null
}
