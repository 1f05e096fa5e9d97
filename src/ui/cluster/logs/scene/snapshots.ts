// Snapshots (§7). A server folds the start of its log into one block that holds the state which those entries
// produced. A follower that needs entries which the leader has discarded receives a copy of that block instead.

import { displayIndex } from '#core/base/numbering.ts'
import { t } from '#core/i18n/translate.ts'
import type { InstallSnapshot } from '#core/raft/model/messages.ts'
import type { InFlightMessage } from '#core/simulation/cluster/network.ts'
import type { FactRecord } from '#core/simulation/history/records.ts'
import type { ServerViewModel, SnapshotViewModel } from '#engine/protocol/protocol.ts'
import { formatServerName } from '../../../components/format.ts'
import {
  type Box,
  centerOf,
  clamp,
  estimateLabelWidth,
  inflate,
  lerpBox,
  rightOf,
} from '../../scene/geometry.ts'
import { columnOpacity, columnX } from './columns.ts'
import { PUSH_PHASE } from './erasures.ts'
import { cellBox, type LogsLayout, laneOf, prefixBox, rowOf } from './layout.ts'
import type { Repair } from './repairs.ts'
import {
  anchorsBeside,
  entryShape,
  expectedShape,
  fitTextIn,
  rectShape,
  type Shape,
  textShape,
} from './shapes.ts'
import { layOutSnapshotFace } from './snapshot-face.ts'
import { CHANGE_LIFETIME_MS, machineBox } from './state-machines.ts'
import type { Phase } from './timing.ts'

/** The part of a transition in which a new snapshot grows over its entries. Its state arrives at the end. */
export const FOLD_PHASE: Phase = [0, 0.7]
/** The part of that transition in which the copy of the state appears. */
const STATE_APPEAR_PHASE: Phase = [0, 0.2]
/** The parts of its flight in which a snapshot appears over the leader's, and moves to the follower's lane. */
const COPY_PHASES = { appear: [0, 0.1], move: [0, 0.85] } as const satisfies Record<string, Phase>
/** The height of the bar that shows the chunks of a transfer that is not followed, in CSS pixels. */
const THIN_BAR_PX = 3
/** The distance between two lines of notes, in ems. */
const LINE_HEIGHT_EM = 1.2

/** Finds the latest fact in which a server took or installed a snapshot. */
export const findSnapshotChange = ({ timing }: LogsLayout, server: number): FactRecord | undefined =>
  timing.facts.findLast(
    ({ fact }) =>
      (fact.kind === 'SnapshotTaken' || fact.kind === 'SnapshotInstalled') && fact.server === server,
  )

/** How the state in a snapshot is shown. It is highlighted like the state machine that it came from or goes to. */
export function measureSnapshotState({ timing }: LogsLayout, change: FactRecord | undefined) {
  if (change === undefined) return { hasState: true, highlight: 0 }
  const isTaken = change.fact.kind === 'SnapshotTaken'
  const highlight = timing.opacityOf(change, CHANGE_LIFETIME_MS) * (isTaken ? 1 : timing.transitionOf(change))
  return { hasState: !isTaken || timing.transitionOf(change) === 1, highlight }
}

/** Builds what moves while a server takes or installs a snapshot: the entries that it replaces, and its state. */
export function buildCompaction(layout: LogsLayout, { id, snapshot }: ServerViewModel): Shape[] {
  const { columns, timing } = layout
  if (snapshot === null) return []
  const record = findSnapshotChange(layout, id)
  if (record === undefined || timing.transitionOf(record) === 1) return []
  const removed = (('removed' in record.fact && record.fact.removed) || []).filter(
    ({ index }) => index <= snapshot.lastIncludedIndex,
  )
  const isTaken = record.fact.kind === 'SnapshotTaken'
  const progress = timing.transitionOf(record, isTaken ? FOLD_PHASE : PUSH_PHASE)
  const entries = removed.map((entry, i) => {
    // The block grows from the left, and each entry folds up as the block reaches it.
    const folded = isTaken ? clamp(progress * removed.length - i, 0, 1) : 0
    const cell = cellBox(layout, rowOf(layout, id), entry.index)
    return entryShape(entry, {
      look: isTaken ? 'committed' : 'stored',
      box: { ...cell, x: cell.x + folded * cell.width, width: (1 - folded) * cell.width },
      opacity: columnOpacity(columns, entry.index) * (1 - (isTaken ? folded : progress)),
      hasLabel: columns.hasLabels,
    })
  })
  return isTaken ? [...entries, ...buildSavedState(layout, id, snapshot, record)] : entries
}

