import type { Context2D } from '../../canvas/painting.ts'
import type { TimelineLayout } from './layout.ts'
import type { TimelinePalette } from './palette.ts'

/** The opacity of the overlay that dims the timeline to the right of the playhead. */
export const FUTURE_OVERLAY_OPACITY = 0.55
const KNOB_SIZE_PX = 12

/** Draws the playhead at `x` and dims the timeline from there to `width`, both in CSS pixels. */
export function drawPlayhead(
  context: Context2D,
  x: number,
  width: number,
  layout: TimelineLayout,
  palette: TimelinePalette,
): void {
  const { labelRows, bandTop, bandHeight, fontSize } = layout
  const [labels] = labelRows
  context.fillStyle = palette.surface
  context.globalAlpha = FUTURE_OVERLAY_OPACITY
  // Leave the intervention labels undimmed, since they can straddle the playhead.
  context.fillRect(x, 0, width - x, labels === undefined ? bandTop : labels - fontSize - 1)
  context.fillRect(x, bandTop, width - x, bandHeight)
  context.globalAlpha = 1
  context.fillStyle = palette.accent
  context.fillRect(x - 1, 0, 2, bandTop + bandHeight + 3)
  context.beginPath()
  context.roundRect(x - KNOB_SIZE_PX / 2, 0, KNOB_SIZE_PX, KNOB_SIZE_PX, [
    0,
    0,
    KNOB_SIZE_PX / 2,
    KNOB_SIZE_PX / 2,
  ])
  context.fill()
}
