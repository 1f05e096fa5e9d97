// The *slots* of a log are its empty places. They are ruled like a tape, with square corners and shared edges, so that
// they cannot be taken for entries, which are rounded and stand apart.
//
//               ┌─────┬─────┬─────┐
//   S1  ( x←1 ) │     │     │     │
//               └─────┴─────┴─────┘

import { max, range } from 'd3-array'
import { type Box, boxesOverlap, inflate } from '../../common/geometry.ts'
import { columnOpacity } from './columns.ts'
import { cellBox, type LogsLayout, rowOf } from './layout.ts'
import type { LogRow } from './rows.ts'
import { rectShape, type Shape } from './shapes.ts'

/** A box must reach this far into a cell to count as being in it. */
const OVERLAP_TOLERANCE_PX = 2
/** Where the rows are closer than this, their slots are lower than an entry, so that each log is a tape of its own. */
const MIN_TAPE_GAP_PX = 6

/**
 * Builds the slots of a row. Each fades out as an entry or an outline fades in at its place, and all do while the row
 * holds a note.
 * @param marks Everything else that may be drawn in the row.
 */
export function buildSlots(layout: LogsLayout, row: LogRow, marks: readonly Shape[]): Shape[] {
  const { columns } = layout
  const { server, nameBox, cells } = row
  const notes = marks.filter((mark) => 'text' in mark)
  const occupants = [
    ...cells,
    ...row.missing,
    ...marks.filter((mark) => mark.kind === 'entry' || mark.kind === 'snapshot'),
  ]
  const noteOpacity = measureCover(
    { ...nameBox, x: columns.left, width: columns.right - columns.left },
    notes,
  )
  const { y, height, pitch } = rowOf(layout, server.id)
  const inset = Math.max(0, height + MIN_TAPE_GAP_PX - pitch) / 2
  const slot = { y: y + inset, width: columns.pitch, height: height - 2 * inset }
  // An entry that is still fading in has a slot too.
  const first = cells.find(({ opacity }) => opacity < 1)?.entry.index ?? server.lastIndex + 1
  return range(Math.max(first, columns.firstVisibleIndex), columns.lastVisibleIndex + 1).flatMap((index) => {
    const cell = cellBox(layout, nameBox, index)
    const cover = Math.max(noteOpacity, measureCover(cell, occupants))
    const opacity = row.opacity * (columnOpacity(columns, index) - cover)
    const x = cell.x - (slot.width - cell.width) / 2
    return opacity > 0 ? rectShape('slot', { ...slot, x }, { opacity }) : []
  })
}

/** Returns the greatest opacity of the parts that reach into an area, or 0 if none does. */
function measureCover(area: Box, parts: readonly { readonly box: Box; readonly opacity?: number }[]): number {
  const inner = inflate(area, -OVERLAP_TOLERANCE_PX)
  return max(parts, ({ box, opacity = 1 }) => (boxesOverlap(box, inner) ? opacity : 0)) ?? 0
}
