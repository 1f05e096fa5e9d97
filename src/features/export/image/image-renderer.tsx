import type { ReactNode } from 'react'
import { flushSync } from 'react-dom'
import { createRoot, type Root } from 'react-dom/client'
import { t } from '#core/i18n/translate.ts'
import { createPlaybackMoment, type PlaybackMoment } from '#engine/client/run/moment.ts'
import type { Run } from '#engine/client/run/run.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import { showToast } from '#services/ui-state/ui-store.ts'
import { LogsDrawing } from '#ui/cluster/logs/LogsDrawing.tsx'
import { buildLogsScene } from '#ui/cluster/logs/scene/logs-scene.ts'
import { getRunLogsOptions } from '#ui/cluster/logs/scene/options.ts'
import { RingDrawing } from '#ui/cluster/stage/drawing/RingDrawing.tsx'
import { buildRingScene } from '#ui/cluster/stage/scene/ring-scene.ts'
import type { TimelineViewport } from '#ui/cluster/timeline/model/layout.ts'
import { serializeSvgElement } from '#ui/images/serialize-svg.ts'
import { escapeXml, formatSvgColorAttributes } from '#ui/images/svg-attributes.ts'
import { rasterizeToPng, type SvgImage } from '#ui/images/svg-image.ts'
import { getTimelineImageHeight, TimelineImageRenderer, timelineViewportEndingAt } from './timeline-image.ts'
import '#ui/images/offscreen.css'
import './image-renderer.css'

/** The views that an exported image can include, in layout order. */
export const EXPORT_IMAGE_SECTIONS = ['stage', 'logs', 'timeline'] as const
/** A view that an exported image or video can include. */
export type ExportImageSection = (typeof EXPORT_IMAGE_SECTIONS)[number]
/** Color themes for export. `black` is for print and uses shapes and labels in place of colors. */
export const EXPORT_IMAGE_THEMES = ['light', 'dark', 'black'] as const
/** The color theme of an exported image or video. */
export type ExportImageTheme = (typeof EXPORT_IMAGE_THEMES)[number]

/** The simulation state and time that an exported image shows. */
export interface FrameToExport {
  readonly frame: Frame
  /** Simulated time in µs. */
  readonly now: number
}

const MARGIN_PX = 16
/** Width of the cluster diagram, logs or timeline when nothing is placed beside it. */
const FULL_WIDTH_PX = 904
const STAGE_HEIGHT_PX = 560
/** The cluster diagram's size and the logs' width when the two are side by side. */
const SIDE_BY_SIDE_PX = { width: 640, height: 460, logs: 670 }

interface SectionBox {
  readonly section: ExportImageSection
  readonly x: number
  readonly y: number
  readonly width: number
  readonly height: number
}

/** The size of an exported image and the positions of its sections, in pixels. Constant throughout a video. */
interface ImageLayout {
  readonly boxes: readonly SectionBox[]
  readonly width: number
  readonly height: number
}

/** Renders states of a run as standalone SVG images, using a hidden DOM container. Call `dispose` when done. */
export class ImageRenderer {
  private readonly run: Run
  private readonly timeline: TimelineImageRenderer
  private readonly container = document.createElement('div')
  private readonly root: Root

  constructor(run: Run, theme: ExportImageTheme) {
    this.run = run
    this.timeline = new TimelineImageRenderer(run)
    this.container.className = 'export-offscreen stage'
    this.container.dataset['theme'] = theme
    this.container.inert = true
    this.container.translate = false
    document.body.append(this.container)
    this.root = createRoot(this.container)
  }

  dispose(): void {
    this.root.unmount()
    this.container.remove()
  }

  render(
    { boxes, width, height }: ImageLayout,
    source: FrameToExport,
    title: string,
    view?: TimelineViewport,
  ): SvgImage {
    const background = formatSvgColorAttributes(
      'fill',
      getComputedStyle(this.container).getPropertyValue('--bg'),
    )
    const groups = boxes.map((box) => {
      const inside = this.renderSection(box, source, view)
      return `<g transform="translate(${box.x} ${box.y})">${inside}</g>`
    })
    const svg = [
      `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" viewBox="0 0 ${width} ${height}">`,
      title === '' ? '' : `<title>${escapeXml(title)}</title>`,
      `<rect width="${width}" height="${height}"${background}/>`,
      ...groups,
      '</svg>',
    ].join('\n')
    return { svg, width, height }
  }

