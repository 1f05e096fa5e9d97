// The messages between a leader and its followers, drawn between their rows.

import { displayCommitIndex } from '#core/base/numbering.ts'
import { t } from '#core/i18n/translate.ts'
import type { AppendEntries, AppendEntriesReply } from '#core/raft/model/messages.ts'
import type { InFlightMessage } from '#core/simulation/cluster/network.ts'
import type { ServerViewModel } from '#engine/protocol/protocol.ts'
import { formatEntryTerm } from '../../../components/format.ts'
import { smoothstep, truncateLabel } from '../../scene/geometry.ts'
import { buildTrail, fromEdges, planArc, pointOnArc } from './arcs.ts'
import type { Obstacles } from './clearance.ts'
import { columnOpacity, columnX } from './columns.ts'
import { cellBox, type LogsLayout, rowOf } from './layout.ts'
import { buildFollowedMessage } from './repair-shapes.ts'
import { findSending, passesCheck } from './repairs.ts'
import {
  boxAt,
  capsuleShape,
  expectedShape,
  formatEntryLabel,
  keepInside,
  labelShape,
  rightOf,
  type Shape,
} from './shapes.ts'

/** Beyond this many messages per server, they are all drawn as thin marks. */
const MAX_DETAILED_MESSAGES_PER_SERVER = 2
const MAX_MESSAGES = 40
/** The most entries that a message lists. */
const MAX_COPIES = 3
/** The longest text for one of them, in ems. */
const MAX_COPY_WIDTH_EM = 4.5
/** Where a message stands with reduced motion. */
const RESTING_PROGRESS = 0.62

/** A message in flight, and the shapes that show it. */
export interface PlacedMessage {
  readonly flight: InFlightMessage
  readonly shapes: readonly Shape[]
}

/** Builds the messages that change a log or what a leader knows. Routine heartbeats are left to the ring. */
export function buildMessages(layout: LogsLayout, obstacles: Obstacles): PlacedMessage[] {
  const { frame, repairs } = layout
  const flights = frame.inFlightMessages.filter((flight) => isNews(layout, flight)).slice(0, MAX_MESSAGES)
  const isBusy = flights.length > MAX_DETAILED_MESSAGES_PER_SERVER * frame.servers.length
  const [followed] = repairs
  const taken: Taken = { obstacles, commits: new Set() }
  // The message that arrives last gets the first claim to its place, so that it keeps it for the whole flight.
  return flights
    .toReversed()
    .toSorted((a, b) => Number(a.lost !== null) - Number(b.lost !== null))
    .map((flight) => {
      const shapes = followed && buildFollowedMessage(layout, followed, flight, obstacles)
      if (shapes) return { flight, shapes }
      if (isBusy) return { flight, shapes: buildThinMark(layout, flight) }
      if (isBesideRepair(layout, flight)) return { flight, shapes: buildQuietRequest(layout, flight) }
      return { flight, shapes: buildDetailed(layout, flight, taken) }
    })
    .toReversed()
}

