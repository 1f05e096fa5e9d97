/**
 * A visible range of the timeline: it begins at `start` µs and spans `width` CSS pixels at `perPixel` µs
 * each.
 */
export interface TimelineViewport {
  readonly start: number
  readonly perPixel: number
  readonly width: number
}

/** Converts a simulated time (µs) to CSS pixels from the viewport's left edge. */
export const timeToViewportX = ({ start, perPixel }: TimelineViewport, time: number): number =>
  (time - start) / perPixel
