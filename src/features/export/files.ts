import { showToast } from '../../services/ui-state/page.ts'
import type { SvgImage } from './draw.tsx'

/** Encodes SVG markup as a `data:` URL. The content security policy does not allow `blob:` images. */
export const svgToDataUrl = (svg: string): string => `data:image/svg+xml,${encodeURIComponent(svg)}`

/** Rasterizes an image at `scale` pixels per SVG unit. Rejects if the browser cannot encode the PNG. */
export async function rasterizeToPng(image: SvgImage, scale: number): Promise<Blob> {
  const canvas = document.createElement('canvas')
  canvas.width = image.width * scale
  canvas.height = image.height * scale
  await drawSvgOnCanvas(canvas, image)
  const blob = await new Promise<Blob | null>((resolve) => canvas.toBlob(resolve, 'image/png'))
  if (blob === null) throw new Error('the browser made no picture')
  return blob
}

/** Copies an image to the clipboard as a PNG and reports the outcome in a toast. */
export async function copyImageToClipboard(image: SvgImage, scale: number): Promise<void> {
  try {
    // Safari allows clipboard writes only synchronously in the click handler, so pass the promise without
    // awaiting it.
    await navigator.clipboard.write([new ClipboardItem({ 'image/png': rasterizeToPng(image, scale) })])
    showToast('Picture copied')
  } catch {
    showToast('This browser does not let the page copy pictures. Save it instead.', 'bad')
  }
}

/** Draws an SVG image, scaled to fill the canvas. */
export async function drawSvgOnCanvas(canvas: HTMLCanvasElement, { svg }: SvgImage): Promise<void> {
  const image = new Image()
  image.src = svgToDataUrl(svg)
  await image.decode()
  canvas.getContext('2d')?.drawImage(image, 0, 0, canvas.width, canvas.height)
}
