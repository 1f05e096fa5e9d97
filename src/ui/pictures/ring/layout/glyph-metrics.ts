// The dimensions of a server as the ring draws it: a disc with timer arcs around its edge, and a crown above it if it
// is the leader. Both the layout and the drawing use them.

import type { Box, Point, Size } from '../../common/geometry.ts'

/** A rectangle, given by its center and its size. */
export type CenteredBox = Point & Size

/** The radius of a server's disc at its natural size, in CSS pixels. The layout scales it to fit the pane. */
export const SERVER_DISC_RADIUS = 43
/** The minimum font size on the ring, outside presentation mode. */
export const MIN_FONT_SIZE_PX = 11

/** The size of a crown, and the height of its top above the disc's center, in radii of the disc. */
export const CROWN_RADII = { width: 0.72, height: 0.46, top: 1.56 } as const

/** Returns the box of the crown above a server whose disc has the given center and radius. */
export const getCrownBox = ({ x, y }: Point, radius: number): Box => ({
  x: x - (CROWN_RADII.width / 2) * radius,
  y: y - CROWN_RADII.top * radius,
  width: CROWN_RADII.width * radius,
  height: CROWN_RADII.height * radius,
})

/** Returns the radius that labels must stay outside of: a server's disc with its timers. */
export const getOuterRadius = (radius: number): number => 1.1 * radius
