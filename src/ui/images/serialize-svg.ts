import { escapeXml, formatSvgColorAttributes, formatSvgNumber } from './svg-attributes.ts'
import { renderTextAsSvg } from './svg-text.ts'

/** The SVG position and shape attributes that are copied when an element is serialized. */
const GEOMETRY_ATTRIBUTES = ['x', 'y', 'width', 'height', 'rx', 'r', 'cx', 'cy', 'x1', 'y1', 'x2', 'y2', 'd']

/**
 * Serializes a mounted SVG element as standalone markup, with computed styles inlined and text converted to
 * outlines. Returns an empty string if the element is hidden.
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
      return serializeGroup(
        element,
        style,
        [...element.children].map((child) => serializeSvgElement(child)).join(''),
      )
    case 'text':
      return serializeText(element, style)
    default:
      return serializeShape(element, style)
  }
}

function serializeGroup(element: Element, { opacity }: CSSStyleDeclaration, children: string): string {
  if (children === '') return ''
  const x = Number(element.getAttribute('x') ?? 0)
  const y = Number(element.getAttribute('y') ?? 0)
  const transform = element.getAttribute('transform') ?? (x === 0 && y === 0 ? null : `translate(${x} ${y})`)
  const name = element.getAttribute('aria-label')
  const attributes = [
    transform === null ? '' : ` transform="${roundNumbers(transform)}"`,
    opacity === '1' ? '' : ` opacity="${opacity}"`,
  ].join('')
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
    x: Number(element.getAttribute('x') ?? 0),
    y: Number(element.getAttribute('y') ?? 0),
    family: fontFamily,
    weight: Number(fontWeight),
    size: Number.parseFloat(fontSize),
    anchor: textAnchor,
    fill,
    alpha: Number(opacity) * Number(fillOpacity),
    halo: stroke === 'none' ? undefined : { color: stroke, width: Number.parseFloat(strokeWidth) },
  })
  const transform = element.getAttribute('transform')
  return transform === null ? markup : `<g transform="${roundNumbers(transform)}">${markup}</g>`
}

function serializeShape(element: Element, style: CSSStyleDeclaration): string {
  const fill = formatSvgColorAttributes('fill', style.fill, Number(style.fillOpacity))
  const stroke =
    style.stroke === 'none'
      ? ''
      : formatSvgColorAttributes('stroke', style.stroke, Number(style.strokeOpacity))
  if (fill === ' fill="none"' && stroke === '') return ''
  const geometry = GEOMETRY_ATTRIBUTES.flatMap((name) => {
    const value = element.getAttribute(name)
    return value === null ? [] : [` ${name}="${name === 'd' ? value : roundNumbers(value)}"`]
  })
  const transform = element.getAttribute('transform')
  return [
    `<${element.localName}`,
    transform === null ? '' : ` transform="${roundNumbers(transform)}"`,
    ...geometry,
    fill,
    stroke === '' ? '' : stroke + strokeAttributes(style),
    style.opacity === '1' ? '' : ` opacity="${style.opacity}"`,
    '/>',
  ].join('')
}

function strokeAttributes({
  strokeWidth,
  strokeDasharray,
  strokeLinecap,
  strokeLinejoin,
}: CSSStyleDeclaration): string {
  return [
    ` stroke-width="${formatSvgNumber(Number.parseFloat(strokeWidth))}"`,
    strokeDasharray === 'none' ? '' : ` stroke-dasharray="${strokeDasharray.replace(/px|,/g, '')}"`,
    strokeLinecap === 'butt' ? '' : ` stroke-linecap="${strokeLinecap}"`,
    strokeLinejoin === 'miter' ? '' : ` stroke-linejoin="${strokeLinejoin}"`,
  ].join('')
}

/** Rounds every number in an attribute value to two decimals. */
const roundNumbers = (numbers: string): string =>
  numbers.replace(/-?\d+\.\d{3,}/g, (found) => formatSvgNumber(Number(found)))
