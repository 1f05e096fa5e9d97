import type { TimelineLayout } from './layout.ts'
import type { MessageIntervalIndex } from './message-index.ts'
import { computeMessageLine, distanceToMessageLine } from './message-line.ts'

const LINE_HIT_RADIUS_PX = 5

/**
 * Returns the serial number of the message whose line is nearest to (`time`, `y`), or −1 if none is close.
 * Heartbeat traffic loses ties.
 */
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
