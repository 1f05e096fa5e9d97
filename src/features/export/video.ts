// Exports part of a run as a video or GIF, entirely in the browser. For each frame of the video, it asks the run what
// playback would show at that time, renders that as SVG, has `drawFrames` put it on a canvas, and hands the canvas to an
// encoder. The type `Frame` is not a video frame.

import type { Micros } from '#core/base/ids.ts'
import type { PlaybackMoment } from '#engine/client/playback/moment.ts'
import { fetchMoment } from '#engine/client/run/fetch-moment.ts'
import type { Run } from '#engine/client/run/run.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import type { Box } from '#ui/pictures/common/geometry.ts'
import type { ExportImageTheme } from '#ui/sharing/svg-export/offscreen.ts'
import { CAPTION_BAND_HEIGHT_PX, getExportCaption } from './caption-band.ts'
import { drawFrames, type TiledImage } from './draw-frames.ts'
import { createGifWriter } from './gif-frame.ts'
import {
  EXPORT_LOG_WINDOW,
  type ExportImageSection,
  ImageRenderer,
  layOutExportImage,
} from './image-renderer.tsx'
import {
  getVideoDurationSeconds,
  getVideoSchedule,
  getViewingTimeInVideo,
  type VideoRange,
} from './video-range.ts'

/** The time range, content and file format of a video export. */
export interface VideoExportOptions extends VideoRange {
  readonly sections: readonly ExportImageSection[]
  readonly theme: ExportImageTheme
  readonly format: VideoFormat
  readonly hasCaptions: boolean
}

/** Output width in pixels. GIFs are narrower because they compress much worse. */
const OUTPUT_WIDTH_PX = { video: 1440, gif: 1120 } as const

const FRAMES_PER_REPORT = 10

interface RenderJob {
  /** The canvas on which each video frame is drawn before it is encoded. */
  readonly canvas: HTMLCanvasElement
  readonly signal: AbortSignal
  /** Called every few frames with the completed fraction, from 0 to 1. */
  onProgress(done: number): void
}

/**
 * Renders and encodes a video frame by frame, on the page's playback schedule, without moving the playhead.
 * Resolves to `null` if aborted, and rejects if the simulation or the encoder fails.
 */
export async function renderVideo(
  run: Run,
  options: VideoExportOptions,
  { canvas, signal, onProgress }: RenderJob,
): Promise<{ readonly blob: Blob; readonly extension: string } | null> {
  const { from, to, sections, theme, format, hasCaptions } = options
  const getSchedule = () => getVideoSchedule(options, run.player)
  const fetchClusterState = async (timeMicros: number): Promise<Frame> => {
    const position = { kind: 'time', at: Math.floor(timeMicros) as Micros } as const
    const frame = await run.frameAt(position, EXPORT_LOG_WINDOW)
    if (frame === null) throw new Error('the simulation does not answer')
    return frame
  }
  const layout = layOutExportImage(sections, await fetchClusterState(to))
  // A long run keeps its event records only around the last requested position, so request the start of the range.
  await fetchClusterState(from)
  const scale = OUTPUT_WIDTH_PX[format] / layout.width
  canvas.width = roundToEven(layout.width * scale)
  canvas.height = roundToEven((layout.height + (hasCaptions ? CAPTION_BAND_HEIGHT_PX : 0)) * scale)
  // The GIF encoder reads back the pixels.
  const context = canvas.getContext('2d', { willReadFrequently: format === 'gif' })
  if (context === null) throw new Error('the browser shows no pixels')
  const encoder = format === 'gif' ? createGifEncoder(context) : await createVideoEncoder(canvas)
  const renderer = new ImageRenderer(run, theme)
  const frameRate = VIDEO_FRAME_RATES[format]
  const frameCount = Math.round(getVideoDurationSeconds(options, getSchedule()) * frameRate)
  async function* renderImages(): AsyncGenerator<TiledImage> {
    let previousMoment: PlaybackMoment | undefined
    for (let i = 0; i < frameCount; i++) {
      const viewingMs = getViewingTimeInVideo(options, getSchedule(), i / frameRate)
      const moment = await fetchMoment(run, viewingMs, getSchedule, EXPORT_LOG_WINDOW, previousMoment)
      if (moment === null) throw new Error('the simulation does not answer')
      previousMoment = moment
      const caption = hasCaptions ? getExportCaption(run, moment) : null
      yield renderer.renderTiles(layout, moment, { caption })
    }
  }
  try {
    let frameIndex = 0
    for await (const changes of drawFrames(context, renderImages())) {
      await encoder.addFrame(frameIndex++, changes)
      if (signal.aborted) return null
      // Each report renders the dialog again.
      if (frameIndex % FRAMES_PER_REPORT === 0) onProgress(frameIndex / frameCount)
    }
    return { blob: await encoder.finish(), extension: encoder.extension }
  } catch (error) {
    if (!signal.aborted) encoder.cancel()
    throw error
  } finally {
    if (signal.aborted) encoder.cancel()
    renderer.dispose()
    // Bring the run's event records back to the playhead, where the page needs them.
    await fetchClusterState(run.player.now).catch(() => undefined)
  }
}

