import { useRef } from 'react'
import { seekToEvent } from '../../services/actions/navigate.ts'
import { computeTimelineLayout, serverLaneY } from '../../ui/cluster/timeline/model/layout.ts'
import { useTimelineMarkerPositions } from '../../ui/cluster/timeline/use-marker-positions.ts'
import { useRun, useRunState } from '../../ui/hooks/run-context.ts'
import { useElementSize } from '../../ui/hooks/use-element-size.ts'
import '../../ui/cluster/timeline/violation-markers.css'
import { useTraceProblems } from './trace-context.ts'

/** Marks each problem on the timeline with a vertical line and a ring on the offending server's lane. */
export function TraceProblemMarkers() {
  const run = useRun()
  const problems = useTraceProblems()
  const servers = useRunState(({ scenario }) => scenario.servers)
  const box = useRef<HTMLDivElement>(null)
  const { height } = useElementSize(box, { height: 190 })
  useTimelineMarkerPositions(box)
  const layout = computeTimelineLayout(height, servers, false)
  return (
    <div className="violation-marks" ref={box}>
      {problems.map(({ line, sentence, at, server, events }) => (
        <button
          key={`${line} ${sentence}`}
          type="button"
          data-at={at}
          hidden
          style={{ height: layout.bandTop }}
          aria-label={`Problem in line ${line}: go there`}
          title={sentence}
          onPointerDown={(event) => event.stopPropagation()}
          onClick={() => seekToEvent(run, events)}
        >
          <i style={{ top: serverLaneY(layout, server) }} />
        </button>
      ))}
    </div>
  )
}
