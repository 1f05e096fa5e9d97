import { type Pen, textOfPath } from '../../ui/canvas/painting.ts'
import { painted } from './ink.ts'
import { number } from './numbers.ts'
import { textAsSvg } from './text.ts'

/** Distance from the alphabetic baseline to the `middle` baseline. */
const MIDDLE = 0.364

/** The initial drawing state. `save` and `restore` copy these properties. */
const STYLE = {
  fillStyle: '#000',
  strokeStyle: '#000',
  lineWidth: 1,
  lineCap: 'butt',
  lineJoin: 'miter',
  lineDashOffset: 0,
  globalAlpha: 1,
  font: '10px sans-serif',
  textAlign: 'left',
  textBaseline: 'alphabetic',
  dashes: [] as readonly number[],
  transform: '',
}
type Style = typeof STYLE

/**
 * Implements the subset of the Canvas 2D API that our renderers use and records it as SVG, so that the screen
 * and exports share drawing code.
 */
class SvgPen {
  readonly parts: string[] = []
  private readonly saved: Style[] = []
  private readonly measuring = document.createElement('canvas').getContext('2d')
  private path = ''

  constructor() {
    Object.assign(this, STYLE)
  }

  save(): void {
    const { style } = this
    this.saved.push(
      Object.fromEntries(Object.keys(STYLE).map((key) => [key, style[key as keyof Style]])) as Style,
    )
  }

  restore(): void {
    Object.assign(this, this.saved.pop())
  }

  translate(x: number, y: number): void {
    this.style.transform += ` translate(${number(x)} ${number(y)})`
  }

  rotate(angle: number): void {
    this.style.transform += ` rotate(${number((angle * 180) / Math.PI)})`
  }

  scale(x: number, y: number): void {
    this.style.transform += ` scale(${number(x, 4)} ${number(y, 4)})`
  }

  setLineDash(dashes: readonly number[]): void {
    this.style.dashes = [...dashes]
  }

  beginPath(): void {
    this.path = ''
  }

  moveTo(x: number, y: number): void {
    this.path += `M${number(x)} ${number(y)}`
  }

  lineTo(x: number, y: number): void {
    this.path += `${this.path === '' ? 'M' : 'L'}${number(x)} ${number(y)}`
  }

  closePath(): void {
    this.path += 'z'
  }

  arc(x: number, y: number, radius: number, from: number, to: number): void {
    const point = (angle: number) =>
      `${number(x + radius * Math.cos(angle))} ${number(y + radius * Math.sin(angle))}`
    const half = (from + to) / 2
    const way = `A${number(radius)} ${number(radius)} 0 0 1`
    // Two halves, because a single SVG arc cannot draw a full circle.
    this.path += `M${point(from)}${way} ${point(half)}${way} ${point(to)}`
  }

  roundRect(x: number, y: number, width: number, height: number, radius: number): void {
    const r = Math.max(0, Math.min(radius, width / 2, height / 2))
    const corner = (dx: number, dy: number) => `a${number(r)} ${number(r)} 0 0 1 ${number(dx)} ${number(dy)}`
    const [w, h] = [number(width - 2 * r), number(height - 2 * r)]
    this.path += `M${number(x + r)} ${number(y)}h${w}${corner(r, r)}v${h}${corner(-r, r)}h-${w}${corner(-r, -r)}v-${h}${corner(r, -r)}z`
  }

  fillRect(x: number, y: number, width: number, height: number): void {
    this.put(
      `M${number(x)} ${number(y)}h${number(width)}v${number(height)}h${number(-width)}z`,
      this.filled(),
    )
  }

  fill(path?: Path2D): void {
    this.put(path === undefined ? this.path : textOfPath(path), this.filled())
  }

  stroke(path?: Path2D): void {
    this.put(path === undefined ? this.path : textOfPath(path), ` fill="none"${this.stroked()}`)
  }

  measureText(text: string): { readonly width: number } {
    if (this.measuring === null) return { width: 0 }
    this.measuring.font = this.style.font
    return this.measuring.measureText(text)
  }

  fillText(text: string, x: number, y: number): void {
    this.write(text, x, y, false)
  }

  strokeText(text: string, x: number, y: number): void {
    this.write(text, x, y, true)
  }

  private get style(): Style {
    return this as unknown as Style
  }

  private write(text: string, x: number, y: number, isRim: boolean): void {
    const { font, textAlign, textBaseline, fillStyle, strokeStyle, lineWidth, globalAlpha } = this.style
    const [, weight = '400', size = '10', family = ''] = /^(\d+) ([\d.]+)px (.*)$/.exec(font) ?? []
    const down = textBaseline === 'middle' ? MIDDLE * Number(size) : 0
    const written = textAsSvg({
      text,
      x,
      y: y + down,
      size: Number(size),
      weight: Number(weight),
      family,
      anchor: textAlign,
      fill: isRim ? 'none' : fillStyle,
      alpha: globalAlpha,
      rim: isRim ? { color: strokeStyle, width: lineWidth } : undefined,
    })
    const { place } = this
    this.parts.push(place === '' ? written : `<g${place}>${written}</g>`)
  }

  private filled(): string {
    return painted('fill', this.style.fillStyle, this.style.globalAlpha)
  }

  private stroked(): string {
    const { strokeStyle, globalAlpha, lineWidth, lineCap, lineJoin, dashes, lineDashOffset } = this.style
    return [
      painted('stroke', strokeStyle, globalAlpha),
      ` stroke-width="${number(lineWidth)}"`,
      lineCap === 'butt' ? '' : ` stroke-linecap="${lineCap}"`,
      lineJoin === 'miter' ? '' : ` stroke-linejoin="${lineJoin}"`,
      dashes.length === 0 ? '' : ` stroke-dasharray="${dashes.map((dash) => number(dash)).join(' ')}"`,
      dashes.length === 0 || lineDashOffset === 0 ? '' : ` stroke-dashoffset="${number(lineDashOffset)}"`,
    ].join('')
  }

  private put(path: string, look: string): void {
    if (path !== '') this.parts.push(`<path${this.place} d="${path}"${look}/>`)
  }

  private get place(): string {
    const { transform } = this.style
    return transform === '' ? '' : ` transform="${transform.trim()}"`
  }
}

/** Runs Canvas 2D drawing code against a recording context and returns the equivalent SVG elements. */
export function drawn(draw: (pen: Pen) => void): string {
  const pen = new SvgPen()
  draw(pen as unknown as Pen)
  return pen.parts.join('')
}
