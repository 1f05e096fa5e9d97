import { type Context2D, getSvgPathData } from '#ui/cluster/timeline/canvas/context.ts'
import { createMeasureContext } from '#ui/components/dom.ts'
import {
  formatSvgAttributes,
  formatSvgColorAttributes,
  formatSvgNumber,
  formatSvgStroke,
  rounded,
} from '#ui/images/svg-attributes.ts'
import { renderTextAsSvg } from '#ui/images/svg-text.ts'

/** Distance from the alphabetic baseline to the `middle` baseline. */
const MIDDLE_BASELINE_EM = 0.364

/** The initial drawing state. `save` and `restore` copy these properties. */
const DEFAULT_STYLE = {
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
type Style = typeof DEFAULT_STYLE

/**
 * Implements the subset of the Canvas 2D API that our renderers use and records it as SVG, so that the screen
 * and exports share drawing code.
 */
class SvgCanvasContext {
  readonly parts: string[] = []
  private readonly saved: Style[] = []
  private readonly measureContext = createMeasureContext()
  private path = ''

  constructor() {
    Object.assign(this, DEFAULT_STYLE)
  }

  save(): void {
    const { style } = this
    this.saved.push(
      Object.fromEntries(Object.keys(DEFAULT_STYLE).map((key) => [key, style[key as keyof Style]])) as Style,
    )
  }

  restore(): void {
    Object.assign(this, this.saved.pop())
  }

  translate(x: number, y: number): void {
    this.style.transform += rounded` translate(${x} ${y})`
  }

  setLineDash(dashes: readonly number[]): void {
    this.style.dashes = [...dashes]
  }

  beginPath(): void {
    this.path = ''
  }

  moveTo(x: number, y: number): void {
    this.path += rounded`M${x} ${y}`
  }

  lineTo(x: number, y: number): void {
    this.path += rounded`L${x} ${y}`
  }

  roundRect(x: number, y: number, width: number, height: number, radius: number): void {
    const r = Math.max(0, Math.min(radius, width / 2, height / 2))
    const corner = (dx: number, dy: number) => rounded`a${r} ${r} 0 0 1 ${dx} ${dy}`
    const [w, h] = [formatSvgNumber(width - 2 * r), formatSvgNumber(height - 2 * r)]
    this.moveTo(x + r, y)
    this.path += `h${w}${corner(r, r)}v${h}${corner(-r, r)}h-${w}${corner(-r, -r)}v-${h}${corner(r, -r)}z`
  }

  fillRect(x: number, y: number, width: number, height: number): void {
    this.addPath(rounded`M${x} ${y}h${width}v${height}h${-width}z`, this.fillAttributes())
  }

  fill(path?: Path2D): void {
    this.addPath(path === undefined ? this.path : getSvgPathData(path), this.fillAttributes())
  }

  stroke(path?: Path2D): void {
    this.addPath(path === undefined ? this.path : getSvgPathData(path), this.strokeAttributes())
  }

  measureText(text: string): { readonly width: number } {
    this.measureContext.font = this.style.font
    return this.measureContext.measureText(text)
  }

  fillText(text: string, x: number, y: number): void {
    this.addText(text, x, y, false)
  }

  strokeText(text: string, x: number, y: number): void {
    this.addText(text, x, y, true)
  }

  private get style(): Style {
    return this as unknown as Style
  }

  private addText(text: string, x: number, y: number, isStroke: boolean): void {
    const { font, textAlign, textBaseline, fillStyle, strokeStyle, lineWidth, globalAlpha } = this.style
    const [, weight = '400', size = '10', family = ''] = /^(\d+) ([\d.]+)px (.*)$/.exec(font) ?? []
    const baselineOffset = textBaseline === 'middle' ? MIDDLE_BASELINE_EM * Number(size) : 0
    const markup = renderTextAsSvg({
      text,
      x,
      y: y + baselineOffset,
      size: Number(size),
      weight: Number(weight),
      family,
      anchor: textAlign,
      fill: isStroke ? 'none' : fillStyle,
      alpha: globalAlpha,
      halo: isStroke ? { color: strokeStyle, width: lineWidth } : undefined,
    })
    const { transformAttribute } = this
    this.parts.push(transformAttribute === '' ? markup : `<g${transformAttribute}>${markup}</g>`)
  }

  private fillAttributes(): string {
    return formatSvgColorAttributes('fill', this.style.fillStyle, this.style.globalAlpha)
  }

  private strokeAttributes(): string {
    const { strokeStyle, globalAlpha, lineWidth, lineCap, lineJoin, dashes, lineDashOffset } = this.style
    return (
      ' fill="none"' +
      formatSvgColorAttributes('stroke', strokeStyle, globalAlpha) +
      formatSvgStroke(lineWidth, lineCap, lineJoin, dashes.join(' ')) +
      formatSvgAttributes({ 'stroke-dashoffset': dashes.length > 0 && lineDashOffset })
    )
  }

  private addPath(path: string, attributes: string): void {
    if (path !== '') this.parts.push(`<path${this.transformAttribute} d="${path}"${attributes}/>`)
  }

  private get transformAttribute(): string {
    const { transform } = this.style
    return transform === '' ? '' : ` transform="${transform.trim()}"`
  }
}

/** Runs Canvas 2D drawing code against a recording context and returns the equivalent SVG elements. */
export function recordCanvasAsSvg(draw: (context: Context2D) => void): string {
  const context = new SvgCanvasContext()
  draw(context as unknown as Context2D)
  return context.parts.join('')
}
