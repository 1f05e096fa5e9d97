import { pairs } from 'd3-array'
import { flushSync } from 'react-dom'
import { createRoot, type Root } from 'react-dom/client'
import { logIndex } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import type { SelectedServerOrMessage } from '#core/scenario/scenario.ts'
import type { WhySubject } from '#core/scenario/why-subject.ts'
import type { PlaybackMoment } from '#engine/client/playback/moment.ts'
import type { Run } from '#engine/client/run/run.ts'
import type { Frame, LogWindow } from '#engine/protocol/protocol.ts'
import { getLessonStore } from '#services/lesson-player/lesson-state.ts'
import { isAnswerWithheld } from '#services/lesson-player/questions.ts'
import { showToast } from '#services/ui-state/ui-store.ts'
import type { PictureSubject } from '#ui/pictures/common/subject.ts'
import { AskedOutline } from '#ui/pictures/logs/AskedMarks.tsx'
import { LogsDrawing } from '#ui/pictures/logs/LogsDrawing.tsx'
import { buildLogsScene } from '#ui/pictures/logs/scene/logs-scene.ts'
import { getRunLogsOptions } from '#ui/pictures/logs/scene/options.ts'
import { MessageOutlines } from '#ui/pictures/ring/drawing/Highlights.tsx'
import { PointingMarks } from '#ui/pictures/ring/drawing/PointingMarks.tsx'
import { RingDrawing } from '#ui/pictures/ring/drawing/RingDrawing.tsx'
import { buildRingScene } from '#ui/pictures/ring/scene/ring-scene.ts'
import type { RingScene } from '#ui/pictures/ring/scene/shapes.ts'
import { addOffscreenContainer, type ExportImageTheme } from '#ui/sharing/svg-export/offscreen.ts'
import { serializeSvgElement } from '#ui/sharing/svg-export/serialize-svg.ts'
import { rasterizeToPng, type SvgImage, toSvgImage } from '#ui/sharing/svg-export/svg-image.ts'
import {
  ANSWER_BAND_HEIGHT_PX,
  CAPTION_BAND_HEIGHT_PX,
  type ExportCaption,
  renderCaptionBand,
} from './caption-band.ts'
import type { Tile, TiledImage } from './draw-frames.ts'
import '#ui/pictures/ring/drawing/highlights.css'

/** The views that an exported image can include, in layout order. */
export const EXPORT_IMAGE_SECTIONS = ['ring', 'logs'] as const
export type ExportImageSection = (typeof EXPORT_IMAGE_SECTIONS)[number]

/** The log entries that a frame must include to be exported: those at the newest 48 indexes. */
export const EXPORT_LOG_WINDOW: LogWindow = { first: 'head', columns: 48 }

/** Returns the log entries that a frame must include for an image of an answer, whose entry may be an old one. */
export function getImageLogWindow(asked: WhySubject | null): LogWindow {
  if (asked?.kind !== 'entry') return EXPORT_LOG_WINDOW
  const { columns } = EXPORT_LOG_WINDOW
  return { first: logIndex(Math.max(1, asked.index - columns)), columns: 2 * columns }
}

const MARGIN_PX = 16
/** Width of the ring or the logs when nothing is placed beside it. */
const FULL_WIDTH_PX = 904
/** The widths when both sections are shown. The logs are wide enough for a dozen commands. */
const SIDE_BY_SIDE_WIDTHS_PX = { ring: 460, logs: 832 }
/** Height of the ring when it is shown alone. */
const RING_HEIGHT_PX = 560
/** The logs' height grows with the number of servers. A ring beside them gets the same height. */
const LOGS_HEIGHT_PX = { min: 360, base: 220, perServer: 40 }
/** Text is kept this large because exports end up on slides, where they are seen from afar or scaled down. */
const MIN_FONT_SIZE_PX = 12

interface SectionBox {
  readonly section: ExportImageSection
  readonly x: number
  readonly width: number
  readonly height: number
}

/** The size of an exported image and the positions of its sections, in pixels. Constant throughout a video. */
interface ImageLayout {
  readonly boxes: readonly SectionBox[]
  readonly width: number
  readonly height: number
}

/** What a still image emphasizes, so that it matches the paused page. A video is rendered without this. */
export interface ImageFocus {
  /** The servers, entries and messages to emphasize. */
  readonly subject: PictureSubject
  /** Whether playback is paused at a lesson's step or at a rest. Nothing is then half faded. */
  readonly isAtRest: boolean
  /** What the ring marks as selected. */
  readonly selection?: SelectedServerOrMessage | null | undefined
  /** What "Why?" is about, which is outlined. */
  readonly asked?: WhySubject | null
}

interface ImageExtras {
  readonly title?: string
  readonly focus?: ImageFocus
  /** Adds a band of `CAPTION_BAND_HEIGHT_PX` below the layout. */
  readonly caption?: ExportCaption | null
  /** Adds a band with the answer to "Why?" below that. */
  readonly answer?: ExportCaption | null
}

/**
 * Renders moments as standalone SVG images, for an image export or a video. It uses the page's own drawing components
 * in a hidden DOM container. Call `dispose` when done.
 */
export class ImageRenderer {
  private readonly run: Run
  private readonly container: HTMLElement
  private readonly root: Root
  /** Records what React changes in the container. Each render takes the records before the callback could get them. */
  private readonly observer = new MutationObserver(() => undefined)
  /** The markup of each section's SVG element, as of the last render. */
  private readonly markups = new WeakMap<Element, string>()

