// The followed repair: its requests and replies, drawn in the columns that they concern (§5.3).

import { displayIndex, displayTerm } from '#core/base/numbering.ts'
import { t } from '#core/i18n/translate.ts'
import type { AppendEntries } from '#core/raft/model/messages.ts'
import type { InFlightMessage } from '#core/simulation/cluster/network.ts'
import { formatServerName } from '../../../components/format.ts'
import { smoothstep } from '../../scene/geometry.ts'
import type { Obstacles } from './clearance.ts'
import { columnOpacity } from './columns.ts'
import { type Band, cellBox, type LogsLayout, laneOf, rowOf } from './layout.ts'
import type { Repair } from './repairs.ts'
import {
  capsuleShape,
  centerOf,
  clamp,
  entryShape,
  inflate,
  keepInside,
  labelShape,
  lerpBox,
  rightOf,
  type Shape,
  textShape,
} from './shapes.ts'
import { buildSnapshotCopy } from './snapshots.ts'

/** The part of its flight after which a request has reached the lane, where it waits to arrive. */
export const LANE_PROGRESS = 0.42

/** Builds a request or reply of the followed repair. Returns `null` for any other message. */
export function buildFollowedMessage(
  layout: LogsLayout,
  repair: Repair,
  flight: InFlightMessage,
  obstacles: Obstacles,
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
    const travel = timing.progressOf(flight, 1) / LANE_PROGRESS
    if (message.kind === 'InstallSnapshot') return buildSnapshotCopy(layout, repair, message, travel / 2)
    if (message.kind !== 'AppendEntries') return null
    // It crosses the other rows closed, because its entries could be taken for theirs, and opens in the lane.
    const opacity = smoothstep((travel - 0.75) / 0.2)
    const index = message.prevLogIndex
    const cell = cellBox(layout, bandAt(smoothstep(travel / 0.8)), clamp(index, columns.first, columns.last))
    const appearance = smoothstep(travel / 0.08)
    const closed = keepInside(
      capsuleShape(
        t('to {server}', { server: formatServerName(repair.server) }),
        { ...centerOf(cell), align: 'center' },
        { fontSize, term: message.term, opacity: appearance * (1 - opacity) },
      ),
      layout.options,
    )
    return [
      ...buildGuide(layout, repair, index, appearance),
      closed,
      ...buildRequest(layout, message, lane, opacity),
      ...buildQuestion(layout, message, lane, opacity),
    ]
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
  const tone = message.success ? 'granted' : 'refused'
  return obstacles.place(labelShape('', anchor, { fontSize, tone, opacity }), message.term)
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

/** Spells out the probe beside the request, if there is room. */
function buildQuestion(layout: LogsLayout, request: AppendEntries, band: Band, opacity: number): Shape[] {
  const { columns, fontSize } = layout
  const { prevLogIndex: index, prevLogTerm: term } = request
  if (term === 0 || index < columns.first || index > columns.last) return []
  const probe = cellBox(layout, band, index)
  const end = rightOf(cellBox(layout, band, index + request.entries.length))
  const { y } = centerOf(probe)
  const text = t('is your entry {index} from term {term}?', {
    index: displayIndex(index),
    term: displayTerm(term),
  })
  const style = { fontSize, style: 'strong', opacity } as const
  return [
    textShape(text, { x: probe.x - 0.9 * fontSize, y, align: 'right' }, style),
    textShape(text, { x: end + 0.9 * fontSize, y, align: 'left' }, style),
  ]
    .filter(({ box }) => box.x >= 0 && rightOf(box) <= layout.options.width)
    .slice(0, 1)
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
    label: term === 0 ? '' : t('term {term}?', { term: displayTerm(term) }),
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
