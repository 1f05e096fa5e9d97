// A presenter with a clicker cannot scroll, so Next and Back page through whatever is too long for the screen.

/** A vertical extent, in pixels from the top of the window. */
export type Extent = Pick<DOMRect, 'top' | 'bottom'>

/** Positions that differ by less than this count as equal, since zooming rounds them. */
const TOLERANCE_PX = 4
/** Room for a block's outline at the edge of the view. */
const MARGIN_PX = 2

/**
 * Returns how many pixels to scroll so that a page starts with the first block that is cut off below (1), or ends with
 * the last one that is cut off above (−1). Returns 0 if none is. Blocks may overlap, and be in any order.
 */
export function measurePageTurn(view: Extent, blocks: readonly Extent[], direction: 1 | -1): number {
  if (direction === -1) return 0 - measurePageTurn(flip(view), blocks.map(flip), 1)
  const cutOff = blocks.filter(({ bottom }) => bottom > view.bottom + TOLERANCE_PX)
  if (cutOff.length === 0) return 0
  const distance = cutOff.reduce((least, { top }) => Math.min(least, top), Infinity) - view.top
  const height = view.bottom - view.top
  // A block that is taller than the view takes several presses.
  const hasBegun = distance < 0.1 * height
  return hasBegun ? 0.8 * height : distance - MARGIN_PX
}

const flip = ({ top, bottom }: Extent): Extent => ({ top: -bottom, bottom: -top })
