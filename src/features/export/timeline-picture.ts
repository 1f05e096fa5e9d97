import type { Run } from '../../engine/client/run/run.ts'
import type { Pen } from '../../ui/canvas/painting.ts'
import { timelineCamera } from '../../ui/cluster/timeline/camera.ts'
import { ServerStatusIndex } from '../../ui/cluster/timeline/condition-index.ts'
import { drawTimeAxis } from '../../ui/cluster/timeline/draw-axis.ts'
import { drawLaneGuides, drawServerLanes, drawTermBand } from '../../ui/cluster/timeline/draw-lanes.ts'
import { drawInterventionMarks } from '../../ui/cluster/timeline/draw-marks.ts'
import { drawMessageLines } from '../../ui/cluster/timeline/draw-messages.ts'
import { drawLaneIcons } from '../../ui/cluster/timeline/draw-signs.ts'
import { computeTimelineLayout, serverLaneY } from '../../ui/cluster/timeline/layout.ts'
import { layOutInterventionMarks } from '../../ui/cluster/timeline/marks.ts'
import { MessageIntervalIndex } from '../../ui/cluster/timeline/message-index.ts'
import { packMessageLines } from '../../ui/cluster/timeline/message-lines.ts'
import { readTimelinePalette } from '../../ui/cluster/timeline/palette.ts'
import { LaneIconIndex } from '../../ui/cluster/timeline/signs.ts'
import type { TimelineViewport } from '../../ui/cluster/timeline/view.ts'
import { serverName } from '../../ui/components/format.ts'
import { number } from './numbers.ts'
import { drawn } from './svg-pen.ts'

/** Width of the column of server names. */
const NAMES = 46
/** Padding at each end of the time axis, as a fraction of the visible duration. */
const SPARE = 0.02
const SHORTEST = 100_000
/** Minimum distance between a tick label and either edge. */
const INSET = 65

/** Returns the height in pixels of an exported timeline with one lane per server. */
export const timelineHeight = (servers: number): number => Math.max(150, 96 + 24 * servers)

/**
 * Returns a viewport `width` pixels wide that ends at `now` (µs). It starts where the on-screen timeline
 * does, or has the same duration if `now` is scrolled out of view.
 */
export function viewUpTo(now: number, width: number): TimelineViewport {
  const { start, span } = timelineCamera
  const isInView = now > start && now <= start + span
  return viewBetween(Math.max(0, isInView ? start : now - span), now, width)
}

/** Returns a viewport that fits the time from `from` to `to` (µs) into a timeline `width` pixels wide. */
export function viewBetween(from: number, to: number, width: number): TimelineViewport {
  const length = Math.max(SHORTEST, to - from)
  const plot = width - NAMES
  return { start: from - SPARE * length, perPixel: ((1 + 2 * SPARE) * length) / plot, width: plot }
}

/** Renders a run's timeline, up to a given time, as SVG markup. */
export class TimelinePicture {
  private readonly run: Run
  private readonly messages = new MessageIntervalIndex()
  private readonly conditions = new ServerStatusIndex()
  private readonly signs = new LaneIconIndex()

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
    this.conditions.update(records.conditions)
    this.signs.update(records.facts)
    const layout = computeTimelineLayout(height, servers)
    const palette = readTimelinePalette(themed)
    const end = view.start + view.width * view.perPixel
    const script = state.getState().scenario.script.filter(({ at }) => at <= now)
    const { lanes, termStarts } = this.conditions.within(view.start, end, servers)
    const part = {
      lanes,
      // A term that began before the viewport is labeled at its left edge.
      reigns: termStarts.map(({ at, term }) => ({ at: Math.max(at, view.start), term })),
      signs: this.signs.within(view.start, Math.min(end, now)),
    }
    const ground = (pen: Pen) => {
      drawLaneGuides(pen, layout, palette, view)
      const { start, perPixel, width } = view
      pen.translate(INSET, 0)
      drawTimeAxis(pen, layout, palette, {
        start: start + INSET * perPixel,
        perPixel,
        width: width - 2 * INSET,
      })
    }
    const past = (pen: Pen) => {
      drawMessageLines(pen, packMessageLines(this.messages, layout, view), layout, palette)
      drawInterventionMarks(
        pen,
        layOutInterventionMarks(pen, script, view.perPixel, layout, palette),
        layout,
        palette,
        view,
      )
      drawServerLanes(pen, part, layout, palette, view)
      drawTermBand(pen, part, layout, palette, view)
      drawLaneIcons(pen, part.signs, layout, palette, view)
    }
    const names = (pen: Pen) => {
      pen.font = `650 12px ${palette['font-ui']}`
      pen.textBaseline = 'middle'
      pen.fillStyle = palette.ink
      for (let server = 1; server <= servers; server++)
        pen.fillText(serverName(server), 4, serverLaneY(layout, server))
      pen.font = `500 10.5px ${palette['font-ui']}`
      pen.fillText('Term', 4, layout.bandTop + layout.bandHeight / 2)
    }
    const known = number(Math.max(0, Math.min(view.width, (now - view.start) / view.perPixel)))
    return [
      `<clipPath id="past"><path d="M0 0h${known}v${height}h-${known}z"/></clipPath>`,
      drawn(names),
      `<g transform="translate(${NAMES} 0)">${drawn(ground)}<g clip-path="url(#past)">${drawn(past)}</g></g>`,
    ].join('')
  }
}
