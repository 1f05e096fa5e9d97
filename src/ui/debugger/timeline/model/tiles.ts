// Converts between simulated time and tile indexes. Tile 0 starts at time 0, and the period that a tile covers depends
// on the zoom, which is given in µs per CSS pixel.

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
  const microsPerTile = TIMELINE_TILE_WIDTH_PX * microsPerPixel
  return [Math.floor(start / microsPerTile), Math.floor((start + width * microsPerPixel) / microsPerTile)]
}

/** Whether content between `from` and `to` (µs) can appear on the tile at `index`. */
export function timelineTileOverlapsTimeRange(
  index: number,
  from: number,
  to: number,
  microsPerPixel: number,
): boolean {
  const microsPerTile = TIMELINE_TILE_WIDTH_PX * microsPerPixel
  const overhangMicros = TIMELINE_TILE_OVERHANG_PX * microsPerPixel
  return from - overhangMicros < (index + 1) * microsPerTile && to + overhangMicros >= index * microsPerTile
}
