import { encode } from 'uqr'

/** A QR code as SVG path data, in which each module (square) is one unit wide. */
export interface QrCode {
  readonly path: string
  /** The QR code's width in modules (squares), including the blank margin. */
  readonly width: number
}

const MARGIN = 4
/** The capacity of the largest QR code, in ASCII characters. */
const MAX_TEXT_LENGTH = 2953
/**
 * The width, in modules (squares), of the densest QR code that a phone can scan from across a room. At that
 * distance the code covers about 300 camera pixels, and each module needs three.
 */
const MAX_PROJECTED_WIDTH = 85 + 2 * MARGIN
/** The same with the camera zoomed in twice. The limit is then a projector with 720 rows, at five for each module. */
const MAX_ZOOMED_WIDTH = 137 + 2 * MARGIN

/** Says whether a projected QR code scans from the back of a lecture room. */
export function rateProjectedCode({ width }: QrCode): 'scans' | 'needs zoom' | 'too dense' {
  if (width <= MAX_PROJECTED_WIDTH) return 'scans'
  return width <= MAX_ZOOMED_WIDTH ? 'needs zoom' : 'too dense'
}

/**
 * Encodes `text` in the smallest possible QR code, with the best error correction for that size. Returns
 * `null` if it is too long.
 */
export function createQrCode(text: string): QrCode | null {
  if (text.length > MAX_TEXT_LENGTH) return null
  const { data, size } = encode(text, { ecc: 'L', boostEcc: true, border: MARGIN })
  const rows = data.map((row, y) =>
    findDarkRuns(row).map(([x, length]) => `M${x} ${y}h${length}v1h-${length}z`),
  )
  return { path: rows.flat().join(''), width: size }
}

/** Returns the spans of adjacent dark squares in a QR code row, so that each is drawn without seams. */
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
