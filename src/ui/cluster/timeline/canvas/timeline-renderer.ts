import { unreachable } from '#core/base/assert.ts'
import {
  type AnyCanvas,
  type CanvasRenderer,
  type Context2D,
  createBufferCanvas,
  getContext2D,
} from '../../../canvas/renderer.ts'
import type { TimelineLaneData } from '../model/lane-indexes.ts'
import type { TimelineLayout, TimelineViewport } from '../model/layout.ts'
import type { PackedMessageLines, TimelineMessageLine } from '../model/message-lines.ts'
import {
  getVisibleTimelineTileRange,
  shouldKeepTimelineTileCached,
  TIMELINE_TILE_WIDTH_PX,
} from '../model/tiles.ts'
import type { TimelineInterventionMark } from './draw-annotations.ts'
import { drawInterventionMarks, drawPlayhead, drawTimeAxis } from './draw-annotations.ts'
import {
  drawLaneGuides,
  drawServerLanes,
  drawTimelineEventIcons,
  drawTimelineTermBand,
} from './draw-lanes.ts'
import { drawHighlightedMessageLine, drawMessageLines } from './draw-messages.ts'
import type { TimelinePalette } from './palette.ts'

/** The timeline's size, zoom and appearance. Changing any of it invalidates all tiles. */
export interface TimelineRenderConfig {
  readonly width: number
  readonly height: number
  /** Device pixels per CSS pixel. */
  readonly ratio: number
  readonly microsPerPixel: number
  readonly layout: TimelineLayout
  readonly palette: TimelinePalette
  readonly marks: readonly TimelineInterventionMark[]
}

/** The line of a hovered or selected message, with its stroke width in CSS pixels. */
export type HighlightedMessageLine = TimelineMessageLine & { readonly width: number }

/** An update that the main thread sends to `TimelineRenderer`. */
export type TimelineRenderCommand =
  /** Replaces the configuration and discards all tiles. */
  | { readonly kind: 'configure'; readonly config: TimelineRenderConfig }
  /** Redraws the message lines of the timeline tile at `index`. */
  | { readonly kind: 'messages'; readonly index: number; readonly lines: PackedMessageLines }
  | { readonly kind: 'lanes'; readonly index: number; readonly slice: TimelineLaneData }
  /**
   * Draws the visible part of the timeline. `start` is the time at its left edge, and `simulatedUntil` is the
   * time at which the server lanes end, both in µs.
   */
  | {
      readonly kind: 'show'
      readonly start: number
      readonly simulatedUntil: number
      /** The playhead's position, in CSS pixels from the left edge. */
      readonly playhead: number
      readonly highlights: readonly HighlightedMessageLine[]
    }

interface Tile {
  readonly messages: AnyCanvas
  /** The static layer: lane guides, intervention marks and the axis. */
  readonly annotations: AnyCanvas
  readonly lanes: AnyCanvas
}

/**
 * Draws the timeline into cached tiles and composites the visible ones. Runs in the render worker or on the
 * main thread.
 */
export class TimelineRenderer implements CanvasRenderer<TimelineRenderCommand> {
  static readonly kind = 'timeline'
  private readonly surface: AnyCanvas
  private readonly context: Context2D | null
  private readonly tiles = new Map<number, Tile>()
  /** Tiles available for reuse. Browsers take seconds to free a discarded canvas. */
  private pool: Tile[] = []
  private config: TimelineRenderConfig | null = null
  private shown: TimelineRenderCommand & { kind: 'show' } = {
    kind: 'show',
    start: 0,
    simulatedUntil: 0,
    playhead: 0,
    highlights: [],
  }

  constructor(surface: AnyCanvas) {
    this.surface = surface
    this.context = getContext2D(surface)
  }

  receive(command: TimelineRenderCommand): void {
    switch (command.kind) {
      case 'configure':
        this.configure(command.config)
        return
      case 'messages':
        this.draw(command.index, 'messages', (context, { layout, palette }) =>
          drawMessageLines(context, command.lines, layout, palette),
        )
        return
      case 'lanes':
        this.draw(command.index, 'lanes', (context, { layout, palette }, view) => {
          drawServerLanes(context, command.slice, layout, palette, view)
          drawTimelineTermBand(context, command.slice, layout, palette, view)
          drawTimelineEventIcons(context, command.slice.icons, layout, palette, view)
        })
        return
      case 'show':
        this.shown = command
        this.recycleTiles()
        return
      default:
        unreachable(command)
    }
  }

