// Writes text into exported SVG images. Few programs support embedded fonts, so text is drawn as paths, from the glyph
// outlines of our fonts in outlines.json. Text with a character that has no outline stays a `<text>` element.

import { activeCatalog } from '#core/i18n/translate.ts'
import { createMeasureContext } from '../../components/dom.ts'
import OUTLINES from '../../components/fonts/outlines.json'
import {
  escapeXml,
  formatSvgColorAttributes,
  formatSvgNumber,
  formatSvgStroke,
  rounded,
} from './svg-attributes.ts'
import type { MeasureText } from './wrap-text.ts'

interface SvgTextOptions extends FontStyle {
  readonly text: string
  readonly x: number
  readonly y: number
  /** The CSS `text-anchor`: `start`, `middle` or `end`. */
  readonly anchor: string
  readonly fill: string
  /** A factor from 0 to 1 for the opacity of `fill`. */
  readonly alpha?: number
  /** An outline around the glyphs that separates them from the background. */
  readonly halo?: { readonly color: string; readonly width: number } | undefined
}

/** For each text alignment, the fraction of the width that lies left of the anchor point. */
const ANCHOR_OFFSETS: Readonly<Record<string, number>> = { middle: 0.5, end: 1 }

/** Returns SVG markup for a line of text: outline paths if all glyphs are available, or else a `<text>` element. */
export function renderTextAsSvg(options: SvgTextOptions): string {
  const { text, fill, alpha = 1, halo } = options
  const outline = getTextOutline(text, options)
  // An outline is in font units and scaled down as a whole, so the halo's width must be scaled up to match.
  const scale = outline === null ? 1 : options.size / UNITS_PER_EM
  const draw = (paint: string) =>
    outline === null ? renderTextElement(options, paint) : renderOutline(options, outline, paint)
  const haloMarkup = halo === undefined ? '' : draw(formatHaloPaint(halo.color, halo.width / scale))
  return fill === 'none' ? haloMarkup : haloMarkup + draw(formatSvgColorAttributes('fill', fill, alpha))
}

const formatHaloPaint = (color: string, width: number): string =>
  ` fill="none"${formatSvgColorAttributes('stroke', color)}${formatSvgStroke(width, 'butt', 'round', '')}`

function renderOutline(
  { x, y, size, anchor }: SvgTextOptions,
  { path, width }: TextOutline,
  paint: string,
): string {
  const left = x - (ANCHOR_OFFSETS[anchor] ?? 0) * width * (size / UNITS_PER_EM)
  const scale = formatSvgNumber(size / UNITS_PER_EM, 5)
  return `<path transform="matrix(${scale} 0 0 ${scale} ${rounded`${left} ${y}`})" d="${path}"${paint}/>`
}

/**
 * Returns a `<text>` element, the fallback for characters that have no bundled outline, such as Chinese ones. The
 * viewer chooses the font, so `textLength` keeps the text to the width for which it was laid out.
 */
function renderTextElement({ text, x, y, anchor, ...font }: SvgTextOptions, paint: string): string {
  const textAnchor = anchor === 'middle' || anchor === 'end' ? anchor : 'start'
  const attributes = [
    `x="${formatSvgNumber(x)}" y="${formatSvgNumber(y)}"`,
    `text-anchor="${textAnchor}"`,
    `textLength="${formatSvgNumber(measureTextWidth(text, font))}" lengthAdjust="spacingAndGlyphs"`,
    `font-family="${escapeXml(font.family.replaceAll('"', "'"))}"`,
    `font-weight="${Math.round(font.weight / 100) * 100}" font-size="${formatSvgNumber(font.size)}"`,
    `xml:lang="${activeCatalog().locale}" xml:space="preserve"`,
  ].join(' ')
  return `<text ${attributes}${paint}>${escapeXml(text)}</text>`
}

/** Returns the width of a line of text in pixels. */
function measureTextWidth(text: string, { weight, size, family }: FontStyle): number {
  const context = getMeasureContext()
  context.font = `${weight} ${size}px ${family}`
  return context.measureText(text).width
}

