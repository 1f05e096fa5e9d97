import { encode } from 'uqr'

/** A QR code as one path of an SVG picture, in which each of its small squares is 1 wide. */
export interface QrCode {
  readonly path: string
  /** How many small squares wide it is, with the white margin that cameras need. */
  readonly width: number
}

const MARGIN = 4
/** In characters: the standard has no larger code. */
const MAX_TEXT_LENGTH = 2953
/**
 * From the last row, eight times as far away as the screen is high, a phone's camera gives the code about 300 pixels if it
 * is zoomed in twice. It needs three for each small square: 644 characters.
 */
const MAX_PROJECTED_WIDTH = 85 + 2 * MARGIN

export const isScannableWhenProjected = ({ width }: QrCode): boolean => width <= MAX_PROJECTED_WIDTH

/** The code with the largest squares for a text, and the best repair that costs no larger code. `null` if it is too long. */
export function createQrCode(text: string): QrCode | null {
  if (text.length > MAX_TEXT_LENGTH) return null
  const { data, size } = encode(text, { ecc: 'L', boostEcc: true, border: MARGIN })
  const rows = data.map((row, y) =>
    findDarkRuns(row).map(([x, length]) => `M${x} ${y}h${length}v1h-${length}z`),
  )
  return { path: rows.flat().join(''), width: size }
}

/** Where a row is dark, and for how long: neighbours in one piece show no seam. */
function findDarkRuns(row: readonly boolean[]): [start: number, length: number][] {
  const found: [number, number][] = []
  row.forEach((isDark, x) => {
    if (!isDark) return
    const last = found.at(-1)
    if (last !== undefined && last[0] + last[1] === x) last[1]++
    else found.push([x, 1])
  })
  return found
}
