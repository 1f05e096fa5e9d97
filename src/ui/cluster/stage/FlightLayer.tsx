import { useEffect, useRef } from 'react'
import { useCanvasGeneration } from '../../canvas/painter.ts'
import { useRun } from '../../hooks/run-context.ts'
import { StageCanvas } from './flight-canvas.ts'
import { formatSvgTransform, type StageLayout } from './geometry.ts'
import { roleLabelElementId } from './ServerGlyph.tsx'

interface Props {
  readonly layout: StageLayout
  /** Keeps element IDs unique when a page has several stages. */
  readonly stageId?: string | undefined
}

/**
 * The canvas over the cluster diagram that animates timers and messages. Pointer events pass through to the
 * stage.
 */
export function StageAnimationLayer(props: Props) {
  return <CanvasHost key={useCanvasGeneration()} {...props} />
}

function CanvasHost({ layout, stageId }: Props) {
  const run = useRun()
  const host = useRef<HTMLDivElement>(null)
  const canvas = useRef<StageCanvas | null>(null)
  // A canvas can be transferred to a worker only once, so each run of this effect creates a new one.
  useEffect(() => {
    if (host.current === null) return
    const created = new StageCanvas(run, host.current)
    canvas.current = created
    return () => created.dispose()
  }, [run])
  useEffect(() => canvas.current?.setLayout(layout), [layout])
  return (
    <div ref={host} className="stage-messages">
      <RoleLabelOverlay layout={layout} stageId={stageId} />
    </div>
  )
}

/** Repeats the servers' role labels above the canvas, so that passing messages do not hide them. */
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
