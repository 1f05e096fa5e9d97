// Caches the timeline's drawing in tiles: off-screen canvases of a fixed width, where tile 0 starts at time 0. To
// scroll, the tiles are copied to the screen at a new position. A tile is drawn only when it comes into view or when
// its content has changed.

import type { TimelineViewport } from '../model/layout.ts'
import {
  getVisibleTimelineTileRange,
  TIMELINE_TILE_WIDTH_PX,
  timelineTileOverlapsTimeRange,
} from '../model/tiles.ts'
import { getContext2D } from './context.ts'

/** A tile whose content keeps changing is redrawn at most this often, unless the change must show immediately. */
const MIN_REDRAW_INTERVAL_MS = 80
/** Tiles retained beyond each edge of the viewport. */
const OVERSCAN_TILES = 1

interface Tile {
  readonly canvas: HTMLCanvasElement
  /** The wall-clock time (ms) of its last drawing, or `null` if the next redraw must not be delayed. */
  drawnAt: number | null
  /** Whether its content has changed since it was drawn. */
  isStale: boolean
}

/** What all tiles share. `height` is in CSS pixels, and `ratio` is the device pixel ratio. */
export interface TileScale {
  readonly height: number
  readonly ratio: number
  readonly microsPerPixel: number
}

/** One layer of the timeline, cached in tiles that each cover a fixed time range. */
export class TileLayer {
  private readonly tiles = new Map<number, Tile>()
  /** Canvases available for reuse. Browsers take seconds to free a discarded one. */
  private readonly spareCanvases: HTMLCanvasElement[] = []
  private scale: TileScale = { height: 0, ratio: 1, microsPerPixel: 1 }
  /** Whether a visible tile is out of date because its redraw was postponed. */
  hasPending = false

  /** Discards all tiles, after a change of zoom or appearance. */
  reset(scale: TileScale): void {
    this.scale = scale
    this.discard(() => true)
  }

  /** Marks the tiles in a period (µs) for redrawing. The redraw may be delayed unless `immediately` is set. */
  invalidate(from: number, to: number, immediately = false): void {
    for (const [index, tile] of this.tiles) {
      if (!timelineTileOverlapsTimeRange(index, from, to, this.scale.microsPerPixel)) continue
      tile.isStale = true
      if (immediately) tile.drawnAt = null
    }
  }

  /**
   * Calls `draw` for each visible tile that is missing or due for a redraw at wall-clock `time` (ms), with a blank
   * context and the tile's own viewport. Returns whether any tile was drawn.
   */
  redraw(
    { start, width }: Pick<TimelineViewport, 'start' | 'width'>,
    time: number,
    draw: (context: CanvasRenderingContext2D, view: TimelineViewport) => void,
  ): boolean {
    const { microsPerPixel } = this.scale
    const [first, last] = getVisibleTimelineTileRange(start, width, microsPerPixel)
    this.discard((index) => index < first - OVERSCAN_TILES || index > last + OVERSCAN_TILES)
    let hasDrawn = false
    this.hasPending = false
    for (let index = first; index <= last; index++) {
      const tile = this.tiles.get(index)
      if (tile !== undefined && !isDueForRedraw(tile, time)) {
        this.hasPending ||= tile.isStale
        continue
      }
      const canvas = tile?.canvas ?? this.spareCanvases.pop() ?? document.createElement('canvas')
      this.tiles.set(index, { canvas, drawnAt: time, isStale: false })
      const context = this.clear(canvas)
      const tileStart = index * TIMELINE_TILE_WIDTH_PX * microsPerPixel
      if (context !== null) draw(context, { start: tileStart, microsPerPixel, width: TIMELINE_TILE_WIDTH_PX })
      hasDrawn = true
    }
    return hasDrawn
  }

  /** Copies the tiles to a context whose left edge is at `start` (µs). Snapping to device pixels keeps them sharp. */
  copyTo(context: CanvasRenderingContext2D, start: number): void {
    const { ratio, microsPerPixel } = this.scale
    context.save()
    context.resetTransform()
    for (const [index, { canvas }] of this.tiles) {
      const x = index * TIMELINE_TILE_WIDTH_PX - start / microsPerPixel
      context.drawImage(canvas, Math.round(x * ratio), 0)
    }
    context.restore()
  }

  private clear(canvas: HTMLCanvasElement): CanvasRenderingContext2D | null {
    const { height, ratio } = this.scale
    // Assigning a size clears the canvas.
    canvas.width = Math.ceil(TIMELINE_TILE_WIDTH_PX * ratio)
    canvas.height = Math.max(1, Math.round(height * ratio))
    const context = getContext2D(canvas)
    context?.scale(ratio, ratio)
    return context
  }

  private discard(shouldDiscard: (index: number) => boolean): void {
    for (const [index, { canvas }] of this.tiles) {
      if (!shouldDiscard(index)) continue
      this.tiles.delete(index)
      this.spareCanvases.push(canvas)
    }
  }
}

function isDueForRedraw({ isStale, drawnAt }: Tile, time: number): boolean {
  if (!isStale) return false
  return drawnAt === null || time - drawnAt >= MIN_REDRAW_INTERVAL_MS
}
