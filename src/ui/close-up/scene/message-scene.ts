// A message between the logs of its sender and its recipient (Figures 2 and 13).

import { formatMessageTitle } from '#content/narration/messages.ts'
import { t } from '#core/i18n/translate.ts'
import type { PeerMessage } from '#core/raft/model/messages.ts'
import { CLOSE_UP_FIELDS, type CloseUpField, PAPER_MESSAGE_FIELDS } from '#core/scenario/close-up-fields.ts'
import type { ServerViewModel } from '#engine/protocol/protocol.ts'
import { listMessageFields } from '../../cluster/inspector/message-fields.ts'
import { pathShape, type Shape, textShape } from '../../cluster/logs/scene/shapes.ts'
import type { Band, Box } from '../../cluster/scene/geometry.ts'
import { clamp } from '../../cluster/scene/geometry.ts'
import { formatCompactConfiguration } from '../../cluster/selectors/members.ts'
import { formatStore } from '../../cluster/selectors/storage.ts'
import { formatServerName } from '../../components/format.ts'
import { buildCard, type CardField, FIELD_HEIGHT_EM, fitHeadings, layOutCard, measureCard } from './card.ts'
import { buildIndexLabels, buildLog, buildName, DISC_WIDTH_EM, spanBox } from './log-row.ts'
import type { CloseUpScene } from './scene.ts'
import { type CloseUpOptions, combineScenes, fitFontSize, isBlank, isNamed, MARGIN_EM } from './scene.ts'
import {
  buildBoxes,
  buildHeadings,
  buildPointers,
  layOutRowColumns,
  listNamedVariables,
  measureRows,
  POINTER_LINE_EM,
  type RowColumns,
  type RowContents,
  variableBox,
} from './variables.ts'

/** How far a message has come. */
export type MessageStatus = 'unsent' | 'sent' | 'lost'

/** The fields that describe only the sender's log. */
const ABOUT_SENDER: readonly CloseUpField[] = ['leaderCommit', 'conflictIndex', 'lastLogIndex', 'lastLogTerm']

/** A snapshot that fits in one message is shown by what it holds, without the fields that are about chunks. */
const WHOLE_SNAPSHOT_FIELDS: readonly CloseUpField[] = [
  'term',
  'leaderId',
  'lastIncludedIndex',
  'lastIncludedTerm',
  'stateMachine',
]

const TITLE_EM = 1.4
const LABELS_EM = 1.3
const ROW_EM = { min: 1.5, wanted: 2.2, max: 2.8 } as const
const GAP_EM = { min: 1.2, max: 3.4 } as const

