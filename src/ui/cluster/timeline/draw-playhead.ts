import type { Pen } from '../../canvas/painting.ts'
import type { Layout } from './layout.ts'
import type { Palette } from './palette.ts'

/** How much of what is yet to come the veil hides. */
export const VEIL = 0.55
const KNOB = 12

/** The present at `x`, and a veil from there to the right edge at `width`. */
export function drawPlayhead(pen: Pen, x: number, width: number, layout: Layout, palette: Palette): void {
  const { labelRows, bandTop, bandHeight, text } = layout
  const [labels] = labelRows
  pen.fillStyle = palette.surface
  pen.globalAlpha = VEIL
  // The labels between lanes and band stay clear: they are read across the playhead.
  pen.fillRect(x, 0, width - x, labels === undefined ? bandTop : labels - text - 1)
  pen.fillRect(x, bandTop, width - x, bandHeight)
  pen.globalAlpha = 1
  pen.fillStyle = palette.accent
  pen.fillRect(x - 1, 0, 2, bandTop + bandHeight + 3)
  pen.beginPath()
  pen.roundRect(x - KNOB / 2, 0, KNOB, KNOB, [0, 0, KNOB / 2, KNOB / 2])
  pen.fill()
}
