/** Where things stand on the stage, in CSS pixels. */
export interface Point {
  readonly x: number
  readonly y: number
}

/** A server's disc in glyph units. */
export const DISC = 43
/** Half as wide as the bar of a write to disk, in glyph units. */
export const WRITE = 22
/** The least size of words on the stage, in CSS pixels. */
export const LEAST_WORDS = 10

/** How large a server's role is written, in glyph units: on a small stage words do not shrink with the discs. */
export const roleSize = (scale: number, least: number): number => Math.max(12, (1.05 * least) / scale)

/** Where the role's line of text stands below a server. */
export const roleLine = (size: number): number => DISC + 28 + size

/** Where a server's words stand and how large they are, in glyph units: on a small stage they do not shrink with the disc. */
export function wordsAt(scale: number, least: number) {
  const term = Math.max(11.5, least / scale)
  const role = roleSize(scale, least)
  return {
    name: { size: Math.max(25, least / scale), y: 3 - 0.3 * (term - 11.5) },
    term: { size: term, y: 20 + 0.3 * (term - 11.5) },
    role: { size: role, y: roleLine(role) },
  }
}