/** Builds a message, field by field. The server that makes the request is on top, also for its reply. */
export function buildMessageScene(
  options: CloseUpOptions,
  message: PeerMessage,
  status: MessageStatus,
): CloseUpScene {
  const isReply = message.kind.endsWith('Reply')
  const ids = isReply ? [message.to, message.from] : [message.from, message.to]
  const [upper, lower] = ids.map((id) => options.servers[id - 1])
  if (upper === undefined || lower === undefined) return combineScenes()
  const fields = fitHeadings(options, listCardFields(options, message))
  const tied =
    status === 'unsent' ? [] : fields.filter(({ name }) => isNamed(options, name) && !isBlank(options, name))
  const contents = listRowContents(options, message, fields)
  const outer = LABELS_EM + contents.pointerLines.length * POINTER_LINE_EM
  const heightEm = TITLE_EM + 2 * (outer + ROW_EM.wanted + GAP_EM.min) + FIELD_HEIGHT_EM
  const fontSize = fitFontSize(
    options,
    Math.max(measureCard(fields), measureRows(options, contents)),
    heightEm,
  )
  const middle = (options.height + TITLE_EM * fontSize) / 2
  const card = layOutCard(fields, { width: options.width, middle, fontSize })
  const room = card.box.y / fontSize - TITLE_EM - MARGIN_EM / 2 - outer
  const rowHeight = clamp(room - GAP_EM.min, ROW_EM.min, ROW_EM.max) * fontSize
  const gap = clamp(room - rowHeight / fontSize, 0.4, GAP_EM.max) * fontSize
  const columns = layOutRowColumns(options, contents, fontSize)
  const rows = [
    { server: upper, away: -1, band: { y: card.box.y - gap - rowHeight, height: rowHeight } },
    { server: lower, away: 1, band: { y: card.box.y + card.box.height + gap, height: rowHeight } },
  ] as const
  const sender = rows[isReply ? 1 : 0]
  const findReferents = (name: CloseUpField): Box[] => {
    const range = findLogRange(message, name)
    const inBothLogs = !ABOUT_SENDER.includes(name)
    if (range !== null)
      return (inBothLogs ? rows : [sender]).map(({ server, band }) => {
        // A snapshot is one block, so an index inside it refers to all of it.
        const compacted = server.snapshot?.lastCompactedIndex ?? 0
        const [from, to] = range
        return spanBox(
          columns.grid,
          band,
          from > 0 && from <= compacted ? columns.grid.first : from,
          from > 0 ? Math.max(to, compacted) : to,
        )
      })
    const term = columns.boxes.find((box) => box.name === 'currentTerm')
    if (name === 'term' && term !== undefined)
      return rows.map(({ band }) => variableBox(term, band, fontSize))
    return name === 'leaderId' || name === 'candidateId' ? [nameBox(columns, sender.band)] : []
  }
  const namedIndexes = tied.flatMap(({ name }) =>
    name === 'entries' ? [] : (findLogRange(message, name) ?? []),
  )
  const title = describeMessage(message, status)
  const titleY = rows[0].band.y - (outer + 0.6 * TITLE_EM) * fontSize
  return combineScenes(
    {
      shapes: [textShape(title, { x: options.width / 2, y: titleY }, { fontSize, style: 'title' })],
      description: [title],
    },
    ...rows.map((row) => buildRow(options, row, { columns, contents, namedIndexes })),
    ...(status === 'unsent'
      ? []
      : [
          {
            shapes: buildArrows(
              { ...card.box, x: Math.max(card.box.x, columns.nameX + 0.3 * fontSize) },
              { gap, fontSize, isReply, isLost: status === 'lost' },
            ),
          },
          buildCard(options, card, { term: message.term, findReferents }),
        ]),
  )
}

/** Lists the paper's fields of a message, and any others that the step highlights. */
function listCardFields(options: CloseUpOptions, message: PeerMessage): CardField[] {
  const values = new Map<string, CardField['value']>(
    listMessageFields(message).map(({ name, value }) => [name.replace('[]', ''), value]),
  )
  if (message.kind === 'AppendEntries') values.set('entries', message.entries)
  if (message.kind === 'InstallSnapshot') {
    values.set('stateMachine', formatStore(message.snapshot.store))
    values.set('configuration', formatCompactConfiguration(message.snapshot.configuration.configuration))
  }
  const isWholeSnapshot = message.kind === 'InstallSnapshot' && message.offset === 0 && message.done
  // The simulator's replies echo parts of the request, which those in the paper do not.
  const inPaper: readonly string[] = message.kind.endsWith('Reply')
    ? ['term', 'success', 'voteGranted']
    : isWholeSnapshot
      ? WHOLE_SNAPSHOT_FIELDS
      : PAPER_MESSAGE_FIELDS
  return CLOSE_UP_FIELDS.flatMap((name) => {
    const value = values.get(name)
    return value !== undefined && (inPaper.includes(name) || isNamed(options, name)) ? [{ name, value }] : []
  })
}

/** Makes room in the rows for everything that a highlighted field refers to. */
function listRowContents(
  options: CloseUpOptions,
  message: PeerMessage,
  fields: readonly CardField[],
): RowContents {
  const { before, after, pointerLines, indexes } = listNamedVariables(options)
  const isVariable = ({ name }: { name: CloseUpField }) => !fields.some((field) => field.name === name)
  const needsTerm = isNamed(options, 'term') && !isNamed(options, 'currentTerm')
  const ranges = fields.flatMap(({ name }) =>
    isNamed(options, name) ? (findLogRange(message, name) ?? []) : [],
  )
  return {
    before: [...(needsTerm ? [{ name: 'currentTerm' } as const] : []), ...before.filter(isVariable)],
    after: after.filter(isVariable),
    pointerLines,
    indexes: [...indexes, ...ranges],
  }
}