/** Rounds a length to an even number of pixels, which video codecs require. */
const roundToEven = (pixels: number): number => 2 * Math.round(pixels / 2)

/** Encodes successive contents of a canvas into a video or GIF file. */
interface VideoFileEncoder {
  /** The file extension, including the dot. */
  readonly extension: string
  /** Encodes what the canvas shows now, which differs from the last frame only in `changes`. Frames count from 0. */
  addFrame(frameIndex: number, changes: readonly Box[]): Promise<void>
  finish(): Promise<Blob>
  /** Discards the output and releases the encoder. */
  cancel(): void
}

/** Frames per second for each output format. */
const VIDEO_FRAME_RATES = { video: 30, gif: 20 } as const
type VideoFormat = keyof typeof VIDEO_FRAME_RATES

/** Whether WebCodecs video encoding is available. Most browsers require a secure context. */
export const canEncodeVideo = (): boolean => 'VideoEncoder' in globalThis

/**
 * Creates an encoder for H.264 in MP4, which presentation software supports best, falling back to WebM.
 * Rejects if no codec is available.
 */
async function createVideoEncoder(canvas: HTMLCanvasElement): Promise<VideoFileEncoder> {
  const {
    BufferTarget,
    CanvasSource,
    getFirstEncodableVideoCodec,
    Mp4OutputFormat,
    Output,
    QUALITY_VERY_HIGH,
    WebMOutputFormat,
  } = await import('mediabunny')
  const { width, height } = canvas
  // WebKitGTK 2.50 crashes if WebCodecs is the first thing on a page to use GStreamer, because it registers its
  // encoder before GStreamer is initialized. Asking about a media type initializes it.
  document.createElement('video').canPlayType('video/mp4')
  const codec = await getFirstEncodableVideoCodec(['avc', 'vp9', 'vp8'], { width, height })
  if (codec === null) throw new Error('this browser cannot make a video')
  const isMp4 = codec === 'avc'
  const target = new BufferTarget()
  const format = isMp4 ? new Mp4OutputFormat({ fastStart: 'in-memory' }) : new WebMOutputFormat()
  const output = new Output({ format, target })
  // Lower quality leaves ghost trails behind moving messages.
  const source = new CanvasSource(canvas, { codec, quality: QUALITY_VERY_HIGH })
  output.addVideoTrack(source, { frameRate: VIDEO_FRAME_RATES.video })
  await output.start()
  return {
    extension: isMp4 ? '.mp4' : '.webm',
    addFrame: (frameIndex) => source.add(frameIndex / VIDEO_FRAME_RATES.video, 1 / VIDEO_FRAME_RATES.video),
    async finish() {
      await output.finalize()
      return new Blob([target.buffer ?? new ArrayBuffer()], { type: isMp4 ? 'video/mp4' : 'video/webm' })
    },
    cancel: () => void output.cancel(),
  }
}

function createGifEncoder(context: CanvasRenderingContext2D): VideoFileEncoder {
  const gif = createGifWriter(context.canvas, 1000 / VIDEO_FRAME_RATES.gif)
  return {
    extension: '.gif',
    async addFrame(_frameIndex, changes) {
      if (changes.length === 0) return gif.repeatFrame()
      const right = Math.max(...changes.map((box) => box.x + box.width))
      const bottom = Math.max(...changes.map((box) => box.y + box.height))
      const corner = context.getImageData(0, 0, right, bottom)
      gif.addFrame(new Uint32Array(corner.data.buffer), corner)
    },
    finish: async () => new Blob([gif.finish()], { type: 'image/gif' }),
    cancel: () => undefined,
  }
}
