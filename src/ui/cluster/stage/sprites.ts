import { type AnyCanvas, createBufferCanvas, getContext2D } from '../../canvas/painting.ts'
import type { MessageGlyphKind } from './flights.ts'
import { appendEntriesGlyphWidth, drawMessageGlyph } from './glyphs.ts'
import type { StagePalette } from './palette.ts'

interface Sprite {
  readonly image: AnyCanvas
  /** Half its width and height, in device pixels. */
  readonly half: number
}

/** Caches message glyphs as bitmaps. Without a GPU, copying a bitmap is much faster than stroking paths. */
export class GlyphSpriteCache {
  private readonly cache = new Map<string, Sprite>()
  private readonly palette: StagePalette
  private readonly scale: number
  private readonly ratio: number

  /** `scale` is CSS pixels per glyph unit; `ratio` is device pixels per CSS pixel. */
  constructor(palette: StagePalette, scale: number, ratio: number) {
    this.palette = palette
    this.scale = scale
    this.ratio = ratio
  }

  get(kind: MessageGlyphKind, data: number): Sprite {
    const key = `${kind}${data}`
    const found = this.cache.get(key)
    if (found !== undefined) return found
    const sprite = this.draw(kind, data)
    this.cache.set(key, sprite)
    return sprite
  }

  private draw(kind: MessageGlyphKind, data: number): Sprite {
    const half = (kind === 'append' ? appendEntriesGlyphWidth(data) / 2 + 2 : 13) * this.scale
    const side = 2 * Math.ceil(half * this.ratio)
    const image = createBufferCanvas(side, side)
    const context = getContext2D(image)
    if (context !== null) {
      context.translate(side / 2, side / 2)
      context.scale(this.scale * this.ratio, this.scale * this.ratio)
      drawMessageGlyph(context, this.palette, kind, data)
    }
    return { image, half: side / 2 }
  }
}
