import type { Micros } from '../../core/base/ids.ts'
import type { Run } from '../../engine/client/run/run.ts'
import type { Frame } from '../../engine/protocol/protocol.ts'
import { ImageRenderer, type ImageSection, type ImageTheme, layOutImage } from './draw.tsx'
import { drawSvgOnCanvas } from './files.ts'
import { createGifEncoder, createVideoEncoder, VIDEO_FRAME_RATES, type VideoFormat } from './reels.ts'
import { timelineViewportBetween } from './timeline-picture.ts'

/** The time range, content and file format of a video export. */
export interface VideoExportOptions {
  /** Start and end in simulated µs. */
  readonly from: number
  readonly to: number
  /** Simulated time runs at 1/slowdown of real time. */
  readonly slowdown: number
  readonly sections: readonly ImageSection[]
  readonly theme: ImageTheme
  readonly format: VideoFormat
}

/** Output width in pixels. GIFs are narrower because they compress much worse. */
const OUTPUT_WIDTH_PX = { video: 1440, gif: 900 } as const
/** How long the last frame is held. */
const FINAL_HOLD_SECONDS = 1

/** Returns a video's duration in seconds, including the hold on its last frame. */
export const getVideoDurationSeconds = ({
  from,
  to,
  slowdown,
}: Pick<VideoExportOptions, 'from' | 'to' | 'slowdown'>): number =>
  ((to - from) * slowdown) / 1e6 + FINAL_HOLD_SECONDS

export interface RenderJob {
  /** The maximum number of log entries to show per server. */
  readonly columns: number
  /** Each frame is drawn here before it is encoded. */
  readonly canvas: HTMLCanvasElement
  readonly signal: AbortSignal
  /** Called after each frame with the completed fraction, from 0 to 1. */
  onProgress(done: number): void
}

/**
 * Renders and encodes a video frame by frame without moving the playhead. Resolves to `null` if aborted, and
 * rejects if the simulation or the encoder fails.
 */
export async function renderVideo(
  run: Run,
  options: VideoExportOptions,
  { columns, canvas, signal, onProgress }: RenderJob,
): Promise<{ readonly blob: Blob; readonly extension: string } | null> {
  const { from, to, slowdown, sections, theme, format } = options
  const fetchFrame = async (time: number): Promise<Frame> => {
    const position = { kind: 'time', at: Math.floor(time) as Micros, skip: null } as const
    const frame = await run.frameAt(position, { first: 'head', columns })
    if (frame === null) throw new Error('the simulation does not answer')
    return frame
  }
  const last = await fetchFrame(to)
  const layout = layOutImage(sections, last)
  const view = timelineViewportBetween(from, to, layout.width)
  // Video codecs require even dimensions.
  const scale = OUTPUT_WIDTH_PX[format] / layout.width
  canvas.width = 2 * Math.round((layout.width * scale) / 2)
  canvas.height = 2 * Math.round((layout.height * scale) / 2)
  // The GIF encoder reads back every frame's pixels.
  canvas.getContext('2d', { willReadFrequently: format === 'gif' })
  const encoder = await (format === 'gif' ? createGifEncoder : createVideoEncoder)(canvas)
  const renderer = new ImageRenderer(run, theme)
  try {
    const count = Math.max(1, Math.round(getVideoDurationSeconds(options) * VIDEO_FRAME_RATES[format]))
    let frame = await fetchFrame(from)
    for (let i = 0; i < count; i++) {
      const now = Math.min(to, from + ((i / VIDEO_FRAME_RATES[format]) * 1e6) / slowdown)
      if (now >= frame.until) frame = await fetchFrame(now)
      await drawSvgOnCanvas(canvas, renderer.render(layout, { frame, now, slowdown }, '', view))
      await encoder.addFrame(i)
      if (signal.aborted) return null
      onProgress((i + 1) / count)
    }
    return { blob: await encoder.finish(), extension: encoder.extension }
  } finally {
    if (signal.aborted) encoder.cancel()
    renderer.dispose()
    // A long run keeps records only around the last requested position, so request the playhead's again.
    await fetchFrame(run.player.now).catch(() => undefined)
  }
}
