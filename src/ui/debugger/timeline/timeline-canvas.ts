import { shallow } from 'zustand/shallow'
import type { ServerId } from '#core/base/ids.ts'
import { requestRedraw } from '#engine/client/run/frame-loop.ts'
import type { Run } from '#engine/client/run/run.ts'
import { timelineCamera } from './camera.ts'
import { getContext2D, type TimelineSurface } from './canvas/context.ts'
import {
  drawInterventionMarks,
  drawPlayhead,
  drawTimeAxis,
  type TimelineInterventionMark,
} from './canvas/draw-annotations.ts'
import { drawLaneGuides, drawLanes } from './canvas/draw-lanes.ts'
import { drawHighlightedMessageLine, drawMessageLines } from './canvas/draw-messages.ts'
import type { TimelinePalette } from './canvas/palette.ts'
import { TileLayer, type TileScale } from './canvas/tile-layer.ts'
import { ServerStatusHistory } from './model/lane-indexes.ts'
import { isSameTimelineLayout, type TimelineLayout } from './model/layout.ts'
import { MessageIntervalIndex } from './model/message-index.ts'
import { listMessageLines, placeMessageLine } from './model/message-lines.ts'

const HIGHLIGHT_WIDTH_PX = { hovered: 2.4, selected: 3.4 } as const

/** The timeline's appearance. Changing any of it discards all tiles. */
interface Appearance {
  /** In CSS pixels. */
  readonly height: number
  readonly layout: TimelineLayout
  readonly palette: TimelinePalette
  /** The labeled lines for interventions. */
  readonly marks: readonly TimelineInterventionMark[]
  /** The server whose messages are drawn, or `null` for all. */
  readonly server: ServerId | null
}

/** What changes without affecting the tiles. */
interface Overlay {
  /** The time (µs) up to which the run has been simulated. */
  readonly simulatedUntil: number
  /** The playhead's position, in CSS pixels from the left edge. */
  readonly playhead: number
  /** The serial numbers of the messages to highlight, or `null` for none. */
  readonly hovered: number | null
  readonly selected: number | null
}

/** Everything that the size of the canvas and the content of the tiles depend on, apart from the run's records. */
type Config = Appearance & TileScale & { readonly width: number }

/**
 * Owns the timeline's canvas. It indexes the run's records, draws them into tiles, and shows the visible ones.
 *
 * The picture has three layers: the messages, the annotations (guide lines, labeled marks and the axis) and the lanes.
 * Each is cached in tiles, so a paint only copies tiles and adds the highlights and the playhead.
 */
export class TimelineCanvas {
  private readonly run: Run
  readonly messages = new MessageIntervalIndex()
  readonly statuses = new ServerStatusHistory()
  private readonly canvas = document.createElement('canvas')
  private readonly layers = {
    messages: new TileLayer(),
    annotations: new TileLayer(),
    lanes: new TileLayer(),
  }
  private config: Config | null = null
  /** The overlay and the start time that were last painted, used to skip redundant paints. */
  private lastPainted: (Overlay & { readonly start: number }) | null = null

  constructor(run: Run, host: HTMLElement) {
    this.run = run
    host.append(this.canvas)
  }

  dispose(): void {
    this.canvas.remove()
  }

  /** Indexes new records and invalidates the tiles that they affect. */
  update(): void {
    const { messages, lanes } = this.layers
    this.messages.update(this.run.records, (from, to) => messages.invalidate(from, to))
    const changedFrom = this.statuses.update(this.run.records.statusChanges)
    if (changedFrom !== null) lanes.invalidate(changedFrom, Infinity, true)
  }

  /** Paints what the camera sees, unless it is unchanged. `time` is the wall-clock time in milliseconds. */
  show(appearance: Appearance, overlay: Overlay, time: number): void {
    const { start, span, microsPerPixel, width } = timelineCamera
    this.configure({ ...appearance, width, ratio: devicePixelRatio, microsPerPixel })
    const hasNewTiles = this.redrawTiles(appearance, time)
    // Limit `simulatedUntil` to the view, so that progress beyond the right edge does not cause a paint.
    const toPaint = { ...overlay, start, simulatedUntil: Math.min(overlay.simulatedUntil, start + span) }
    if (!hasNewTiles && shallow(toPaint, this.lastPainted)) return
    this.lastPainted = toPaint
    const context = getContext2D(this.canvas)
    if (context !== null) this.paint(context, appearance, toPaint)
  }

  /** Resizes the canvas and discards all tiles, unless the configuration is unchanged. */
  private configure(config: Config): void {
    if (this.config !== null && isSameConfig(config, this.config)) return
    this.config = config
    const { width, height, ratio } = config
    this.canvas.style.width = `${width}px`
    this.canvas.style.height = `${height}px`
    this.canvas.width = Math.round(width * ratio)
    this.canvas.height = Math.round(height * ratio)
    getContext2D(this.canvas)?.scale(ratio, ratio)
    for (const layer of Object.values(this.layers)) layer.reset(config)
  }

  /** Draws the visible tiles that are missing or due for a redraw. Returns whether there were any. */
  private redrawTiles({ layout, palette, marks, server }: Appearance, time: number): boolean {
    const { messages, annotations, lanes } = this.layers
    const redraw = (layer: TileLayer, draw: (surface: TimelineSurface) => void) =>
      layer.redraw(timelineCamera, time, (context, view) => draw({ context, layout, palette, view }))
    const drawn = [
      redraw(messages, (surface) =>
        drawMessageLines(surface, listMessageLines(this.messages, layout, surface.view, server)),
      ),
      redraw(annotations, (surface) => {
        drawLaneGuides(surface)
        drawInterventionMarks(surface, marks)
        drawTimeAxis(surface)
      }),
      redraw(lanes, (surface) => {
        const { start, width, microsPerPixel } = surface.view
        drawLanes(surface, this.statuses.within(start, start + width * microsPerPixel, layout.servers))
      }),
    ]
    // A tile whose redraw was postponed needs another animation frame, even if playback is paused.
    if (messages.hasPending) requestRedraw()
    return drawn.includes(true)
  }

  private paint(
    context: CanvasRenderingContext2D,
    { height, layout, palette }: Appearance,
    overlay: Overlay,
  ): void {
    const { start, width } = timelineCamera
    const surface = { context, layout, palette, view: timelineCamera }
    context.clearRect(0, 0, width + 1, height + 1)
    this.layers.messages.copyTo(context, start)
    for (const kind of ['hovered', 'selected'] as const) {
      const serial = overlay[kind]
      const record = serial === null ? undefined : this.run.records.message(serial)
      if (record === undefined) continue
      const line = placeMessageLine(record, layout, timelineCamera)
      drawHighlightedMessageLine(surface, line, HIGHLIGHT_WIDTH_PX[kind])
    }
    this.layers.annotations.copyTo(context, start)
    // The tiles extend each lane's last status without end, so clip the lanes to the time simulated so far.
    context.save()
    context.beginPath()
    const simulatedWidth = Math.round(timelineCamera.xOf(overlay.simulatedUntil))
    context.rect(0, 0, Math.max(0, simulatedWidth), height)
    context.clip()
    this.layers.lanes.copyTo(context, start)
    context.restore()
    drawPlayhead(surface, overlay.playhead)
  }
}

const isSameConfig = ({ layout: a, ...restOfA }: Config, { layout: b, ...restOfB }: Config): boolean =>
  isSameTimelineLayout(a, b) && shallow(restOfA, restOfB)
