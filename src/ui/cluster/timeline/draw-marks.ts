import type { Context2D } from '../../canvas/painting.ts'
import type { TimelineLayout } from './layout.ts'
import { INTERVENTION_LABEL_INSET_PX, type InterventionMark, interventionLabelFont } from './mark.ts'
import type { TimelinePalette } from './palette.ts'
import type { TimelineViewport } from './view.ts'

const LABEL_HALO_PX = 4

/** Draws a dashed vertical line and a label for each intervention mark in the viewport. */
export function drawInterventionMarks(
  context: Context2D,
  marks: readonly InterventionMark[],
  layout: TimelineLayout,
  palette: TimelinePalette,
  { start, perPixel, width }: TimelineViewport,
): void {
  context.font = interventionLabelFont(layout, palette)
  context.textAlign = 'left'
  context.textBaseline = 'alphabetic'
  const first = start - LABEL_HALO_PX * perPixel
  const last = start + (width + LABEL_HALO_PX) * perPixel
  const inView = marks
    .filter(
      (mark) => mark.at <= last && mark.at + (INTERVENTION_LABEL_INSET_PX + mark.width) * perPixel >= first,
    )
    .map((mark) => ({ ...mark, x: (mark.at - start) / perPixel, baseline: layout.labelRows[mark.row] }))
  const colorOf = (isCommand: boolean) => (isCommand ? palette['msg-client'] : palette.bad)
  const [labels] = layout.labelRows
  const lanes = labels === undefined ? layout.bandTop : labels - layout.fontSize - 1.5
  context.lineWidth = 1.2
  context.setLineDash([3, 3])
  for (const { x, baseline, isCommand } of inView) {
    context.strokeStyle = colorOf(isCommand)
    context.beginPath()
    context.moveTo(x, 4)
    context.lineTo(x, baseline ?? lanes)
    context.stroke()
  }
  context.setLineDash([])
  // A halo in the background color keeps labels readable where lines cross them.
  context.strokeStyle = palette.surface
  context.lineWidth = LABEL_HALO_PX
  context.lineJoin = 'round'
  for (const { x, baseline, text, isCommand } of inView) {
    if (baseline === undefined) continue
    context.strokeText(text, x + INTERVENTION_LABEL_INSET_PX, baseline - 1)
    context.fillStyle = colorOf(isCommand)
    context.fillText(text, x + INTERVENTION_LABEL_INSET_PX, baseline - 1)
  }
}