/** Returns the first and last log index that a field refers to, or `null` if it refers to none. */
function findLogRange(message: PeerMessage, name: CloseUpField): [from: number, to: number] | null {
  const single = (index: number): [number, number] => [index, index]
  if (message.kind === 'AppendEntries') {
    const { prevLogIndex, entries, leaderCommit } = message
    if (name === 'prevLogIndex' || name === 'prevLogTerm') return single(prevLogIndex)
    if (name === 'entries' && entries.length > 0) return [prevLogIndex + 1, prevLogIndex + entries.length]
    if (name === 'leaderCommit') return single(leaderCommit)
  }
  if ('lastLogIndex' in message && (name === 'lastLogIndex' || name === 'lastLogTerm'))
    return single(message.lastLogIndex)
  if ('lastIncludedIndex' in message && (name === 'lastIncludedIndex' || name === 'lastIncludedTerm'))
    return single(message.lastIncludedIndex)
  if (message.kind === 'AppendEntriesReply' && message.conflict !== null && name === 'conflictIndex')
    return single(message.conflict.conflictIndex)
  return null
}

const nameBox = ({ nameX, grid: { fontSize } }: RowColumns, band: Band): Box => ({
  ...band,
  x: nameX,
  width: DISC_WIDTH_EM * fontSize,
})

function describeMessage({ kind, from, to }: PeerMessage, status: MessageStatus): string {
  const values = { message: formatMessageTitle(kind), from: formatServerName(from), to: formatServerName(to) }
  return status === 'lost'
    ? t('{message} from {from} to {to}, lost', values)
    : t('{message} from {from} to {to}', values)
}

/** Labels and pointers go on the side that faces away from the card, where no tie crosses them. */
function buildRow(
  options: CloseUpOptions,
  { server, band, away }: { server: ServerViewModel; band: Band; away: 1 | -1 },
  {
    columns,
    contents,
    namedIndexes,
  }: { columns: RowColumns; contents: RowContents; namedIndexes: readonly number[] },
): CloseUpScene {
  const { grid } = columns
  const edge = away < 0 ? band.y : band.y + band.height
  const labelY = edge + away * 0.85 * grid.fontSize
  const pointerY = edge + away * (LABELS_EM - 0.1) * grid.fontSize
  return combineScenes(
    buildName(server, columns.nameX, band, grid.fontSize),
    buildBoxes(options, server, columns, band),
    {
      shapes: [
        ...buildLog(server, grid, band, options),
        ...buildIndexLabels(grid, labelY, namedIndexes),
        ...buildHeadings(options, columns, labelY, away),
      ],
    },
    buildPointers(options, server, { grid, lines: contents.pointerLines }, { y: pointerY, away }),
  )
}

/** An arrow's length and head as fractions of the gap that it crosses, its largest head, and its inset from the card's edge. */
const ARROW = { length: 0.7, head: 0.3, maxHeadEm: 0.35, insetEm: 0.8 } as const

/** Builds the arrows into and out of the card. A lost message has no second one. */
function buildArrows(
  card: Box,
  { gap, fontSize, isReply, isLost }: { gap: number; fontSize: number; isReply: boolean; isLost: boolean },
): Shape[] {
  const direction = isReply ? -1 : 1
  const [length, head] = [ARROW.length * gap, Math.min(ARROW.maxHeadEm * fontSize, ARROW.head * gap)]
  const middles = [card.y - gap / 2, card.y + card.height + gap / 2]
  return (isReply ? middles.toReversed() : middles).slice(0, isLost ? 1 : 2).map((y) => {
    const tip = `m${-head} ${-direction * head}l${head} ${direction * head}l${head} ${-direction * head}`
    return pathShape(
      'arrow',
      `M${card.x + ARROW.insetEm * fontSize} ${y - (direction * length) / 2}v${direction * length}${tip}`,
    )
  })
}
