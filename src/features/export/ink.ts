import { number } from './numbers.ts'

const known = new Map<string, readonly [color: string, opacity: number]>()
let pen: CanvasRenderingContext2D | null = null

/** Converts any CSS color to `#rrggbb` and an opacity from 0 to 1, which all SVG viewers support. */
export function inkOf(color: string): readonly [color: string, opacity: number] {
  const found = known.get(color)
  if (found !== undefined) return found
  pen ??= document.createElement('canvas').getContext('2d', { willReadFrequently: true })
  if (pen === null) return [color, 1]
  pen.clearRect(0, 0, 1, 1)
  pen.fillStyle = color
  pen.fillRect(0, 0, 1, 1)
  const [red = 0, green = 0, blue = 0, alpha = 0] = pen.getImageData(0, 0, 1, 1).data
  const hex = [red, green, blue].map((part) => part.toString(16).padStart(2, '0')).join('')
  const ink = [`#${hex}`, Number((alpha / 255).toFixed(2))] as const
  known.set(color, ink)
  return ink
}

/**
 * Returns the SVG `fill` or `stroke` attribute for a CSS color, with a leading space and an opacity attribute
 * if needed. An invisible stroke yields an empty string.
 */
export function painted(how: 'fill' | 'stroke', color: string, alpha = 1): string {
  const [ink, opacity] = color === 'none' ? ['none', 1] : inkOf(color)
  if (opacity === 0 || ink === 'none') return how === 'fill' ? ' fill="none"' : ''
  const through = opacity * alpha
  return ` ${how}="${ink}"${through < 1 ? ` ${how}-opacity="${number(through)}"` : ''}`
}
