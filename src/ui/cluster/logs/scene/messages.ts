// The messages between a leader and its followers, drawn between their rows.

import { t } from '#core/i18n/translate.ts'
import type { AppendEntries, AppendEntriesReply } from '#core/raft/model/messages.ts'
import type { InFlightMessage } from '#core/simulation/network.ts'
import type { ServerViewModel } from '#engine/protocol/protocol.ts'
import { boxesOverlap, lerp, smoothstep } from '../../scene/geometry.ts'
import { columnOpacity, columnX } from './columns.ts'
import { cellBox, type LogsLayout, rowOf } from './layout.ts'
import { buildFollowedMessage } from './repair-shapes.ts'
import { findSending } from './repairs.ts'
import {
  boxAt,
  centerOf,
  clamp,
  entryShape,
  expectedShape,
  keepInside,
  type LabelShape,
  labelShape,
  type Point,
  rightOf,
  type Shape,
} from './shapes.ts'

/** Beyond this many messages per server, they are all drawn as thin marks. */
const MAX_DETAILED_MESSAGES_PER_SERVER = 2
const MAX_MESSAGES = 40
/** The most entries of one message that fly as separate copies. */
const MAX_COPIES = 3
/** Where a message stands with reduced motion. */
const RESTING_PROGRESS = 0.62

/** A message in flight, and the shapes that show it. */
export interface PlacedMessage {
  readonly flight: InFlightMessage
  readonly shapes: readonly Shape[]
}

/** Builds the messages that change a log or what a leader knows. Routine heartbeats are left to the ring. */
export function buildMessages(layout: LogsLayout): PlacedMessage[] {
  const { frame, repairs } = layout
  const flights = frame.inFlightMessages.filter((flight) => isNews(layout, flight)).slice(0, MAX_MESSAGES)
  const isBusy = flights.length > MAX_DETAILED_MESSAGES_PER_SERVER * frame.servers.length
  const [followed] = repairs
  const labels: LabelShape[] = []
  // The message that arrives last gets the first claim to a label, so that it keeps it for the whole flight.
  return flights.toReversed().map((flight) => {
    const shapes = followed && buildFollowedMessage(layout, followed, flight)
    if (shapes) return { flight, shapes }
    const isThin = isBusy || (followed !== undefined && isBesideRepair(layout, flight))
    return { flight, shapes: isThin ? buildThinMark(layout, flight) : buildDetailed(layout, flight, labels) }
  })
}

const isBesideRepair = ({ repairs }: LogsLayout, flight: InFlightMessage): boolean =>
  repairs.some(({ focus, requests }) => focus > 0.5 || requests.some(({ cause }) => cause === flight.cause))

function isNews(layout: LogsLayout, flight: InFlightMessage): boolean {
  const { message } = flight
  const [sender, recipient] = [layout.frame.servers[message.from - 1], layout.frame.servers[message.to - 1]]
  if (sender === undefined || recipient === undefined) return false
  if (layout.repairs.some(({ requests }) => requests.includes(flight))) return true
  if (message.kind === 'AppendEntriesReply')
    return message.success ? raisesMatchIndex(recipient, message) : message.conflict !== null
  if (message.kind !== 'AppendEntries' || recipient.unknown?.includes('log')) return false
  // Retransmissions to a server that cannot be reached would repeat forever.
  if (findSending(layout.timing.facts, flight.cause, message.to) !== undefined) return true
  if (!willBeHandled(flight, recipient) || message.term < recipient.currentTerm) return false
  return (message.entries.at(-1)?.index ?? 0) > recipient.lastIndex || findNewCommit(message, recipient) > 0
}

const willBeHandled = ({ lost }: InFlightMessage, { state }: ServerViewModel) =>
  lost === null && state === 'up'

function raisesMatchIndex({ peers }: ServerViewModel, reply: AppendEntriesReply): boolean {
  const known = peers.find(({ id }) => id === reply.from)?.matchIndex ?? reply.prevLogIndex
  return reply.lastVouchedIndex > known
}

