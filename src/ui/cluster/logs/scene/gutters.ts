import { sum } from 'd3-array'
import type { Frame } from '#engine/protocol/protocol.ts'
import { findLastArrival, hasErased, readCheck } from './arrivals.ts'
import { type Erasure, leavesUpward, PUSH_PHASE } from './erasures.ts'
import { easeInRequest, listDroppedRepairs, type RepairLane } from './lanes.ts'
import type { SceneTiming } from './timing.ts'

/** The gutters that one row needs, and how far each is open. `row-heights.ts` turns this into pixels. */
export interface Gutters {
  readonly above: readonly Gutter[]
  readonly below: readonly Gutter[]
  /** The opacity of the shading that ties the row to its gutters, from 0 to 1. */
  readonly emphasis: number
  /**
   * How much the row takes part in any open gutter, as the follower or as the leader, from 0 to 1. When space
   * is short, the rows that are involved shrink last.
   */
  readonly involvement: number
}

/**
 * A space that opens above or below a server's row. It contains the entries that were erased from the log, a nextIndex
 * marker, or the request with which a leader is repairing the log (§5.3).
 */
export interface Gutter extends Pick<Erasure, 'server' | 'leader'> {
  readonly isAbove: boolean
  readonly content: 'request' | 'erased' | 'marker'
  /** How far the gutter has opened, from 0 to 1. */
  readonly open: number
}

/** Measures the gutters of every row, in the order of the servers. */
export function measureGutters(
  frame: Frame,
  timing: SceneTiming,
  repairs: readonly RepairLane[],
  erasures: readonly Erasure[],
): Gutters[] {
  const gutters: Gutter[] = []
  const hasLessonSubject = timing.subject.isChosenByLesson
  // An empty gutter closes, whatever the repair's focus.
  const ongoingRepairs = repairs.map((repair) => ({
    ...repair,
    focus: Math.min(repair.focus, measureGutterUse(frame, timing, repair)),
  }))
  // If the network has just dropped a repair's request, the gutter that showed it is still closing.
  const interruptedRepairs = listDroppedRepairs(timing, ongoingRepairs)
  for (const { server, leader, focus: open } of [...ongoingRepairs, ...interruptedRepairs]) {
    // Rows are in the order of server IDs, so this puts the request on the side that faces the leader.
    gutters.push({ server, leader, isAbove: leader < server, content: 'request', open })
    // A lesson step that names its subject shows only repairs that concern it. Those also get a labeled
    // nextIndex marker, on the opposite side.
    if (hasLessonSubject) gutters.push({ server, leader, isAbove: leader > server, content: 'marker', open })
  }
  for (const erasure of erasures) {
    // The gutter opens as the new entries push the erased ones out of the row.
    const pushProgress = timing.transitionOf(erasure.record, PUSH_PHASE)
    // The erased entries vanish in the first half of the erasure's fade, and the gutter closes in the second.
    const open = Math.min(1, 2 * erasure.opacity) * pushProgress
    gutters.push({ ...erasure, isAbove: leavesUpward(erasure), content: 'erased', open })
  }
  return frame.servers.map(({ id }) => {
    const rowGutters = gutters.filter(({ server }) => server === id)
    return {
      above: rowGutters.filter(({ isAbove }) => isAbove),
      below: rowGutters.filter(({ isAbove }) => !isAbove),
      emphasis: sumOpenings(rowGutters),
      involvement: sumOpenings(gutters.filter(({ server, leader }) => server === id || leader === id)),
    }
  })
}

/**
 * Adds up how far some gutters are open, ignoring those of markers, to at most 1. A sum, unlike a maximum,
 * stays at 1 while one gutter closes as another opens.
 */
const sumOpenings = (gutters: readonly Gutter[]): number =>
  Math.min(
    1,
    sum(gutters, ({ content, open }) => (content === 'marker' ? 0 : open)),
  )

/**
 * Returns 1 while a repair's gutter shows a request, a consistency check or the chunks of a snapshot, and falls
 * to 0 once the gutter is empty.
 */
function measureGutterUse(frame: Frame, timing: SceneTiming, repair: RepairLane): number {
  const arrival = findLastArrival(repair)
  const incomingSnapshot = frame.servers[repair.server - 1]?.incomingSnapshot
  if (incomingSnapshot) return 1
  const useByRequests = Math.max(0, ...repair.requests.map((flight) => easeInRequest(timing, flight)))
  if (arrival === undefined) return useByRequests
  // If the request erased entries, its gutter closes at the pace at which theirs opens.
  if (hasErased(repair, arrival)) return Math.max(useByRequests, 1 - timing.transitionOf(arrival, PUSH_PHASE))
  const showsConsistencyCheck = readCheck(frame, arrival) !== null
  if (showsConsistencyCheck) return 1
  const fadeOutAfterArrival = 1 - timing.easeAfter(arrival)
  return Math.max(useByRequests, fadeOutAfterArrival)
}
