// Lets the logs scroll without rendering every cell in every animation frame. The layout gives each cell its scrolled
// position, which changes constantly. `shiftRight` adds the scrolled distance back, so that the cell's props stay the
// same and React skips it. `shiftBack` then moves the SVG group of all cells left by that distance.

import type { Box } from '../common/geometry.ts'
import type { LogColumns } from './scene/columns.ts'

/** The shift wraps around to 0 after this many columns, because large coordinates lose precision. */
const COLUMNS_PER_SHIFT = 1000

/** Returns the shift in pixels: `scrollOffset` scrolled columns of `pitch` pixels each, wrapped around. */
export const measureScrollShift = ({ scrollOffset, pitch }: LogColumns): number =>
  (scrollOffset % COLUMNS_PER_SHIFT) * pitch

/** Returns a cell at its unscrolled position. It is rounded so that floating-point error does not make it vary. */
export const shiftRight = <Cell extends { readonly box: Box }>(cell: Cell, shiftPx: number): Cell =>
  shiftPx === 0 ? cell : { ...cell, box: { ...cell.box, x: Number((cell.box.x + shiftPx).toFixed(2)) } }

/** Returns the transform of a group that undoes `shiftRight`. */
export const shiftBack = (shiftPx: number): string | undefined =>
  shiftPx === 0 ? undefined : `translate(${-shiftPx.toFixed(2)})`
