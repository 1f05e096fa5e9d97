import { unreachable } from '#core/base/assert.ts'
import { type AnyCanvas, type Context2D, createBufferCanvas, getContext2D } from '../../../canvas/renderer.ts'
import {
  MAX_ENTRIES_PER_MESSAGE_GLYPH,
  MESSAGE_GLYPH_DATA_RADIX,
  type MessageGlyphKind,
  SNAPSHOT_GLYPH_PROGRESS_BAR_COUNT,
} from './message-glyphs.ts'
import { messageGlyphColor, type StagePalette, stageTermColor } from './palette.ts'

/** Draws a message's shape, unscaled and centered on the origin. `data` comes from `encodeMessageGlyphData`. */
export function drawMessageGlyph(
  context: Context2D,
  palette: StagePalette,
  kind: MessageGlyphKind,
  data: number,
): void {
  const color = messageGlyphColor(palette, kind, data)
  context.fillStyle = palette.surface
  context.strokeStyle = color
  context.lineJoin = 'round'
  context.lineCap = 'round'
  switch (kind) {
    case 'append':
      drawCapsule(context, palette, data)
      return
    case 'heartbeat':
      context.lineWidth = 2.5
      context.beginPath()
      context.arc(0, 0, 5.5, 0, 2 * Math.PI)
      context.fill()
      context.stroke()
      return
    case 'vote':
    case 'preVote':
      context.lineWidth = 2.2
      if (kind === 'preVote') context.setLineDash(PRE_VOTE_DASHES)
      context.beginPath()
      context.moveTo(0, -10.5)
      context.lineTo(10.5, 0)
      context.lineTo(0, 10.5)
      context.lineTo(-10.5, 0)
      context.closePath()
      context.fill()
      context.stroke()
      if (palette.isMonochrome) drawNumber(context, color, data, 0, 10)
      return
    case 'client':
      context.lineWidth = 2.2
      context.beginPath()
      context.moveTo(-8, -7)
      context.lineTo(9, 0)
      context.lineTo(-8, 7)
      context.closePath()
      context.fill()
      context.stroke()
      return
    case 'readIndex':
      context.lineWidth = 2.2
      context.beginPath()
      for (const [x, y] of HEXAGON) context.lineTo(x, y)
      context.closePath()
      context.fill()
      context.stroke()
      return
    case 'snapshot':
      drawSnapshotBlock(context, palette, data)
      return
    case 'timeoutNow':
      drawCrown(context, color)
      return
    case 'accept':
    case 'refuse':
      context.fillStyle = color
      drawReply(context, palette.surface, kind === 'accept')
      return
    case 'preAccept':
    case 'preRefuse':
      context.lineWidth = 2
      drawReply(context, color, kind === 'preAccept', PRE_VOTE_DASHES)
      return
    default:
      return unreachable(kind)
  }
}

const PRE_VOTE_DASHES = [2.4, 4.6]

/** Draws a check mark or cross on a disc, optionally with a dashed outline. */
function drawReply(
  context: Context2D,
  symbolColor: string,
  accepted: boolean,
  dashes: number[] | null = null,
): void {
  context.beginPath()
  context.arc(0, 0, 9.5, 0, 2 * Math.PI)
  context.fill()
  if (dashes !== null) {
    context.setLineDash(dashes)
    context.stroke()
    context.setLineDash([])
  }
  context.strokeStyle = symbolColor
  context.lineWidth = 2
  context.beginPath()
  if (accepted) {
    context.moveTo(-4, 0.3)
    context.lineTo(-1.2, 3.2)
    context.lineTo(4.2, -3.2)
  } else {
    context.moveTo(-3.3, -3.3)
    context.lineTo(3.3, 3.3)
    context.moveTo(3.3, -3.3)
    context.lineTo(-3.3, 3.3)
  }
  context.stroke()
}

/** Draws a term or candidate ID on a message glyph, for monochrome output where color cannot show it. */
function drawNumber(context: Context2D, color: string, number: number, x: number, size: number): void {
  const fontSize = number < 10 ? size : 0.7 * size
  context.fillStyle = color
  context.font = `650 ${fontSize}px Inter, sans-serif`
  context.textAlign = 'center'
  context.textBaseline = 'middle'
  context.fillText(`${number}`, x, 0)
}

