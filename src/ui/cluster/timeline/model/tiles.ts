/**
 * The width of a timeline tile. Each tile caches the drawing of a fixed time range, so scrolling only moves
 * tiles.
 */
export const TIMELINE_TILE_WIDTH_PX = 512
const MIN_REDRAW_INTERVAL_MS = 80
/** How far a message line or icon can extend beyond its time range into a neighboring tile. */
export const TIMELINE_TILE_OVERHANG_PX = 8
/** Tiles retained beyond each edge of the viewport. */
const OVERSCAN_TILES = 1

interface Tile {
  isStale: boolean
  drawnAt: number
}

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

/** Whether the tile at `index` should stay cached while tiles `first` through `last` are visible. */
export const shouldKeepTimelineTileCached = (index: number, first: number, last: number): boolean =>
  index >= first - OVERSCAN_TILES && index <= last + OVERSCAN_TILES

/** Tracks which timeline tiles the renderer has cached and which of them need redrawing. */
export class TimelineTileRedrawTracker {
  private readonly tiles = new Map<number, Tile>()
  private microsPerPixel = 1
  /** Whether a visible timeline tile is out of date because its redraw was postponed. */
  hasPending = false

  /** Discards all tiles, after a change of zoom or appearance. */
  clear(microsPerPixel: number): void {
    this.microsPerPixel = microsPerPixel
    this.tiles.clear()
  }

  /**
   * Marks the tiles in a period (µs) for redrawing. The redraw may be delayed unless `immediately` is set.
   */
  invalidate(from: number, to: number, immediately = false): void {
    for (const [index, tile] of this.tiles) {
      if (!timelineTileOverlapsTimeRange(index, from, to, this.microsPerPixel)) continue
      tile.isStale = true
      if (immediately) tile.drawnAt = -Infinity
    }
  }

  /**
   * Returns the indexes of the visible timeline tiles that need drawing at wall-clock `time` (ms), and marks
   * them as up to date.
   */
  takeDue(start: number, width: number, time: number): number[] {
    const [first, last] = getVisibleTimelineTileRange(start, width, this.microsPerPixel)
    for (const index of this.tiles.keys())
      if (!shouldKeepTimelineTileCached(index, first, last)) this.tiles.delete(index)
    const due: number[] = []
    this.hasPending = false
    for (let index = first; index <= last; index++) {
      const tile = this.tiles.get(index)
      if (tile !== undefined && !(tile.isStale && time - tile.drawnAt >= MIN_REDRAW_INTERVAL_MS)) {
        this.hasPending ||= tile.isStale
        continue
      }
      this.tiles.set(index, { isStale: false, drawnAt: time })
      due.push(index)
    }
    return due
  }
}