  private configure(config: TimelineRenderConfig): void {
    const { surface } = this
    const isSameSize = this.config?.height === config.height && this.config.ratio === config.ratio
    this.pool = isSameSize ? [...this.pool, ...this.tiles.values()] : []
    this.tiles.clear()
    this.config = config
    surface.width = Math.round(config.width * config.ratio)
    surface.height = Math.round(config.height * config.ratio)
  }

  /** Clears one layer of the tile at `index` and repaints it by calling `drawing`. */
  private draw(
    index: number,
    layer: keyof Tile,
    drawing: (context: Context2D, config: TimelineRenderConfig, view: TimelineViewport) => void,
  ): void {
    const { config } = this
    if (config === null) return
    const context = getContext2D(this.tile(index, config)[layer])
    if (context === null) return
    context.clearRect(0, 0, TIMELINE_TILE_WIDTH_PX, config.height)
    drawing(context, config, {
      start: index * TIMELINE_TILE_WIDTH_PX * config.microsPerPixel,
      microsPerPixel: config.microsPerPixel,
      width: TIMELINE_TILE_WIDTH_PX,
    })
  }

  private tile(index: number, config: TimelineRenderConfig): Tile {
    const found = this.tiles.get(index)
    if (found !== undefined) return found
    const tile = this.pool.pop() ?? blankTile(config)
    for (const surface of Object.values(tile))
      getContext2D(surface)?.clearRect(0, 0, TIMELINE_TILE_WIDTH_PX, config.height)
    this.tiles.set(index, tile)
    this.draw(index, 'annotations', (context, { layout, palette, marks }, view) => {
      drawLaneGuides(context, layout, palette, view)
      drawInterventionMarks(context, marks, layout, palette, view)
      drawTimeAxis(context, layout, palette, view)
    })
    return tile
  }

  private recycleTiles(): void {
    const { config, shown } = this
    if (config === null) return
    const [first, last] = getVisibleTimelineTileRange(shown.start, config.width, config.microsPerPixel)
    for (const [index, tile] of this.tiles) {
      if (shouldKeepTimelineTileCached(index, first, last)) continue
      this.tiles.delete(index)
      this.pool.push(tile)
    }
  }

  paint(): void {
    const { context, config, shown } = this
    if (context === null || config === null) return
    const { width, height, ratio, microsPerPixel, palette } = config
    context.setTransform(1, 0, 0, 1, 0, 0)
    context.clearRect(0, 0, this.surface.width, this.surface.height)
    this.copyLayer(context, 'messages', config)
    context.setTransform(ratio, 0, 0, ratio, 0, 0)
    for (const { t1, y1, t2, y2, width: stroke } of shown.highlights) {
      const [x1, x2] = [(t1 - shown.start) / microsPerPixel, (t2 - shown.start) / microsPerPixel]
      drawHighlightedMessageLine(context, { x1, y1, x2, y2 }, palette, stroke)
    }
    context.setTransform(1, 0, 0, 1, 0, 0)
    this.copyLayer(context, 'annotations', config)
    const simulatedUntil = Math.max(0, Math.min(width, (shown.simulatedUntil - shown.start) / microsPerPixel))
    context.save()
    context.beginPath()
    context.rect(0, 0, Math.round(simulatedUntil * ratio), Math.round(height * ratio))
    context.clip()
    this.copyLayer(context, 'lanes', config)
    context.restore()
    context.setTransform(ratio, 0, 0, ratio, 0, 0)
    drawPlayhead(context, shown.playhead, width, config.layout, palette)
  }

  /** Draws one layer of every visible tile onto `context`, snapped to device pixels to keep lines sharp. */
  private copyLayer(
    context: Context2D,
    layer: keyof Tile,
    { microsPerPixel, ratio }: TimelineRenderConfig,
  ): void {
    for (const [index, tile] of this.tiles) {
      const x = Math.round((index * TIMELINE_TILE_WIDTH_PX - this.shown.start / microsPerPixel) * ratio)
      if (x < this.surface.width && x + TIMELINE_TILE_WIDTH_PX * ratio > 0)
        context.drawImage(tile[layer], x, 0)
    }
  }
}

function blankTile({ height, ratio }: TimelineRenderConfig): Tile {
  const blank = () => {
    const surface = createBufferCanvas(
      Math.ceil(TIMELINE_TILE_WIDTH_PX * ratio),
      Math.max(1, Math.round(height * ratio)),
    )
    getContext2D(surface)?.setTransform(ratio, 0, 0, ratio, 0, 0)
    return surface
  }
  return { messages: blank(), annotations: blank(), lanes: blank() }
}
