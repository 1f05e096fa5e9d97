import { Download, MessageSquarePlus } from 'lucide-react'
import { t } from '#core/i18n/translate.ts'
import { previewTourFromStep } from '#services/tour/tour.ts'
import { notifyChunkLoadError } from '#services/ui-state/ui-store.ts'
import { Button } from '#ui/components/Button.tsx'
import { CommandButton } from '#ui/components/CommandButton.tsx'
import { DialogFrame } from '#ui/components/DialogFrame.tsx'
import { formatMillisWithoutUnit } from '#ui/components/format.ts'
import { useRun, useRunState } from '#ui/hooks/run-context.ts'
import { useTour } from '#ui/hooks/use-tour.ts'
import { formatTourStepLabel, TourStepEditor } from './TourStepEditor.tsx'
import './tour-editor.css'

/** Lists the steps of the scenario's tour, with the current step expanded for editing. */
export function TourEditorDialog() {
  const run = useRun()
  const steps = useRunState(({ scenario }) => scenario.stops)
  const index = useTour((tour) => tour.index)
  const shown = useTour((tour) => tour.entries[tour.index]?.step)
  const isPointing = useRunState(({ tool }) => tool === 'point')
  const open = shown !== undefined && steps[index] === shown ? index : -1
  const saveAsLesson = () =>
    import('./save-as-lesson.ts').then(
      ({ saveTourAsLesson }) => saveTourAsLesson(run.state.getState().scenario),
      notifyChunkLoadError,
    )
  // Hide while the user picks targets, because the dialog would cover the stage and the logs.
  if (isPointing) return null
  return (
    <DialogFrame
      title={t('Your tour')}
      shape="side"
      initialFocus={focusedElementInList}
      footer={
        <>
          <CommandButton command="tour.addStep">
            <MessageSquarePlus aria-hidden="true" /> {t('Add a tour step here')}
          </CommandButton>
          {steps.length > 0 && (
            <Button variant="quiet" singleClick onClick={saveAsLesson}>
              <Download aria-hidden="true" /> {t('Save as a lesson')}
            </Button>
          )}
        </>
      }
    >
      {steps.length === 0 && (
        <p className="step-list-empty">
          {t('There are no steps yet. Go to an important moment and add one there.')}
        </p>
      )}
      <ol className="step-list">
        {steps.map((step, i) => (
          <li key={i} data-open={i === open ? '' : undefined}>
            <button
              type="button"
              className="step-list-row"
              aria-expanded={i === open}
              onClick={() => previewTourFromStep(run, i)}
            >
              <b>{i + 1}</b>
              <span>{formatTourStepLabel(step)}</span>
              <small>{formatMillisWithoutUnit(step.at)} ms</small>
            </button>
            {i === open && <TourStepEditor index={i} step={step} count={steps.length} />}
          </li>
        ))}
      </ol>
    </DialogFrame>
  )
}

/** Returns the focused element if it is inside the list of tour steps, or `null` otherwise. */
const focusedElementInList = (): HTMLElement | null => {
  const focused = document.activeElement
  return focused instanceof HTMLElement && focused.closest('.step-list') !== null ? focused : null
}
