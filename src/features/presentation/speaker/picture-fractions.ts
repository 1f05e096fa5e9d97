// The two windows show the slide at different sizes, so they exchange points as fractions of its picture.

import type { Point } from '#ui/pictures/common/geometry.ts'

/** The title slide has no picture, and counts as a whole. */
const measurePicture = (): DOMRect => {
  const slide = document.querySelector('.speaker-slide') ?? document.body
  return (slide.querySelector('.slide-picture') ?? slide).getBoundingClientRect()
}

/** Converts points of this window's viewport. Those beside the picture get fractions below 0 or above 1. */
export function toPictureFractions(points: readonly Point[]): Point[] {
  const { left, top, width, height } = measurePicture()
  return points.map(({ x, y }) => ({ x: (x - left) / width, y: (y - top) / height }))
}

/** The inverse of `toPictureFractions`. */
export function fromPictureFractions(points: readonly Point[]): Point[] {
  const { left, top, width, height } = measurePicture()
  return points.map(({ x, y }) => ({ x: left + x * width, y: top + y * height }))
}
