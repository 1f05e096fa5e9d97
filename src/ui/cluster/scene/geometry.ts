import { estimateTextWidthEm } from '../../components/text-width.ts'

/** A rectangle in CSS pixels, given by its top left corner and size. */
export interface Box {
  readonly x: number
  readonly y: number
  readonly width: number
  readonly height: number
}

/** Whether two boxes share any area. Boxes that only touch do not. */
export const boxesOverlap = (a: Box, b: Box): boolean =>
  a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height

/** Returns the value that lies `fraction` of the way from `from` to `to`. */
export const lerp = (from: number, to: number, fraction: number): number => from + (to - from) * fraction

/** Eases a fraction in and out. Values outside 0 to 1 are clamped. */
export function smoothstep(fraction: number): number {
  const x = Math.max(0, Math.min(1, fraction))
  return x * x * (3 - 2 * x)
}

/** How much the width of some letters differs from the average, in ems. */
const LETTER_CORRECTIONS_EM = new Map(
  Object.entries({ ' ijl.,:’': -0.28, 'frt-': -0.16, mwMW: 0.28 }).flatMap(([letters, correction]) =>
    [...letters].map((letter) => [letter, correction] as const),
  ),
)

/** Estimates the width of a scene label in CSS pixels, erring on the wide side. */
export function estimateLabelWidth(text: string, fontSize: number): number {
  let width = estimateTextWidthEm(text, 0.6)
  for (const letter of text) width += LETTER_CORRECTIONS_EM.get(letter) ?? 0
  return width * fontSize
}

/** Shortens a label with an ellipsis until it fits into `maxWidth` CSS pixels. */
export function truncateLabel(text: string, fontSize: number, maxWidth: number): string {
  const fits = (candidate: string) => estimateLabelWidth(candidate, fontSize) <= maxWidth + 0.01
  // The text can come from a trace or a program, so only as much of it is measured as there is room for.
  let prefix = ''
  let shortened = '…'
  for (const letter of text) {
    prefix += letter
    if (!fits(prefix)) return shortened
    if (fits(`${prefix}…`)) shortened = `${prefix}…`
  }
  return text
}

/** The outline of a leader's crown, which is 26 units wide and 16 high. */
export const CROWN_SVG_PATH = 'M1 16 3 3l6 6.5L13 0l4 9.5L23 3l2 13z'
