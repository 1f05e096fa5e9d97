import { useEffect, useRef } from 'react'
import { usePainterGeneration } from '../../canvas/painter.ts'
import { useRun } from '../../hooks/run-context.ts'
import { FlightCanvas } from './flight-canvas.ts'
import { type Layout, placeText } from './geometry.ts'
import { roleId } from './ServerGlyph.tsx'

interface Props {
  readonly layout: Layout
  /** Of which of two stages. */
  readonly of?: string | undefined
}

/** Everything that moves, timers and messages, on one canvas over the servers. It takes no pointer: the stage does. */
export function FlightLayer(props: Props) {
  return <Flights key={usePainterGeneration()} {...props} />
}

function Flights({ layout, of }: Props) {
  const run = useRun()
  const host = useRef<HTMLDivElement>(null)
  const canvas = useRef<FlightCanvas | null>(null)
  // A canvas can be lent to a painter only once: each time there is a new one, which outlives changes of the layout.
  useEffect(() => {
    if (host.current === null) return
    const made = new FlightCanvas(run, host.current)
    canvas.current = made
    return () => made.stop()
  }, [run])
  useEffect(() => canvas.current?.arrange(layout), [layout])
  return (
    <div ref={host} className="stage-flights">
      <Roles layout={layout} of={of} />
    </div>
  )
}

/** The servers' roles once more, above the messages: whatever passes there, they can be read. */
export function Roles({ layout, of }: Props) {
  return (
    <svg width={layout.width} height={layout.height} aria-hidden="true">
      {layout.servers.map((place, i) => (
        <use key={i} href={`#${roleId(i + 1, of)}`} transform={placeText(place, layout.scale)} />
      ))}
    </svg>
  )
}
