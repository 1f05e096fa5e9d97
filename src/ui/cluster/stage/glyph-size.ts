/** Where things stand on the stage, in CSS pixels. */
export interface StagePoint {
  readonly x: number
  readonly y: number
}

/** A server's disc in glyph units. */
export const SERVER_DISC_RADIUS = 43
/** Half as wide as the bar of a write to disk, in glyph units. */
export const DISK_WRITE_BAR_HALF_WIDTH = 22
/** The least size of words on the stage, in CSS pixels. */
export const MIN_FONT_SIZE_PX = 10

/** How large a server's role is written, in glyph units: on a small stage words do not shrink with the discs. */
export const roleLabelFontSize = (scale: number, minFontSize: number): number =>
  Math.max(12, (1.05 * minFontSize) / scale)

/** Where the role's line of text stands below a server. */
export const roleLabelBaseline = (size: number): number => SERVER_DISC_RADIUS + 28 + size

/** Where a server's words stand and how large they are, in glyph units: on a small stage they do not shrink with the disc. */
export function serverLabelMetrics(scale: number, minFontSize: number) {
  const term = Math.max(11.5, minFontSize / scale)
  const role = roleLabelFontSize(scale, minFontSize)
  return {
    name: { size: Math.max(25, minFontSize / scale), y: 3 - 0.3 * (term - 11.5) },
    term: { size: term, y: 20 + 0.3 * (term - 11.5) },
    role: { size: role, y: roleLabelBaseline(role) },
  }
}