/** Returns a weight that has outlines, so that a text is measured as it is drawn. */
export const getTextWeight = (isBold: boolean): number => FACE_WEIGHTS.Inter[isBold ? 'bold' : 'regular']

/** Returns the function with which `wrapText` measures text in a font family. */
export const measureTextInEms =
  (family: string): MeasureText =>
  (text, isBold) =>
    measureTextWidth(text, { family, weight: getTextWeight(isBold), size: MEASURED_SIZE_PX }) /
    MEASURED_SIZE_PX

/** CSS font properties. `size` is in pixels. */
interface FontStyle {
  readonly family: string
  readonly weight: number
  readonly size: number
}

interface TextOutline {
  /** SVG path data in font units, with the origin at the left end of the baseline. */
  readonly path: string
  /** Advance width in font units. */
  readonly width: number
}

/** The scale of the outlines: how many font units make up the font size. */
const UNITS_PER_EM = 1000
/** The font size at which text is measured. */
const MEASURED_SIZE_PX = 100

/** A flat list with three items per contour: the x and y of its start, and its path data relative to that. */
type GlyphOutline = readonly (number | string)[]
/** The outlines by font face, such as `Inter 500`, and then by character. */
const FACES: Readonly<Record<string, Readonly<Record<string, GlyphOutline>>>> = OUTLINES as never

/** The weights that have outlines (see src/dev/fonts/outline-fonts.mjs). Other weights use the nearer one. */
const FACE_WEIGHTS = {
  Inter: { regular: 500, bold: 650 },
  'JetBrains Mono': { regular: 500, bold: 700 },
} as const

const outlineCache = new Map<string, TextOutline | null>()

/**
 * Converts text to glyph outlines, so that it looks the same without our fonts. Returns `null` if a glyph is
 * missing.
 */
function getTextOutline(text: string, { family, weight }: Omit<FontStyle, 'size'>): TextOutline | null {
  const name = family.includes('Mono') ? 'JetBrains Mono' : 'Inter'
  const { regular, bold } = FACE_WEIGHTS[name]
  const faceWeight = weight < (regular + bold) / 2 ? regular : bold
  const key = `${faceWeight} ${name} ${text}`
  const cached = outlineCache.get(key)
  if (cached !== undefined) return cached
  const outline = buildOutline(
    text,
    `${faceWeight} ${MEASURED_SIZE_PX}px "${name}"`,
    FACES[`${name} ${faceWeight}`] ?? {},
  )
  outlineCache.set(key, outline)
  return outline
}

function buildOutline(text: string, font: string, glyphs: (typeof FACES)[string]): TextOutline | null {
  const context = getMeasureContext()
  context.font = font
  const widthOf = (part: string) => context.measureText(part).width * (UNITS_PER_EM / MEASURED_SIZE_PX)
  let path = ''
  let textSoFar = ''
  for (const letter of text) {
    textSoFar += letter
    if (letter.trim() === '') continue
    const outline = glyphs[letter]
    if (outline === undefined) return null
    // Measure together with the preceding text to include kerning.
    const left = widthOf(textSoFar) - widthOf(letter)
    for (let i = 0; i < outline.length; i += 3) {
      const startX = Number(outline[i]) + left
      const startY = outline[i + 1]
      const relativePath = outline[i + 2]
      path += `M${formatSvgNumber(startX, 0)} ${startY}${relativePath}`
    }
  }
  return { path, width: widthOf(text) }
}

let measureContext: CanvasRenderingContext2D | null = null

function getMeasureContext(): CanvasRenderingContext2D {
  measureContext ??= createMeasureContext()
  return measureContext
}

/** Loads the fonts needed to measure text in exported images. Await it before rendering one. */
export const loadExportFonts = (): Promise<unknown> =>
  Promise.all(
    ['500 9px Inter', '650 9px Inter', '500 9px "JetBrains Mono"'].map((font) => document.fonts.load(font)),
  )
