export const TILE_WIDTH_PX = 512
/** A tile in which something has become different is drawn again after so many ms at the soonest. */
const MIN_REDRAW_INTERVAL_MS = 80
/** Pixels by which a message or a sign may show outside its own stretch of time. */
export const TILE_OVERHANG_PX = 8
/** How many tiles beyond each edge of the window are kept. */
const OVERSCAN_TILES = 1

interface Tile {
  isStale: boolean
  drawnAt: number
}

/** The places of the tiles that cover a window beginning at `start`, in µs. */
export function visibleTileRange(
  start: number,
  width: number,
  perPixel: number,
): [first: number, last: number] {
  const span = TILE_WIDTH_PX * perPixel
  return [Math.floor(start / span), Math.floor((start + width * perPixel) / span)]
}

/** Whether the tile at `place` shows anything of a stretch of time. */
export function tileOverlapsInterval(index: number, from: number, to: number, perPixel: number): boolean {
  const span = TILE_WIDTH_PX * perPixel
  const overhang = TILE_OVERHANG_PX * perPixel
  return from - overhang < (index + 1) * span && to + overhang >= index * span
}

/** Whether a tile is remembered while the window covers those from `first` to `last`. */
export const shouldRetainTile = (index: number, first: number, last: number): boolean =>
  index >= first - OVERSCAN_TILES && index <= last + OVERSCAN_TILES

/**
 * The records are drawn on tiles that each show a fixed stretch of time: scrolling only moves them. Here is kept which
 * of them the painter has, and what has changed in them since.
 */
export class DirtyTileTracker {
  private readonly tiles = new Map<number, Tile>()
  private perPixel = 1
  /** Whether a tile in the window is out of date but not yet due. Set by `due`. */
  hasPending = false

  /** Another scale, or another look: all have to be drawn anew. */
  clear(perPixel: number): void {
    this.perPixel = perPixel
    this.tiles.clear()
  }

  /** What shows between these times is no longer as drawn; `atOnce` it must be drawn anew. */
  invalidate(from: number, to: number, immediately = false): void {
    for (const [index, tile] of this.tiles) {
      if (!tileOverlapsInterval(index, from, to, this.perPixel)) continue
      tile.isStale = true
      if (immediately) tile.drawnAt = -Infinity
    }
  }

  /** The places in a window whose tiles have to be drawn now. They are taken to be so afterwards. */
  takeDue(start: number, width: number, time: number): number[] {
    const [first, last] = visibleTileRange(start, width, this.perPixel)
    for (const index of this.tiles.keys()) if (!shouldRetainTile(index, first, last)) this.tiles.delete(index)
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
