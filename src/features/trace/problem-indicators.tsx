import { useRef } from 'react'
import { seekToEvent } from '../../services/actions/playback.ts'
import { EventCaption } from '../../ui/cluster/caption/EventCaption.tsx'
import { openAndScrollToSidePanel } from '../../ui/cluster/panels/show-panel.ts'
import { computeTimelineLayout, serverLaneY } from '../../ui/cluster/timeline/model/layout.ts'
import { useTimelineMarkerPositions } from '../../ui/cluster/timeline/use-marker-positions.ts'
import { Button } from '../../ui/components/Button.tsx'
import { smoothScrollIntoView } from '../../ui/components/dom.ts'
import { formatMillisWithoutUnit } from '../../ui/components/format.ts'
import { PaperSectionLink } from '../../ui/components/rich-text.tsx'
import { useElementSize } from '../../ui/hooks/browser.ts'
import { useRun, useRunState, useThrottledRunState } from '../../ui/hooks/run-context.ts'
import { useCurrentTraceProblem, useTrace, useTraceProblems } from './trace-context.ts'
import type { SeekableTraceProblem } from './worker/protocol.ts'
import '../../ui/cluster/timeline/violation-markers.css'

/** Describes the current event or rule violation, with a button that seeks to the next problem. */
export function TraceProblemBar() {
  const run = useRun()
  const { result } = useTrace()
  const problem = useCurrentTraceProblem()
  const problems = useTraceProblems()
  const events = useThrottledRunState(({ frame }) => frame?.events ?? 0)
  const next =
    problems.find((candidate) => candidate.events > events) ??
    problems.find((candidate) => candidate !== problem)
  return (
    <section className="live-caption" aria-label="Now" data-violation={problem !== null || undefined}>
      {problem === null ? <EventCaption /> : <TraceProblemCaption problem={problem} />}
      {problem !== null && (
        <Button onClick={() => showInPanel('.safety-violation')}>How it came about</Button>
      )}
      {result === null ? (
        <p className="trace-checking" role="status">
          Comparing with the rules of Raft …
        </p>
      ) : problems.length === 0 ? (
        <Button onClick={() => showInPanel('.trace-verdict')}>
          {result.undecided === undefined ? 'No problem found' : 'Undecided: lines are missing'}
        </Button>
      ) : next === undefined ? null : (
        <Button onClick={() => seekToEvent(run, next.events)}>
          {problem === null && problems.length === 1 ? 'To the problem' : 'Next problem'}
        </Button>
      )}
    </section>
  )
}

function showInPanel(selector: string): void {
  openAndScrollToSidePanel('trace')
  // Wait a frame, since the trace panel may not be mounted yet.
  requestAnimationFrame(() =>
    smoothScrollIntoView(document.querySelector(`.trace-panel ${selector}`), 'nearest'),
  )
}

/** A caption that states which Raft rule the current trace event violates, with the offending values. */
export function TraceProblemCaption({ problem }: { problem: SeekableTraceProblem }) {
  const at = useThrottledRunState(({ frame }) => frame?.at ?? 0)
  const { sentence, section, detail } = problem
  return (
    <div className="live-caption-text">
      <p>
        <b>Your Raft breaks a rule.</b> At {formatMillisWithoutUnit(at)} ms {sentence}{' '}
        <PaperSectionLink rule={section} />
      </p>
      <p className="live-caption-technical">{detail}</p>
    </div>
  )
}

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
