import { svgPaintAttributes } from './ink.ts'
import { type FontStyle, getTextOutline, UNITS_PER_EM } from './letters.ts'
import { formatSvgNumber } from './numbers.ts'

export interface SvgTextOptions extends FontStyle {
  readonly text: string
  readonly x: number
  readonly y: number
  readonly anchor: string
  readonly fill: string
  readonly alpha?: number
  /** An outline around the glyphs that separates them from the background. */
  readonly halo?: { readonly color: string; readonly width: number } | undefined
}

/** For each text alignment, the fraction of the width that lies left of the anchor point. */
const ANCHOR_OFFSETS: Readonly<Record<string, number>> = { middle: 0.5, center: 0.5, end: 1, right: 1 }

/**
 * Returns SVG markup for a line of text: outline paths if all glyphs are available, or else a `<text>`
 * element.
 */
export function renderTextAsSvg({
  text,
  x,
  y,
  anchor,
  fill,
  alpha = 1,
  halo,
  ...font
}: SvgTextOptions): string {
  const outline = getTextOutline(text, font)
  if (outline === null) return fill === 'none' ? '' : renderTextElement({ text, x, y, anchor, fill, ...font })
  const scale = font.size / UNITS_PER_EM
  const left = x - (ANCHOR_OFFSETS[anchor] ?? 0) * outline.width * scale
  const transform = `transform="matrix(${formatSvgNumber(scale, 5)} 0 0 ${formatSvgNumber(scale, 5)} ${formatSvgNumber(left)} ${formatSvgNumber(y)})"`
  const haloPath =
    halo === undefined
      ? ''
      : `<path ${transform} d="${outline.path}" fill="none"${svgPaintAttributes('stroke', halo.color)} stroke-width="${formatSvgNumber(halo.width / scale)}" stroke-linejoin="round"/>`
  return fill === 'none'
    ? haloPath
    : `${haloPath}<path ${transform} d="${outline.path}"${svgPaintAttributes('fill', fill, alpha)}/>`
}

/** Fallback for glyphs that our fonts lack. Relies on the fonts of the SVG viewer. */
function renderTextElement({
  text,
  x,
  y,
  anchor,
  fill,
  family,
  weight,
  size,
}: Omit<SvgTextOptions, 'rim'>): string {
  const textAnchor =
    ANCHOR_OFFSETS[anchor] === 0.5 ? 'middle' : ANCHOR_OFFSETS[anchor] === 1 ? 'end' : 'start'
  const font = family.includes('Mono') ? 'monospace' : 'sans-serif'
  return `<text x="${formatSvgNumber(x)}" y="${formatSvgNumber(y)}" text-anchor="${textAnchor}" font-family="${font}" font-weight="${weight}" font-size="${formatSvgNumber(size)}"${svgPaintAttributes('fill', fill)}>${escapeXml(text)}</text>`
}

/** Escapes text for use in XML content or a double-quoted attribute. */
export const escapeXml = (text: string): string =>
  text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('"', '&quot;')
