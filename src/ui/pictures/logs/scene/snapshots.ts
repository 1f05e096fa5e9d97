// Animates snapshots (§7) in the logs picture. A server folds the start of its log into one block, which shows the
// state that those entries produced. A follower that needs entries which the leader has discarded receives a copy of
// that block instead. The copy moves into the lane. Only the transfer of the first of `layout.transfers`, the follower in
// focus, is drawn there.

import { clamp } from '#core/base/clamp.ts'
import { displayIndex } from '#core/base/numbering.ts'
import { t } from '#core/i18n/translate.ts'
import type { InstallSnapshot } from '#core/raft/model/messages.ts'
import type { InFlightMessage } from '#core/simulation/cluster/network.ts'
import type { FactRecord } from '#core/simulation/history/records.ts'
import type { ServerViewModel, SnapshotViewModel } from '#engine/protocol/protocol.ts'
import { formatServerName } from '../../../components/format.ts'
import { type Box, centerOf, estimateLabelWidth, inflate, lerpBox, rightOf } from '../../common/geometry.ts'
import { columnOpacity, columnX } from './columns.ts'
import { cellBox, type LogsLayout, laneOf, prefixBox, rowOf } from './layout.ts'
import { PUSH_PHASE } from './losses.ts'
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
import type { Transfer } from './transfers.ts'

/** The part of an event's animation in which a new snapshot grows over the entries that it replaces. */
export const FOLD_PHASE: Phase = [0, 0.7]
/** The part of that animation in which the copy of the state appears. */
const STATE_APPEAR_PHASE: Phase = [0, 0.2]
/** The parts of its flight in which a snapshot's copy appears over the leader's row, and moves to the lane. */
const COPY_PHASES = { appear: [0, 0.1], move: [0, 0.85] } as const satisfies Record<string, Phase>
/** The height of the progress bar for a transfer to a follower that is not in focus, and so has no lane. */
const THIN_BAR_PX = 3
/** The width of the rim that sets a moving copy off from the rows behind it. */
const HALO_PX = 2
/** The space between the outline of the missing entries and the words inside it. */
const GAP_PADDING_PX = 2
/** The distance between two lines of notes, in ems. */
const LINE_HEIGHT_EM = 1.2

/** Finds the latest record of a server taking or installing a snapshot. */
export const findSnapshotChange = ({ timing }: LogsLayout, server: number): FactRecord | undefined =>
  timing.facts.findLast(
    ({ fact }) =>
      (fact.kind === 'SnapshotTaken' || fact.kind === 'SnapshotInstalled') && fact.server === server,
  )

/**
 * Returns whether a snapshot's block shows its state yet, and how strongly that is highlighted, from 0 to 1.
 * The highlight lasts as long as that of a changed state machine. `change` comes from `findSnapshotChange`.
 */
export function measureSnapshotState({ timing }: LogsLayout, change: FactRecord | undefined) {
  if (change === undefined) return { hasState: true, highlight: 0 }
  const highlight = timing.opacityOf(change, CHANGE_LIFETIME_MS)
  const progress = timing.transitionOf(change)
  // A snapshot that the server takes is empty until the copy of the state has moved into it.
  if (change.fact.kind === 'SnapshotTaken') return { hasState: progress === 1, highlight }
  // An installed snapshot arrives with its state, and the highlight fades in.
  return { hasState: true, highlight: highlight * progress }
}

/** Builds what moves while a server takes or installs a snapshot: the replaced entries and the state. */
export function buildCompaction(layout: LogsLayout, { id, snapshot }: ServerViewModel): Shape[] {
  const { columns, timing } = layout
  if (snapshot === null) return []
  const record = findSnapshotChange(layout, id)
  if (record === undefined || timing.transitionOf(record) === 1) return []
  const removedEntries = 'removed' in record.fact ? (record.fact.removed ?? []) : []
  const replaced = removedEntries.filter(({ index }) => index <= snapshot.lastIncludedIndex)
  const isTaken = record.fact.kind === 'SnapshotTaken'
  const progress = timing.transitionOf(record, isTaken ? FOLD_PHASE : PUSH_PHASE)
  const entries = replaced.map((entry, i) => {
    // A new snapshot grows from the left, and each entry folds up as the block reaches it. Under an installed
    // snapshot, the entries only fade.
    const foldedFraction = isTaken ? clamp(progress * replaced.length - i, 0, 1) : 0
    const cell = cellBox(layout, rowOf(layout, id), entry.index)
    return entryShape(entry, {
      look: isTaken ? 'committed' : 'stored',
      box: { ...cell, x: cell.x + foldedFraction * cell.width, width: (1 - foldedFraction) * cell.width },
      opacity: columnOpacity(columns, entry.index) * (1 - (isTaken ? foldedFraction : progress)),
      hasLabel: columns.hasLabels,
    })
  })
  return isTaken ? [...entries, ...buildSavedState(layout, id, snapshot, record)] : entries
}