  constructor(run: Run, theme: ExportImageTheme) {
    this.run = run
    this.container = addOffscreenContainer(theme)
    this.root = createRoot(this.container)
    this.observer.observe(this.container, {
      subtree: true,
      childList: true,
      attributes: true,
      characterData: true,
    })
  }

  dispose(): void {
    this.root.unmount()
    this.container.remove()
  }

  /** Draws one moment. It renders with `flushSync`, so do not call it from a React effect or during rendering. */
  render(layout: ImageLayout, moment: PlaybackMoment, { title = '', ...extras }: ImageExtras): SvgImage {
    const { tiles, ...image } = this.renderTiles(layout, moment, extras)
    return toSvgImage(
      tiles.map(({ markup }) => markup),
      { ...image, title },
    )
  }

  /** Like `render`, with a tile for each section and band. Two sections share the margin between them. */
  renderTiles(
    { boxes, width, height }: ImageLayout,
    moment: PlaybackMoment,
    { focus, caption = null, answer = null }: Omit<ImageExtras, 'title'>,
  ): TiledImage {
    flushSync(() => this.root.render(<Drawings boxes={boxes} moment={moment} focus={focus} run={this.run} />))
    const theme = getComputedStyle(this.container)
    const drawings = this.serializeDrawings()
    const edges = [0, ...boxes.slice(1).map(({ x }) => x - MARGIN_PX / 2), width]
    const tiles: Tile[] = pairs(edges).map(([left, right], i) => ({
      box: { x: left, y: 0, width: right - left, height },
      markup: `<g transform="translate(${boxes[i]?.x} ${MARGIN_PX})">${drawings[i]}</g>`,
    }))
    let bottom = height
    for (const [text, bandHeight] of [
      [caption, CAPTION_BAND_HEIGHT_PX],
      [answer, ANSWER_BAND_HEIGHT_PX],
    ] as const) {
      if (text === null) continue
      const box = { x: 0, y: bottom, width, height: bandHeight }
      tiles.push({ box, markup: renderCaptionBand(text, box, theme) })
      bottom += bandHeight
    }
    return { tiles, width, height: bottom, background: theme.getPropertyValue('--bg') }
  }

  /** Returns the markup of each section. Reading styles is slow, so one that React has not touched is not read again. */
  private serializeDrawings(): string[] {
    const changes = this.observer.takeRecords()
    return [...this.container.children].map((drawing) => {
      const hasChanged = changes.some(({ target }) => drawing.contains(target))
      const markup = (hasChanged ? undefined : this.markups.get(drawing)) ?? serializeSvgElement(drawing)
      this.markups.set(drawing, markup)
      return markup
    })
  }
}

interface DrawingsProps extends Pick<ImageLayout, 'boxes'> {
  readonly moment: PlaybackMoment
  readonly focus: ImageFocus | undefined
  readonly run: Run
}

/** Draws the ring and the logs as the page does, with one SVG element for each of their boxes. */
function Drawings({ boxes, moment, focus, run }: DrawingsProps) {
  // If the image has no logs section, the ring draws the end of each server's log beside that server.
  const showsLogs = !boxes.some(({ section }) => section === 'logs')
  // While a lesson's question is open, the ring must not give away which side of a partition has a majority.
  const hidesMajority = isAnswerWithheld(getLessonStore(run).getState())
  const asked = focus?.asked ?? null
  const askedIndex = asked?.kind === 'entry' ? asked.index : undefined
  return boxes.map(({ section, width, height }) => {
    const options = { width, height, minFontSize: MIN_FONT_SIZE_PX, ...focus }
    if (section === 'logs') {
      const logs = buildLogsScene(moment, { ...options, ...getRunLogsOptions(run), askedIndex })
      return (
        <LogsDrawing key={section} scene={logs}>
          <AskedOutline scene={logs} subject={asked} />
        </LogsDrawing>
      )
    }
    const scene = buildRingScene(moment, { ...options, showsLogs, hidesMajority })
    return <SelectedRing key={section} scene={scene} selection={focus?.selection} asked={asked} />
  })
}

function SelectedRing({
  scene,
  selection,
  asked = null,
}: { scene: RingScene } & Pick<ImageFocus, 'selection' | 'asked'>) {
  const marked = [selection, asked]
  const servers = marked.flatMap((target) =>
    target?.kind === 'server' && !('part' in target) ? target.server : [],
  )
  const emphasis = scene.servers.map(
    ({ disc }) => ({ isSelected: servers.includes(disc.id), highlight: 'plain' }) as const,
  )
  const messages = marked.flatMap((target) => (target?.kind === 'message' ? target.message : []))
  return (
    <RingDrawing scene={scene} emphasis={emphasis}>
      <MessageOutlines messages={scene.messages} names={messages} className="message-selected" />
      <PointingMarks scene={scene} subject={asked} />
    </RingDrawing>
  )
}

/** Lays out the selected sections of an exported image side by side. */
export function layOutExportImage(sections: readonly ExportImageSection[], frame: Frame): ImageLayout {
  const height = sections.includes('logs') ? getLogsHeight(frame.servers.length) : RING_HEIGHT_PX
  const boxes: SectionBox[] = []
  let x = MARGIN_PX
  for (const section of sections) {
    const width = sections.length > 1 ? SIDE_BY_SIDE_WIDTHS_PX[section] : FULL_WIDTH_PX
    boxes.push({ section, x, width, height })
    x += width + MARGIN_PX
  }
  return { boxes, width: x, height: height + 2 * MARGIN_PX }
}

const getLogsHeight = (serverCount: number): number =>
  Math.max(LOGS_HEIGHT_PX.min, LOGS_HEIGHT_PX.base + LOGS_HEIGHT_PX.perServer * serverCount)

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
