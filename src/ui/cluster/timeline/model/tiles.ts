/**
 * The width of a timeline tile. Each tile caches the drawing of a fixed time range, so scrolling only moves
 * tiles.
 */
export const TIMELINE_TILE_WIDTH_PX = 512
/** How far a message line can extend beyond its time range into a neighboring tile. */
const TIMELINE_TILE_OVERHANG_PX = 8

/**
 * Returns the indexes of the first and last tile in a viewport that begins at `start` (µs) and is `width`
 * pixels wide.
 */
export function getVisibleTimelineTileRange(
  start: number,
  width: number,
  microsPerPixel: number,
): [first: number, last: number] {
  const span = TIMELINE_TILE_WIDTH_PX * microsPerPixel
  return [Math.floor(start / span), Math.floor((start + width * microsPerPixel) / span)]
}

/** Whether content between `from` and `to` (µs) can appear on the tile at `index`. */
export function timelineTileOverlapsTimeRange(
  index: number,
  from: number,
  to: number,
  microsPerPixel: number,
): boolean {
  const span = TIMELINE_TILE_WIDTH_PX * microsPerPixel
  const overhang = TIMELINE_TILE_OVERHANG_PX * microsPerPixel
  return from - overhang < (index + 1) * span && to + overhang >= index * span
}
