import {
  escapeXml,
  formatSvgAttributes,
  formatSvgColorAttributes,
  formatSvgNumber,
  formatSvgStroke,
  rounded,
} from './svg-attributes.ts'
import { renderTextAsSvg } from './svg-text.ts'

/** The SVG position and shape attributes that are copied when an element is serialized. */
const GEOMETRY_ATTRIBUTES = ['x', 'y', 'width', 'height', 'rx', 'r', 'cx', 'cy', 'x1', 'y1', 'x2', 'y2']

/**
 * Serializes a mounted SVG element as standalone markup, with computed styles inlined and text converted to outlines,
 * because an exported file has neither our style sheets nor our fonts. Returns an empty string if the element is
 * hidden.
 */
export function serializeSvgElement(element: Element): string {
  const style = getComputedStyle(element)
  const isVisible = style.display !== 'none' && style.visibility !== 'hidden' && style.opacity !== '0'
  if (!isVisible) return ''
  switch (element.localName) {
    case 'title':
    case 'desc':
      return ''
    case 'svg':
    case 'g':
      return serializeGroup(element, style)
    case 'text':
      return serializeText(element, style)
    default:
      return serializeShape(element, style)
  }
}

/** Serializes a `<g>` or a nested `<svg>` as a `<g>`, or as its bare children if the group itself adds nothing. */
function serializeGroup(element: Element, { opacity }: CSSStyleDeclaration): string {
  const children = [...element.children].map(serializeSvgElement).join('')
  if (children === '') return ''
  // A nested `<svg>` is positioned by `x` and `y`, which a `<g>` needs as a transform.
  const { x, y } = readPosition(element)
  const translation = x === 0 && y === 0 ? null : rounded`translate(${x} ${y})`
  const transform = readRounded(element, 'transform') ?? translation
  const name = element.getAttribute('aria-label')
  const attributes = formatSvgAttributes({ transform, opacity: opacity !== '1' && opacity })
  const title = name === null ? '' : `<title>${escapeXml(name)}</title>`
  return attributes === '' && title === '' ? children : `<g${attributes}>${title}${children}</g>`
}

function serializeText(element: Element, style: CSSStyleDeclaration): string {
  const { fill, fillOpacity, opacity, stroke, fontFamily, fontWeight, fontSize, textAnchor, strokeWidth } =
    style
  const content = element.textContent ?? ''
  if (content === '') return ''
  const markup = renderTextAsSvg({
    text: content,
    ...readPosition(element),
    family: fontFamily,
    weight: Number(fontWeight),
    size: Number.parseFloat(fontSize),
    anchor: textAnchor,
    fill,
    alpha: Number(opacity) * Number(fillOpacity),
    halo: stroke === 'none' ? undefined : { color: stroke, width: Number.parseFloat(strokeWidth) },
  })
  const transform = readRounded(element, 'transform')
  return transform === null ? markup : `<g transform="${transform}">${markup}</g>`
}

function serializeShape(element: Element, style: CSSStyleDeclaration): string {
  const fill = formatSvgColorAttributes('fill', style.fill, Number(style.fillOpacity))
  const stroke =
    style.stroke === 'none'
      ? ''
      : formatSvgColorAttributes('stroke', style.stroke, Number(style.strokeOpacity))
  const isInvisible = fill === ' fill="none"' && stroke === ''
  if (isInvisible) return ''
  const attributes = formatSvgAttributes({
    transform: readRounded(element, 'transform'),
    ...Object.fromEntries(GEOMETRY_ATTRIBUTES.map((name) => [name, readRounded(element, name)])),
    d: element.getAttribute('d'),
    opacity: style.opacity !== '1' && style.opacity,
  })
  // The computed value looks like `5px, 5px` or `none`. The attribute needs `5 5`, or nothing.
  const dashes = style.strokeDasharray.replace(/none|px|,/g, '')
  const strokeStyle = formatSvgStroke(
    Number.parseFloat(style.strokeWidth),
    style.strokeLinecap,
    style.strokeLinejoin,
    dashes,
  )
  return `<${element.localName}${attributes}${fill}${stroke === '' ? '' : stroke + strokeStyle}/>`
}

/** Reads an attribute, with every number in it rounded to two decimals. Returns `null` if it is absent. */
const readRounded = (element: Element, name: string): string | null =>
  element.getAttribute(name)?.replace(/-?\d+\.\d{3,}/g, (decimal) => formatSvgNumber(Number(decimal))) ?? null

const readPosition = (element: Element) => ({
  x: Number(element.getAttribute('x')),
  y: Number(element.getAttribute('y')),
})
