import { type ReactNode, useEffect, useRef } from 'react'
import type { Run } from '#engine/client/run/run.ts'
import { LogMatrix } from '#ui/cluster/logs/LogMatrix.tsx'
import { readStagePalette } from '#ui/cluster/stage/canvas/palette.ts'
import { StageRenderer } from '#ui/cluster/stage/canvas/stage-renderer.ts'
import { LiveClusterDiagram } from '#ui/cluster/stage/diagram/LiveClusterDiagram.tsx'
import { MIN_FONT_SIZE_PX } from '#ui/cluster/stage/layout/glyph-metrics.ts'
import type { StageLayout } from '#ui/cluster/stage/layout/stage-layout.ts'
import { getStageContents, layOutStage } from '#ui/cluster/stage/layout/topology-layout.ts'
import { packStageDrawingData } from '#ui/cluster/stage/StageAnimationLayer.tsx'
import { RunContext, useRun } from '#ui/hooks/run-context.ts'

interface Props {
  readonly frozenRun: Run
  readonly hasLogs: boolean
  /** Extra content to show below the logs. */
  readonly children?: ReactNode
}

/** A static, printable figure of a run's current frame: the stage, optionally with the logs next to it. */
export function HandoutFigure({ frozenRun, hasLogs, children }: Props) {
  const { frame } = frozenRun.state.getState()
  if (frame === null) return null
  const layout = layOutStage(getStageContents(frame), STAGE_BOX.width, STAGE_BOX.height, STAGE_BOX.insets)
  return (
    <RunContext value={frozenRun}>
      <div className="handout-figure">
        {/* Inert, because the controls inside are only illustrations. */}
        <div className="stage" style={{ width: STAGE_BOX.width, height: STAGE_BOX.height }} inert>
          <LiveClusterDiagram layout={layout} minFontSize={MIN_FONT_SIZE_PX} isLesson sideBySide={null} />
          <MessageLayer layout={layout} />
        </div>
        <div>
          {hasLogs && (
            <div inert>
              <LogMatrix />
            </div>
          )}
          {children}
        </div>
      </div>
    </RunContext>
  )
}

/** Size and insets of the printed cluster diagram, in CSS pixels (96 per inch). */
const STAGE_BOX = { width: 320, height: 226, insets: { top: 2, bottom: 10 } }
/** Canvas pixels per CSS pixel, high enough for print. */
const PRINT_PIXEL_RATIO = 4

/** Draws the in-flight messages and timers. */
function MessageLayer({ layout }: { layout: StageLayout }) {
  const run = useRun()
  const canvas = useRef<HTMLCanvasElement>(null)
  useEffect(() => {
    const { frame } = run.state.getState()
    if (canvas.current === null || frame === null) return
    const { now } = run.player
    const renderer = new StageRenderer(canvas.current)
    const palette = readStagePalette(canvas.current)
    renderer.receive({ kind: 'configure', layout, palette, ratio: PRINT_PIXEL_RATIO, reducedMotion: false })
    renderer.receive({ kind: 'show', now, scene: packStageDrawingData(run, frame, now) })
    renderer.paint()
  }, [run, layout])
  return <canvas className="stage-messages" ref={canvas} />
}
