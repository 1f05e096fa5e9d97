// Compresses each slide's diagrams while the page draws the next, and in the end responds with the file's bytes.

import type { PowerPointRequest, PowerPointSlide, Shape } from './shapes.ts'
import { writePowerPoint } from './write-powerpoint.ts'

const slides: PowerPointSlide[] = []
/** Requests are handled in turn, so that the slides stay in order. */
let queue = Promise.resolve()

self.onmessage = ({ data }: MessageEvent<PowerPointRequest>) => {
  queue = queue.then(() => handleRequest(data)).catch(reportError)
}

async function handleRequest(request: PowerPointRequest): Promise<void> {
  if (request.kind === 'slide') {
    slides.push({ ...request.slide, shapes: await Promise.all(request.slide.shapes.map(compressDiagram)) })
    return
  }
  const file = await writePowerPoint(slides, request)
  self.postMessage(file, [file.buffer])
}

async function compressDiagram(shape: Shape<ImageBitmap>): Promise<Shape> {
  if (shape.kind !== 'picture') return shape
  const { image } = shape
  return { ...shape, image: typeof image === 'string' ? image : await toPng(image) }
}

async function toPng(bitmap: ImageBitmap): Promise<Uint8Array> {
  const canvas = new OffscreenCanvas(bitmap.width, bitmap.height)
  const context = canvas.getContext('bitmaprenderer')
  if (context === null) throw new Error('the browser has no canvas to spare')
  context.transferFromImageBitmap(bitmap)
  const png = await canvas.convertToBlob()
  // Free the pixels now. The garbage collector may not come before many more slides have arrived.
  context.transferFromImageBitmap(null)
  return new Uint8Array(await png.arrayBuffer())
}
