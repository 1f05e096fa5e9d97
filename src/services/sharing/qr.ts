import { encode } from 'uqr'

/** A QR code as SVG path data, in which each module (square) is one unit wide. */
export interface QrCode {
  readonly path: string
  /** The QR code's width in modules (squares), including the blank margin. */
  readonly width: number
}

/** The blank border that the QR standard requires on each side, in modules. */
const MARGIN = 4
/** The capacity of the largest QR code, in ASCII characters. */
const MAX_TEXT_LENGTH = 2953
/**
 * The width, in modules (squares), of the densest QR code that a phone can scan from across a room. At that
 * distance the code covers about 300 camera pixels, and each module needs three.
 */
const MAX_PROJECTED_WIDTH = 85 + 2 * MARGIN
/**
 * The width of the densest QR code that a phone can scan with its camera at 2× zoom. The limit is then a
 * projector with 720 rows of pixels, where each module needs five.
 */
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
  // Choose the size at the lowest level of error correction, then raise the level as far as that size allows.
  const { data, size } = encode(text, { ecc: 'L', boostEcc: true, border: MARGIN })
  const rectangles = data.flatMap((row, y) => findDarkSpans(row).map((span) => drawSpan(span, y)))
  return { path: rectangles.join(''), width: size }
}

/** Adjacent dark modules in one row, starting at column `x`. */
interface Span {
  readonly x: number
  length: number
}

/** Returns the spans of adjacent dark modules in a row, so that each is drawn as one shape, without seams. */
function findDarkSpans(row: readonly boolean[]): Span[] {
  const spans: Span[] = []
  row.forEach((isDark, x) => {
    if (!isDark) return
    const last = spans.at(-1)
    if (last !== undefined && last.x + last.length === x) last.length++
    else spans.push({ x, length: 1 })
  })
  return spans
}

/** Returns the SVG path of a span in row `y`: a rectangle that is one module high. */
const drawSpan = ({ x, length }: Span, y: number): string => `M${x} ${y}h${length}v1h-${length}z`
