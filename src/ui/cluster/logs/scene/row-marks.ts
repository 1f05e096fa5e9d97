// What is drawn beside a row: the entries that left it, the leader's markers, and notes.

import { listLeaders } from '#analysis/queries/cluster.ts'
import { displayIndex } from '#core/base/numbering.ts'
import { t } from '#core/i18n/translate.ts'
import type { PeerViewModel, ServerViewModel } from '#engine/protocol/protocol.ts'
import { formatServerName } from '../../../components/format.ts'
import { type Box, lerp, truncateLabel } from '../../scene/geometry.ts'
import { columnOpacity, columnX } from './columns.ts'
import type { ConsistencyCheck } from './consistency-check.ts'
import { type Erasure, PUSH_PHASE } from './erasures.ts'
import { cellBox, type LogsLayout, rowOf } from './layout.ts'
import { omits } from './options.ts'
import {
  centerOf,
  clamp,
  entryShape,
  keepInside,
  lerpBox,
  rightOf,
  type Shape,
  type TextShape,
  textShape,
} from './shapes.ts'
import { buildSnapshotGap } from './snapshots.ts'

/** How long a note says what a crash has spared, in milliseconds of viewing time. */
const SURVIVAL_LIFETIME_MS = 8000

/** Builds the shading that ties a row to the messages and erased entries beside it. */
export function buildRowShading(layout: LogsLayout, server: number): Shape[] {
  const { columns, options } = layout
  const { above, below, emphasis } = rowOf(layout, server)
  if (emphasis === 0) return []
  const [x, y] = [columns.margin / 2, above.y + 1]
  const box = { x, y, width: options.width - 2 * x, height: Math.max(0, below.y + below.height - 1 - y) }
  return [{ kind: 'rect', style: 'card', box, opacity: emphasis }]
}

/** Says for a while that a crashed server keeps its log, and why its entries no longer look committed (Figure 2). */
export function buildSurvivalNote(layout: LogsLayout, { id, state, lastIndex }: ServerViewModel): Shape[] {
  const { timing, columns, fontSize } = layout
  if (state !== 'down' || lastIndex < columns.first || lastIndex > columns.last) return []
  const own = timing.facts.filter(({ fact }) => 'server' in fact && fact.server === id)
  const crash = own.findLast(({ fact }) => fact.kind === 'ServerCrashed')
  // A trace does not record what is on a disk.
  if (crash?.fact.kind !== 'ServerCrashed' || crash.fact.unwritten === null) return []
  const lastRun = own.slice(own.findLastIndex(({ fact }) => fact.kind === 'ServerRestarted') + 1)
  const hadCommitted = lastRun.some(({ fact }) => fact.kind === 'Committed' || fact.kind === 'CommitLearned')
  const opacity = timing.transitionOf(crash) * timing.opacityOf(crash, SURVIVAL_LIFETIME_MS)
  const cell = cellBox(layout, rowOf(layout, id), lastIndex)
  const anchor = { x: rightOf(cell) + 0.8 * fontSize, y: centerOf(cell).y, align: 'left' } as const
  return [
    ...(hadCommitted && !omits(layout.options, 'commitment')
      ? [t('still on disk; the server forgets what is committed')]
      : []),
    t('still on disk'),
  ]
    .map((text) => textShape(text, anchor, { fontSize, style: 'note', opacity }))
    .filter(({ box }) => opacity > 0 && rightOf(box) <= columns.right && box.height <= cell.height)
    .slice(0, 1)
}

