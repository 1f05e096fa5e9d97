// What is drawn above the rows: the titles, the key, and the client with its commands and replies.

import { isRunningLeader } from '#analysis/queries/cluster.ts'
import { t } from '#core/i18n/translate.ts'
import { isKeyValueCommand } from '#core/raft/model/commands.ts'
import { formatCommandResult, formatEntryPayload } from '#core/raft/model/format-command.ts'
import type { InFlightMessage } from '#core/simulation/cluster/network.ts'
import { type Box, estimateLabelWidth, lerp, smoothstep, truncateLabel } from '../../scene/geometry.ts'
import { columnOpacity } from './columns.ts'
import { cellBox, type LogsLayout, rowOf } from './layout.ts'
import { omits } from './options.ts'
import { dotPath, trianglePath } from './row-marks.ts'
import type { LogRow } from './rows.ts'
import {
  type Anchor,
  boxAt,
  centerOf,
  expectedShape,
  keepInside,
  labelShape,
  lerpBox,
  type Point,
  rightOf,
  type Shape,
  textShape,
} from './shapes.ts'

/** How long a reply stays beside the client, in milliseconds of viewing time. */
const REPLY_LIFETIME_MS = 2000
const MAX_COMMANDS = 2
/** The longest text of a reply, in ems. */
const MAX_REPLY_WIDTH_EM = 4.2

/** Builds the titles and, as far as there is room, the key to the colors or the markers. */
export function buildTitles(layout: LogsLayout, rows: readonly LogRow[]): Shape[] {
  const { columns, titleY: y, indexY, fontSize, minFontSize } = layout
  const { machines } = columns
  const shapes: Shape[] = []
  if (y === null) return shapes
  const title = textShape(
    t('Logs'),
    { x: columns.margin, y, align: 'left' },
    { fontSize: 1.1 * fontSize, style: 'title' },
  )
  if (machines !== null) {
    const text = [t('State machines'), t('State')].find(
      (one) => estimateLabelWidth(one, minFontSize) <= machines.width,
    )
    const size = Math.min(fontSize, machines.width / estimateLabelWidth(text ?? '', 1))
    const anchor = { x: machines.x + machines.width / 2, y: indexY, align: 'center' } as const
    if (text !== undefined) shapes.push(textShape(text, anchor, { fontSize: size, style: 'note' }))
  }
  const heading = textShape(
    t('index'),
    { x: columns.margin, y: indexY, align: 'left' },
    { fontSize: minFontSize, style: 'note' },
  )
  if (rightOf(heading.box) <= columns.left) shapes.push(heading)
  const x = Math.max(columns.left, rightOf(title.box) + fontSize)
  return [title, ...buildKey(layout, rows, { x, y }), ...shapes]
}

function buildKey(layout: LogsLayout, rows: readonly LogRow[], { x: left, y }: Point): Shape[] {
  const { frame, markedLeader, options } = layout
  if (omits(options, 'commitment') || frame.servers.every(({ lastIndex }) => lastIndex === 0)) return []
  const size = Math.max(layout.minFontSize, 0.9 * layout.fontSize)
  const term = Math.max(...frame.servers.map(({ lastTerm }) => lastTerm))
  const swatch =
    (style: 'stored' | 'committed' | 'unwritten') =>
    (x: number): Shape => ({
      kind: 'rect',
      style,
      term,
      box: boxAt({ x, y, align: 'center' }, size, size),
      opacity: 1,
    })
  const marker =
    (style: 'next' | 'matched') =>
    (x: number): Shape => {
      const d = style === 'next' ? trianglePath(x, y - 0.3 * size, 0.6 * size) : dotPath(x, y, 0.3 * size)
      return { kind: 'path', style, d, opacity: 1 }
    }
  const items: [string, (x: number) => Shape][] = [
    [t('stored'), swatch('stored')],
    [t('committed'), swatch('committed')],
  ]
  if (rows.some(({ cells }) => cells.some(({ isWritten }) => !isWritten)))
    items.push([t('not on disk yet'), swatch('unwritten')])
  if (markedLeader !== undefined && !omits(options, 'names'))
    items.unshift(['nextIndex', marker('next')], ['matchIndex', marker('matched')])
  const end = clientBox(layout).x
  let x = left
  const placed = items.map(([text, buildMark]) => {
    const label = textShape(text, { x: x + 1.2 * size, y, align: 'left' }, { fontSize: size, style: 'note' })
    const mark = buildMark(x + size / 2)
    x = rightOf(label.box) + 0.6 * size
    return { shapes: [mark, label], fits: x <= end }
  })
  // All but an odd last item come in pairs, and half a pair would mislead.
  const fitting = placed.filter(({ fits }) => fits).length
  const count = fitting === items.length ? fitting : 2 * Math.floor(fitting / 2)
  const anchor = { x: x + 0.6 * size, y, align: 'left' } as const
  const note = textShape(t('number and color: term'), anchor, { fontSize: size, style: 'note' })
  return [
    ...placed.slice(0, count).flatMap(({ shapes }) => shapes),
    ...(rightOf(note.box) + size <= end && !omits(options, 'terms') ? [note] : []),
  ]
}

/** The client stands above the end of the logs, so that it is not taken for the heading of the state machines. */
function clientBox({ columns, titleY, indexY, fontSize, options }: LogsLayout): Box {
  const x = Math.min(columns.right, options.width - (MAX_REPLY_WIDTH_EM + 2.8) * fontSize)
  return boxAt({ x, y: titleY ?? indexY, align: 'right' }, 5.4 * fontSize, 1.9 * fontSize)
}

