// Formats colors, numbers and text for the markup of exported SVG images. The functions that return attributes put a
// space before each one, so that their results can be concatenated.

import { removeInvalidXmlCharacters } from '#core/base/xml-characters.ts'

const colorCache = new Map<string, readonly [color: string, opacity: number]>()
let colorContext: CanvasRenderingContext2D | null = null

/**
 * Converts any CSS color to `#rrggbb` and an opacity from 0 to 1, which all SVG viewers support. It lets the browser do
 * the conversion, by painting one pixel of a canvas and reading it back.
 */
export function normalizeColor(color: string): readonly [color: string, opacity: number] {
  const cached = colorCache.get(color)
  if (cached !== undefined) return cached
  colorContext ??= document.createElement('canvas').getContext('2d', { willReadFrequently: true })
  if (colorContext === null) return [color, 1]
  colorContext.clearRect(0, 0, 1, 1)
  colorContext.fillStyle = color
  colorContext.fillRect(0, 0, 1, 1)
  const [red = 0, green = 0, blue = 0, alpha = 0] = colorContext.getImageData(0, 0, 1, 1).data
  const hex = [red, green, blue].map((part) => part.toString(16).padStart(2, '0')).join('')
  const normalized = [`#${hex}`, Number((alpha / 255).toFixed(2))] as const
  colorCache.set(color, normalized)
  return normalized
}

/**
 * Formats a CSS color as SVG attributes, such as ` fill="#ff0000" fill-opacity="0.5"`.
 * An invisible fill gives ` fill="none"`, and an invisible stroke an empty string.
 * @param alpha A factor from 0 to 1 for the color's own opacity.
 */
export function formatSvgColorAttributes(attribute: 'fill' | 'stroke', color: string, alpha = 1): string {
  const [normalized, opacity] = color === 'none' ? ['none', 1] : normalizeColor(color)
  if (opacity === 0 || normalized === 'none') return attribute === 'fill' ? ' fill="none"' : ''
  const totalOpacity = opacity * alpha
  const opacityAttribute = totalOpacity < 1 ? ` ${attribute}-opacity="${formatSvgNumber(totalOpacity)}"` : ''
  return ` ${attribute}="${normalized}"${opacityAttribute}`
}

/** Formats attributes, each after a space. Those that are `null` or `false` are left out. */
export const formatSvgAttributes = (
  attributes: Readonly<Record<string, string | number | false | null>>,
): string =>
  Object.entries(attributes)
    .filter(([, value]) => value !== null && value !== false)
    .map(([name, value]) => ` ${name}="${typeof value === 'number' ? formatSvgNumber(value) : value}"`)
    .join('')

/**
 * Formats how a line is drawn, apart from its color, as attributes. `dashes` is empty for a solid line. SVG's default
 * cap and join are left out.
 */
export const formatSvgStroke = (width: number, cap: string, join: string, dashes: string): string =>
  formatSvgAttributes({
    'stroke-width': width,
    'stroke-dasharray': dashes !== '' && dashes,
    'stroke-linecap': cap !== 'butt' && cap,
    'stroke-linejoin': join !== 'miter' && join,
  })

/** A template tag that formats its values with `formatSvgNumber`, for path data and transforms. */
export const rounded = (texts: TemplateStringsArray, ...values: number[]): string =>
  String.raw(texts, ...values.map((value) => formatSvgNumber(value)))

/** Formats a number with at most `digits` decimals and no trailing zeros. */
export const formatSvgNumber = (value: number, digits = 2): string => `${Number(value.toFixed(digits))}`

/** Escapes text for use in XML content or a double-quoted attribute. Content must not contain `]]>`. */
export const escapeXml = (text: string): string =>
  removeInvalidXmlCharacters(text)
    .replaceAll('&', '&amp;')
    .replaceAll('<', '&lt;')
    .replaceAll('>', '&gt;')
    .replaceAll('"', '&quot;')