/** Builds the entries that were pushed out of a log, struck through, with a word on what happened. */
export function buildErasedEntries(layout: LogsLayout, erasure: Erasure): Shape[] {
  const { columns, timing, fontSize, minFontSize } = layout
  const { server, leader, entries, record } = erasure
  const row = rowOf(layout, server)
  const space = leader !== null && leader > server ? row.above : row.below
  const height = clamp(
    Math.max(0.6 * row.height, 2 * minFontSize + 6),
    0,
    Math.min(row.height, space.height - 5),
  )
  // They stay close to the row that they left.
  const gap = Math.min(6, (space.height - height) / 2)
  const band = { y: space === row.above ? row.y - gap - height : space.y + gap, height }
  const push = timing.transitionOf(record, ...PUSH_PHASE)
  const visible = entries.filter(({ index }) => index >= columns.first && index <= columns.last)
  const shapes = visible.flatMap((entry): Shape[] => {
    const box = lerpBox(cellBox(layout, row, entry.index), cellBox(layout, band, entry.index), push)
    const opacity = erasure.opacity * columnOpacity(columns, entry.index)
    const placed = { box, tilt: push * (entry.index % 2 === 0 ? 4 : -4), hasLabel: columns.hasLabels }
    const erased = entryShape(entry, { ...placed, look: 'erased', opacity })
    if (push === 1) return [erased]
    return [
      erased,
      entryShape(entry, { ...placed, look: leader === null ? 'unwritten' : 'stored', opacity: 1 - push }),
    ]
  })
  const [first, last] = [visible[0], visible.at(-1)]
  if (first === undefined || last === undefined || height < 0.8 * fontSize) return shapes
  const span = {
    ...cellBox(layout, band, first.index),
    width: (last.index - first.index + 1) * columns.pitch,
  }
  return [...shapes, labelErasure(layout, erasure, span)]
}

/** Says what happened, beside the box that the entries fill. Between two rows, it has to name the server. */
function labelErasure({ timing, fontSize, options }: LogsLayout, erasure: Erasure, span: Box): Shape {
  const server = formatServerName(erasure.server)
  const isUnwritten = erasure.record.fact.kind === 'ServerCrashed'
  const texts =
    erasure.leader === null
      ? [
          isUnwritten ? t('lost: not yet on {server}’s disk', { server }) : t('lost by {server}', { server }),
          t('lost'),
        ]
      : [t('erased from {server}', { server }), t('erased')]
  const { y } = centerOf(span)
  const style = {
    fontSize,
    style: 'loss',
    opacity: erasure.opacity * timing.transitionOf(erasure.record, 0.7, 1),
  } as const
  const labels = texts.flatMap((text) => [
    textShape(text, { x: span.x - 0.6 * fontSize, y, align: 'right' }, style),
    textShape(text, { x: rightOf(span) + 0.2 * fontSize, y, align: 'left' }, style),
  ])
  const fitting = labels.find(({ box }) => box.x >= 0 && rightOf(box) <= options.width)
  return fitting ?? keepInside(labels.at(-2) as TextShape, options)
}

/** Builds the leader's nextIndex for the followed row, and its markers for the other rows if they are wanted. */
export function buildIndexMarkers(layout: LogsLayout): Shape[] {
  const { frame, markedLeader, repairs, options } = layout
  if (omits(options, 'names')) return []
  const [followed] = repairs
  const followedPeer = frame.servers[(followed?.leader ?? 0) - 1]?.peers.find(
    ({ id }) => id === followed?.server,
  )
  const isLeading = listLeaders(frame.servers).some(({ id }) => id === followed?.leader)
  const peers = markedLeader?.peers ?? []
  return [
    ...(followedPeer !== undefined && isLeading ? buildNextIndex(layout, followedPeer) : []),
    ...peers.flatMap((peer) => buildSmallMarkers(layout, peer)),
  ]
}

/** Returns the path of a triangle whose tip is at (x, y). It points up if `size` is positive. */
export const trianglePath = (x: number, y: number, size: number): string =>
  `M${x} ${y}l${0.75 * size} ${size}h${-1.5 * size}z`

/** Returns the path of a circle around (x, y). */
export const dotPath = (x: number, y: number, radius: number): string =>
  `M${x - radius} ${y}a${radius} ${radius} 0 1 0 ${2 * radius} 0a${radius} ${radius} 0 1 0 ${-2 * radius} 0`

/** The opacity of the followed row's labeled marker. It gives way to the erased entries. */
function nextIndexOpacity({ repairs, erasures, timing }: LogsLayout, server: number): number {
  const erasure = erasures.find((candidate) => candidate.server === server)
  const covered = erasure === undefined ? 0 : erasure.opacity * timing.transitionOf(erasure.record, 0, 0.3)
  return repairs[0]?.server === server ? repairs[0].focus * (1 - covered) : 0
}

