import { t } from '#core/i18n/translate.ts'
import type { Run } from '#engine/client/run/run.ts'
import { clamp } from '#ui/cluster/scene/geometry.ts'
import { timelineCamera } from '#ui/cluster/timeline/camera.ts'
import type { Context2D } from '#ui/cluster/timeline/canvas/context.ts'
import { drawInterventionMarks, drawTimeAxis } from '#ui/cluster/timeline/canvas/draw-annotations.ts'
import { drawLaneGuides, drawLanes } from '#ui/cluster/timeline/canvas/draw-lanes.ts'
import { drawMessageLines } from '#ui/cluster/timeline/canvas/draw-messages.ts'
import { readTimelinePalette } from '#ui/cluster/timeline/canvas/palette.ts'
import { layOutInterventionMarks } from '#ui/cluster/timeline/intervention-marks.ts'
import { ServerStatusHistory, TimelineEventIconIndex } from '#ui/cluster/timeline/model/lane-indexes.ts'
import type { TimelineViewport } from '#ui/cluster/timeline/model/layout.ts'
import { computeTimelineLayout, serverLaneY } from '#ui/cluster/timeline/model/layout.ts'
import { MessageIntervalIndex } from '#ui/cluster/timeline/model/message-index.ts'
import { listMessageLines } from '#ui/cluster/timeline/model/message-lines.ts'
import { formatServerName } from '#ui/components/format.ts'
import { formatSvgNumber } from '#ui/images/svg-attributes.ts'
import { recordCanvasAsSvg } from './canvas-recorder.ts'

/** Width of the column of server names. */
const NAME_WIDTH_PX = 46
/** Padding at each end of the time axis, as a fraction of the visible duration. */
const PADDING_RATIO = 0.02
const MIN_DURATION_MICROS = 100_000
/** Minimum distance between a tick label and either end of the time axis. */
const AXIS_INSET_PX = 65

/** Returns the height in pixels of an exported timeline with one lane per server. */
export const getTimelineImageHeight = (servers: number): number => Math.max(150, 96 + 24 * servers)

/**
 * Returns the time range of an exported timeline that ends at the given time (µs). It starts where the
 * on-screen timeline starts or, if the end time is off screen, has the same duration.
 */
export function timelineViewportEndingAt(now: number, width: number): TimelineViewport {
  const { start, span } = timelineCamera
  const isInView = now > start && now <= start + span
  return timelineViewportBetween(Math.max(0, isInView ? start : now - span), now, width)
}

/** Returns a viewport that fits a time range (µs) into an exported timeline of the given width in pixels. */
export function timelineViewportBetween(from: number, to: number, width: number): TimelineViewport {
  const length = Math.max(MIN_DURATION_MICROS, to - from)
  const plot = width - NAME_WIDTH_PX
  return {
    start: from - PADDING_RATIO * length,
    microsPerPixel: ((1 + 2 * PADDING_RATIO) * length) / plot,
    width: plot,
  }
}

/** Renders a run's timeline, up to a given time, as SVG markup. */
export class TimelineImageRenderer {
  private readonly run: Run
  private readonly messages = new MessageIntervalIndex()
  private readonly statusHistory = new ServerStatusHistory()
  private readonly icons = new TimelineEventIconIndex()

  constructor(run: Run) {
    this.run = run
  }

  draw(
    now: number,
    servers: number,
    { view, height }: { view: TimelineViewport; height: number },
    themed: Element,
  ): string {
    const { records, state } = this.run
    this.messages.update(records, () => undefined)
    this.statusHistory.update(records.statusChanges)
    this.icons.update(records.facts)
    const layout = computeTimelineLayout(height, servers)
    const palette = readTimelinePalette(themed)
    const end = view.start + view.width * view.microsPerPixel
    const script = state.getState().scenario.script.filter(({ at }) => at <= now)
    const { lanes, termStarts } = this.statusHistory.within(view.start, end, servers)
    const part = {
      lanes,
      // A term that began before the viewport is labeled at its left edge.
      termStarts: termStarts.map((start) => ({ ...start, at: Math.max(start.at, view.start) })),
      icons: this.icons.within(view.start, Math.min(end, now)),
    }
    const drawBackground = (context: Context2D) => {
      drawLaneGuides({ context, layout, palette, view })
      const inset = {
        ...view,
        start: view.start + AXIS_INSET_PX * view.microsPerPixel,
        width: view.width - 2 * AXIS_INSET_PX,
      }
      context.translate(AXIS_INSET_PX, 0)
      drawTimeAxis({ context, layout, palette, view: inset })
    }
    const drawHistory = (context: Context2D) => {
      const surface = { context, layout, palette, view }
      drawMessageLines(surface, listMessageLines(this.messages, layout, view))
      drawInterventionMarks(surface, layOutInterventionMarks(surface, script))
      drawLanes(surface, part)
    }
    const drawLabels = (context: Context2D) => {
      context.font = `650 12px ${palette['font-ui']}`
      context.textBaseline = 'middle'
      context.fillStyle = palette.ink
      for (let server = 1; server <= servers; server++)
        context.fillText(formatServerName(server), 4, serverLaneY(layout, server))
      context.font = `500 10.5px ${palette['font-ui']}`
      context.fillText(t('Term'), 4, layout.bandTop + layout.bandHeight / 2)
    }
    const pastWidth = formatSvgNumber(clamp((now - view.start) / view.microsPerPixel, 0, view.width))
    return [
      `<clipPath id="past"><path d="M0 0h${pastWidth}v${height}h-${pastWidth}z"/></clipPath>`,
      recordCanvasAsSvg(drawLabels),
      `<g transform="translate(${NAME_WIDTH_PX} 0)">${recordCanvasAsSvg(drawBackground)}<g clip-path="url(#past)">${recordCanvasAsSvg(drawHistory)}</g></g>`,
    ].join('')
  }
}
