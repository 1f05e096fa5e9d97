import { applyPalette, quantize } from 'gifenc'

/** The most frequent colors are kept exactly. Otherwise whatever moves over a flat area would leave a faint trail. */
const EXACT_COLORS = 15
/** How many colors approximate the rest, which is mostly anti-aliasing. Fewer colors compress better. */
const APPROXIMATE_COLORS = { first: 240, later: 48 }

/**
 * Converts a frame to indexes into a palette of RGB triples. A pixel that equals the previous frame's gets the index
 * `palette.length`, which is to be transparent.
 * @param current The RGBA bytes of the frame, viewed as one number per pixel.
 */
export function indexChangedPixels(current: Uint32Array, previous: Uint32Array | null) {
  const changed: number[] = []
  for (let i = 0; i < current.length; i++)
    if (previous === null || current[i] !== previous[i]) changed.push(i)
  const colors = new Uint32Array(changed.map((i) => current[i] ?? 0))
  const exact = listMostFrequent(colors, EXACT_COLORS)
  const bytes = new Uint8ClampedArray(colors.buffer)
  const approximate =
    changed.length === 0
      ? [[0, 0, 0]]
      : quantize(bytes, APPROXIMATE_COLORS[previous === null ? 'first' : 'later'])
  const nearest = applyPalette(bytes, approximate)
  const palette = [...approximate, ...exact.map(toRgb)]
  const indexes = new Uint8Array(current.length).fill(palette.length)
  changed.forEach((pixel, i) => {
    const found = exact.indexOf(colors[i] ?? 0)
    indexes[pixel] = found === -1 ? (nearest[i] ?? 0) : approximate.length + found
  })
  return { palette, indexes }
}

function listMostFrequent(values: Uint32Array, limit: number): number[] {
  const counts = new Map<number, number>()
  for (const value of values) counts.set(value, (counts.get(value) ?? 0) + 1)
  return [...counts]
    .sort((a, b) => b[1] - a[1])
    .slice(0, limit)
    .map(([value]) => value)
}

const toRgb = (color: number): number[] => [...new Uint8Array(Uint32Array.of(color).buffer, 0, 3)]
