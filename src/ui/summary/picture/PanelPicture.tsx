import type { SummaryPanel } from '#narrator/summary/summary.ts'
import { ShapeList } from '../../pictures/logs/ShapeDrawing.tsx'
import { buildPanelScene } from './panel-scene.ts'
import '../../pictures/logs/logs-drawing.css'
import './panel-picture.css'

interface Props {
  readonly panel: SummaryPanel
  /** The size of the smallest text, in CSS pixels. */
  readonly fontSize: number
  /** In CSS pixels. The cells get narrower to fit, and only then is the whole picture scaled down. */
  readonly maxWidth?: number | undefined
}

/** Draws the logs of a summary's panel, with a description for screen readers. */
export function PanelPicture({ panel, fontSize, maxWidth = Infinity }: Props) {
  const { shapes, description, width, height } = buildPanelScene(panel, fontSize, maxWidth)
  const scale = maxWidth > 0 ? Math.min(1, maxWidth / width) : 1
  return (
    <svg
      className="logs-drawing panel-picture"
      width={scale * width}
      height={scale * height}
      viewBox={`0 0 ${width} ${height}`}
      role="img"
      aria-label={description.join('. ')}
    >
      <ShapeList shapes={shapes} minFontSize={fontSize} />
    </svg>
  )
}