/** A copy of the state machine, on its way into the new snapshot. */
function buildSavedState(
  layout: LogsLayout,
  id: number,
  snapshot: SnapshotViewModel,
  record: FactRecord,
): Shape[] {
  const block = prefixBox(layout, rowOf(layout, id), snapshot.lastCompactedIndex)
  const state = block && layOutSnapshotFace(snapshot, block, layout.minFontSize).state
  if (block === null || state === null) return []
  const target = { ...state.box, x: block.x + state.box.x, y: block.y + state.box.y }
  const box = lerpBox(machineBox(layout, id) ?? target, target, layout.timing.transitionOf(record))
  const opacity = layout.timing.transitionOf(record, STATE_APPEAR_PHASE)
  const { text, fontSize, style } = state.text
  const label = textShape(text, centerOf(box), { fontSize, style, opacity })
  return [rectShape('changed', box, { opacity }), ...(label.box.width <= box.width ? [label] : [])]
}

/** Builds a copy of the leader's snapshot, or one chunk of it, on its way from the leader's row to the lane. */
export function buildSnapshotCopy(
  layout: LogsLayout,
  repair: Repair,
  flight: InFlightMessage,
  { lastIncludedIndex, lastIncludedTerm: term, offset, bytes, done, snapshot }: InstallSnapshot,
): Shape[] {
  const [from, to] = [rowOf(layout, repair.leader), laneOf(layout, repair)].map((band) =>
    prefixBox(layout, band, lastIncludedIndex),
  )
  if (!from || !to) return []
  const whole = lerpBox(from, to, layout.timing.flightOf(flight, COPY_PHASES.move))
  const opacity = layout.timing.flightOf(flight, COPY_PHASES.appear)
  const isWhole = offset === 0 && done
  const box = isWhole ? whole : sliceBox(whole, offset / snapshot.bytes, (offset + bytes) / snapshot.bytes)
  const halo: Shape = rectShape('halo', inflate(box, 2), { opacity })
  if (!isWhole) return [halo, rectShape('committed', box, { term, opacity })]
  return [halo, { kind: 'snapshot', box, lastIncludedIndex, store: [...snapshot.store], term, opacity }]
}

/** Returns the part of a box between two fractions of its width. */
const sliceBox = (box: Box, from: number, to: number): Box => ({
  ...box,
  x: box.x + from * box.width,
  width: (to - from) * box.width,
})

/** A snapshot that a follower is receiving, or that is on its way to it. */
interface Transfer {
  readonly lastIncludedIndex: number
  /** How much of it has arrived, and its size, in bytes. */
  readonly received: number
  readonly bytes: number
  readonly isChunked: boolean
  /** Rises from 0 to 1 while its first message is on its way. */
  readonly opacity: number
}

function findTransfer(
  { timing }: LogsLayout,
  { incoming }: ServerViewModel,
  repair: Repair | undefined,
): Transfer | null {
  if (incoming !== null) return { ...incoming, isChunked: true, opacity: 1 }
  const flight = repair?.requests[0]
  if (flight?.message.kind !== 'InstallSnapshot') return null
  const { lastIncludedIndex, snapshot, done } = flight.message
  const opacity = timing.easeDuring(flight)
  return { lastIncludedIndex, received: 0, bytes: snapshot.bytes, isChunked: !done, opacity }
}

/**
 * Builds what explains a transfer: the chunks received so far and, for the followed server, the reason for it. The
 * reason shares its lane with the consistency check, so it appears as the verdict in `checkShapes` fades.
 */
