import { sum } from 'd3-array'
import type { Frame } from '#engine/protocol/protocol.ts'
import { type Loss, leavesUpward, PUSH_PHASE } from './losses.ts'
import type { SceneTiming } from './timing.ts'
import { easeInRequest, findLastArrival, listDroppedTransfers, type Transfer } from './transfers.ts'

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

/** A space that opens above or below a server's row, for the entries that it has lost or a snapshot on its way to it. */
export interface Gutter extends Pick<Loss, 'server' | 'leader'> {
  readonly isAbove: boolean
  readonly content: 'snapshot' | 'lost'
  /** How far the gutter has opened, from 0 to 1. */
  readonly open: number
}

/** Measures the gutters of every row, in the order of the servers. */
export function measureGutters(
  frame: Frame,
  timing: SceneTiming,
  transfers: readonly Transfer[],
  losses: readonly Loss[],
): Gutters[] {
  const gutters: Gutter[] = []
  // The space beside a follower's row closes as soon as no snapshot or chunk is drawn in it. Its transfer stays in focus
  // for a while longer, and would otherwise hold a blank strip open.
  const ongoing = transfers.map((transfer) => ({
    ...transfer,
    focus: Math.min(transfer.focus, measureGutterUse(frame, timing, transfer)),
  }))
  // If the network has just dropped a transfer's request, the gutter that showed it is still closing.
  const interrupted = listDroppedTransfers(timing, ongoing)
  for (const { server, leader, focus: open } of [...ongoing, ...interrupted]) {
    // Rows are in the order of server IDs, so this puts the lane on the side that faces the leader.
    gutters.push({ server, leader, isAbove: leader < server, content: 'snapshot', open })
  }
  for (const loss of losses) {
    // The gutter opens as the new entries push the erased ones out of the row.
    const pushProgress = timing.transitionOf(loss.record, PUSH_PHASE)
    // The erased entries vanish in the first half of the loss's fade, and the gutter closes in the second.
    const open = Math.min(1, 2 * loss.opacity) * pushProgress
    gutters.push({ ...loss, isAbove: leavesUpward(loss), content: 'lost', open })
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
 * Adds up how far some gutters are open, to at most 1. A sum, unlike a maximum, stays at 1
 * while one gutter closes as another opens.
 */
const sumOpenings = (gutters: readonly Gutter[]): number =>
  Math.min(
    1,
    sum(gutters, ({ open }) => open),
  )

/** Returns 1 while a lane holds a snapshot or its chunks, and falls to 0 once it is empty. */
function measureGutterUse(frame: Frame, timing: SceneTiming, transfer: Transfer): number {
  const arrival = findLastArrival(transfer)
  const incomingSnapshot = frame.servers[transfer.server - 1]?.incomingSnapshot
  if (incomingSnapshot) return 1
  const useByRequests = Math.max(0, ...transfer.requests.map((flight) => easeInRequest(timing, flight)))
  if (arrival === undefined) return useByRequests
  const fadeOutAfterArrival = 1 - timing.easeAfter(arrival)
  return Math.max(useByRequests, fadeOutAfterArrival)
}
