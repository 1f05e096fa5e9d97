import type { TimelineLayout } from './layout.ts'
import type { MessageIntervalIndex } from './message-index.ts'
import { computeMessageLine, distanceToMessageLine } from './message-line.ts'

/** How near to a line the pointer has to be, in CSS pixels. */
const LINE_HIT_RADIUS_PX = 5

/** The serial of the message whose line is nearest to a point; −1 if none is near. Of two as near, the one that is no routine. */
export function findMessageLineAt(
  messages: MessageIntervalIndex,
  layout: TimelineLayout,
  time: number,
  y: number,
  perPixel: number,
): number {
  let best = -1
  let minDistance = LINE_HIT_RADIUS_PX
  const reach = LINE_HIT_RADIUS_PX * perPixel
  messages.forEachBetween(time - reach, time + reach, (record) => {
    const distance =
      distanceToMessageLine(computeMessageLine(record, layout), time, y, perPixel) + (record.routine ? 1 : 0)
    if (distance > minDistance) return
    minDistance = distance
    best = record.serial
  })
  return best
}
