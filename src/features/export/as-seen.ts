import { painted } from './ink.ts'
import { number } from './numbers.ts'
import { escaped, textAsSvg } from './text.ts'

/** Attributes copied from the element. Appearance comes from its computed style instead. */
const PLACES = ['x', 'y', 'width', 'height', 'rx', 'r', 'cx', 'cy', 'x1', 'y1', 'x2', 'y2', 'd']

/**
 * Serializes a mounted SVG element as standalone markup, with computed styles inlined and text converted to
 * outlines. Returns an empty string if the element is hidden.
 */
export function asSeen(element: Element, isUsed = false): string {
  const style = getComputedStyle(element)
  const isSeen = style.display !== 'none' && style.visibility !== 'hidden' && style.opacity !== '0'
  if (!isSeen) return ''
  switch (element.localName) {
    case 'title':
    case 'desc':
      return ''
    case 'svg':
    case 'g':
      return group(element, style, [...element.children].map((child) => asSeen(child)).join(''))
    case 'use': {
      const used = document.getElementById(element.getAttribute('href')?.slice(1) ?? '')
      return used === null ? '' : group(element, style, asSeen(used, true))
    }
    case 'text':
      // Text with an ID is drawn only where a `<use>` in the top layer references it.
      return element.id !== '' && !isUsed ? '' : text(element, style)
    default:
      return shape(element, style)
  }
}

function group(element: Element, { opacity }: CSSStyleDeclaration, inside: string): string {
  if (inside === '') return ''
  const x = Number(element.getAttribute('x') ?? 0)
  const y = Number(element.getAttribute('y') ?? 0)
  const place = element.getAttribute('transform') ?? (x === 0 && y === 0 ? null : `translate(${x} ${y})`)
  const name = element.getAttribute('aria-label')
  const attributes = [
    place === null ? '' : ` transform="${shortened(place)}"`,
    opacity === '1' ? '' : ` opacity="${opacity}"`,
  ].join('')
  const title = name === null ? '' : `<title>${escaped(name)}</title>`
  return attributes === '' && title === '' ? inside : `<g${attributes}>${title}${inside}</g>`
}

function text(element: Element, style: CSSStyleDeclaration): string {
  const { fill, stroke, fontFamily, fontWeight, fontSize, textAnchor, strokeWidth } = style
  const words = element.textContent ?? ''
  if (words === '') return ''
  const written = textAsSvg({
    text: words,
    x: Number(element.getAttribute('x') ?? 0),
    y: Number(element.getAttribute('y') ?? 0),
    family: fontFamily,
    weight: Number(fontWeight),
    size: Number.parseFloat(fontSize),
    anchor: textAnchor,
    fill,
    rim: stroke === 'none' ? undefined : { color: stroke, width: Number.parseFloat(strokeWidth) },
  })
  const place = element.getAttribute('transform')
  return place === null ? written : `<g transform="${shortened(place)}">${written}</g>`
}

function shape(element: Element, style: CSSStyleDeclaration): string {
  const fill = painted('fill', style.fill, Number(style.fillOpacity))
  const stroke = style.stroke === 'none' ? '' : painted('stroke', style.stroke, Number(style.strokeOpacity))
  if (fill === ' fill="none"' && stroke === '') return ''
  const places = PLACES.flatMap((name) => {
    const value = element.getAttribute(name)
    return value === null ? [] : [` ${name}="${name === 'd' ? value : shortened(value)}"`]
  })
  const place = element.getAttribute('transform')
  return [
    `<${element.localName}`,
    place === null ? '' : ` transform="${shortened(place)}"`,
    ...places,
    fill,
    stroke === '' ? '' : stroke + line(style),
    style.opacity === '1' ? '' : ` opacity="${style.opacity}"`,
    '/>',
  ].join('')
}

function line({ strokeWidth, strokeDasharray, strokeLinecap, strokeLinejoin }: CSSStyleDeclaration): string {
  return [
    ` stroke-width="${number(Number.parseFloat(strokeWidth))}"`,
    strokeDasharray === 'none' ? '' : ` stroke-dasharray="${strokeDasharray.replace(/px|,/g, '')}"`,
    strokeLinecap === 'butt' ? '' : ` stroke-linecap="${strokeLinecap}"`,
    strokeLinejoin === 'miter' ? '' : ` stroke-linejoin="${strokeLinejoin}"`,
  ].join('')
}

/** Rounds every number in an attribute value to two decimals. */
const shortened = (numbers: string): string =>
  numbers.replace(/-?\d+\.\d{3,}/g, (found) => number(Number(found)))
