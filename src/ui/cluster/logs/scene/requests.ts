// Draws the leader's request during the log repair that the logs picture is following (§5.3). The request waits in the
// lane, with each entry in the column of its index. It begins with a probe.

import { displayIndex, displayTerm } from '#core/base/numbering.ts'
import { t } from '#core/i18n/translate.ts'
import type { AppendEntries } from '#core/raft/model/messages.ts'
import type { InFlightMessage } from '#core/simulation/cluster/network.ts'
import { formatServerName } from '../../../components/format.ts'
import type { Band } from '../../scene/geometry.ts'
import { type Box, centerOf, clamp, enclose, inflate, lerp } from '../../scene/geometry.ts'
import { columnOpacity, isInView } from './columns.ts'
import { easeInRequest, type RepairLane, UNKNOWN_TERM } from './lanes.ts'
import { cellBox, type LogsLayout, laneOf, rowOf } from './layout.ts'
import { type EntryShape, entryShape, pathShape, rectShape, type Shape, textBeside } from './shapes.ts'
import { buildSnapshotCopy } from './snapshots.ts'
import type { SceneTiming } from './timing.ts'

/** The distance between an outline and the cells inside it: as a fraction of a column, and its limits. */
const OUTLINE_MARGIN = { ratio: 0.06, minPx: 1.5, maxPx: 4.5 } as const

/** A request in flight, and the shapes that show it. */
export interface PlacedRequest {
  readonly flight: InFlightMessage
  readonly shapes: readonly Shape[]
}

/**
 * Returns how far a request has appeared. In the first half of its entrance, a dotted line grows from the
 * leader's row to the lane (`lineProgress`). In the second, the request fades in there (`opacity`). Both are
 * from 0 to 1.
 */
export function measureRequestEntrance(timing: SceneTiming, flight: InFlightMessage) {
  const progress = easeInRequest(timing, flight)
  return { lineProgress: Math.min(1, 2 * progress), opacity: Math.max(0, 2 * progress - 1) }
}

/** Builds the next request of the followed repair, or returns `null` if none is on its way. */
export function buildRepairRequest(layout: LogsLayout): PlacedRequest | null {
  const { timing, repairs } = layout
  const [repair] = repairs
  const flight = repair?.requests[0]
  if (repair === undefined || flight === undefined) return null
  const { message } = flight
  if (message.kind === 'InstallSnapshot')
    return { flight, shapes: buildSnapshotCopy(layout, repair, flight, message) }
  if (message.kind !== 'AppendEntries') return null
  // The request appears in place. If it moved across the other rows, its entries could be taken for theirs.
  const { lineProgress, opacity } = measureRequestEntrance(timing, flight)
  const cells = buildRequestCells(layout, message, laneOf(layout, repair), opacity)
  const shapes = [
    buildGuide(layout, repair, {
      index: Math.max(1, message.prevLogIndex),
      length: lineProgress,
      opacity: 1,
    }),
    ...buildEnvelope(layout, cells, { term: message.term, opacity }),
    ...cells,
    ...(buildConflict(layout, repair, cells, opacity) ?? buildQuestion(layout, message, cells, opacity)),
  ]
  return { flight, shapes }
}

/** Builds the cells of a request that are in view, within the strip `band`: the probe, then the entries. */
export function buildRequestCells(
  layout: LogsLayout,
  request: AppendEntries,
  band: Band,
  opacity: number,
): EntryShape[] {
  const { columns } = layout
  const copies = request.entries.map((entry) =>
    entryShape(entry, {
      look: 'stored',
      box: cellBox(layout, band, entry.index),
      opacity: opacity * columnOpacity(columns, entry.index),
      hasLabel: columns.hasLabels,
    }),
  )
  const probe = buildProbe(layout, band, { index: request.prevLogIndex, term: request.prevLogTerm, opacity })
  return [probe, ...copies].filter(({ index }) => isInView(columns, index))
}

/** Builds the outline around a request's cells, in the color of the request's term. */
function buildEnvelope(
  layout: LogsLayout,
  cells: readonly EntryShape[],
  look: { term: number; opacity: number },
): Shape[] {
  if (cells.length === 0) return []
  return [rectShape('envelope', outlineOf(layout, ...cells.map(({ box }) => box)), look)]
}

/**
 * Outlines the first entry that a request will replace together with its replacement, and compares their
 * terms. Returns `null` if there is no such entry in view, or while a lesson is asking a question, whose
 * answer the comparison could give away.
 */
