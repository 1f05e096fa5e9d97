import { useEffect, useRef } from 'react'
import { usePainterGeneration } from '../../canvas/painter.ts'
import { useRun } from '../../hooks/run-context.ts'
import { StageCanvas } from './flight-canvas.ts'
import { formatSvgTransform, type StageLayout } from './geometry.ts'
import { roleLabelElementId } from './ServerGlyph.tsx'

interface Props {
  readonly layout: StageLayout
  /** Of which of two stages. */
  readonly stageId?: string | undefined
}

/** Everything that moves, timers and messages, on one canvas over the servers. It takes no pointer: the stage does. */
export function StageAnimationLayer(props: Props) {
  return <CanvasHost key={usePainterGeneration()} {...props} />
}

function CanvasHost({ layout, stageId }: Props) {
  const run = useRun()
  const host = useRef<HTMLDivElement>(null)
  const canvas = useRef<StageCanvas | null>(null)
  // A canvas can be lent to a painter only once: each time there is a new one, which outlives changes of the layout.
  useEffect(() => {
    if (host.current === null) return
    const created = new StageCanvas(run, host.current)
    canvas.current = created
    return () => created.dispose()
  }, [run])
  useEffect(() => canvas.current?.setLayout(layout), [layout])
  return (
    <div ref={host} className="stage-flights">
      <RoleLabelOverlay layout={layout} stageId={stageId} />
    </div>
  )
}

/** The servers' roles once more, above the messages: whatever passes there, they can be read. */
export function RoleLabelOverlay({ layout, stageId }: Props) {
  return (
    <svg width={layout.width} height={layout.height} aria-hidden="true">
      {layout.servers.map((position, i) => (
        <use
          key={i}
          href={`#${roleLabelElementId(i + 1, stageId)}`}
          transform={formatSvgTransform(position, layout.scale)}
        />
      ))}
    </svg>
  )
}
