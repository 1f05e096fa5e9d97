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

/** Estimates the width of a scene label in CSS pixels, erring on the wide side. */
export const estimateLabelWidth = (text: string, fontSize: number): number =>
  estimateTextWidthEm(text, 0.6) * fontSize