/** What the messages placed so far occupy, and the commit indexes that they announce. */
interface Taken {
  readonly obstacles: Obstacles
  readonly commits: Set<number>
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

function buildDetailed(layout: LogsLayout, flight: InFlightMessage, { obstacles, commits }: Taken): Shape[] {
  const { frame, columns, timing, fontSize, options } = layout
  const { message } = flight
  if (message.kind !== 'AppendEntries' && message.kind !== 'AppendEntriesReply') return []
  if (message.kind === 'AppendEntries' && message.entries.length > 0)
    return buildCopies(layout, flight, message, obstacles)
  const isReply = message.kind === 'AppendEntriesReply'
  const vouched = isReply && message.success ? message.lastVouchedIndex : message.prevLogIndex
  if (vouched < columns.first || vouched > columns.last) return []
  const arc = fromEdges(planArc(layout, flight, vouched), layout)
  const progress = timing.progressOf(flight, RESTING_PROGRESS)
  const opacity = timing.survivalOf(flight) * smoothstep(Math.min(progress, 1 - progress) / 0.08)
  const anchor = { ...pointOnArc(arc, progress), align: 'center' } as const
  const route = buildTrail(layout, arc, { progress, term: message.term, opacity })
  if (isReply) {
    const tone = message.success ? 'granted' : 'refused'
    const mark = keepInside(labelShape('', anchor, { fontSize: 0.9 * fontSize, tone, opacity }), options)
    return [route, ...obstacles.place(mark, message.term)]
  }
  const index = findNewCommit(message, frame.servers[message.to - 1] as ServerViewModel)
  const { term } = message
  const label = keepInside(
    labelShape(
      t('commit {index}', { index: displayCommitIndex(index) }),
      { ...anchor, x: anchor.x - 0.5 * fontSize, align: 'left' },
      { fontSize, tone: 'plain', term, opacity },
    ),
    options,
  )
  if (index === 0 || commits.has(index))
    return [
      route,
      { kind: 'rect', style: 'solid', box: boxAt(anchor, 0.8 * fontSize, 0.8 * fontSize), term, opacity },
    ]
  commits.add(index)
  return [route, ...obstacles.place(label, term)]
}

/** A capsule that names the entries flies from the leader's cells to their places in the follower's row. */
function buildCopies(
  layout: LogsLayout,
  flight: InFlightMessage,
  request: AppendEntries,
  obstacles: Obstacles,
): Shape[] {
  const { frame, columns, timing, minFontSize, options } = layout
  const follower = frame.servers[request.to - 1] as ServerViewModel
  // Of a backlog that will not arrive, only the newest entry is news.
  const sent = willBeHandled(flight, follower) ? request.entries : request.entries.slice(-1)
  const entries = sent.filter(({ index }) => index >= columns.first && index <= columns.last)
  const last = entries.at(-1)
  if (last === undefined || entries.length > MAX_COPIES) return buildThinMark(layout, flight)
  const arc = planArc(layout, flight, last.index)
  const progress = timing.progressOf(flight, RESTING_PROGRESS)
  // It comes out of the right edge of the leader's cell, and lands in the middle of the follower's.
  const route = { ...fromEdges(arc, layout), to: arc.to }
  const point = pointOnArc(route, progress)
  const survival =
    timing.survivalOf(flight) * (follower.state === 'up' ? 1 : smoothstep((1 - progress) / 0.2))
  const fontSize = Math.max(minFontSize, 0.95 * layout.fontSize)
  const text = entries
    .map(({ command, term }) => (columns.hasLabels && formatEntryLabel(command)) || formatEntryTerm(term))
    .map((label) => truncateLabel(label, fontSize, MAX_COPY_WIDTH_EM * fontSize))
    .join(' · ')
  const opacity = survival * smoothstep(progress / 0.05) * columnOpacity(columns, last.index)
  const capsule = capsuleShape(text, { ...point, align: 'left' }, { fontSize, term: last.term, opacity })
  const x = Math.max(columnX(columns, last.index), point.x - (progress * capsule.box.width) / 2)
  const room = { width: columns.right, height: options.height }
  const placed = keepInside({ ...capsule, box: { ...capsule.box, x } }, room)
  const shapes = obstacles.place(placed, last.term)
  if (flight.lost !== null) {
    const corner = { x: rightOf(placed.box) + 0.7 * fontSize + 3, y: point.y, align: 'center' } as const
    const style = { fontSize: 0.8 * fontSize, opacity: survival * smoothstep((progress - 0.15) / 0.1) }
    const cross = keepInside(labelShape('', corner, { ...style, tone: 'refused' }), options)
    return [...shapes, ...obstacles.place(cross, last.term).filter(({ kind }) => kind === 'label')]
  }
  const fade = survival * timing.easeDuring(flight) * smoothstep((1 - progress) / 0.1)
  const trail = buildTrail(layout, route, { progress, term: request.term, opacity: fade })
  return [trail, ...buildPlaces(layout, flight, request), ...shapes]
}

/** Beside a repair, a request shows only where its entries will go. */
function buildQuietRequest(layout: LogsLayout, flight: InFlightMessage): Shape[] {
  const { message } = flight
  const follower = layout.frame.servers[message.to - 1] as ServerViewModel
  return message.kind === 'AppendEntries' && passesCheck(follower, message)
    ? buildPlaces(layout, flight, message)
    : []
}

/** Outlines the empty places that a request's entries are heading for. */
function buildPlaces(layout: LogsLayout, flight: InFlightMessage, { to, entries }: AppendEntries): Shape[] {
  const { frame, columns, timing } = layout
  const follower = frame.servers[to - 1] as ServerViewModel
  if (!willBeHandled(flight, follower)) return []
  const appearance = timing.easeDuring(flight)
  return entries
    .filter(({ index }) => index > follower.lastIndex && index >= columns.first && index <= columns.last)
    .map(({ index, term }) =>
      expectedShape(
        cellBox(layout, rowOf(layout, to), index),
        index,
        term,
        columnOpacity(columns, index) * appearance,
      ),
    )
}