function buildNextIndex(layout: LogsLayout, { id, nextIndex }: PeerViewModel): Shape[] {
  const { columns, fontSize, minFontSize, repairs, options } = layout
  const row = rowOf(layout, id)
  const index = findNextIndexPosition(layout, id, nextIndex)
  const opacity = nextIndexOpacity(layout, id) * columnOpacity(columns, index)
  const isAbove = (repairs[0]?.leader ?? 0) > id
  const space = isAbove ? row.above : row.below
  const size = (isAbove ? -0.7 : 0.7) * Math.min(fontSize, 0.6 * space.height)
  const { x } = centerOf(cellBox(layout, row, index))
  const y = (isAbove ? row.y : row.y + row.height) + 0.65 * size
  const marker: Shape = { kind: 'path', style: 'next', d: trianglePath(x, y, size), opacity }
  if (space.height < 1.4 * minFontSize) return [marker]
  const labelSize = clamp(0.55 * space.height, minFontSize, fontSize)
  const leader = formatServerName(repairs[0]?.leader ?? id)
  const style = { fontSize: labelSize, style: 'note', opacity } as const
  const label = [t('nextIndex: {leader} sends from here', { leader }), 'nextIndex']
    .flatMap((text) => [
      textShape(text, { x: x + 0.7 * fontSize, y: y + size / 2, align: 'left' }, style),
      textShape(text, { x: x - 0.7 * fontSize, y: y + size / 2, align: 'right' }, style),
    ])
    .find(({ box }) => box.x >= 0 && rightOf(box) <= options.width - columns.margin)
  return label === undefined ? [marker] : [marker, label]
}

function buildSmallMarkers(layout: LogsLayout, { id, nextIndex, matchIndex, mode }: PeerViewModel): Shape[] {
  const { columns, frame, fontSize } = layout
  const row = rowOf(layout, id)
  const size = clamp(1.6 * row.below.height, 0.45 * fontSize, 0.8 * fontSize)
  const y = row.y + row.height + 0.5
  const xOf = (index: number) => centerOf(cellBox(layout, row, index)).x
  const next = findNextIndexPosition(layout, id, nextIndex)
  return [
    {
      kind: 'path',
      style: frame.settings.pipeline > 0 && mode === 'probe' ? 'probing' : 'next',
      d: trianglePath(xOf(next), y, size),
      opacity: (1 - nextIndexOpacity(layout, id)) * columnOpacity(columns, next),
    },
    {
      kind: 'path',
      style: 'matched',
      d: dotPath(xOf(matchIndex), y + size / 2, 0.45 * size),
      opacity: columnOpacity(columns, matchIndex),
    },
  ]
}

/** Builds a note in a row that has no visible entries to speak for it, or the gap that a snapshot will fill. */
export function buildRowNote(
  layout: LogsLayout,
  server: ServerViewModel,
  check: ConsistencyCheck | null,
): Shape[] {
  const { columns, minFontSize: fontSize } = layout
  const { id, lastIndex, unknown } = server
  const gap = buildSnapshotGap(layout, server)
  if (gap.length > 0) return gap
  const isUnknown = unknown?.includes('log') === true
  if (!isUnknown && (lastIndex === 0 || lastIndex >= columns.first)) return []
  const text = isUnknown
    ? t('log unknown')
    : t('← ends with entry {index}', { index: displayIndex(lastIndex) })
  const anchor = {
    x: columns.left,
    y: centerOf(cellBox(layout, rowOf(layout, id), 1)).y,
    align: 'left',
  } as const
  const fitted = truncateLabel(text, fontSize, columns.right - columns.left)
  const note = textShape(fitted, anchor, { fontSize, style: 'note' })
  const isCovered = check?.server === id && columnX(columns, check.index) < rightOf(note.box)
  return isCovered ? [] : [note]
}

/** Returns where a follower's nextIndex marker is, as a log index. It glides when a reply moves it. */
function findNextIndexPosition({ timing, frame }: LogsLayout, server: number, nextIndex: number): number {
  const change = frame.changes.find((one) => one.name === 'nextIndex' && one.peer === server)
  const before = typeof change?.before === 'number' ? change.before : nextIndex
  return lerp(before, nextIndex, timing.transitionOf({ event: frame.events - 1 }))
}
