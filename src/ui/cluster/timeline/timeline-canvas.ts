import { requestRedraw } from '#engine/client/run/frame-loop.ts'
import type { Run } from '#engine/client/run/run.ts'
import { attachCanvasRenderer, type CanvasRendererHandle } from '../../canvas/render-worker-client.ts'
import { timelineCamera } from './camera.ts'
import type {
  HighlightedMessageLine,
  TimelineRenderCommand,
  TimelineRenderConfig,
} from './canvas/timeline-renderer.ts'
import { TimelineRenderer } from './canvas/timeline-renderer.ts'
import { ServerStatusHistory, TimelineEventIconIndex } from './model/lane-indexes.ts'
import type { TimelineViewport } from './model/layout.ts'
import { isSameTimelineLayout, type TimelineLayout } from './model/layout.ts'
import { MessageIntervalIndex } from './model/message-index.ts'
import { computeMessageLine, packMessageLines } from './model/message-lines.ts'
import {
  TIMELINE_TILE_OVERHANG_PX,
  TIMELINE_TILE_WIDTH_PX,
  TimelineTileRedrawTracker,
} from './model/tiles.ts'

const HIGHLIGHT_WIDTH_PX = { hovered: 2.4, selected: 3.4 } as const

/** What to draw in one frame. `hovered` and `selected` are message serial numbers, or −1. */
interface DisplayState extends Pick<TimelineRenderConfig, 'layout' | 'palette' | 'marks' | 'height'> {
  /** The time (µs) up to which the run has been simulated. */
  readonly simulatedUntil: number
  /** The playhead's position, in CSS pixels from the left edge. */
  readonly playhead: number
  readonly hovered: number
  readonly selected: number
}

/**
 * Owns the timeline's canvas on the main thread. Indexes the run's records and sends changed tiles to
 * `TimelineRenderer`.
 */
export class TimelineCanvas {
  private readonly run: Run
  readonly messages = new MessageIntervalIndex()
  readonly statuses = new ServerStatusHistory()
  readonly icons = new TimelineEventIconIndex()
  private readonly canvas = document.createElement('canvas')
  private readonly renderer: CanvasRendererHandle<TimelineRenderCommand>
  private readonly messageTiles = new TimelineTileRedrawTracker()
  private readonly laneTiles = new TimelineTileRedrawTracker()
  private config: TimelineRenderConfig | null = null
  /**
   * The time range, playhead position and highlights last sent to the renderer, used to skip redundant draws.
   */
  private shown: readonly number[] = []

  constructor(run: Run, host: HTMLElement) {
    this.run = run
    host.append(this.canvas)
    this.renderer = attachCanvasRenderer(TimelineRenderer, this.canvas)
  }

  dispose(): void {
    this.renderer.close()
    this.canvas.remove()
  }

  /** Indexes new records and invalidates the tiles that they affect. */
  update(): void {
    this.messages.update(this.run.records, (from, to) => this.messageTiles.invalidate(from, to))
    const changedFrom = this.statuses.update(this.run.records.statusChanges)
    if (changedFrom < Infinity) this.laneTiles.invalidate(changedFrom, Infinity, true)
    // Icons are frequent and not urgent, so their redraw is throttled.
    const iconsFrom =
      this.icons.update(this.run.records.facts) - TIMELINE_TILE_OVERHANG_PX * timelineCamera.microsPerPixel
    if (iconsFrom < Infinity) this.laneTiles.invalidate(iconsFrom, Infinity)
  }

  show({ simulatedUntil, playhead, hovered, selected, ...appearance }: DisplayState, time: number): void {
    const { start, microsPerPixel, width } = timelineCamera
    const isNew = this.configure({ ...appearance, width, ratio: devicePixelRatio, microsPerPixel })
    const drew = this.drawTiles(appearance.layout, time)
    const end = Math.min(simulatedUntil, start + timelineCamera.span)
    const shown = [start, end, playhead, hovered, selected]
    if (!isNew && !drew && shown.every((value, i) => value === this.shown[i])) return
    this.shown = shown
    const highlights = [
      ...this.highlight(hovered, HIGHLIGHT_WIDTH_PX.hovered),
      ...this.highlight(selected, HIGHLIGHT_WIDTH_PX.selected),
    ]
    this.renderer.send({ kind: 'show', start, simulatedUntil: end, playhead, highlights })
  }

  private configure(config: TimelineRenderConfig): boolean {
    if (this.config !== null && isSameConfig(config, this.config)) return false
    this.config = config
    this.canvas.style.width = `${config.width}px`
    this.canvas.style.height = `${config.height}px`
    this.messageTiles.clear(config.microsPerPixel)
    this.laneTiles.clear(config.microsPerPixel)
    this.renderer.send({ kind: 'configure', config })
    return true
  }

  private drawTiles(layout: TimelineLayout, time: number): boolean {
    const { start, microsPerPixel, width } = timelineCamera
    const viewOf = (index: number): TimelineViewport => {
      return {
        start: index * TIMELINE_TILE_WIDTH_PX * microsPerPixel,
        microsPerPixel,
        width: TIMELINE_TILE_WIDTH_PX,
      }
    }
    const messages = this.messageTiles.takeDue(start, width, time)
    for (const index of messages) {
      const lines = packMessageLines(this.messages, layout, viewOf(index))
      this.renderer.send({ kind: 'messages', index, lines }, [lines.buffer])
    }
    const lanes = this.laneTiles.takeDue(start, width, time)
    for (const index of lanes) {
      const from = viewOf(index).start
      const to = from + TIMELINE_TILE_WIDTH_PX * microsPerPixel
      const icons = this.icons.within(
        from - TIMELINE_TILE_OVERHANG_PX * microsPerPixel,
        to + TIMELINE_TILE_OVERHANG_PX * microsPerPixel,
      )
      const slice = { ...this.statuses.within(from, to, layout.servers), icons }
      this.renderer.send({ kind: 'lanes', index, slice })
    }
    if (this.messageTiles.hasPending || this.laneTiles.hasPending) requestRedraw()
    return messages.length + lanes.length > 0
  }

  private highlight(serial: number, width: number): HighlightedMessageLine[] {
    const record = this.run.records.message(serial)
    return record === undefined || this.config === null
      ? []
      : [{ ...computeMessageLine(record, this.config.layout), width }]
  }
}

const isSameConfig = (a: TimelineRenderConfig, b: TimelineRenderConfig): boolean =>
  a.width === b.width &&
  a.height === b.height &&
  a.ratio === b.ratio &&
  a.microsPerPixel === b.microsPerPixel &&
  a.palette === b.palette &&
  a.marks === b.marks &&
  isSameTimelineLayout(a.layout, b.layout)
