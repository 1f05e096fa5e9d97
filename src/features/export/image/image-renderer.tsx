import { flushSync } from 'react-dom'
import { createRoot, type Root } from 'react-dom/client'
import { t } from '#core/i18n/translate.ts'
import type { PlaybackMoment } from '#engine/client/run/moment.ts'
import type { Run } from '#engine/client/run/run.ts'
import type { Frame, LogWindow } from '#engine/protocol/protocol.ts'
import { showToast } from '#services/ui-state/ui-store.ts'
import { LogsDrawing } from '#ui/cluster/logs/LogsDrawing.tsx'
import { buildLogsScene } from '#ui/cluster/logs/scene/logs-scene.ts'
import { getRunLogsOptions } from '#ui/cluster/logs/scene/options.ts'
import { RingDrawing } from '#ui/cluster/ring/drawing/RingDrawing.tsx'
import { buildRingScene } from '#ui/cluster/ring/scene/ring-scene.ts'
import type { TimelineViewport } from '#ui/cluster/timeline/model/layout.ts'
import { serializeSvgElement } from '#ui/images/serialize-svg.ts'
import { rasterizeToPng, type SvgImage, toSvgImage } from '#ui/images/svg-image.ts'
import { getTimelineImageHeight, TimelineImageRenderer, timelineViewportEndingAt } from './timeline-image.ts'
import '#ui/images/offscreen.css'
import '#ui/images/black-theme.css'

/** The views that an exported image can include, in layout order. */
export const EXPORT_IMAGE_SECTIONS = ['ring', 'logs', 'timeline'] as const
/** A view that an exported image or video can include. */
export type ExportImageSection = (typeof EXPORT_IMAGE_SECTIONS)[number]
/** Color themes for export. `black` is for print and uses shapes and labels in place of colors. */
export const EXPORT_IMAGE_THEMES = ['light', 'dark', 'black'] as const
/** The color theme of an exported image or video. */
export type ExportImageTheme = (typeof EXPORT_IMAGE_THEMES)[number]

/** The log entries that a frame must include to be exported. */
export const EXPORT_LOG_WINDOW: LogWindow = { first: 'head', columns: 48 }

const MARGIN_PX = 16
/** Width of the ring, logs or timeline when nothing is placed beside it. */
const FULL_WIDTH_PX = 904
const SIDE_BY_SIDE_WIDTHS_PX = { ring: 460, logs: 620 }
/** Exports end up on slides, where they are seen from afar or scaled down. */
const MIN_FONT_SIZE_PX = 12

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
    this.container.className = 'export-offscreen'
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

  /** @param options.view The timeline's range. By default it ends at the moment. */
  render(
    { boxes, width, height }: ImageLayout,
    moment: PlaybackMoment,
    { title = '', view }: { readonly title?: string; readonly view?: TimelineViewport },
  ): SvgImage {
    flushSync(() => this.root.render(<Drawings boxes={boxes} moment={moment} run={this.run} />))
    const background = getComputedStyle(this.container).getPropertyValue('--bg')
    const groups = boxes.map((box, i) => {
      const drawing = this.container.children[i]
      const inside =
        drawing === undefined ? this.drawTimeline(box, moment, view) : serializeSvgElement(drawing)
      return `<g transform="translate(${box.x} ${box.y})">${inside}</g>`
    })
    return toSvgImage(groups, { width, height, title, background })
  }

  private drawTimeline(
    { width, height }: SectionBox,
    { now, frame }: PlaybackMoment,
    view = timelineViewportEndingAt(now, width),
  ): string {
    return this.timeline.draw(now, frame.servers.length, { view, height }, this.container)
  }
}

/** Draws the ring and the logs as the page does, with one SVG element for each of their boxes. */
function Drawings({ boxes, moment, run }: Pick<ImageLayout, 'boxes'> & { moment: PlaybackMoment; run: Run }) {
  const showsLogs = !boxes.some(({ section }) => section === 'logs')
  return boxes.map(({ section, width, height }) => {
    const size = { width, height, minFontSize: MIN_FONT_SIZE_PX }
    if (section === 'timeline') return null
    return section === 'ring' ? (
      <RingDrawing key={section} scene={buildRingScene(moment, { ...size, showsLogs })} />
    ) : (
      <LogsDrawing key={section} scene={buildLogsScene(moment, { ...size, ...getRunLogsOptions(run) })} />
    )
  })
}

/** Lays out the selected sections of an exported image: the ring and logs side by side, with the timeline below. */
export function layOutExportImage(sections: readonly ExportImageSection[], frame: Frame): ImageLayout {
  const servers = frame.servers.length
  const row = sections.filter((section) => section !== 'timeline')
  const boxes: SectionBox[] = []
  let [x, y] = [MARGIN_PX, MARGIN_PX]
  for (const section of row) {
    const width = row.length > 1 ? SIDE_BY_SIDE_WIDTHS_PX[section] : FULL_WIDTH_PX
    const height = row.includes('logs') ? Math.max(360, 220 + 40 * servers) : 560
    boxes.push({ section, x, y: MARGIN_PX, width, height })
    x += width + MARGIN_PX
    y = height + 2 * MARGIN_PX
  }
  const width = Math.max(x, FULL_WIDTH_PX + 2 * MARGIN_PX)
  if (!sections.includes('timeline')) return { boxes, width, height: y }
  const height = getTimelineImageHeight(servers)
  boxes.push({ section: 'timeline', x: MARGIN_PX, y, width: width - 2 * MARGIN_PX, height })
  return { boxes, width, height: y + height + MARGIN_PX }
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