function decodeTerms(data: number): number[] {
  const terms: number[] = []
  for (let rest = data; rest > 0; rest = Math.floor(rest / MESSAGE_GLYPH_DATA_RADIX))
    terms.push(rest % MESSAGE_GLYPH_DATA_RADIX)
  return terms
}

/** Returns the unscaled width of an AppendEntries glyph. `data` comes from `encodeMessageGlyphData`. */
export function appendEntriesGlyphWidth(data: number): number {
  const { length } = decodeTerms(data)
  return (
    14 * Math.min(MAX_ENTRIES_PER_MESSAGE_GLYPH, length) +
    10 +
    (length > MAX_ENTRIES_PER_MESSAGE_GLYPH ? 12 : 0)
  )
}

function drawCapsule(context: Context2D, palette: StagePalette, data: number): void {
  const width = appendEntriesGlyphWidth(data)
  const terms = decodeTerms(data)
  context.lineWidth = 2
  context.beginPath()
  context.roundRect(-width / 2, -12, width, 24, 7)
  context.fill()
  context.stroke()
  for (const [i, term] of terms.slice(0, MAX_ENTRIES_PER_MESSAGE_GLYPH).entries()) {
    const left = -width / 2 + 6 + i * 14
    context.fillStyle = stageTermColor(palette, term)
    context.beginPath()
    context.roundRect(left, -6, 12, 12, 2.5)
    context.fill()
    if (palette.isMonochrome) drawNumber(context, palette.surface, term, left + 6, 9.5)
  }
  if (terms.length <= MAX_ENTRIES_PER_MESSAGE_GLYPH) return
  const x = width / 2 - 9
  context.beginPath()
  context.moveTo(x - 3.5, 0)
  context.lineTo(x + 3.5, 0)
  context.moveTo(x, -3.5)
  context.lineTo(x, 3.5)
  context.stroke()
}

/** Draws the InstallSnapshot glyph: a stack of bars that fills from the bottom as chunks are sent. */
function drawSnapshotBlock(context: Context2D, palette: StagePalette, fill: number): void {
  context.lineWidth = 2
  context.beginPath()
  context.roundRect(-11, -12, 22, 24, 4)
  context.fill()
  context.stroke()
  context.fillStyle = context.strokeStyle = stageTermColor(palette, fill % MESSAGE_GLYPH_DATA_RADIX)
  context.lineWidth = 1
  for (let layer = 0; layer < SNAPSHOT_GLYPH_PROGRESS_BAR_COUNT; layer++) {
    context.beginPath()
    context.roundRect(-7.5, 5.5 - 4.7 * layer, 15, 3.2, 1)
    if (layer < Math.floor(fill / MESSAGE_GLYPH_DATA_RADIX)) context.fill()
    else context.stroke()
  }
}

function drawCrown(context: Context2D, color: string): void {
  context.lineWidth = 2
  context.beginPath()
  for (const [x, y] of CROWN_POINTS) context.lineTo(x, y)
  context.closePath()
  context.fill()
  context.stroke()
  context.fillStyle = color
  context.beginPath()
  context.arc(0, 2.5, 2.2, 0, 2 * Math.PI)
  context.fill()
}

const CROWN_POINTS = [
  [-10, 8],
  [-11.5, -7],
  [-5, -0.5],
  [0, -10],
  [5, -0.5],
  [11.5, -7],
  [10, 8],
] as const

interface Sprite {
  readonly image: AnyCanvas
  /** Half the side length of the square image, in device pixels. */
  readonly half: number
}

/** Caches message glyphs as bitmaps. Without a GPU, copying a bitmap is much faster than stroking paths. */
export class GlyphSpriteCache {
  private readonly cache = new Map<string, Sprite>()
  private readonly palette: StagePalette
  private readonly scale: number
  private readonly ratio: number

  /** Creates an empty cache for glyphs magnified by `scale`, at `ratio` device pixels per CSS pixel. */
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

/** The corners of the ReadIndex glyph. */
const HEXAGON = [
  [-4.5, -8],
  [4.5, -8],
  [9, 0],
  [4.5, 8],
  [-4.5, 8],
  [-9, 0],
] as const
