import { ArrowDown, ArrowUp, Trash2 } from 'lucide-react'
import { useEffect } from 'react'
import {
  MAX_STEP_NOTES_LENGTH,
  MAX_STEP_TEXT_LENGTH,
  type TourPanelId,
  type TourStep,
} from '../../core/scenario/tour-step.ts'
import {
  deleteTourStep,
  moveTourStepToPlayhead,
  reorderTourStep,
  updateTourStep,
} from '../../services/tour/stops.ts'
import { Button } from '../../ui/components/Button.tsx'
import { useRun } from '../../ui/hooks/run-context.ts'
import { useIsAtTourStep } from '../../ui/hooks/use-tour.ts'
import { applyPendingFocus } from './focus.ts'
import { StepTargetsField } from './PointsAt.tsx'
import { StepQuestionEditor } from './QuestionFields.tsx'
import { AutosaveTextField } from './Typed.tsx'

interface Props {
  readonly index: number
  readonly step: TourStep
  /** The number of steps in the tour. */
  readonly count: number
}

/** The form for one tour step: its text, highlighted targets, question, speaker notes, panels and position. */
export function TourStepEditor({ index, step, count }: Props) {
  const run = useRun()
  const write = (field: 'text' | 'notes') => (text: string, coalesce: boolean) =>
    updateTourStep(run, index, { [field]: text }, coalesce)
  useEffect(applyPendingFocus)
  return (
    <div className="step-editor">
      <AutosaveTextField
        label="What the audience reads"
        value={step.text}
        maxLength={MAX_STEP_TEXT_LENGTH}
        rows={3}
        help="Words between ** and ** are bold."
        onSave={write('text')}
      />
      <StepTargetsField step={step} />
      <StepQuestionEditor index={index} step={step} />
      <AutosaveTextField
        label="Notes for you"
        value={step.notes}
        maxLength={MAX_STEP_NOTES_LENGTH}
        rows={2}
        help="Only the speaker sees them. A link does not have them; a file does."
        onSave={write('notes')}
      />
      <VisiblePanelsField index={index} shows={step.shows} />
      <StepActions index={index} count={count} />
    </div>
  )
}

const OPTIONAL_PANELS: readonly { readonly what: TourPanelId; readonly name: string }[] = [
  { what: 'logs', name: 'Logs' },
  { what: 'timeline', name: 'Timeline' },
]

/** Selects the panels that the step shows in presentation mode. */
function VisiblePanelsField({ index, shows }: { index: number; shows: TourStep['shows'] }) {
  const run = useRun()
  return (
    <fieldset className="step-inline-fields">
      <legend>On the big screen, also show</legend>
      {OPTIONAL_PANELS.map(({ what, name }) => (
        <label key={what}>
          <input
            type="checkbox"
            checked={shows.includes(what)}
            onChange={({ currentTarget: { checked } }) =>
              updateTourStep(run, index, {
                shows: checked ? [...shows, what] : shows.filter((one) => one !== what),
              })
            }
          />
          {name}
        </label>
      ))}
    </fieldset>
  )
}

/** Buttons that reorder the step, move it to the playhead or delete it. */
function StepActions({ index, count }: { index: number; count: number }) {
  const run = useRun()
  const isAtStop = useIsAtTourStep()
  return (
    <div className="step-position">
      <Button
        label="Tell it earlier"
        disabledReason={index === 0 ? 'It is the first stop already.' : null}
        onClick={() => reorderTourStep(run, index, -1)}
      >
        <ArrowUp aria-hidden="true" />
      </Button>
      <Button
        label="Tell it later"
        disabledReason={index === count - 1 ? 'It is the last stop already.' : null}
        onClick={() => reorderTourStep(run, index, 1)}
      >
        <ArrowDown aria-hidden="true" />
      </Button>
      <Button
        disabledReason={isAtStop ? 'It is at this moment already. Go to another one first.' : null}
        onClick={() => moveTourStepToPlayhead(run, index)}
      >
        Move it to this moment
      </Button>
      <Button singleClick label="Delete the stop" onClick={() => deleteTourStep(run, index)}>
        <Trash2 aria-hidden="true" />
      </Button>
    </div>
  )
}
