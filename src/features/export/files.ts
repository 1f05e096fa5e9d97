import { say } from '../../services/ui-state/page.ts'
import type { Picture } from './draw.tsx'

/** The address of a picture that is not saved anywhere. The page's policy allows pictures as text, and no others. */
export const addressOf = (svg: string): string => `data:image/svg+xml,${encodeURIComponent(svg)}`

/** The picture in pixels, so many to each of its own. */
export async function asPng(picture: Picture, scale: number): Promise<Blob> {
  const canvas = document.createElement('canvas')
  canvas.width = picture.width * scale
  canvas.height = picture.height * scale
  await paint(canvas, picture)
  const blob = await new Promise<Blob | null>((resolve) => canvas.toBlob(resolve, 'image/png'))
  if (blob === null) throw new Error('the browser made no picture')
  return blob
}

/** Copies the picture in pixels: that is what slides and texts take. */
export async function copyPicture(picture: Picture, scale: number): Promise<void> {
  try {
    // Safari lets a page copy only straight from the click, so it is given the promise.
    await navigator.clipboard.write([new ClipboardItem({ 'image/png': asPng(picture, scale) })])
    say('Picture copied')
  } catch {
    say('This browser does not let the page copy pictures. Save it instead.', 'bad')
  }
}

/** Draws a picture on a canvas, which it fills. */
export async function paint(canvas: HTMLCanvasElement, { svg }: Picture): Promise<void> {
  const image = new Image()
  image.src = addressOf(svg)
  await image.decode()
  canvas.getContext('2d')?.drawImage(image, 0, 0, canvas.width, canvas.height)
}