/** Returns the index that a request will let its recipient commit, or 0 if it brings no such news. */
function findNewCommit(request: AppendEntries, { commitIndex, unknown }: ServerViewModel): number {
  const index = Math.min(request.leaderCommit, request.prevLogIndex + request.entries.length)
  return index > commitIndex && !unknown?.includes('commit') ? index : 0
}

/** A line that grows along the recipient's row, in the columns that a request concerns. Replies are left out. */
function buildThinMark(layout: LogsLayout, flight: InFlightMessage): Shape[] {
  const { columns, timing } = layout
  const { message } = flight
  if (message.kind !== 'AppendEntries' && message.kind !== 'InstallSnapshot') return []
  const [first, last] =
    message.kind === 'InstallSnapshot'
      ? [1, message.lastIncludedIndex]
      : [
          message.prevLogIndex + Math.min(1, message.entries.length),
          message.prevLogIndex + message.entries.length,
        ]
  const x = Math.max(columns.left, columnX(columns, first))
  const width = Math.min(columns.right, columnX(columns, last) + columns.cellWidth) - x
  const row = rowOf(layout, message.to)
  const y = message.from < message.to ? row.y - 2.5 : row.y + row.height + 0.5
  const box = { x, y, width: width * timing.progressOf(flight, 1), height: 2 }
  const opacity = 0.7 * timing.survivalOf(flight)
  return width > 0 ? [{ kind: 'rect', style: 'solid', box, term: message.term, opacity }] : []
}

/** The curve on which a message travels from one row to another. It swings out to the right of a column. */
interface Arc {
  readonly from: Point
  readonly to: Point
  readonly swing: number
}

function planArc(layout: LogsLayout, { message }: InFlightMessage, index: number): Arc {
  const { columns, options } = layout
  const [from, to] = [message.from, message.to].map((id) =>
    centerOf(cellBox(layout, rowOf(layout, id), index)),
  )
  const start = from as Point
  const room = (columns.machines?.x ?? options.width) - 0.42 * columns.cellWidth - start.x
  const swing = columns.pitch * (0.72 + 0.3 * Math.abs(message.to - message.from))
  return { from: start, to: to as Point, swing: clamp(swing, 0, room) }
}

const pointOnArc = ({ from, to, swing }: Arc, progress: number): Point => ({
  x: from.x + 4 * swing * progress * (1 - progress),
  y: lerp(from.y, to.y, progress),
})

/** Returns the same curve between the right edges of the two cells, where nothing covers an entry. */
function fromEdges({ from, to, swing }: Arc, { columns }: LogsLayout): Arc {
  const shift = columns.cellWidth / 2
  return {
    from: { ...from, x: from.x + shift },
    to: { ...to, x: to.x + shift },
    swing: Math.max(0, swing - shift),
  }
}

function buildRoute({ from, to, swing }: Arc, term: number, opacity: number): Shape {
  const d = `M${from.x} ${from.y}Q${from.x + 2 * swing} ${(from.y + to.y) / 2} ${to.x} ${to.y}`
  return { kind: 'path', style: 'route', d, term, opacity }
}

