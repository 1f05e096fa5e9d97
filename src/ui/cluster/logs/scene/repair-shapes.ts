// The followed repair: its requests and replies, drawn in the columns that they concern (§5.3).

import type { AppendEntries } from '#core/raft/model/messages.ts'
import type { InFlightMessage } from '#core/simulation/network.ts'
import { smoothstep } from '../../scene/geometry.ts'
import { columnOpacity } from './columns.ts'
import { type Band, cellBox, type LogsLayout, laneOf, rowOf } from './layout.ts'
import type { Repair } from './repairs.ts'
import { snapshotBox } from './rows.ts'
import { centerOf, clamp, entryShape, inflate, labelShape, lerpBox, rightOf, type Shape } from './shapes.ts'

/** The part of its flight after which a request has reached the lane, where it waits to arrive. */
export const LANE_PROGRESS = 0.42

/** Builds a request or reply of the followed repair. Returns `null` for any other message. */
export function buildFollowedMessage(
  layout: LogsLayout,
  repair: Repair,
  flight: InFlightMessage,
): Shape[] | null {
  const { timing, columns, fontSize } = layout
  const { message } = flight
  const [leader, lane] = [rowOf(layout, repair.leader), laneOf(layout, repair)]
  // A message leaves from the edge of the leader's row, so that it never hides the entries that it copies.
  const height = 0.6 * lane.height
  const margin = 2 * outlineMargin(layout)
  const start = {
    y: repair.leader < repair.server ? leader.y + leader.height + margin : leader.y - margin - height,
    height,
  }
  const bandAt = (progress: number) => lerpBox(cellBox(layout, start, 1), cellBox(layout, lane, 1), progress)
  if (flight === repair.requests[0]) {
    // It hurries over the other rows, whose entries it could be mistaken for.
    const progress = 1 - Math.max(0, 1 - timing.progressOf(flight, 1) / LANE_PROGRESS) ** 2
    const opacity = smoothstep(progress / 0.12)
    if (message.kind === 'AppendEntries')
      return [
        ...buildGuide(layout, repair, message.prevLogIndex, opacity),
        ...buildRequest(layout, message, bandAt(progress), opacity),
      ]
    if (message.kind !== 'InstallSnapshot') return null
    const { lastIncludedIndex, lastIncludedTerm: term } = message
    const box = snapshotBox(layout, bandAt(progress), lastIncludedIndex)
    return box === null ? [] : [{ kind: 'snapshot', box, lastIncludedIndex, term, opacity }]
  }
  if (message.kind !== 'AppendEntriesReply' || message.from !== repair.server) return null
  if (!repair.steps.some(({ event }) => event === flight.cause)) return null
  const progress = timing.progressOf(flight, 0.5)
  const index = clamp(
    message.success ? message.lastVouchedIndex : message.prevLogIndex,
    columns.first,
    columns.last,
  )
  const anchor = { ...centerOf(cellBox(layout, bandAt(1 - progress), index)), align: 'center' } as const
  const opacity = timing.survivalOf(flight) * smoothstep(Math.min(progress, 1 - progress) / 0.12)
  return [labelShape('', anchor, { fontSize, tone: message.success ? 'granted' : 'refused', opacity })]
}

/** A dashed probe in column prevLogIndex, with the entries behind it. */
export function buildRequest(
  layout: LogsLayout,
  request: AppendEntries,
  band: Band,
  opacity: number,
): Shape[] {
  const { columns } = layout
  const { prevLogIndex, prevLogTerm, entries, term } = request
  const copies = entries.map((entry) =>
    entryShape(entry, {
      look: 'stored',
      box: cellBox(layout, band, entry.index),
      opacity: opacity * columnOpacity(columns, entry.index),
      hasLabel: columns.hasLabels,
    }),
  )
  const cells = [buildProbe(layout, band, { index: prevLogIndex, term: prevLogTerm, opacity }), ...copies]
  const shown = cells.filter(({ index }) => index >= columns.first && index <= columns.last)
  const [first, last] = [shown[0], shown.at(-1)]
  if (first === undefined || last === undefined) return []
  const box = inflate({ ...first.box, width: rightOf(last.box) - first.box.x }, outlineMargin(layout))
  // The halo sets the message apart from the rows that it passes over.
  const halo: Shape = { kind: 'rect', style: 'halo', box: inflate(box, outlineMargin(layout)), opacity }
  return [halo, { kind: 'rect', style: 'envelope', box, term, opacity }, ...shown]
}

/** How far an outline is from the cells inside it, in CSS pixels. */
export const outlineMargin = ({ columns }: LogsLayout) => clamp(0.09 * columns.pitch, 2, 4.5)

/** The term that a request expects the follower to have at `index`. */
export const buildProbe = (
  layout: LogsLayout,
  band: Band,
  { index, term, opacity }: { index: number; term: number; opacity: number },
) =>
  ({
    kind: 'entry',
    look: 'probe',
    index,
    term,
    label: '',
    box: cellBox(layout, band, index),
    opacity: opacity * columnOpacity(layout.columns, index),
  }) as const

/** A dotted line between the two entries that the consistency check compares. */
export function buildGuide(
  layout: LogsLayout,
  { server, leader }: Repair,
  index: number,
  opacity: number,
): Shape[] {
  const [from, to] = [leader, server].map((id) => centerOf(cellBox(layout, rowOf(layout, id), index)))
  if (from === undefined || to === undefined) return []
  const reach = (Math.sign(to.y - from.y) * rowOf(layout, server).height) / 2
  const d = `M${from.x} ${from.y}V${to.y - reach}`
  return [{ kind: 'path', style: 'guide', d, opacity: opacity * columnOpacity(layout.columns, index) }]
}
