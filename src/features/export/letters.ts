import OUTLINES from '../../ui/fonts/outlines.json'
import { formatSvgNumber } from './numbers.ts'

/** CSS font properties. `size` is in pixels. */
export interface FontStyle {
  readonly family: string
  readonly weight: number
  readonly size: number
}

export interface TextOutline {
  /** SVG path data in font units, with the origin at the left end of the baseline. */
  readonly path: string
  /** Advance width in font units. */
  readonly width: number
}

export const UNITS_PER_EM = 1000

type GlyphOutline = readonly (number | string)[]
const FACES: Readonly<Record<string, Readonly<Record<string, GlyphOutline>>>> = OUTLINES as never

const outlineCache = new Map<string, TextOutline | null>()

/**
 * Converts text to glyph outlines, so that it looks the same without our fonts. Returns `null` if a glyph is
 * missing.
 */
export function getTextOutline(
  text: string,
  { family, weight }: Omit<FontStyle, 'size'>,
): TextOutline | null {
  const name = family.includes('Mono') ? 'JetBrains Mono' : 'Inter'
  // Outlines exist only for these weights (see src/tooling/fonts/outline-fonts.mjs).
  const faceWeight = name === 'Inter' ? (weight < 575 ? 500 : 650) : weight < 600 ? 500 : 700
  const key = `${faceWeight} ${name} ${text}`
  const cached = outlineCache.get(key)
  if (cached !== undefined) return cached
  const outline = buildOutline(text, `${faceWeight} 100px "${name}"`, FACES[`${name} ${faceWeight}`] ?? {})
  outlineCache.set(key, outline)
  return outline
}

function buildOutline(text: string, font: string, glyphs: (typeof FACES)[string]): TextOutline | null {
  const context = getMeasureContext()
  context.font = font
  const widthOf = (part: string) => context.measureText(part).width * (UNITS_PER_EM / 100)
  let path = ''
  let before = ''
  for (const letter of text) {
    before += letter
    if (letter.trim() === '') continue
    const outline = glyphs[letter]
    if (outline === undefined) return null
    // Measure together with the preceding text to include kerning.
    const left = widthOf(before) - widthOf(letter)
    for (let i = 0; i < outline.length; i += 3)
      path += `M${formatSvgNumber(Number(outline[i]) + left, 0)} ${outline[i + 1]}${outline[i + 2]}`
  }
  return { path, width: widthOf(text) }
}

let measureContext: CanvasRenderingContext2D | null = null

function getMeasureContext(): CanvasRenderingContext2D {
  measureContext ??= document.createElement('canvas').getContext('2d')
  if (measureContext === null) throw new Error('the browser measures no text')
  return measureContext
}

/** Loads the fonts needed to measure text in exported images. Await it before rendering one. */
export const loadExportFonts = (): Promise<unknown> =>
  Promise.all(
    ['500 9px Inter', '650 9px Inter', '500 9px "JetBrains Mono"'].map((font) => document.fonts.load(font)),
  )