/** @param labels The labels placed so far. A label that would repeat or cover one becomes a dot. */
function buildDetailed(layout: LogsLayout, flight: InFlightMessage, labels: LabelShape[]): Shape[] {
  const { frame, columns, timing, fontSize, options } = layout
  const { message } = flight
  if (message.kind !== 'AppendEntries' && message.kind !== 'AppendEntriesReply') return []
  if (message.kind === 'AppendEntries' && message.entries.length > 0)
    return buildCopies(layout, flight, message)
  const isReply = message.kind === 'AppendEntriesReply'
  const vouched = isReply && message.success ? message.lastVouchedIndex : message.prevLogIndex
  if (vouched < columns.first || vouched > columns.last) return []
  const arc = fromEdges(planArc(layout, flight, vouched), layout)
  const progress = timing.progressOf(flight, RESTING_PROGRESS)
  const opacity = timing.survivalOf(flight) * smoothstep(Math.min(progress, 1 - progress) / 0.08)
  const anchor = { ...pointOnArc(arc, progress), align: 'center' } as const
  const route = buildRoute(arc, message.term, opacity)
  if (isReply) {
    const tone = message.success ? 'granted' : 'refused'
    return [route, labelShape('', anchor, { fontSize: 0.9 * fontSize, tone, opacity })]
  }
  const index = findNewCommit(message, frame.servers[message.to - 1] as ServerViewModel)
  const { term } = message
  const label = keepInside(
    labelShape(
      t('commit {index}', { index }),
      { ...anchor, x: anchor.x - 0.5 * fontSize, align: 'left' },
      { fontSize, tone: 'plain', term, opacity },
    ),
    options,
  )
  if (index === 0 || labels.some(({ text, box }) => text === label.text || boxesOverlap(box, label.box)))
    return [
      route,
      { kind: 'rect', style: 'solid', box: boxAt(anchor, 0.8 * fontSize, 0.8 * fontSize), term, opacity },
    ]
  labels.push(label)
  return [route, label]
}

/** Copies of the entries fly from the leader's cells to the same columns of the follower. */
function buildCopies(layout: LogsLayout, flight: InFlightMessage, request: AppendEntries): Shape[] {
  const { frame, columns, timing } = layout
  const follower = frame.servers[request.to - 1] as ServerViewModel
  // Of a backlog that will not arrive, only the newest entry is news.
  const sent = willBeHandled(flight, follower) ? request.entries : request.entries.slice(-1)
  const entries = sent.filter(({ index }) => index >= columns.first && index <= columns.last)
  const last = entries.at(-1)
  if (last === undefined || entries.length > MAX_COPIES) return buildThinMark(layout, flight)
  const arc = planArc(layout, flight, last.index)
  const progress = timing.progressOf(flight, RESTING_PROGRESS)
  const [from, to] = [rowOf(layout, request.from), rowOf(layout, request.to)]
  const center = pointOnArc(arc, progress)
  const fullHeight = lerp(from.height, to.height, progress)
  const smallest = clamp((2 * layout.minFontSize + 8) / fullHeight, 0.8, 1)
  const scale = lerp(1, smallest, smoothstep(Math.min(progress, 1 - progress) / 0.25))
  const survival =
    timing.survivalOf(flight) * (follower.state === 'up' ? 1 : smoothstep((1 - progress) / 0.2))
  const appearance = timing.easeDuring(flight)
  const shapes = entries.flatMap((entry): Shape[] => {
    const x = center.x - (last.index - entry.index) * columns.pitch * scale
    const box = boxAt({ x, y: center.y, align: 'center' }, scale * columns.cellWidth, scale * fullHeight)
    const visibility = columnOpacity(columns, entry.index)
    // The copy appears as it leaves, so that it does not hide the leader's own entry.
    const opacity = visibility * survival * smoothstep(progress / 0.05)
    const copy = entryShape(entry, { look: 'stored', box, opacity, hasLabel: columns.hasLabels })
    if (!willBeHandled(flight, follower) || entry.index <= follower.lastIndex) return [copy]
    return [
      expectedShape(cellBox(layout, to, entry.index), entry.index, entry.term, visibility * appearance),
      copy,
    ]
  })
  const route = buildRoute(
    fromEdges(arc, layout),
    request.term,
    survival * appearance * smoothstep((1 - progress) / 0.1),
  )
  if (flight.lost === null) return [route, ...shapes]
  const corner = {
    x: rightOf(boxAt({ ...center, align: 'center' }, scale * columns.cellWidth, 0)),
    y: center.y,
  }
  const opacity = survival * smoothstep((progress - 0.15) / 0.1)
  const cross = labelShape(
    '',
    { ...corner, align: 'center' },
    { fontSize: 0.8 * layout.fontSize, tone: 'refused', opacity },
  )
  return [...shapes, keepInside(cross, layout.options)]
}
