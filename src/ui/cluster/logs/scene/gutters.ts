// A gutter is the space that opens beside a row, for a repair's request or for the entries that left the log.

import { sum } from 'd3-array'
import type { Frame } from '#engine/protocol/protocol.ts'
import { findLastArrival, hasErased, readCheck } from './arrivals.ts'
import { type Erasure, leavesUpward, PUSH_PHASE } from './erasures.ts'
import { easeInRequest, listDroppedRepairs, type Repair } from './repairs.ts'
import type { SceneTiming } from './timing.ts'

/** The gutters that one row needs. */
export interface Gutters {
  readonly above: readonly Gutter[]
  readonly below: readonly Gutter[]
  /** How much the row is set apart together with them, from 0 to 1. */
  readonly emphasis: number
  /** How much the row has a part in any gutter, as the follower or as the leader, from 0 to 1. */
  readonly involvement: number
}

/** One gutter of a server's row. */
export interface Gutter extends Pick<Erasure, 'server' | 'leader'> {
  readonly isAbove: boolean
  readonly holds: 'request' | 'erased' | 'marker'
  /** How far it has opened, from 0 to 1. */
  readonly open: number
}

/** Measures the gutters of every row, in the order of the servers. */
export function measureGutters(
  frame: Frame,
  timing: SceneTiming,
  repairs: readonly Repair[],
  erasures: readonly Erasure[],
): Gutters[] {
  const gutters: Gutter[] = []
  const lanes = repairs.map((repair) => ({
    ...repair,
    focus: Math.min(repair.focus, measureLaneUse(frame, timing, repair)),
  }))
  for (const { server, leader, focus } of [...lanes, ...listDroppedRepairs(timing, lanes)]) {
    gutters.push({ server, leader, isAbove: leader < server, holds: 'request', open: focus })
    // Only a lesson's step labels the nextIndex of its repair.
    if (timing.subject.isExclusive)
      gutters.push({ server, leader, isAbove: leader > server, holds: 'marker', open: focus })
  }
  for (const erasure of erasures) {
    // The gutter closes in the second half of the fade, once its entries are gone.
    const open = Math.min(1, 2 * erasure.opacity) * timing.transitionOf(erasure.record, PUSH_PHASE)
    gutters.push({ ...erasure, isAbove: leavesUpward(erasure), holds: 'erased', open })
  }
  return frame.servers.map(({ id }) => {
    const own = gutters.filter(({ server }) => server === id)
    return {
      above: own.filter(({ isAbove }) => isAbove),
      below: own.filter(({ isAbove }) => !isAbove),
      emphasis: sumOpenings(own),
      involvement: sumOpenings(gutters.filter(({ server, leader }) => server === id || leader === id)),
    }
  })
}

/** Adds up how far gutters with entries are open, to at most 1. It stays 1 while one closes as another opens. */
const sumOpenings = (gutters: readonly Gutter[]): number =>
  Math.min(
    1,
    sum(gutters, ({ holds, open }) => (holds === 'marker' ? 0 : open)),
  )

/** Returns 1 while a repair's lane holds a request, a check or chunks, and falls to 0 once it is empty. */
function measureLaneUse(frame: Frame, timing: SceneTiming, repair: Repair): number {
  const arrival = findLastArrival(repair)
  if (frame.servers[repair.server - 1]?.incoming) return 1
  const byRequests = Math.max(0, ...repair.requests.map((flight) => easeInRequest(timing, flight)))
  if (arrival === undefined) return byRequests
  // The lane hands its room to the entries that its request erases.
  if (hasErased(repair, arrival)) return Math.max(byRequests, 1 - timing.transitionOf(arrival, PUSH_PHASE))
  return readCheck(frame, arrival) ? 1 : Math.max(byRequests, timing.opacityOf(arrival, 0))
}