/** Builds the copy of the state that moves from the state machine into a new snapshot. */
function buildSavedState(
  layout: LogsLayout,
  id: number,
  snapshot: SnapshotViewModel,
  record: FactRecord,
): Shape[] {
  const block = prefixBox(layout, rowOf(layout, id), snapshot.lastCompactedIndex)
  if (block === null) return []
  // Where the block will show the state, relative to its own corner. This is `null` if it shows none.
  const { state } = layOutSnapshotFace(snapshot, block, layout.minFontSize)
  if (state === null) return []
  const target = { ...state.box, x: block.x + state.box.x, y: block.y + state.box.y }
  const box = lerpBox(machineBox(layout, id) ?? target, target, layout.timing.transitionOf(record))
  const opacity = layout.timing.transitionOf(record, STATE_APPEAR_PHASE)
  const { text, fontSize, style } = state.text
  const label = textShape(text, centerOf(box), { fontSize, style, opacity })
  return [rectShape('changed', box, { opacity }), ...(label.box.width <= box.width ? [label] : [])]
}

/** A snapshot or one chunk of it in flight, and the shapes that show it. */
export interface SnapshotCopy {
  readonly flight: InFlightMessage
  readonly shapes: readonly Shape[]
}

/** Builds the next request of the transfer in focus, as it moves from the leader's row to the lane. */
export function buildSnapshotCopy(layout: LogsLayout): SnapshotCopy | null {
  const [transfer] = layout.transfers
  const flight = transfer?.requests[0]
  if (transfer === undefined || flight?.message.kind !== 'InstallSnapshot') return null
  return { flight, shapes: buildMovingBlock(layout, transfer, flight, flight.message) }
}

function buildMovingBlock(
  layout: LogsLayout,
  transfer: Transfer,
  flight: InFlightMessage,
  { lastIncludedIndex, lastIncludedTerm: term, offset, bytes, done, snapshot }: InstallSnapshot,
): Shape[] {
  const [from, to] = [rowOf(layout, transfer.leader), laneOf(layout, transfer)].map((band) =>
    prefixBox(layout, band, lastIncludedIndex),
  )
  if (!from || !to) return []
  const snapshotBox = lerpBox(from, to, layout.timing.flightOf(flight, COPY_PHASES.move))
  const opacity = layout.timing.flightOf(flight, COPY_PHASES.appear)
  const isSingleChunk = offset === 0 && done
  const box = isSingleChunk
    ? snapshotBox
    : sliceBox(snapshotBox, offset / snapshot.bytes, (offset + bytes) / snapshot.bytes)
  const halo: Shape = rectShape('halo', inflate(box, HALO_PX), { opacity })
  if (!isSingleChunk) return [halo, rectShape('committed', box, { term, opacity })]
  return [halo, { kind: 'snapshot', box, lastIncludedIndex, store: [...snapshot.store], term, opacity }]
}

/** Returns the part of a box between two fractions of its width. */
const sliceBox = (box: Box, from: number, to: number): Box => ({
  ...box,
  x: box.x + from * box.width,
  width: (to - from) * box.width,
})

/** How far a snapshot has got that a follower is receiving, or that is on its way to it. */
interface Progress {
  readonly lastIncludedIndex: number
  /** How much of it has arrived, and its size, in bytes. */
  readonly received: number
  readonly bytes: number
  readonly isChunked: boolean
  /** Rises from 0 to 1 while its first message is on its way. */
  readonly opacity: number
}

/** Looks at the snapshot that a server is receiving in chunks, or else the one whose first message is in flight. */
function findProgress(
  { timing }: LogsLayout,
  { incomingSnapshot }: ServerViewModel,
  transfer: Transfer | undefined,
): Progress | null {
  if (incomingSnapshot !== null) return { ...incomingSnapshot, isChunked: true, opacity: 1 }
  const flight = transfer?.requests[0]
  if (flight?.message.kind !== 'InstallSnapshot') return null
  const { lastIncludedIndex, snapshot, done } = flight.message
  const opacity = timing.easeDuring(flight)
  return { lastIncludedIndex, received: 0, bytes: snapshot.bytes, isChunked: !done, opacity }
}

