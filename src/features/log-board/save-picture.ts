import { download } from '../../services/persistence/files.ts'
import FONT from '../../ui/fonts/inter.woff2?url'
import type { Picture } from './picture.ts'

/** The page's font, as text that can be put into a picture. */
export async function loadFont(): Promise<string> {
  const bytes = new Uint8Array(await (await fetch(FONT)).arrayBuffer())
  return btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''))
}

export const saveAsSvg = ({ svg }: Picture): void => download('logs.svg', svg, 'image/svg+xml')

/** Sharp enough to be printed. */
const SCALE = 3

export async function saveAsPng({ svg, width, height }: Picture): Promise<void> {
  const image = new Image()
  image.src = addressOf(svg)
  await image.decode()
  const canvas = document.createElement('canvas')
  canvas.width = width * SCALE
  canvas.height = height * SCALE
  canvas.getContext('2d')?.drawImage(image, 0, 0, canvas.width, canvas.height)
  const blob = await new Promise<Blob | null>((resolve) => canvas.toBlob(resolve, 'image/png'))
  if (blob === null) throw new Error('the browser made no picture')
  download('logs.png', blob, 'image/png')
}

export const addressOf = (svg: string): string => `data:image/svg+xml,${encodeURIComponent(svg)}`
