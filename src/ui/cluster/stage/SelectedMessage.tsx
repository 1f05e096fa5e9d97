import { Split } from 'lucide-react'
import { messageTitle } from '../../../content/narration/messages.ts'
import { nameOf } from '../../../core/base/ids.ts'
import { tryWhatIf } from '../../../features/what-if/state/begin.ts'
import { usePage } from '../../../services/ui-state/page.ts'
import { Button } from '../../components/Button.tsx'
import { isSelected } from '../../components/is-selected.ts'
import { FlightActions } from '../upcoming/FlightActions.tsx'
import '../upcoming/next.css'
import { useCalm, useRun } from '../../hooks/run-context.ts'

/** What can be done to the selected message, as long as it is in flight. */
export function SelectedMessage() {
  const run = useRun()
  const isSplit = usePage(({ mode }) => mode.comparison !== null)
  const flight = useCalm(({ frame, selection }) =>
    frame?.flights.find(({ name }) => isSelected(selection, name)),
  )
  if (flight === undefined) return null
  const { from, to, kind } = flight.message
  return (
    <div className="tools-help">
      <span>
        {messageTitle(kind)}, {nameOf(from)} → {nameOf(to)}
      </span>
      <FlightActions message={flight.name} />
      {!isSplit && (
        <Button
          small
          look="quiet"
          label="What if it is lost?"
          onClick={() => tryWhatIf(run, { kind: 'Drop', message: flight.name })}
        >
          <Split aria-hidden="true" />
        </Button>
      )}
    </div>
  )
}
