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
  /** A rim around the letters, which keeps them apart from what is behind them. */
  readonly rim?: { readonly color: string; readonly width: number } | undefined
}

/** How much of a text's width is to the left of its place. */
const BEFORE: Readonly<Record<string, number>> = { middle: 0.5, center: 0.5, end: 1, right: 1 }

/** A text as SVG. */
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

/** With letters that the page's fonts do not have: whoever opens the picture has some font for them. */
function asWords({ text, x, y, anchor, fill, family, weight, size }: Omit<Text, 'rim'>): string {
  const at = BEFORE[anchor] === 0.5 ? 'middle' : BEFORE[anchor] === 1 ? 'end' : 'start'
  const font = family.includes('Mono') ? 'monospace' : 'sans-serif'
  return `<text x="${number(x)}" y="${number(y)}" text-anchor="${at}" font-family="${font}" font-weight="${weight}" font-size="${number(size)}"${painted('fill', fill)}>${escaped(text)}</text>`
}

export const escaped = (text: string): string =>
  text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('"', '&quot;')