export function buildSnapshotTransfer(
  layout: LogsLayout,
  server: ServerViewModel,
  checkShapes: readonly Shape[],
): Shape[] {
  const { frame, columns, repairs } = layout
  const repair = repairs[0]?.server === server.id ? repairs[0] : undefined
  const transfer = findTransfer(layout, server, repair)
  if (transfer === null) return []
  const { lastIncludedIndex, received, bytes, isChunked, opacity } = transfer
  const row = rowOf(layout, server.id)
  const band =
    repair === undefined ? { y: row.y + row.height + 1, height: THIN_BAR_PX } : laneOf(layout, repair)
  const box = prefixBox(layout, band, lastIncludedIndex) ?? { ...cellBox(layout, band, 1), x: columns.left }
  const source = frame.servers.find(({ snapshot }) => snapshot?.lastIncludedIndex === lastIncludedIndex)
  const paint = { opacity, term: source?.snapshot?.lastIncludedTerm }
  const chunks: Shape[] = [
    rectShape('stored', box, paint),
    rectShape('committed', sliceBox(box, 0, received / Math.max(1, bytes)), paint),
  ]
  const verdictOpacity = checkShapes.find(({ kind }) => kind === 'label')?.opacity ?? 0
  const notes =
    repair === undefined
      ? []
      : describeTransfer(layout, repair, { ...transfer, opacity: opacity * (1 - verdictOpacity) }, box)
  return [...(isChunked ? chunks : []), ...notes]
}

/** Says beside the lane why the leader sends a snapshot and how much has arrived, as far as there is room. */
function describeTransfer(
  layout: LogsLayout,
  repair: Repair,
  { received, bytes, isChunked, opacity }: Transfer,
  box: Box,
): Shape[] {
  const { fontSize, options } = layout
  const [, { x }] = anchorsBeside(box, fontSize)
  const fits = (text: string) => x + estimateLabelWidth(text, fontSize) < options.width
  const reason = listReasons(layout, repair).find(fits)
  const progress = isChunked ? [t('{received} of {bytes} bytes', { received, bytes })].find(fits) : undefined
  const lines = [reason, progress]
    .filter((text) => text !== undefined)
    .slice(0, Math.floor(box.height / (LINE_HEIGHT_EM * fontSize)))
  return lines.map((text, i) => {
    const y = centerOf(box).y + (i - (lines.length - 1) / 2) * LINE_HEIGHT_EM * fontSize
    const style = text === reason ? 'strong' : 'note'
    return textShape(text, { x, y, align: 'left' }, { fontSize, style, opacity })
  })
}

/** Returns the ways to say which of the entries that a follower lacks its leader has discarded, longest first. */
function listReasons({ frame }: LogsLayout, repair: Repair): string[] {
  const first = (frame.servers[repair.server - 1]?.lastIndex ?? 0) + 1
  const last = frame.servers[repair.leader - 1]?.snapshot?.lastCompactedIndex ?? 0
  if (first > last) return []
  const values = {
    leader: formatServerName(repair.leader),
    first: displayIndex(first),
    last: displayIndex(last),
    count: last - first + 1,
  }
  return [
    t(
      '{leader} has discarded {count, plural, one {entry {first}} other {entries {first}–{last}}}, so it sends its snapshot',
      values,
    ),
    t('{leader} has discarded {count, plural, one {entry {first}} other {entries {first}–{last}}}', values),
  ]
}

/** Outlines the entries that the followed server lacks and that a snapshot is about to stand in for. */
export function buildSnapshotGap(layout: LogsLayout, server: ServerViewModel): Shape[] {
  const { columns, repairs, fontSize, minFontSize } = layout
  const [repair] = repairs
  const transfer = repair?.server === server.id ? findTransfer(layout, server, repair) : null
  const prefix = transfer && prefixBox(layout, rowOf(layout, server.id), transfer.lastIncludedIndex)
  if (transfer === null || prefix === null || server.lastIndex >= transfer.lastIncludedIndex) return []
  const x = Math.max(prefix.x, columnX(columns, server.lastIndex + 1))
  const box = { ...prefix, x, width: rightOf(prefix) - x }
  if (box.width <= 0) return []
  const { opacity } = transfer
  const [first, last] = [server.lastIndex + 1, transfer.lastIncludedIndex]
  const values = { first: displayIndex(first), last: displayIndex(last), count: last - first + 1 }
  const text = t('needs {count, plural, one {entry {first}} other {entries {first}–{last}}}', values)
  const label = fitTextIn([text], inflate(box, -2), { fontSize, minFontSize, style: 'note', opacity })
  return [expectedShape(box, last, opacity), ...label]
}
