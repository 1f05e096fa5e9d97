/** Encodes successive contents of a canvas into a video or GIF file. */
export interface Reel {
  /** The file extension, including the dot. */
  readonly ending: string
  add(frame: number): Promise<void>
  finish(): Promise<Blob>
  /** Discards the output and releases the encoder. */
  cancel(): void
}

/** Frames per second for each output format. */
export const RATES = { video: 30, gif: 12.5 } as const
export type FilmForm = keyof typeof RATES

/** Whether WebCodecs video encoding is available. Most browsers require a secure context. */
export const canMakeVideo = (): boolean => 'VideoEncoder' in globalThis

/**
 * Creates an encoder for H.264 in MP4, which presentation software supports best, falling back to WebM.
 * Rejects if no codec is available.
 */
export async function videoReel(canvas: HTMLCanvasElement): Promise<Reel> {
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
  output.addVideoTrack(source, { frameRate: RATES.video })
  await output.start()
  return {
    ending: isMp4 ? '.mp4' : '.webm',
    add: (frame) => source.add(frame / RATES.video, 1 / RATES.video),
    async finish() {
      await output.finalize()
      return new Blob([target.buffer ?? new ArrayBuffer()], { type: isMp4 ? 'video/mp4' : 'video/webm' })
    },
    cancel: () => void output.cancel(),
  }
}

/** One of a GIF's 256 palette entries is reserved for transparency. */
const COLORS = 255

export async function gifReel(canvas: HTMLCanvasElement): Promise<Reel> {
  const { applyPalette, GIFEncoder, quantize } = await import('gifenc')
  const { width, height } = canvas
  const encoder = GIFEncoder()
  let before: Uint32Array | null = null
  return {
    ending: '.gif',
    async add() {
      const pixels = canvas.getContext('2d')?.getImageData(0, 0, width, height).data
      if (pixels === undefined) throw new Error('the browser shows no pixels')
      const palette = quantize(pixels, COLORS)
      const indexes = applyPalette(pixels, palette)
      const now = new Uint32Array(pixels.buffer)
      // Unchanged pixels become transparent, which compresses well.
      if (before !== null)
        for (let i = 0; i < now.length; i++) if (now[i] === before[i]) indexes[i] = palette.length
      encoder.writeFrame(indexes, width, height, {
        palette: [...palette, [0, 0, 0]],
        delay: 1000 / RATES.gif,
        transparent: before !== null,
        transparentIndex: palette.length,
        dispose: 1,
      })
      before = now
    },
    async finish() {
      encoder.finish()
      return new Blob([encoder.bytes()], { type: 'image/gif' })
    },
    cancel: () => undefined,
  }
}
