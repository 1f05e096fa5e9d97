import { useRef } from 'react'
import { SAFETY_PROPERTY_TEXT } from '../../../content/narration/safety/safety.ts'
import type { Note } from '../../../core/check/properties.ts'
import { goToEvents } from '../../../services/actions/navigate.ts'
import { useCalm, useRun } from '../../hooks/run-context.ts'
import { showPanel } from '../panels/show-panel.ts'
import { serversIn } from '../safety/blame.ts'
import { laneY, layoutOf } from './layout.ts'
import { useMarks } from './use-marks.ts'
import './broken-marks.css'

interface Props {
  readonly height: number
  /** As many as servers ever come; `null` before that is known. */
  readonly lanes: number | null
  readonly presenting: boolean
}

const NONE: readonly Note[] = []

/** Where promises were broken: a line over the lanes, and a ring on the lane of each server that is to blame. */
export function BrokenMarks({ height, lanes, presenting }: Props) {
  const run = useRun()
  const servers = useCalm((state) => lanes ?? state.frame?.servers.length ?? 0)
  const notes = useCalm((state) => state.frame?.safety.notes ?? NONE)
  const box = useRef<HTMLDivElement>(null)
  const layout = layoutOf(height, servers, presenting)
  useMarks(box)
  return (
    <div className="broken-marks" ref={box}>
      {notes.map((note) => {
        if (note.kind === 'Untold') return null
        const { name } = SAFETY_PROPERTY_TEXT[note.kind]
        return (
          <button
            key={`${note.kind} ${note.event}`}
            type="button"
            data-at={note.at}
            data-promised={note.kind !== 'ExactlyOnce' || note.promised}
            hidden
            style={{ height: layout.bandTop }}
            aria-label={`${name} violated: go there`}
            title={`${name} is violated here`}
            onPointerDown={(event) => event.stopPropagation()}
            onClick={() => {
              showPanel('safety')
              goToEvents(run, note.event + 1)
            }}
          >
            {serversIn(note).map((id) => (
              <i key={id} style={{ top: laneY(layout, id) }} />
            ))}
          </button>
        )
      })}
    </div>
  )
}
