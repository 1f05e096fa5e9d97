// Points, boxes and the dimensions of a server. One glyph unit is `RingLayout.scale` CSS pixels.

import type { Box } from '../../scene/geometry.ts'

/** A position in CSS pixels from the top left corner of the ring's pane. */
export interface RingPoint {
  readonly x: number
  readonly y: number
}

/** A width and a height, in CSS pixels. */
export interface Size {
  readonly width: number
  readonly height: number
}

/** A rectangle, given by its center and its size. */
export type CenteredBox = RingPoint & Size

/** The radius of a server's disc, in CSS pixels at scale 1. */
export const SERVER_DISC_RADIUS = 43
/** The minimum font size on the ring, outside presentation mode. */
export const MIN_FONT_SIZE_PX = 11

/** Returns the box of a given size around a point. */
export const boxAround = ({ x, y }: RingPoint, { width, height }: Size): Box => ({
  x: x - width / 2,
  y: y - height / 2,
  width,
  height,
})

/** Returns the center of a box. */
export const centerOfBox = ({ x, y, width, height }: Box): RingPoint => ({
  x: x + width / 2,
  y: y + height / 2,
})

/** Returns a box with a margin on every side. */
export const growBox = ({ x, y, width, height }: Box, margin: number): Box => ({
  x: x - margin,
  y: y - margin,
  width: width + 2 * margin,
  height: height + 2 * margin,
})

/** Returns the distance from a point to the nearest part of a box, or 0 if it is inside. */
export function distanceToBox({ x, y }: RingPoint, box: Box): number {
  const dx = Math.max(0, box.x - x, x - box.x - box.width)
  const dy = Math.max(0, box.y - y, y - box.y - box.height)
  return Math.sqrt(dx * dx + dy * dy)
}

/** Returns the box of the crown above a server whose disc has the given center and radius. */
export const getCrownBox = ({ x, y }: RingPoint, radius: number): Box => ({
  x: x - 0.36 * radius,
  y: y - 1.56 * radius,
  width: 0.72 * radius,
  height: 0.46 * radius,
})

/** Returns the radius that labels must stay outside of: a server's disc with its timers. */
export const getOuterRadius = (radius: number): number => 1.1 * radius