function buildConflict(
  layout: LogsLayout,
  repair: RepairLane,
  cells: readonly EntryShape[],
  opacity: number,
): Shape[] | null {
  const { frame, options, fontSize } = layout
  const follower = frame.servers[repair.server - 1]
  const leaderCell = cells.find(
    ({ index, look }) => index === follower?.pendingTruncationIndex && look !== 'probe',
  )
  const followerEntry = follower?.entries.find(({ index }) => index === leaderCell?.index)
  if (leaderCell === undefined || followerEntry === undefined) return null
  if (followerEntry.term === leaderCell.term || options.hasOpenQuestion) return null
  const box = outlineOf(
    layout,
    leaderCell.box,
    cellBox(layout, rowOf(layout, repair.server), followerEntry.index),
  )
  const request = enclose(cells.map((cell) => cell.box))
  const texts = describeTermConflict({
    leader: repair.leader,
    index: leaderCell.index,
    leaderTerm: leaderCell.term,
    followerTerm: followerEntry.term,
  })
  return [
    // The red `mismatch` style would suggest a refusal, but this request will be accepted.
    rectShape('conflict', box, { opacity }),
    ...textBeside(texts, request, options, { fontSize, style: 'warning', opacity }),
  ]
}

/**
 * Returns wordings for a conflict between the leader's and the follower's entries, longest first. Each names the
 * index, because other entries can lie between the text and the conflict.
 */
export function describeTermConflict({
  leader,
  index,
  leaderTerm,
  followerTerm,
}: Record<'leader' | 'index' | 'leaderTerm' | 'followerTerm', number>): string[] {
  const values = {
    leader: formatServerName(leader),
    index: displayIndex(index),
    leaderTerm: displayTerm(leaderTerm),
    followerTerm: displayTerm(followerTerm),
  }
  return [
    t('{leader} has term {leaderTerm} at index {index}, not {followerTerm}', values),
    t('entry {index}: term {leaderTerm} ≠ {followerTerm}', values),
  ]
}

/** Builds the question that the probe asks, in words beside the request, if there is space. */
function buildQuestion(
  layout: LogsLayout,
  request: AppendEntries,
  cells: readonly EntryShape[],
  opacity: number,
): Shape[] {
  const [probe] = cells
  if (probe?.look !== 'probe' || probe.term === UNKNOWN_TERM) return []
  const values = {
    leader: formatServerName(request.from),
    index: displayIndex(probe.index),
    term: displayTerm(probe.term),
  }
  const texts = [
    t('{leader} asks: is your entry {index} from term {term}?', values),
    t('is your entry {index} from term {term}?', values),
  ]
  const style = { fontSize: layout.fontSize, style: 'strong', opacity } as const
  return textBeside(texts, enclose(cells.map(({ box }) => box)), layout.options, style)
}

/** Returns the box of an outline around some cells. */
export function outlineOf({ columns }: LogsLayout, ...cells: readonly Box[]): Box {
  const { ratio, minPx, maxPx } = OUTLINE_MARGIN
  return inflate(enclose(cells), clamp(ratio * columns.pitch, minPx, maxPx))
}

/** Builds the probe: a dashed cell that shows the term that a request expects the follower to have at `index`. */
export const buildProbe = (
  layout: LogsLayout,
  band: Band,
  { index, term, opacity }: { index: number; term: number; opacity: number },
): EntryShape => ({
  kind: 'entry',
  look: 'probe',
  index,
  term,
  label: term === UNKNOWN_TERM ? '' : t('term {term}?', { term: displayTerm(term) }),
  box: cellBox(layout, band, index),
  opacity: opacity * columnOpacity(layout.columns, index),
})

/**
 * Builds a dotted line from the leader's entry at `index` toward its copy in the lane. `length` is the
 * fraction of that distance to draw.
 */
export function buildGuide(
  layout: LogsLayout,
  repair: RepairLane,
  { index, length, opacity }: { index: number; length: number; opacity: number },
): Shape {
  const from = centerOf(cellBox(layout, rowOf(layout, repair.leader), index))
  const to = centerOf(cellBox(layout, laneOf(layout, repair), index))
  const d = `M${from.x} ${from.y}V${lerp(from.y, to.y, length)}`
  return pathShape('guide', d, { opacity: opacity * columnOpacity(layout.columns, index) })
}
