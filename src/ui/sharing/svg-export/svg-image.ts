import { escapeXml, formatSvgColorAttributes } from './svg-attributes.ts'

/** A standalone SVG document and its size in pixels. */
export interface SvgImage {
  readonly svg: string
  readonly width: number
  readonly height: number
}

/** Wraps SVG markup in a standalone document. `background` is a CSS color. An empty title is left out. */
export function toSvgImage(
  parts: readonly string[],
  options: Omit<SvgImage, 'svg'> & { readonly title: string; readonly background?: string },
): SvgImage {
  const { width, height, title, background = '#fff' } = options
  const svg = [
    `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" viewBox="0 0 ${width} ${height}">`,
    title === '' ? '' : `<title>${escapeXml(title)}</title>`,
    `<rect width="${width}" height="${height}"${formatSvgColorAttributes('fill', background)}/>`,
    ...parts,
    '</svg>',
  ].join('\n')
  return { svg, width, height }
}

/** Encodes SVG markup as a `data:` URL. The content security policy does not allow `blob:` images. */
export const svgToDataUrl = (svg: string): string => `data:image/svg+xml,${encodeURIComponent(svg)}`

/** Rasterizes an image at `scale` pixels per SVG unit. Rejects if the browser cannot encode the PNG. */
export async function rasterizeToPng(image: SvgImage, scale: number): Promise<Blob> {
  const canvas = document.createElement('canvas')
  canvas.width = image.width * scale
  canvas.height = image.height * scale
  await drawSvgOnCanvas(canvas, image)
  // Chromium's `toBlob` waits for idle time, which can take up to seven seconds on a page that draws no frames.
  const [, base64] = canvas.toDataURL('image/png').split(',')
  if (!base64) throw new Error('the browser made no picture')
  return new Blob([Uint8Array.from(atob(base64), (letter) => letter.charCodeAt(0))], { type: 'image/png' })
}

/** Draws an SVG image, scaled to fill the canvas. */
export async function drawSvgOnCanvas(canvas: HTMLCanvasElement, { svg }: SvgImage): Promise<void> {
  const image = new Image()
  image.src = svgToDataUrl(svg)
  await image.decode()
  canvas.getContext('2d')?.drawImage(image, 0, 0, canvas.width, canvas.height)
}
