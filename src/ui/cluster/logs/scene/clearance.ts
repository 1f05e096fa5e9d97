// Keeps the messages in flight from covering entries, words and each other.

import { type Box, smoothstep } from '../../scene/geometry.ts'
import { boxAt, type CapsuleShape, centerOf, type LabelShape, rightOf, type Shape } from './shapes.ts'

/** A message starts to fade this many CSS pixels before it would touch something. */
const FADE_DISTANCE = 3

/** The boxes that a message must not cover. Each message that is placed adds its own. */
export class Obstacles {
  private readonly boxes: Box[]

  constructor(boxes: readonly Box[]) {
    this.boxes = [...boxes]
  }

  /** Returns a message's shape where it has room. Elsewhere it becomes a dot, which passes behind the rows. */
  place(shape: CapsuleShape | LabelShape, term: number): Shape[] {
    const { box, fontSize, opacity } = shape
    const clearance = smoothstep(
      Math.min(...this.boxes.map((other) => measureGap(box, other))) / FADE_DISTANCE,
    )
    const dot = boxAt({ ...centerOf(box), align: 'center' }, 0.8 * fontSize, 0.8 * fontSize)
    if (clearance * opacity > 0) this.boxes.push(box)
    return [
      { kind: 'rect', style: 'solid', box: dot, term, opacity: opacity * (1 - clearance) },
      { ...shape, opacity: opacity * clearance },
    ]
  }
}

/** Returns the space between two boxes, which is negative if they overlap. */
const measureGap = (a: Box, b: Box): number =>
  Math.max(a.x - rightOf(b), b.x - rightOf(a), a.y - b.y - b.height, b.y - a.y - a.height)