/** Builds a progress bar for a transfer in chunks and, for the follower in focus, notes that explain the transfer. */
export function buildSnapshotTransfer(layout: LogsLayout, server: ServerViewModel): Shape[] {
  const { frame, columns, transfers } = layout
  const transfer = transfers[0]?.server === server.id ? transfers[0] : undefined
  const progress = findProgress(layout, server, transfer)
  if (progress === null) return []
  const { lastIncludedIndex, received, bytes, isChunked, opacity } = progress
  const row = rowOf(layout, server.id)
  const band =
    transfer === undefined ? { y: row.y + row.height + 1, height: THIN_BAR_PX } : laneOf(layout, transfer)
  // If the snapshot's entries are all scrolled out of view, the bar is one cell wide, at the left edge.
  const box = prefixBox(layout, band, lastIncludedIndex) ?? { ...cellBox(layout, band, 1), x: columns.left }
  const source = frame.servers.find(({ snapshot }) => snapshot?.lastIncludedIndex === lastIncludedIndex)
  const paint = { opacity, term: source?.snapshot?.lastIncludedTerm }
  // The progress bar borrows the looks of entries: pale for the whole, and solid for what has arrived.
  const chunks: Shape[] = [
    rectShape('stored', box, paint),
    rectShape('committed', sliceBox(box, 0, received / Math.max(1, bytes)), paint),
  ]
  const notes = transfer === undefined ? [] : buildTransferNotes(layout, transfer, progress, box)
  return [...(isChunked ? chunks : []), ...notes]
}

/** Builds notes that say why the leader sends a snapshot and how much has arrived, as far as there is space. */
function buildTransferNotes(
  layout: LogsLayout,
  transfer: Transfer,
  { received, bytes, isChunked, opacity }: Progress,
  box: Box,
): Shape[] {
  const { fontSize, options } = layout
  const [, rightOfBox] = anchorsBeside(box, fontSize)
  const { x } = rightOfBox
  const fits = (text: string) => x + estimateLabelWidth(text, fontSize) < options.width
  const reason = listReasons(layout, transfer).find(fits)
  const byteCount = t('{received} of {bytes} bytes', { received, bytes })
  const progress = isChunked && fits(byteCount) ? byteCount : undefined
  const lines = [reason, progress]
    .filter((text) => text !== undefined)
    .slice(0, Math.floor(box.height / (LINE_HEIGHT_EM * fontSize)))
  return lines.map((text, i) => {
    const linesFromMiddle = i - (lines.length - 1) / 2
    const y = centerOf(box).y + linesFromMiddle * LINE_HEIGHT_EM * fontSize
    const style = text === reason ? 'strong' : 'note'
    return textShape(text, { x, y, align: 'left' }, { fontSize, style, opacity })
  })
}

/** Returns wordings for which entries the follower lacks and the leader has discarded, longest first. */
function listReasons({ frame }: LogsLayout, transfer: Transfer): string[] {
  const first = (frame.servers[transfer.server - 1]?.lastIndex ?? 0) + 1
  const last = frame.servers[transfer.leader - 1]?.snapshot?.lastCompactedIndex ?? 0
  if (first > last) return []
  const values = {
    leader: formatServerName(transfer.leader),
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

/** Outlines the entries that the follower in focus lacks, and that the snapshot being sent to it covers. */
export function buildSnapshotGap(layout: LogsLayout, server: ServerViewModel): Shape[] {
  const { columns, transfers, fontSize, minFontSize } = layout
  const [transfer] = transfers
  const progress = transfer?.server === server.id ? findProgress(layout, server, transfer) : null
  const prefix = progress && prefixBox(layout, rowOf(layout, server.id), progress.lastIncludedIndex)
  if (progress === null || prefix === null || server.lastIndex >= progress.lastIncludedIndex) return []
  const x = Math.max(prefix.x, columnX(columns, server.lastIndex + 1))
  const box = { ...prefix, x, width: rightOf(prefix) - x }
  if (box.width <= 0) return []
  const { opacity } = progress
  const [first, last] = [server.lastIndex + 1, progress.lastIncludedIndex]
  const values = { first: displayIndex(first), last: displayIndex(last), count: last - first + 1 }
  const text = t('needs {count, plural, one {entry {first}} other {entries {first}–{last}}}', values)
  const label = fitTextIn([text], inflate(box, -GAP_PADDING_PX), {
    fontSize,
    minFontSize,
    style: 'note',
    opacity,
  })
  const dottedOutline = expectedShape(box, last, opacity)
  return [dottedOutline, ...label]
}
