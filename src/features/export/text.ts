import { painted } from './ink.ts'
import { type Type, UNITS, write } from './letters.ts'
import { number } from './numbers.ts'

export interface Text extends Type {
  readonly text: string
  readonly x: number
  readonly y: number
  readonly anchor: string
  readonly fill: string
  readonly alpha?: number
  /** An outline around the glyphs that separates them from the background. */
  readonly rim?: { readonly color: string; readonly width: number } | undefined
}

/** For each text alignment, the fraction of the width that lies left of the anchor point. */
const BEFORE: Readonly<Record<string, number>> = { middle: 0.5, center: 0.5, end: 1, right: 1 }

/**
 * Returns SVG markup for a line of text: outline paths if all glyphs are available, or else a `<text>`
 * element.
 */
export function textAsSvg({ text, x, y, anchor, fill, alpha = 1, rim, ...type }: Text): string {
  const written = write(text, type)
  if (written === null) return fill === 'none' ? '' : asWords({ text, x, y, anchor, fill, ...type })
  const scale = type.size / UNITS
  const left = x - (BEFORE[anchor] ?? 0) * written.width * scale
  const place = `transform="matrix(${number(scale, 5)} 0 0 ${number(scale, 5)} ${number(left)} ${number(y)})"`
  const around =
    rim === undefined
      ? ''
      : `<path ${place} d="${written.path}" fill="none"${painted('stroke', rim.color)} stroke-width="${number(rim.width / scale)}" stroke-linejoin="round"/>`
  return fill === 'none'
    ? around
    : `${around}<path ${place} d="${written.path}"${painted('fill', fill, alpha)}/>`
}

/** Fallback for glyphs that our fonts lack. Relies on the fonts of the SVG viewer. */
function asWords({ text, x, y, anchor, fill, family, weight, size }: Omit<Text, 'rim'>): string {
  const at = BEFORE[anchor] === 0.5 ? 'middle' : BEFORE[anchor] === 1 ? 'end' : 'start'
  const font = family.includes('Mono') ? 'monospace' : 'sans-serif'
  return `<text x="${number(x)}" y="${number(y)}" text-anchor="${at}" font-family="${font}" font-weight="${weight}" font-size="${number(size)}"${painted('fill', fill)}>${escaped(text)}</text>`
}

/** Escapes text for use in XML content or a double-quoted attribute. */
export const escaped = (text: string): string =>
  text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('"', '&quot;')
