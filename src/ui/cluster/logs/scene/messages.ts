// The messages between a leader and its followers, drawn between their rows.

import { t } from '#core/i18n/translate.ts'
import type { AppendEntries, AppendEntriesReply } from '#core/raft/model/messages.ts'
import type { InFlightMessage } from '#core/simulation/network.ts'
import type { ServerViewModel } from '#engine/protocol/protocol.ts'
import { type Box, boxesOverlap, lerp, smoothstep } from '../../scene/geometry.ts'
import { buildRoute, fromEdges, planArc, pointOnArc } from './arcs.ts'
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
  rightOf,
  type Shape,
} from './shapes.ts'

/** Beyond this many messages per server, they are all drawn as thin marks. */
const MAX_DETAILED_MESSAGES_PER_SERVER = 2
const MAX_MESSAGES = 40
/** The most entries of one message that fly as separate copies. */
const MAX_COPIES = 3
/** The size of a copy that has no room for its label, relative to a cell. */
const CHIP_SCALE = 0.22
/** Where a message stands with reduced motion. */
const RESTING_PROGRESS = 0.62

/** What the messages placed so far occupy. Later ones shrink to plain shapes instead of covering them. */
interface Taken {
  readonly labels: LabelShape[]
  readonly cards: Box[]
}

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
  const taken: Taken = { labels: [], cards: [] }
  // The message that arrives last gets the first claim to a label, so that it keeps it for the whole flight.
  return flights
    .toReversed()
    .map((flight) => {
      const shapes = followed && buildFollowedMessage(layout, followed, flight)
      if (shapes) return { flight, shapes }
      const isThin = isBusy || (followed !== undefined && isBesideRepair(layout, flight))
      return { flight, shapes: isThin ? buildThinMark(layout, flight) : buildDetailed(layout, flight, taken) }
    })
    .toReversed()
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

function buildDetailed(layout: LogsLayout, flight: InFlightMessage, taken: Taken): Shape[] {
  const { labels } = taken
  const { frame, columns, timing, fontSize, options } = layout
  const { message } = flight
  if (message.kind !== 'AppendEntries' && message.kind !== 'AppendEntriesReply') return []
  if (message.kind === 'AppendEntries' && message.entries.length > 0)
    return buildCopies(layout, flight, message, taken.cards)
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
function buildCopies(
  layout: LogsLayout,
  flight: InFlightMessage,
  request: AppendEntries,
  cards: Box[],
): Shape[] {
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
  // It comes out of the right edge of the leader's cell, and lands on the follower's.
  const route = fromEdges(arc, layout)
  const center = pointOnArc({ ...arc, from: route.from, swing: (arc.swing + route.swing) / 2 }, progress)
  const fullHeight = lerp(from.height, to.height, progress)
  const smallest = clamp((2 * layout.minFontSize + 8) / fullHeight, 0.8, 1)
  const flying = lerp(1, smallest, smoothstep((1 - progress) / 0.25))
  const spanAt = (size: number) => {
    const width = size * (columns.cellWidth + (entries.length - 1) * columns.pitch)
    return boxAt(
      { ...center, x: center.x + (size * columns.cellWidth) / 2, align: 'right' },
      width,
      size * fullHeight,
    )
  }
  const clearance = measureClearance(spanAt(flying), [cellBox(layout, from, last.index), ...cards])
  const scale = lerp(CHIP_SCALE, flying, Math.max(clearance, smoothstep((progress - 0.85) / 0.15)))
  cards.push(spanAt(scale))
  const survival =
    timing.survivalOf(flight) * (follower.state === 'up' ? 1 : smoothstep((1 - progress) / 0.2))
  const appearance = timing.easeDuring(flight)
  const shapes = entries.flatMap((entry): Shape[] => {
    const x = center.x - (last.index - entry.index) * columns.pitch * scale
    const box = boxAt({ x, y: center.y, align: 'center' }, scale * columns.cellWidth, scale * fullHeight)
    const visibility = columnOpacity(columns, entry.index)

    const opacity = visibility * survival * smoothstep(progress / 0.05)
    const copy = entryShape(entry, {
      look: 'stored',
      box,
      opacity,
      hasLabel: columns.hasLabels && scale > 0.65,
    })
    if (!willBeHandled(flight, follower) || entry.index <= follower.lastIndex) return [copy]
    return [
      expectedShape(cellBox(layout, to, entry.index), entry.index, entry.term, visibility * appearance),
      copy,
    ]
  })
  const trail = buildRoute(route, request.term, survival * appearance * smoothstep((1 - progress) / 0.1))
  if (flight.lost === null) return [trail, ...shapes]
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

/** Returns 1 if a box is clear of all the others, and falls to 0 as it comes to overlap one. */
function measureClearance(box: Box, others: readonly Box[]): number {
  const center = centerOf(box)
  const separations = others.map((other) => {
    const { x, y } = centerOf(other)
    return Math.max(
      (2 * Math.abs(x - center.x)) / (box.width + other.width),
      (2 * Math.abs(y - center.y)) / (box.height + other.height),
    )
  })
  return smoothstep((Math.min(...separations) - 0.6) / 0.4)
}
