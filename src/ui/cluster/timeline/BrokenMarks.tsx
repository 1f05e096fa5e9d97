import { useRef } from 'react'
import { SAFETY_PROPERTY_TEXT } from '../../../content/narration/safety/safety.ts'
import type { CheckerNote } from '../../../core/check/properties.ts'
import { seekToEvent } from '../../../services/actions/navigate.ts'
import { useRun, useThrottledRunState } from '../../hooks/run-context.ts'
import { showPanel } from '../panels/show-panel.ts'
import { serversInViolation } from '../safety/blame.ts'
import { computeTimelineLayout, serverLaneY } from './layout.ts'
import { useTimelineMarkerPositions } from './use-marks.ts'
import './broken-marks.css'

interface ViolationMarkersProps {
  readonly height: number
  /** Lane count, including servers that join later; `null` until known. */
  readonly lanes: number | null
  readonly presenting: boolean
}

const NO_NOTES: readonly CheckerNote[] = []

/** Marks each violation with a vertical line, and with a ring on the lane of each server involved. */
export function ViolationMarkers({ height, lanes, presenting }: ViolationMarkersProps) {
  const run = useRun()
  const servers = useThrottledRunState((state) => lanes ?? state.frame?.servers.length ?? 0)
  const notes = useThrottledRunState((state) => state.frame?.safety.notes ?? NO_NOTES)
  const box = useRef<HTMLDivElement>(null)
  const layout = computeTimelineLayout(height, servers, presenting)
  useTimelineMarkerPositions(box)
  return (
    <div className="violation-marks" ref={box}>
      {notes.map((note) => {
        if (note.kind === 'Untold') return null
        const { name } = SAFETY_PROPERTY_TEXT[note.kind]
        return (
          <button
            key={`${note.kind} ${note.event}`}
            type="button"
            data-at={note.at}
            data-guaranteed={note.kind !== 'ExactlyOnce' || note.promised}
            hidden
            style={{ height: layout.bandTop }}
            aria-label={`${name} violated: go there`}
            title={`${name} is violated here`}
            onPointerDown={(event) => event.stopPropagation()}
            onClick={() => {
              showPanel('safety')
              seekToEvent(run, note.event + 1)
            }}
          >
            {serversInViolation(note).map((id) => (
              <i key={id} style={{ top: serverLaneY(layout, id) }} />
            ))}
          </button>
        )
      })}
    </div>
  )
}
