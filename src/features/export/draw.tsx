import { flushSync } from 'react-dom'
import { createRoot, type Root } from 'react-dom/client'
import type { Run } from '../../engine/client/run/run.ts'
import type { Frame } from '../../engine/protocol/protocol.ts'
import { serializeClientStatuses } from '../../ui/cluster/stage/Clients.tsx'
import { packStageScene } from '../../ui/cluster/stage/flight-canvas.ts'
import { computeStageLayout } from '../../ui/cluster/stage/geometry.ts'
import { drawInFlightMessages, drawMessageLosses, drawServerTimers } from '../../ui/cluster/stage/paint.ts'
import { readStagePalette } from '../../ui/cluster/stage/palette.ts'
import type { TimelineViewport } from '../../ui/cluster/timeline/view.ts'
import { asSeen } from './as-seen.ts'
import { painted } from './ink.ts'
import { type LogsLayout, LogsPicture, layOutLogs } from './LogsPicture.tsx'
import { StagePicture } from './StagePicture.tsx'
import { drawn } from './svg-pen.ts'
import { escaped } from './text.ts'
import { TimelinePicture, timelineHeight, viewUpTo } from './timeline-picture.ts'
import './picture.css'

/** The views that an exported image can include, in layout order. */
export const PARTS = ['stage', 'logs', 'timeline'] as const
export type Part = (typeof PARTS)[number]
/** Color themes for export. `black` is for print and uses shapes and labels in place of colors. */
export const INKS = ['light', 'dark', 'black'] as const
export type Ink = (typeof INKS)[number]

/** A standalone SVG document and its size in pixels. */
export interface Picture {
  readonly svg: string
  readonly width: number
  readonly height: number
}

/** The simulation state and time that an exported image shows. */
export interface Moment {
  readonly frame: Frame
  /** Simulated time in µs. */
  readonly now: number
  /**
   * Playback runs at 1/slowdown of real speed. Determines how long the animation of a dropped message lasts.
   */
  readonly slowdown?: number
}

const EDGE = 16
/** Width of a section that has its row to itself. */
const ALONE = 904
const STAGE = 560
/** The stage's size and the logs' maximum width when they share a row. */
const BESIDE = { width: 640, height: 460, logs: 670 }
const INSETS = { top: 14, bottom: 14 }

interface Place {
  readonly part: Part
  readonly x: number
  readonly y: number
  readonly width: number
  readonly height: number
}

/** The size of an exported image and the positions of its sections, in pixels. Constant throughout a video. */
export interface Arrangement {
  readonly places: readonly Place[]
  readonly logs: LogsLayout
  readonly width: number
  readonly height: number
}

/** Renders states of a run as standalone SVG images, using a hidden DOM container. Call `dispose` when done. */
export class Easel {
  private readonly run: Run
  private readonly ink: Ink
  private readonly timeline: TimelinePicture
  private readonly box = document.createElement('div')
  private readonly root: Root

  constructor(run: Run, ink: Ink) {
    this.run = run
    this.ink = ink
    this.timeline = new TimelinePicture(run)
    this.box.className = 'picture-easel stage'
    this.box.dataset['theme'] = ink
    this.box.inert = true
    this.box.translate = false
    document.body.append(this.box)
    this.root = createRoot(this.box)
  }

  remove(): void {
    this.root.unmount()
    this.box.remove()
  }

  draw(
    { places, logs, width, height }: Arrangement,
    moment: Moment,
    title: string,
    view?: TimelineViewport,
  ): Picture {
    const ground = painted('fill', getComputedStyle(this.box).getPropertyValue('--bg'))
    const drawn = places.map((place) => {
      const inside = this.part(place, moment, logs, view)
      return `<g transform="translate(${place.x} ${place.y})">${inside}</g>`
    })
    const svg = [
      `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" viewBox="0 0 ${width} ${height}">`,
      title === '' ? '' : `<title>${escaped(title)}</title>`,
      `<rect width="${width}" height="${height}"${ground}/>`,
      ...drawn,
      '</svg>',
    ].join('\n')
    return { svg, width, height }
  }

  private part(
    { part, width, height }: Place,
    moment: Moment,
    logs: LogsLayout,
    view?: TimelineViewport,
  ): string {
    const { frame, now } = moment
    switch (part) {
      case 'stage':
        return this.stage(moment, width, height)
      case 'logs':
        flushSync(() => this.root.render(<LogsPicture frame={frame} layout={logs} />))
        return this.seen()[0] ?? ''
      case 'timeline': {
        const shown = view ?? viewUpTo(now, width)
        return this.timeline.draw(now, frame.servers.length, { view: shown, height }, this.box)
      }
    }
  }

  private stage({ frame, now, slowdown }: Moment, width: number, height: number): string {
    const layout = computeStageLayout(frame.servers.length, width, height, INSETS)
    const clients = serializeClientStatuses(this.run, frame.clients)
    const isBlack = this.ink === 'black'
    flushSync(() =>
      this.root.render(<StagePicture frame={frame} layout={layout} clients={clients} isBlack={isBlack} />),
    )
    const [servers = '', roles = ''] = this.seen()
    const moving = drawn((pen) => {
      const easel = {
        pen,
        palette: readStagePalette(this.box),
        sprites: null,
        layout,
        ratio: 1,
        trails: true,
        steps: false,
      }
      const what = { ...packStageScene(this.run, frame, now, slowdown), selected: -1 }
      drawServerTimers(easel, what, now)
      drawInFlightMessages(easel, what, now)
      drawMessageLosses(easel, what, now)
    })
    return servers + moving + roles
  }

  private seen(): string[] {
    return [...this.box.children].map((child) => asSeen(child))
  }
}

/**
 * Lays out the selected sections of an exported image: the stage and logs side by side, with the timeline
 * below.
 */
export function arrange(parts: readonly Part[], frame: Frame): Arrangement {
  const has = (part: Part) => parts.includes(part)
  const isBeside = has('stage') && has('logs')
  const logs = layOutLogs(frame, isBeside ? BESIDE.logs : ALONE)
  const stage = isBeside ? BESIDE : { width: ALONE, height: STAGE }
  const high = Math.max(has('stage') ? stage.height : 0, has('logs') ? logs.height : 0)
  const places: Place[] = []
  if (has('stage')) places.push({ part: 'stage', x: EDGE, y: EDGE, width: stage.width, height: high })
  if (has('logs')) {
    const x = isBeside ? 2 * EDGE + stage.width : EDGE
    places.push({ part: 'logs', x, y: EDGE + Math.round((high - logs.height) / 2), ...logs })
  }
  if (has('timeline')) {
    const width = Math.max(ALONE, ...places.map((place) => place.x + place.width - EDGE))
    const height = timelineHeight(frame.servers.length)
    places.push({ part: 'timeline', x: EDGE, y: high === 0 ? EDGE : high + 2 * EDGE, width, height })
  }
  const width = Math.max(...places.map((place) => place.x + place.width)) + EDGE
  const height = Math.max(...places.map((place) => place.y + place.height)) + EDGE
  return { places, logs, width, height }
}
