// A gutter is the space that opens beside a row, for a repair's request or for the entries that left the log.

import type { Frame } from '#engine/protocol/protocol.ts'
import { findLastArrival, readCheck } from './arrivals.ts'
import { type Erasure, leavesUpward } from './erasures.ts'
import { easeInRequest, listDroppedRepairs, type Repair } from './repairs.ts'
import type { Phase, SceneTiming } from './timing.ts'

/** The gutters that one row needs. */
export interface Gutters {
  /** Their heights, in row heights. */
  readonly above: number
  readonly below: number
  /** How much the row is set apart together with them, from 0 to 1. */
  readonly emphasis: number
}

/** The height of a fully open gutter, in row heights, by what it holds. */
const HEIGHTS = { request: 1.1, erased: 0.7, marker: 0.45 } as const
/** If no request in a lane announced that entries will go, their gutter opens in this part of the transition. */
const LOSS_PHASE: Phase = [0, 0.5]

interface Gutter {
  readonly server: number
  readonly isAbove: boolean
  readonly holds: keyof typeof HEIGHTS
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
  for (const { server, leader, focus } of [...lanes, ...listDroppedRepairs(timing, lanes)])
    gutters.push(
      { server, isAbove: leader < server, holds: 'request', open: focus },
      { server, isAbove: leader > server, holds: 'marker', open: focus },
    )
  // The gutter for erased entries opens with the lane of the request that will erase them.
  for (const repair of repairs) {
    const { server, requests, focus } = repair
    if (frame.servers[server - 1]?.pendingTruncationIndex == null) continue
    for (const flight of requests)
      gutters.push({
        server,
        isAbove: leavesUpward(repair),
        holds: 'erased',
        open: Math.min(focus, easeInRequest(timing, flight)),
      })
  }
  for (const erasure of erasures) {
    const { server, record, opacity } = erasure
    const lane = record.fact.kind === 'EntriesErased' ? lanes.find((one) => one.server === server) : undefined
    const open = opacity * Math.max(lane?.focus ?? 0, timing.transitionOf(record, LOSS_PHASE))
    gutters.push({ server, isAbove: leavesUpward(erasure), holds: 'erased', open })
  }
  return frame.servers.map(({ id }) => {
    const own = gutters.filter(({ server }) => server === id)
    const measureSide = (side: boolean) =>
      Math.max(
        0,
        ...own.filter(({ isAbove }) => isAbove === side).map(({ holds, open }) => HEIGHTS[holds] * open),
      )
    return {
      above: measureSide(true),
      below: measureSide(false),
      emphasis: Math.max(0, ...own.map(({ open }) => open)),
    }
  })
}

/** Returns 1 while a repair's lane holds a request, a check or chunks, and falls to 0 once it is empty. */
function measureLaneUse(frame: Frame, timing: SceneTiming, repair: Repair): number {
  const arrival = findLastArrival(repair)
  if (frame.servers[repair.server - 1]?.incoming || (arrival && readCheck(frame, arrival))) return 1
  return Math.max(
    arrival === undefined ? 0 : timing.opacityOf(arrival, 0),
    ...repair.requests.map((flight) => easeInRequest(timing, flight)),
  )
}
