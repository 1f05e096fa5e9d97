// What the logs picture draws in and around a server's row, apart from its entries: shading, outlines of
// entries in flight, the leader's nextIndex and matchIndex markers, and short notes. A note or outline is
// left out (`timing.isLeftOut`) if a lesson step is about something else.

import { sum } from 'd3-array'
import { clamp } from '#core/base/clamp.ts'
import { displayIndex } from '#core/base/numbering.ts'
import { t } from '#core/i18n/translate.ts'
import type { Frame, PeerViewModel, ServerViewModel } from '#engine/protocol/protocol.ts'
import type { Point } from '../../common/geometry.ts'
import { boxAround, centerOf, lerp, rightOf, truncateLabel } from '../../common/geometry.ts'
import { columnOpacity, isInView } from './columns.ts'
import { findCommittedCopy } from './forgotten-commit.ts'
import { cellBox, type LogsLayout, rowOf } from './layout.ts'
import { omits } from './options.ts'
import { anchorsBeside, expectedShape, pathShape, rectShape, type Shape, textShape } from './shapes.ts'
import { buildSnapshotGap } from './snapshots.ts'
import { nameEntry } from './tallies.ts'

/** The height of a marker in ems, at least and at most. */
const MARKER_EM = { min: 0.45, max: 0.8 } as const
/** The width of a triangle relative to its height. */
const TRIANGLE_ASPECT = 1.5
/** The space above and below a marker that lies between two rows. */
const MARKER_GAP_PX = 1
/** How far a row's shading stays from its neighbors' space, above and below. */
const SHADING_INSET_PX = 1

/**
 * Builds the shading behind a row whose log is being repaired or has lost entries. It also covers the lane
 * and the lost entries beside the row, to show whose they are.
 */
export function buildRowShading(layout: LogsLayout, server: number): Shape[] {
  const { columns, options } = layout
  const { above, below, emphasis: gutterEmphasis } = rowOf(layout, server)
  const stageEmphasis = sum(layout.timing.logStages, ({ follower, opacity }) =>
    follower === server ? opacity : 0,
  )
  const emphasis = Math.max(gutterEmphasis, stageEmphasis)
  if (emphasis === 0) return []
  const x = columns.margin / 2
  const y = above.y + SHADING_INSET_PX
  const bottom = below.y + below.height - SHADING_INSET_PX
  const box = { x, y, width: options.width - 2 * x, height: Math.max(0, bottom - y) }
  return [rectShape('card', box, { opacity: emphasis })]
}

/**
 * Outlines the empty places at the end of a log that entries in flight will fill. A follower that is
 * receiving a snapshot gets none, because what it lacks is outlined as a whole.
 */
export function buildExpectedEntries(layout: LogsLayout, server: ServerViewModel): Shape[] {
  const { frame, columns, timing, transfers } = layout
  const { id, state, currentTerm, lastIndex, lastTerm, unrecorded } = server
  const [shownTransfer] = transfers
  if (state !== 'up' || unrecorded?.includes('log') || shownTransfer?.server === id) return []
  const outlines = new Map<number, Shape>()
  for (const { message, lossReason, sentIn, sentAt } of frame.inFlightMessages) {
    if (message.kind !== 'AppendEntries' || message.to !== id || lossReason !== null) continue
    const continuesLog = message.prevLogIndex === lastIndex && message.prevLogTerm === lastTerm
    if (message.term < currentTerm || !continuesLog) continue
    for (const { index, term } of message.entries) {
      if (outlines.has(index) || !isInView(columns, index) || timing.isLeftOut({ server: id, index }))
        continue
      const fadeInAfterSending = timing.easeAfter({ event: sentIn, at: sentAt })
      const fadeOutForStages = 1 - timing.logStageOpacity
      const opacity = fadeInAfterSending * columnOpacity(columns, index) * fadeOutForStages
      outlines.set(index, {
        ...expectedShape(cellBox(layout, rowOf(layout, id), index), index, opacity),
        term,
      })
    }
  }
  return [...outlines.values()]
}

/**
 * Builds the note that a crashed server keeps its log (Figure 2). The server forgets its commitIndex, so its
 * entries turn pale. Without the note, that could look as if a commit had been undone.
 */
export function buildSurvivalNote(
  layout: LogsLayout,
  { id, state, lastIndex, entries }: ServerViewModel,
): Shape[] {
  const { frame, options, timing, columns, fontSize } = layout
  if (state !== 'down' || !isInView(columns, lastIndex) || timing.isLeftOut({ server: id })) return []
  const crash = timing.facts.findLast(({ fact }) => fact.kind === 'ServerCrashed' && fact.server === id)
  // `unwritten` is `null` in an imported trace, which does not record what is on a disk.
  if (crash?.fact.kind !== 'ServerCrashed' || crash.fact.unwritten === null) return []
  // A lesson may be waiting for an answer that the note would give away, or may not have introduced commitment.
  const canMentionCommit =
    !mayLoseCommittedEntries(frame) && !options.hasOpenQuestion && !omits(options, 'commitment')
  // The note is read as being about the entry beside it, so it names no other.
  const committed = canMentionCommit && findCommittedCopy(frame, entries, lastIndex)
  const entry = committed && nameEntry(layout, lastIndex, committed.command)
  const texts = [...(entry ? [t('Still on disk. {entry} is committed.', { entry })] : []), t('still on disk')]
  // The note goes after the longest log. In a column that other logs fill, it would be taken for an entry.
  const longest = Math.max(...frame.servers.map((server) => server.lastIndex))
  const cell = cellBox(layout, rowOf(layout, id), longest)
  const [, afterLogs] = anchorsBeside(cell, fontSize)
  // The note ends before the state machines, if they are shown.
  const maxX = columns.stateMachines?.x ?? columns.right
  const opacity = timing.transitionOf(crash)
  const longestThatFits = texts
    .map((text) => textShape(text, afterLogs, { fontSize, style: 'note', opacity }))
    .find(({ box }) => rightOf(box) <= maxX && fontSize <= cell.height)
  return longestThatFits === undefined ? [] : [longestThatFits]
}

