import { type Context2D, getSvgPathData } from '#ui/cluster/timeline/canvas/context.ts'
import { formatSvgColorAttributes, formatSvgNumber } from '#ui/images/svg-attributes.ts'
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
  private readonly measureContext = document.createElement('canvas').getContext('2d')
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
    this.style.transform += ` translate(${formatSvgNumber(x)} ${formatSvgNumber(y)})`
  }

  rotate(angle: number): void {
    this.style.transform += ` rotate(${formatSvgNumber((angle * 180) / Math.PI)})`
  }

  scale(x: number, y: number): void {
    this.style.transform += ` scale(${formatSvgNumber(x, 4)} ${formatSvgNumber(y, 4)})`
  }

  setLineDash(dashes: readonly number[]): void {
    this.style.dashes = [...dashes]
  }

  beginPath(): void {
    this.path = ''
  }

  moveTo(x: number, y: number): void {
    this.path += `M${formatSvgNumber(x)} ${formatSvgNumber(y)}`
  }

  lineTo(x: number, y: number): void {
    this.path += `${this.path === '' ? 'M' : 'L'}${formatSvgNumber(x)} ${formatSvgNumber(y)}`
  }

  closePath(): void {
    this.path += 'z'
  }

  arc(x: number, y: number, radius: number, from: number, to: number): void {
    const point = (angle: number) =>
      `${formatSvgNumber(x + radius * Math.cos(angle))} ${formatSvgNumber(y + radius * Math.sin(angle))}`
    const half = (from + to) / 2
    const arcCommand = `A${formatSvgNumber(radius)} ${formatSvgNumber(radius)} 0 0 1`
    // Two halves, because a single SVG arc cannot draw a full circle.
    this.path += `M${point(from)}${arcCommand} ${point(half)}${arcCommand} ${point(to)}`
  }

  roundRect(x: number, y: number, width: number, height: number, radius: number): void {
    const r = Math.max(0, Math.min(radius, width / 2, height / 2))
    const corner = (dx: number, dy: number) =>
      `a${formatSvgNumber(r)} ${formatSvgNumber(r)} 0 0 1 ${formatSvgNumber(dx)} ${formatSvgNumber(dy)}`
    const [w, h] = [formatSvgNumber(width - 2 * r), formatSvgNumber(height - 2 * r)]
    this.path += `M${formatSvgNumber(x + r)} ${formatSvgNumber(y)}h${w}${corner(r, r)}v${h}${corner(-r, r)}h-${w}${corner(-r, -r)}v-${h}${corner(r, -r)}z`
  }

  fillRect(x: number, y: number, width: number, height: number): void {
    this.addPath(
      `M${formatSvgNumber(x)} ${formatSvgNumber(y)}h${formatSvgNumber(width)}v${formatSvgNumber(height)}h${formatSvgNumber(-width)}z`,
      this.fillAttributes(),
    )
  }

  fill(path?: Path2D): void {
    this.addPath(path === undefined ? this.path : getSvgPathData(path), this.fillAttributes())
  }

  stroke(path?: Path2D): void {
    this.addPath(
      path === undefined ? this.path : getSvgPathData(path),
      ` fill="none"${this.strokeAttributes()}`,
    )
  }

  measureText(text: string): { readonly width: number } {
    if (this.measureContext === null) return { width: 0 }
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
    return [
      formatSvgColorAttributes('stroke', strokeStyle, globalAlpha),
      ` stroke-width="${formatSvgNumber(lineWidth)}"`,
      lineCap === 'butt' ? '' : ` stroke-linecap="${lineCap}"`,
      lineJoin === 'miter' ? '' : ` stroke-linejoin="${lineJoin}"`,
      dashes.length === 0
        ? ''
        : ` stroke-dasharray="${dashes.map((dash) => formatSvgNumber(dash)).join(' ')}"`,
      dashes.length === 0 || lineDashOffset === 0
        ? ''
        : ` stroke-dashoffset="${formatSvgNumber(lineDashOffset)}"`,
    ].join('')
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
