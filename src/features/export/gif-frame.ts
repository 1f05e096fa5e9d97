// Node would take the package's CommonJS build, and not find its exports.
import { applyPalette, GIFEncoder, quantize } from 'gifenc/dist/gifenc.esm.js'
import type { Size } from '#ui/pictures/common/geometry.ts'

/** The most frequent colors are kept exactly. Otherwise whatever moves over a flat area would leave a faint trail. */
const EXACT_COLORS = 15
/** How many colors approximate the rest, which is mostly anti-aliasing. Fewer colors compress better. */
const APPROXIMATE_COLORS = { firstFrame: 240, laterFrames: 48 }
const BLACK = [0, 0, 0]
/** The GIF disposal method that leaves a frame in place, so that it shows through the next one's transparent pixels. */
const KEEP_FRAME = 1

/** Collects frames of `frameMs` each into the bytes of a GIF. */
export function createGifWriter(size: Size, frameMs: number) {
  const encoder = GIFEncoder()
  /** The whole picture after the last frame, in its original colors. */
  const picture = new Uint32Array(size.width * size.height)
  /** The last frame, which is written once it is known how long it stays. */
  let last: (ReturnType<typeof indexChangedPixels> & Size & { isFirst: boolean; ms: number }) | null = null
  const writeLast = () => {
    if (last === null) return
    encoder.writeFrame(last.indexes, last.width, last.height, {
      // The extra color is a placeholder for the transparent index.
      palette: [...last.palette, BLACK],
      delay: last.ms,
      transparent: !last.isFirst,
      transparentIndex: last.palette.length,
      dispose: KEEP_FRAME,
    })
  }
  return {
    /**
     * Adds a frame. After the first, it may cover only the picture's upper left corner, which is faster to encode.
     * @param pixels The RGBA bytes of that corner, viewed as one number per pixel.
     */
    addFrame(pixels: Uint32Array, { width, height }: Size = size): void {
      writeLast()
      const before = new Uint32Array(pixels.length)
      for (let y = 0; y < height; y++) {
        const row = picture.subarray(y * size.width, y * size.width + width)
        before.set(row, y * width)
        row.set(pixels.subarray(y * width, (y + 1) * width))
      }
      const isFirst = last === null
      last = { ...indexChangedPixels(pixels, isFirst ? null : before), width, height, isFirst, ms: frameMs }
    },
    /** Shows the last frame for another `frameMs`. */
    repeatFrame(): void {
      if (last !== null) last.ms += frameMs
    },
    finish() {
      writeLast()
      encoder.finish()
      return encoder.bytes()
    },
  }
}

/**
 * Converts a frame of a GIF, which has at most 256 colors, to indexes into a palette of RGB triples. A pixel that
 * equals the previous frame's gets the index `palette.length`, which is to be transparent, to keep the file small.
 * @param current The RGBA bytes of the frame, viewed as one number per pixel.
 * @param previous The previous frame in the same form, or `null` if this is the first.
 */
export function indexChangedPixels(current: Uint32Array, previous: Uint32Array | null) {
  const changedPixels = listChangedPixels(current, previous)
  const changedColors = new Uint32Array(changedPixels.map((pixel) => current[pixel] ?? 0))
  const changedBytes = new Uint8ClampedArray(changedColors.buffer)

  // The palette has the approximate colors first, and then the exact ones.
  const exactColors = listMostFrequent(changedColors, EXACT_COLORS)
  const maxApproximate = previous === null ? APPROXIMATE_COLORS.firstFrame : APPROXIMATE_COLORS.laterFrames
  const approximateColors = changedPixels.length === 0 ? [BLACK] : quantize(changedBytes, maxApproximate)
  const palette = [...approximateColors, ...exactColors.map(toRgb)]

  // A changed pixel gets its exact color if the palette has that, and otherwise the nearest approximate color.
  const nearestIndexes = applyPalette(changedBytes, approximateColors)
  const indexes = new Uint8Array(current.length).fill(palette.length)
  changedPixels.forEach((pixel, i) => {
    const exactIndex = exactColors.indexOf(changedColors[i] ?? 0)
    indexes[pixel] = exactIndex === -1 ? (nearestIndexes[i] ?? 0) : approximateColors.length + exactIndex
  })
  return { palette, indexes }
}

/** Returns the offsets of the pixels that differ from the previous frame's. In the first frame, that is all of them. */
function listChangedPixels(current: Uint32Array, previous: Uint32Array | null): number[] {
  const changed: number[] = []
  for (let i = 0; i < current.length; i++)
    if (previous === null || current[i] !== previous[i]) changed.push(i)
  return changed
}

function listMostFrequent(values: Uint32Array, limit: number): number[] {
  const counts = new Map<number, number>()
  for (const value of values) counts.set(value, (counts.get(value) ?? 0) + 1)
  return [...counts]
    .sort(([, countA], [, countB]) => countB - countA)
    .slice(0, limit)
    .map(([value]) => value)
}

/** Unpacks a pixel's first three bytes, which are red, green and blue. */
const toRgb = (color: number): number[] => [...new Uint8Array(Uint32Array.of(color).buffer, 0, 3)]