/** Whether Raft's guarantees may not hold, because the run was made unsafe or uses a learner's program. */
function mayLoseCommittedEntries({ safety, program }: Frame): boolean {
  const { hasHadUnsafeSetting, hasUnsafeEdit, brokenAssumption } = safety
  return hasHadUnsafeSetting || hasUnsafeEdit || brokenAssumption !== null || program !== undefined
}

/** Marks the nextIndex and matchIndex that `layout.markedLeader` has for each follower, in that follower's row. */
export function buildIndexMarkers(layout: LogsLayout): Shape[] {
  // A lesson may not have introduced the variable names of Figure 2 yet.
  if (omits(layout.options, 'names')) return []
  const leader = layout.markedLeader
  return leader?.peers.flatMap((peer) => buildPeerMarkers(layout, leader.id, peer)) ?? []
}

/** Returns the path of a triangle whose tip is at (x, y). It points up if `size` is positive. */
export const trianglePath = (x: number, y: number, size: number): string =>
  `M${x} ${y}l${(TRIANGLE_ASPECT * size) / 2} ${size}h${-TRIANGLE_ASPECT * size}z`

/** Builds the triangle that marks a nextIndex. It points up if its `height` is positive. */
export const nextIndexMarker = ({ x, y }: Point, height: number, style: 'next' | 'probing' = 'next'): Shape =>
  pathShape(style, trianglePath(x, y - height / 2, height))

/** Builds the dot that marks a matchIndex, as two half circles. SVG scales their radius up to fit `height`. */
export const matchIndexMarker = ({ x, y }: Point, height: number): Shape =>
  pathShape('matched', `M${x} ${y - height / 2}a1 1 0 0 0 0 ${height}a1 1 0 0 0 0 ${-height}`)

/** A marker is easier to hit than to see. Its target's size is in multiples of the marker's height. */
const MARKER_TARGET = { width: 3, height: 1.6 }

/** Returns the fields that make a marker stand for its leader. */
export const targetLeader = (server: number, center: Point, height: number) => ({
  target: {
    server,
    box: boxAround(center, { width: MARKER_TARGET.width * height, height: MARKER_TARGET.height * height }),
  },
})

/** Builds one follower's nextIndex and matchIndex markers, below its row. */
function buildPeerMarkers(layout: LogsLayout, leader: number, peer: PeerViewModel): Shape[] {
  const { columns, frame, fontSize } = layout
  const { below } = rowOf(layout, peer.id)
  // The row's own half of the gap is `below`, and a marker may reach into the other half.
  const availableHeight = 2 * below.height - 2 * MARKER_GAP_PX
  const height = clamp(availableHeight, MARKER_EM.min * fontSize, MARKER_EM.max * fontSize)
  const centerAt = (index: number) => centerOf(cellBox(layout, { y: below.y + MARKER_GAP_PX, height }, index))
  const next = findNextIndexPosition(layout, peer)
  // With pipelining, the triangle is hollow while the leader is still probing for where the logs match.
  const style = frame.settings.pipeline > 0 && peer.mode === 'probe' ? 'probing' : 'next'
  // When the logs fill every column, the index after the last one is marked at the edge. Its own column is
  // out of view, so the marker stays visible as long as the column before it is.
  const { x, y } = centerAt(next)
  const [nextAt, matchAt] = [{ x: Math.min(x, columns.right), y }, centerAt(peer.matchIndex)]
  return [
    {
      ...nextIndexMarker(nextAt, height, style),
      ...targetLeader(leader, nextAt, height),
      opacity: Math.max(columnOpacity(columns, next), columnOpacity(columns, next - 1)),
    },
    {
      ...matchIndexMarker(matchAt, height),
      ...targetLeader(leader, matchAt, height),
      opacity: columnOpacity(columns, peer.matchIndex),
    },
  ]
}

/**
 * Builds the outline of the entries that a snapshot will supply, or else a note for a row that looks empty
 * because its log is unknown or scrolled out of view.
 */
export function buildRowNote(layout: LogsLayout, server: ServerViewModel): Shape[] {
  const { columns, minFontSize: fontSize } = layout
  const { id, lastIndex, unrecorded } = server
  const gap = buildSnapshotGap(layout, server)
  if (gap.length > 0) return gap
  const isUnknown = unrecorded?.includes('log') === true
  if (!isUnknown && (lastIndex === 0 || lastIndex >= columns.firstVisibleIndex)) return []
  const text = isUnknown
    ? t('log unknown')
    : t('← ends with entry {index}', { index: displayIndex(lastIndex) })
  const { y } = centerOf(cellBox(layout, rowOf(layout, id), 1))
  const fitted = truncateLabel(text, fontSize, columns.right - columns.left)
  return [textShape(fitted, { x: columns.left, y, align: 'left' }, { fontSize, style: 'note' })]
}

/** Returns where a follower's nextIndex marker is, as a log index. It glides when a reply moves it. */
function findNextIndexPosition({ timing, frame }: LogsLayout, { id, nextIndex }: PeerViewModel): number {
  const change = frame.changes.find((variable) => variable.name === 'nextIndex' && variable.peer === id)
  const before = typeof change?.before === 'number' ? change.before : nextIndex
  return before === nextIndex
    ? before
    : lerp(before, nextIndex, timing.transitionOf({ event: frame.eventCount - 1, at: frame.lastEventAt }))
}
