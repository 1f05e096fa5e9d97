import { encode } from 'uqr'

/** A QR code as one path of an SVG picture, in which each of its small squares is 1 wide. */
export interface QrCode {
  readonly path: string
  /** How many small squares wide it is, with the white margin that cameras need. */
  readonly width: number
}

const MARGIN = 4
/** In characters: the standard has no larger code. */
const LONGEST = 2953
/**
 * From the last row, eight times as far away as the screen is high, a phone's camera gives the code about 300 pixels if it
 * is zoomed in twice. It needs three for each small square: 644 characters.
 */
const WIDEST_FOR_A_HALL = 85 + 2 * MARGIN

export const isForHalls = ({ width }: QrCode): boolean => width <= WIDEST_FOR_A_HALL

/** The code with the largest squares for a text, and the best repair that costs no larger code. `null` if it is too long. */
export function qrCode(text: string): QrCode | null {
  if (text.length > LONGEST) return null
  const { data, size } = encode(text, { ecc: 'L', boostEcc: true, border: MARGIN })
  const rows = data.map((row, y) => runs(row).map(([x, length]) => `M${x} ${y}h${length}v1h-${length}z`))
  return { path: rows.flat().join(''), width: size }
}

/** Where a row is dark, and for how long: neighbours in one piece show no seam. */
function runs(row: readonly boolean[]): [start: number, length: number][] {
  const found: [number, number][] = []
  row.forEach((isDark, x) => {
    if (!isDark) return
    const last = found.at(-1)
    if (last !== undefined && last[0] + last[1] === x) last[1]++
    else found.push([x, 1])
  })
  return found
}
