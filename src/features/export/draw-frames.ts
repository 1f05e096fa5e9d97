// Rasterizes the frames of a video. That is the slowest part of an export, so this file does as little of it as it can:
//
// * Most of a frame is the same as in the one before. Only the tiles that have changed are drawn again.
// * Chromium makes a whole document for each SVG image, frees it late, and slows down with each one that it holds. So
//   the changed tiles of several frames go into one image, a sheet, from which they are copied to the canvas.

import { max, sum } from 'd3-array'
import type { Box, Size } from '#ui/pictures/common/geometry.ts'
import { drawSvgOnCanvas, toSvgImage } from '#ui/sharing/svg-export/svg-image.ts'

/** A rectangle of an image, and the SVG markup of what is in it. Both use the coordinates of the whole image. */
export interface Tile {
  readonly box: Box
  readonly markup: string
}

/** An image that is covered by tiles that do not overlap. */
export interface TiledImage extends Size {
  readonly tiles: readonly Tile[]
  /** A CSS color. */
  readonly background: string
}

/** A sheet is drawn once it is this tall. With one more frame, it stays below the 16 megapixels that iOS allows. */
const FULL_SHEET_HEIGHT_PX = 6000
/** Or once it is for this many frames. The page can respond while a sheet loads, so a long hold does not block it. */
const MAX_FRAMES_PER_SHEET = 20

/**
 * Draws each image on the canvas in turn, scaled to fill it, and then yields the boxes of the canvas that have
 * changed. The images must have the same size, background and boxes.
 */
export async function* drawFrames(
  context: CanvasRenderingContext2D,
  images: AsyncIterable<TiledImage>,
): AsyncGenerator<readonly Box[]> {
  const sheet = document.createElement('canvas')
  // This keeps the sheet off the GPU, whose textures may be smaller.
  sheet.getContext('2d', { willReadFrequently: true })
  for await (const { frames, background } of groupIntoSheets(images, context.canvas)) {
    await drawSheet(sheet, frames.flat(), background)
    for (const patches of frames) {
      for (const { box, sheetY } of patches)
        context.drawImage(sheet, 0, sheetY, box.width, box.height, box.x, box.y, box.width, box.height)
      yield patches.map(({ box }) => box)
    }
  }
}

/** A tile that has changed, in whole pixels of the canvas. */
interface Patch extends Tile {
  /** Where it is on its sheet, whose patches are stacked along the left edge. */
  readonly sheetY: number
}

/** Yields the patches of as many frames as belong on one sheet. */
async function* groupIntoSheets(
  images: AsyncIterable<TiledImage>,
  canvas: Size,
): AsyncGenerator<{ readonly frames: readonly Patch[][]; readonly background: string }> {
  let previous: TiledImage | undefined
  let frames: Patch[][] = []
  let sheetHeight = 0
  for await (const image of images) {
    const patches: Patch[] = []
    for (const [i, tile] of image.tiles.entries()) {
      if (tile.markup === previous?.tiles[i]?.markup) continue
      const scaled = scaleTile(tile, image, canvas)
      patches.push({ ...scaled, sheetY: sheetHeight })
      sheetHeight += scaled.box.height
    }
    frames.push(patches)
    previous = image
    if (sheetHeight < FULL_SHEET_HEIGHT_PX && frames.length < MAX_FRAMES_PER_SHEET) continue
    yield { frames, background: image.background }
    frames = []
    sheetHeight = 0
  }
  if (previous !== undefined) yield { frames, background: previous.background }
}

/** Converts a tile to the canvas's pixels. Its edges are rounded down, so that neighbors meet without a seam. */
function scaleTile({ box, markup }: Tile, image: Size, canvas: Size): Tile {
  const toPixelX = (x: number) => Math.floor((x * canvas.width) / image.width)
  const toPixelY = (y: number) => Math.floor((y * canvas.height) / image.height)
  const [x, y] = [toPixelX(box.x), toPixelY(box.y)]
  return {
    box: { x, y, width: toPixelX(box.x + box.width) - x, height: toPixelY(box.y + box.height) - y },
    markup: `<g transform="scale(${canvas.width / image.width} ${canvas.height / image.height})">${markup}</g>`,
  }
}

function drawSheet(sheet: HTMLCanvasElement, patches: readonly Patch[], background: string): Promise<void> {
  const width = max(patches, ({ box }) => box.width) ?? 1
  const height = sum(patches, ({ box }) => box.height) || 1
  // A nested `<svg>` clips its content.
  const parts = patches.map(
    ({ box, markup, sheetY }) =>
      `<svg y="${sheetY}" width="${box.width}" height="${box.height}" viewBox="${box.x} ${box.y} ${box.width} ${box.height}">${markup}</svg>`,
  )
  Object.assign(sheet, { width, height })
  return drawSvgOnCanvas(sheet, toSvgImage(parts, { width, height, title: '', background }))
}
