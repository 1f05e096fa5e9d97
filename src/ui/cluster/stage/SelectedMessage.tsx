import { formatMessageTitle } from '../../../content/narration/messages.ts'
import { formatNodeName } from '../../../core/base/ids.ts'
import { FeatureSlot } from '../../extensions/registry.ts'
import { useThrottledRunState } from '../../hooks/run-context.ts'
import { MessageActions } from '../actions/FlightActions.tsx'
import { isMessageSelected } from '../selectors/is-selected.ts'

/** Shows the actions for the selected message while it is in flight. */
export function SelectedMessage() {
  const flight = useThrottledRunState(({ frame, selection }) =>
    frame?.flights.find(({ name }) => isMessageSelected(selection, name)),
  )
  if (flight === undefined) return null
  const { from, to, kind } = flight.message
  return (
    <div className="tools-help">
      <span>
        {formatMessageTitle(kind)}, {formatNodeName(from)} → {formatNodeName(to)}
      </span>
      <MessageActions message={flight.name} />
      <FeatureSlot name="messageActions" message={flight.name} compact />
    </div>
  )
}