  private renderSection(
    { section, width, height }: SectionBox,
    source: FrameToExport,
    view?: TimelineViewport,
  ): string {
    const { frame, now } = source
    switch (section) {
      case 'stage': {
        const options = { width, height, showsLogs: width === FULL_WIDTH_PX }
        return this.renderDrawing(<RingDrawing scene={buildRingScene(this.getMoment(source), options)} />)
      }
      case 'logs': {
        const options = { width, height, ...getRunLogsOptions(this.run) }
        return this.renderDrawing(<LogsDrawing scene={buildLogsScene(this.getMoment(source), options)} />)
      }
      case 'timeline': {
        const shown = view ?? timelineViewportEndingAt(now, width)
        return this.timeline.draw(now, frame.servers.length, { view: shown, height }, this.container)
      }
    }
  }

  private renderDrawing(drawing: ReactNode): string {
    flushSync(() => this.root.render(drawing))
    return [...this.container.children].map((child) => serializeSvgElement(child)).join('')
  }

  private getMoment({ frame, now }: FrameToExport): PlaybackMoment {
    const { records, player } = this.run
    const { schedule } = player
    const viewingMs = schedule.viewingTimeOf({ at: now, events: frame.events })
    return createPlaybackMoment({ frame, now, transition: 1, viewingMs, records, schedule })
  }
}

/**
 * Lays out the selected sections of an exported image: the stage and logs side by side, with the timeline
 * below.
 */
export function layOutExportImage(sections: readonly ExportImageSection[], frame: Frame): ImageLayout {
  const has = (section: ExportImageSection) => sections.includes(section)
  const isSideBySide = has('stage') && has('logs')
  const logs = { width: isSideBySide ? SIDE_BY_SIDE_PX.logs : FULL_WIDTH_PX, height: SIDE_BY_SIDE_PX.height }
  const stage = isSideBySide ? SIDE_BY_SIDE_PX : { width: FULL_WIDTH_PX, height: STAGE_HEIGHT_PX }
  const rowHeight = Math.max(has('stage') ? stage.height : 0, has('logs') ? logs.height : 0)
  const boxes: SectionBox[] = []
  if (has('stage'))
    boxes.push({ section: 'stage', x: MARGIN_PX, y: MARGIN_PX, width: stage.width, height: rowHeight })
  if (has('logs')) {
    const x = isSideBySide ? 2 * MARGIN_PX + stage.width : MARGIN_PX
    boxes.push({ section: 'logs', x, y: MARGIN_PX + Math.round((rowHeight - logs.height) / 2), ...logs })
  }
  if (has('timeline')) {
    const width = Math.max(FULL_WIDTH_PX, ...boxes.map((box) => box.x + box.width - MARGIN_PX))
    const height = getTimelineImageHeight(frame.servers.length)
    boxes.push({
      section: 'timeline',
      x: MARGIN_PX,
      y: rowHeight === 0 ? MARGIN_PX : rowHeight + 2 * MARGIN_PX,
      width,
      height,
    })
  }
  const width = Math.max(...boxes.map((box) => box.x + box.width)) + MARGIN_PX
  const height = Math.max(...boxes.map((box) => box.y + box.height)) + MARGIN_PX
  return { boxes, width, height }
}

/** Copies an image to the clipboard as a PNG and reports the outcome in a toast. */
export async function copyImageToClipboard(image: SvgImage, scale: number): Promise<void> {
  try {
    // Safari allows clipboard writes only synchronously in the click handler, so pass the promise without
    // awaiting it.
    await navigator.clipboard.write([new ClipboardItem({ 'image/png': rasterizeToPng(image, scale) })])
    showToast(t('Image copied'))
  } catch {
    showToast(t('This browser does not allow the page to copy images. Save the image instead.'), 'bad')
  }
}
