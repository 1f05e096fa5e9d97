/** Encodes successive contents of a canvas into a video or GIF file. */
export interface VideoFileEncoder {
  /** The file extension, including the dot. */
  readonly extension: string
  addFrame(frame: number): Promise<void>
  finish(): Promise<Blob>
  /** Discards the output and releases the encoder. */
  cancel(): void
}

/** Frames per second for each output format. */
export const VIDEO_FRAME_RATES = { video: 30, gif: 12.5 } as const
export type VideoFormat = keyof typeof VIDEO_FRAME_RATES

/** Whether WebCodecs video encoding is available. Most browsers require a secure context. */
export const canEncodeVideo = (): boolean => 'VideoEncoder' in globalThis

/**
 * Creates an encoder for H.264 in MP4, which presentation software supports best, falling back to WebM.
 * Rejects if no codec is available.
 */
export async function createVideoEncoder(canvas: HTMLCanvasElement): Promise<VideoFileEncoder> {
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
    addFrame: (frame) => source.add(frame / VIDEO_FRAME_RATES.video, 1 / VIDEO_FRAME_RATES.video),
    async finish() {
      await output.finalize()
      return new Blob([target.buffer ?? new ArrayBuffer()], { type: isMp4 ? 'video/mp4' : 'video/webm' })
    },
    cancel: () => void output.cancel(),
  }
}

/** One of a GIF's 256 palette entries is reserved for transparency. */
const MAX_GIF_COLORS = 255

export async function createGifEncoder(canvas: HTMLCanvasElement): Promise<VideoFileEncoder> {
  const { applyPalette, GIFEncoder, quantize } = await import('gifenc')
  const { width, height } = canvas
  const encoder = GIFEncoder()
  let previous: Uint32Array | null = null
  return {
    extension: '.gif',
    async addFrame() {
      const pixels = canvas.getContext('2d')?.getImageData(0, 0, width, height).data
      if (pixels === undefined) throw new Error('the browser shows no pixels')
      const palette = quantize(pixels, MAX_GIF_COLORS)
      const indexes = applyPalette(pixels, palette)
      const current = new Uint32Array(pixels.buffer)
      // Unchanged pixels become transparent, which compresses well.
      if (previous !== null)
        for (let i = 0; i < current.length; i++) if (current[i] === previous[i]) indexes[i] = palette.length
      encoder.writeFrame(indexes, width, height, {
        palette: [...palette, [0, 0, 0]],
        delay: 1000 / VIDEO_FRAME_RATES.gif,
        transparent: previous !== null,
        transparentIndex: palette.length,
        dispose: 1,
      })
      previous = current
    },
    async finish() {
      encoder.finish()
      return new Blob([encoder.bytes()], { type: 'image/gif' })
    },
    cancel: () => undefined,
  }
}
