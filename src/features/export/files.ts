import { showToast } from '../../services/ui-state/page.ts'
import type { Picture } from './draw.tsx'

/** Encodes SVG markup as a `data:` URL. The content security policy does not allow `blob:` images. */
export const addressOf = (svg: string): string => `data:image/svg+xml,${encodeURIComponent(svg)}`

/** Rasterizes an image at `scale` pixels per SVG unit. Rejects if the browser cannot encode the PNG. */
export async function asPng(picture: Picture, scale: number): Promise<Blob> {
  const canvas = document.createElement('canvas')
  canvas.width = picture.width * scale
  canvas.height = picture.height * scale
  await paint(canvas, picture)
  const blob = await new Promise<Blob | null>((resolve) => canvas.toBlob(resolve, 'image/png'))
  if (blob === null) throw new Error('the browser made no picture')
  return blob
}

/** Copies an image to the clipboard as a PNG and reports the outcome in a toast. */
export async function copyPicture(picture: Picture, scale: number): Promise<void> {
  try {
    // Safari allows clipboard writes only synchronously in the click handler, so pass the promise without
    // awaiting it.
    await navigator.clipboard.write([new ClipboardItem({ 'image/png': asPng(picture, scale) })])
    showToast('Picture copied')
  } catch {
    showToast('This browser does not let the page copy pictures. Save it instead.', 'bad')
  }
}

/** Draws an SVG image, scaled to fill the canvas. */
export async function paint(canvas: HTMLCanvasElement, { svg }: Picture): Promise<void> {
  const image = new Image()
  image.src = addressOf(svg)
  await image.decode()
  canvas.getContext('2d')?.drawImage(image, 0, 0, canvas.width, canvas.height)
}
