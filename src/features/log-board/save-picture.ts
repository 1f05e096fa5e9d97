import { downloadFile } from '../../services/persistence/files.ts'
import FONT from '../../ui/fonts/inter.woff2?url'
import type { BoardImage } from './picture.ts'

export async function loadFontAsBase64(): Promise<string> {
  const bytes = new Uint8Array(await (await fetch(FONT)).arrayBuffer())
  return btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''))
}

export const saveAsSvg = ({ svg }: BoardImage): void => downloadFile('logs.svg', svg, 'image/svg+xml')

/** Gives enough resolution for printing. */
const PNG_SCALE = 3

export async function saveAsPng({ svg, width, height }: BoardImage): Promise<void> {
  const image = new Image()
  image.src = svgDataUrl(svg)
  await image.decode()
  const canvas = document.createElement('canvas')
  canvas.width = width * PNG_SCALE
  canvas.height = height * PNG_SCALE
  canvas.getContext('2d')?.drawImage(image, 0, 0, canvas.width, canvas.height)
  const blob = await new Promise<Blob | null>((resolve) => canvas.toBlob(resolve, 'image/png'))
  if (blob === null) throw new Error('the browser made no picture')
  downloadFile('logs.png', blob, 'image/png')
}

export const svgDataUrl = (svg: string): string => `data:image/svg+xml,${encodeURIComponent(svg)}`
