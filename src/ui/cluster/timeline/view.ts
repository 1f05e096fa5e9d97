/** A window onto time, as something is drawn on it. */
export interface TimelineViewport {
  readonly start: number
  readonly perPixel: number
  readonly width: number
}

export const timeToViewportX = ({ start, perPixel }: TimelineViewport, time: number): number =>
  (time - start) / perPixel
