import { ArrowDown, ArrowUp, Trash2 } from 'lucide-react'
import { useEffect } from 'react'
import {
  MAX_STEP_NOTES_LENGTH,
  MAX_STEP_TEXT_LENGTH,
  type TourPanelId,
  type TourStep,
} from '../../core/scenario/stops.ts'
import { changeStop, deleteStop, moveStopHere, reorderStop } from '../../services/tour/stops.ts'
import { Button } from '../../ui/components/Button.tsx'
import { useRun } from '../../ui/hooks/run-context.ts'
import { useIsAtStop } from '../../ui/hooks/use-tour.ts'
import { focusWished } from './focus.ts'
import { PointsAt } from './PointsAt.tsx'
import { QuestionFields } from './QuestionFields.tsx'
import { Typed } from './Typed.tsx'

interface Props {
  readonly index: number
  readonly stop: TourStep
  /** How many stops the story has. */
  readonly count: number
}

/** One stop with all that can be written of it. The audience’s view of it is in the bar below the stage. */
export function StopEditor({ index, stop, count }: Props) {
  const run = useRun()
  const write = (field: 'text' | 'notes') => (text: string, goesOn: boolean) =>
    changeStop(run, index, { [field]: text }, goesOn)
  useEffect(focusWished)
  return (
    <div className="stop-editor">
      <Typed
        label="What the audience reads"
        value={stop.text}
        most={MAX_STEP_TEXT_LENGTH}
        rows={3}
        help="Words between ** and ** are bold."
        onWrite={write('text')}
      />
      <PointsAt stop={stop} />
      <QuestionFields index={index} stop={stop} />
      <Typed
        label="Notes for you"
        value={stop.notes}
        most={MAX_STEP_NOTES_LENGTH}
        rows={2}
        help="Only the speaker sees them. A link does not have them; a file does."
        onWrite={write('notes')}
      />
      <Beside index={index} shows={stop.shows} />
      <Place index={index} count={count} />
    </div>
  )
}

const BESIDE: readonly { readonly what: TourPanelId; readonly name: string }[] = [
  { what: 'logs', name: 'Logs' },
  { what: 'timeline', name: 'Timeline' },
]

/** What is shown beside the servers. */
function Beside({ index, shows }: { index: number; shows: TourStep['shows'] }) {
  const run = useRun()
  return (
    <fieldset className="stop-beside">
      <legend>On the big screen, also show</legend>
      {BESIDE.map(({ what, name }) => (
        <label key={what}>
          <input
            type="checkbox"
            checked={shows.includes(what)}
            onChange={({ currentTarget: { checked } }) =>
              changeStop(run, index, {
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

/** Where the stop is in the story and in time. */
function Place({ index, count }: { index: number; count: number }) {
  const run = useRun()
  const isAtStop = useIsAtStop()
  return (
    <div className="stop-place">
      <Button
        label="Tell it earlier"
        whyNot={index === 0 ? 'It is the first stop already.' : null}
        onClick={() => reorderStop(run, index, -1)}
      >
        <ArrowUp aria-hidden="true" />
      </Button>
      <Button
        label="Tell it later"
        whyNot={index === count - 1 ? 'It is the last stop already.' : null}
        onClick={() => reorderStop(run, index, 1)}
      >
        <ArrowDown aria-hidden="true" />
      </Button>
      <Button
        whyNot={isAtStop ? 'It is at this moment already. Go to another one first.' : null}
        onClick={() => moveStopHere(run, index)}
      >
        Move it to this moment
      </Button>
      <Button singleClick label="Delete the stop" onClick={() => deleteStop(run, index)}>
        <Trash2 aria-hidden="true" />
      </Button>
    </div>
  )
}