/** Builds the client, the commands on their way from it to a leader's log, and the replies. */
export function buildClient(layout: LogsLayout): Shape[] {
  const { frame, fontSize, titleY } = layout
  const clients = frame.clients.filter(({ open, done }) => open.length + done.length > 0)
  if (clients.length === 0) return []
  const box = clientBox(layout)
  if (titleY === null) return buildCommands(layout, box)
  const name = truncateLabel(
    clients.length > 1 ? t('Clients') : t('Client'),
    fontSize,
    box.width - 1.3 * fontSize,
  )
  const label = textShape(name, { x: rightOf(box), y: titleY, align: 'right' }, { fontSize, style: 'strong' })
  const person = personPath(label.box.x - 0.7 * fontSize, titleY, fontSize)
  return [
    { kind: 'path', style: 'figure', d: person, opacity: 1 },
    label,
    ...buildCommands(layout, box),
    ...buildReply(layout, box),
  ]
}

/** Returns the path of a head and shoulders around (x, y). */
const personPath = (x: number, y: number, size: number): string =>
  `${dotPath(x, y - 0.3 * size, 0.25 * size)}M${x - 0.48 * size} ${y + 0.52 * size}a1 1 0 0 1 ${0.96 * size} 0z`

function buildCommands(layout: LogsLayout, client: Box): Shape[] {
  const { frame, columns, timing, fontSize } = layout
  const queued = new Map<number, number>()
  const shapes: Shape[][] = []
  for (const flight of frame.inFlightMessages) {
    const { message } = flight
    if (message.kind !== 'ClientRequest' || !isKeyValueCommand(message.command)) continue
    const leader = frame.servers[message.to - 1]
    const isLogged = message.command.kind !== 'Get' || frame.settings.reads === 'log'
    if (leader === undefined || !isRunningLeader(leader) || !isLogged || flight.lost !== null) continue
    const index = (queued.get(leader.id) ?? leader.lastIndex) + 1
    queued.set(leader.id, index)
    if (index < columns.first || index > columns.last) continue
    const place = cellBox(layout, rowOf(layout, leader.id), index)
    const progress = timing.progressOf(flight, 0.6)
    const height = Math.min(place.height, client.height)
    const label = formatEntryPayload(message.command)
    const width = Math.max(place.width, Math.min(estimateLabelWidth(label, fontSize) + 8, 6 * fontSize))
    // It starts below the client, where it covers neither the client nor the key.
    const start = boxAt({ x: centerOf(client).x, y: layout.indexY, align: 'center' }, width, height)
    // It drops to the leader's row first, so that it never seems to enter another log.
    const { y, height: droppedHeight } = lerpBox(start, place, progress * (2 - progress))
    const box = {
      ...lerpBox(start, place, progress ** 3),
      x: lerp(start.x, place.x, progress ** 2),
      y,
      height: droppedHeight,
    }
    const expected = expectedShape(place, index, 0, timing.easeDuring(flight) * columnOpacity(columns, index))
    shapes.push([
      expected,
      {
        ...expected,
        look: 'command',
        label,
        box: keepInside({ box, opacity: 1 }, layout.options).box,
        opacity: timing.easeDuring(flight),
      },
    ])
  }
  return shapes.slice(0, MAX_COMMANDS).flat()
}

/** The latest reply travels from the leader's state machine to the client, and stays there for a while. */
function buildReply(layout: LogsLayout, client: Box): Shape[] {
  const { frame, timing, fontSize, columns, options } = layout
  const rest: Anchor = { x: rightOf(client) + 0.4 * fontSize, y: centerOf(client).y, align: 'left' }
  const place = (text: string, opacity: number) => {
    const fitted = truncateLabel(text, fontSize, MAX_REPLY_WIDTH_EM * fontSize)
    return keepInside(labelShape(fitted, rest, { fontSize, tone: 'granted', opacity }), options)
  }
  const flight = frame.inFlightMessages.find((one) => describeReply(layout, one) !== null)
  if (flight !== undefined) {
    const progress = timing.progressOf(flight, 1)
    const label = place(
      describeReply(layout, flight) ?? '',
      timing.survivalOf(flight) * smoothstep(progress / 0.15),
    )
    const row = centerOf(cellBox(layout, rowOf(layout, flight.message.from), 1))
    const x = (columns.machines?.x ?? options.width - columns.margin) - label.box.width - 4
    const start = { ...label.box, x, y: row.y - label.box.height / 2 }
    return [keepInside({ ...label, box: lerpBox(start, label.box, progress) }, options)]
  }
  const record = timing.facts.findLast(
    ({ fact }) => fact.kind === 'ClientAnswered' || fact.kind === 'ClientSent',
  )
  if (record?.fact.kind !== 'ClientAnswered' || !isSuccess(record.fact.result)) return []
  const text = formatCommandResult(record.fact.command, record.fact.result)
  return [place(text, timing.opacityOf(record, REPLY_LIFETIME_MS))]
}

const isSuccess = ({ kind }: { readonly kind: string }): boolean => kind === 'Done' || kind === 'Found'

function describeReply({ frame }: LogsLayout, { message }: InFlightMessage): string | null {
  if (message.kind !== 'ClientReply' || message.result === null || !isSuccess(message.result)) return null
  const client = frame.clients.find(({ id }) => id === message.to)
  const operation = client?.open.find(({ serial }) => serial === message.serial)
  return operation === undefined ? null : formatCommandResult(operation.command, message.result)
}
