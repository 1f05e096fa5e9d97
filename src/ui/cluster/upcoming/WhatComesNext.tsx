import { describeHaltReason } from '../../../content/narration/safety/status.ts'
import type { UpcomingEvent } from '../../../engine/protocol/protocol.ts'
import { seekToEvent } from '../../../services/actions/navigate.ts'
import { Button } from '../../components/Button.tsx'
import { useRun, useThrottledRunState } from '../../hooks/run-context.ts'
import { isMessageSelected } from '../selectors/is-selected.ts'
import { upcomingEventKey } from './ahead.ts'
import { UpcomingEventRow } from './NextRow.tsx'
import './next.css'

/** Side panel that lists the scheduled deliveries, timers and interventions, with actions to change them. */
export function UpcomingEventsPanel() {
  const upcoming = useThrottledRunState((state) => state.frame?.upcoming ?? NO_EVENTS)
  const script = useThrottledRunState((state) => state.scenario.script)
  const selection = useThrottledRunState((state) => state.selection)
  if (upcoming.length === 0) return <EmptyState />
  return (
    <>
      <ol className="upcoming-list" aria-label="What comes next">
        {upcoming.map((next) => {
          const selected = 'flight' in next && isMessageSelected(selection, next.flight.name)
          return (
            <UpcomingEventRow key={upcomingEventKey(next)} next={next} script={script} selected={selected} />
          )
        })}
      </ol>
      <OverflowNote />
    </>
  )
}

/** Shows the total number of in-flight messages if there are too many to draw. */
function OverflowNote() {
  const all = useThrottledRunState((state) => state.frame?.flightCount ?? 0)
  const drawn = useThrottledRunState((state) => state.frame?.flights.length ?? 0)
  if (all === drawn) return null
  return (
    <p className="upcoming-overflow">
      {all.toLocaleString('en')} messages are on their way; the {drawn} that arrive first are drawn.
    </p>
  )
}

const NO_EVENTS: readonly UpcomingEvent[] = []

function EmptyState() {
  const run = useRun()
  const end = useThrottledRunState((state) => state.frame?.end ?? null)
  return (
    <div className="panel">
      {end === null ? (
        <div className="panel-empty">
          <p>
            <b>Nothing is due.</b>
            No message is on its way, and no timer runs. Restart or resume a server, or send a command.
          </p>
        </div>
      ) : (
        <div className="panel-empty">
          <p>
            <b>The run ends here.</b>
            {describeHaltReason(end.fact)}
          </p>
          <Button small onClick={() => seekToEvent(run, end.event)}>
            Go back before it
          </Button>
        </div>
      )}
    </div>
  )
}
