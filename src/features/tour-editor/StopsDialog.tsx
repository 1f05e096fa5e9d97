import { previewTourStep } from '../../services/tour/tour.ts'
import { DialogFrame } from '../../ui/components/DialogFrame.tsx'
import { formatMillis } from '../../ui/components/format.ts'
import { useRun, useRunState } from '../../ui/hooks/run-context.ts'
import { useTour } from '../../ui/hooks/use-tour.ts'
import { TourStepEditor } from './StopEditor.tsx'
import { formatTourStepLabel } from './stop-names.ts'
import './stops.css'

/** Lists the steps of the scenario's tour, with the current step expanded for editing. */
export function TourEditorDialog() {
  const run = useRun()
  const steps = useRunState(({ scenario }) => scenario.stops)
  const index = useTour((tour) => tour.index)
  const shown = useTour((tour) => tour.entries[tour.index]?.step)
  const isPointing = useRunState(({ tool }) => tool === 'point')
  const open = shown !== undefined && steps[index] === shown ? index : -1
  // Hide while the user picks targets, because the dialog would cover the stage and the logs.
  if (isPointing) return null
  return (
    <DialogFrame title="Your story" shape="side" initialFocus={focusedElementInList}>
      {steps.length === 0 && (
        <p className="step-list-empty">
          There are no stops yet. Go to a moment that matters, and add one there.
        </p>
      )}
      <ol className="step-list">
        {steps.map((step, i) => (
          <li key={i} data-open={i === open ? '' : undefined}>
            <button
              type="button"
              className="step-list-row"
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

/** Lets the dialog preserve the focus that `applyPendingFocus` has already set. */
const focusedElementInList = (): HTMLElement | null => {
  const focused = document.activeElement
  return focused instanceof HTMLElement && focused.closest('.step-list') !== null ? focused : null
}
