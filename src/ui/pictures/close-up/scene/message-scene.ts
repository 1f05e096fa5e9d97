// A lesson's close-up of one Raft message (Figures 2 and 13). From top to bottom, it has a title, the row (variables
// and log) of the server that makes the request, a card with the message's fields, and the other server's row. A field
// that the lesson highlights is tied to the entries or variables that it refers to.
//
// Sizes are in pixels unless their name says ems.

import { formatMessageTitle } from '#content/narration/messages.ts'
import { clamp } from '#core/base/clamp.ts'
import { t } from '#core/i18n/translate.ts'
import type { PeerMessage } from '#core/raft/model/messages.ts'
import { CLOSE_UP_FIELDS, type CloseUpField, PAPER_MESSAGE_FIELDS } from '#core/scenario/close-up-fields.ts'
import type { ServerViewModel } from '#engine/protocol/protocol.ts'
import { formatServerName, formatStore } from '../../../components/format.ts'
import { formatCompactConfiguration } from '../../../components/selectors/members.ts'
import { listMessageFields } from '../../../components/selectors/message-fields.ts'
import type { Band, Box } from '../../common/geometry.ts'
import { pathShape, type Shape, textShape } from '../../logs/scene/shapes.ts'
import {
  buildCard,
  type CardField,
  type CardLayout,
  FIELD_HEIGHT_EM,
  fitHeadings,
  layOutCard,
  measureCard,
} from './card.ts'
import { buildIndexLabels, buildLog, buildNameDisc, DISC_WIDTH_EM, spanBox } from './log-row.ts'
import type { CloseUpScene } from './scene.ts'
import {
  type CloseUpOptions,
  combineScenes,
  fitFontSize,
  isBlank,
  isHighlighted,
  MARGIN_EM,
} from './scene.ts'
import {
  buildBoxes,
  buildHeadings,
  buildPointers,
  layOutRowColumns,
  listHighlightedVariables,
  measureRows,
  POINTER_LINE_EM,
  type RowColumns,
  type RowContents,
  variableBox,
} from './variables.ts'

/** What has happened to a message so far. Until it is sent, only the title and the two rows are drawn. */
export type MessageStatus = 'unsent' | 'sent' | 'lost'

/** The fields that describe only the sender's log. */
const SENDER_LOG_FIELDS: readonly CloseUpField[] = [
  'leaderCommit',
  'conflictIndex',
  'lastLogIndex',
  'lastLogTerm',
]

/** The fields of a snapshot that fits in one message. Its contents replace `offset`, `data` and `done`. */
const WHOLE_SNAPSHOT_FIELDS: readonly CloseUpField[] = [
  'term',
  'leaderId',
  'lastIncludedIndex',
  'lastIncludedTerm',
  'stateMachine',
]

const TITLE_EM = 1.4
/** The height of a row's index numbers and headings. */
const LABELS_EM = 1.3
/** The height of a row. The font size is chosen for `wanted`. */
const ROW_EM = { min: 1.5, wanted: 2.2, max: 2.8 } as const
/** The gap between the card and a row. It shrinks below `wanted` only once the rows are at their minimum. */
const GAP_EM = { min: 0.4, wanted: 1.2, max: 3.4 } as const

/** The distance from a row's edge to the middle of its labels, and to the start of its pointers. */
const FROM_ROW_EM = { labels: 0.85, pointers: LABELS_EM - 0.1 } as const
/** How far the title's middle is above the bottom of its line, as a fraction of `TITLE_EM`. */
const TITLE_CENTER_SHARE = 0.6
/** The arrows are placed from the card's left edge, but from no further left than this far into the servers' discs. */
const MIN_ARROW_INDENT_EM = 0.3

/** One of the two servers, with its row's vertical extent. */
interface Row {
  readonly server: ServerViewModel
  readonly band: Band
  /** The direction that leads away from the card: −1 (up) for the upper row, and 1 (down) for the lower. */
  readonly away: 1 | -1
}

interface MessageLayout {
  readonly fontSize: number
  readonly card: CardLayout
  readonly columns: RowColumns
  readonly upper: Row
  readonly lower: Row
  /** The distance between the card and either row. */
  readonly gap: number
  readonly titleY: number
}

/** Builds a message, field by field. The server that makes the request is on top, also for its reply. */
export function buildMessageScene(
  options: CloseUpOptions,
  message: PeerMessage,
  status: MessageStatus,
): CloseUpScene {
  const ids = isReply(message) ? [message.to, message.from] : [message.from, message.to]
  const [requester, responder] = ids.map((id) => options.servers[id - 1])
  if (requester === undefined || responder === undefined) return combineScenes()
  const fields = fitHeadings(options, listCardFields(options, message))
  const contents = listRowContents(options, message, fields)
  const layout = layOut(options, { requester, responder }, fields, contents)
  const { fontSize, card, columns, upper, lower, gap, titleY } = layout

  const title = describeMessage(message, status)
  const tiedIndexes = status === 'unsent' ? [] : listTiedIndexes(options, message, fields)
  const titleAndRows = combineScenes(
    {
      shapes: [textShape(title, { x: options.width / 2, y: titleY }, { fontSize, style: 'title' })],
      description: [title],
    },
    ...[upper, lower].map((row) => buildRow(options, row, { columns, contents, tiedIndexes })),
  )
  if (status === 'unsent') return titleAndRows

  const arrows = buildArrows(
    { ...card.box, x: Math.max(card.box.x, columns.nameX + MIN_ARROW_INDENT_EM * fontSize) },
    { gap, fontSize, pointsUp: isReply(message), isLost: status === 'lost' },
  )
  return combineScenes(
    titleAndRows,
    { shapes: arrows },
    buildCard(options, card, {
      term: message.term,
      findReferents: (name) => findReferents(layout, message, name),
    }),
  )
}

const isReply = ({ kind }: PeerMessage): boolean => kind.endsWith('Reply')

/** Centers the card, and divides the height on either side of it between a row and a gap. */
function layOut(
  options: CloseUpOptions,
  { requester, responder }: { requester: ServerViewModel; responder: ServerViewModel },
  fields: readonly CardField[],
  contents: RowContents,
): MessageLayout {
  const annotationsEm = LABELS_EM + contents.pointerLines.length * POINTER_LINE_EM
  const widthEm = Math.max(measureCard(fields), measureRows(options, contents))
  const heightEm = TITLE_EM + 2 * (annotationsEm + ROW_EM.wanted + GAP_EM.wanted) + FIELD_HEIGHT_EM
  const fontSize = fitFontSize(options, widthEm, heightEm)
  const middle = (options.height + TITLE_EM * fontSize) / 2
  const card = layOutCard(fields, { width: options.width, middle, fontSize })
  // The upper row and its gap get what the title and the annotations leave above the card. The lower row mirrors them.
  const aboveCardEm = card.box.y / fontSize
  const rowAndGapEm = aboveCardEm - TITLE_EM - MARGIN_EM / 2 - annotationsEm
  const rowHeight = clamp(rowAndGapEm - GAP_EM.wanted, ROW_EM.min, ROW_EM.max) * fontSize
  const gap = clamp(rowAndGapEm - rowHeight / fontSize, GAP_EM.min, GAP_EM.max) * fontSize
  const upperY = card.box.y - gap - rowHeight
  return {
    fontSize,
    card,
    columns: layOutRowColumns(options, contents, fontSize),
    upper: { server: requester, away: -1, band: { y: upperY, height: rowHeight } },
    lower: { server: responder, away: 1, band: { y: card.box.y + card.box.height + gap, height: rowHeight } },
    gap,
    titleY: upperY - (annotationsEm + TITLE_CENTER_SHARE * TITLE_EM) * fontSize,
  }
}

/** Returns the boxes of what a field refers to: log entries, both servers' currentTerm, or the sender's name. */
function findReferents(layout: MessageLayout, message: PeerMessage, name: CloseUpField): Box[] {
  const { fontSize, columns, upper, lower } = layout
  const sender = isReply(message) ? lower : upper
  const range = findLogRange(message, name)
  if (range !== null) {
    const rows = SENDER_LOG_FIELDS.includes(name) ? [sender] : [upper, lower]
    return rows.map((row) => logRangeBox(columns, row, range))
  }
  const termColumn = columns.boxes.find((box) => box.name === 'currentTerm')
  if (name === 'term' && termColumn !== undefined)
    return [upper, lower].map(({ band }) => variableBox(termColumn, band, fontSize))
  return name === 'leaderId' || name === 'candidateId' ? [nameBox(columns, sender.band)] : []
}

/** Returns the box around a range of a log. A snapshot is one block, so a range that starts in it covers all of it. */
function logRangeBox({ grid }: RowColumns, { server, band }: Row, [from, to]: LogRange): Box {
  const lastCompacted = server.snapshot?.lastCompactedIndex ?? 0
  const startsInSnapshot = from > 0 && from <= lastCompacted
  if (!startsInSnapshot) return spanBox(grid, band, from, to)
  return spanBox(grid, band, grid.first, Math.max(to, lastCompacted))
}

/**
 * Lists the log indexes whose numbers stand out: those that a highlighted field, such as prevLogIndex, refers to. This
 * leaves out `entries`, and any blank.
 */
function listTiedIndexes(
  options: CloseUpOptions,
  message: PeerMessage,
  fields: readonly CardField[],
): number[] {
  return fields
    .filter(({ name }) => name !== 'entries' && isHighlighted(options, name) && !isBlank(options, name))
    .flatMap(({ name }) => findLogRange(message, name) ?? [])
}

/** Lists the paper's fields of a message, and any others that the lesson highlights. */
function listCardFields(options: CloseUpOptions, message: PeerMessage): CardField[] {
  const values = new Map<string, CardField['value']>(
    listMessageFields(message).map(({ name, value }) => [name.replace('[]', ''), value]),
  )
  if (message.kind === 'AppendEntries') values.set('entries', message.entries)
  if (message.kind === 'InstallSnapshot') {
    values.set('stateMachine', formatStore(message.snapshot.store))
    values.set('configuration', formatCompactConfiguration(message.snapshot.configuration.configuration))
  }
  const inPaper = listPaperFields(message)
  return CLOSE_UP_FIELDS.flatMap((name) => {
    const value = values.get(name)
    return value !== undefined && (inPaper.includes(name) || isHighlighted(options, name))
      ? [{ name, value }]
      : []
  })
}

function listPaperFields(message: PeerMessage): readonly string[] {
  // The simulator's replies echo parts of the request, which those in the paper do not.
  if (isReply(message)) return ['term', 'success', 'voteGranted']
  const isWholeSnapshot = message.kind === 'InstallSnapshot' && message.offset === 0 && message.done
  return isWholeSnapshot ? WHOLE_SNAPSHOT_FIELDS : PAPER_MESSAGE_FIELDS
}

/** Lists what the rows must show: the highlighted variables, and whatever a highlighted field refers to. */
function listRowContents(
  options: CloseUpOptions,
  message: PeerMessage,
  fields: readonly CardField[],
): RowContents {
  const { beforeLog, afterLog, pointerLines, indexes } = listHighlightedVariables(options)
  const isNotOnCard = ({ name }: { name: CloseUpField }) => !fields.some((field) => field.name === name)
  // The field `term` is tied to a box for currentTerm. Add that box, unless it is among the highlighted ones already.
  const needsTerm = isHighlighted(options, 'term') && !isHighlighted(options, 'currentTerm')
  // The first and the last index of each highlighted field's range must be visible.
  const rangeEnds = fields.flatMap(({ name }) =>
    isHighlighted(options, name) ? (findLogRange(message, name) ?? []) : [],
  )
  return {
    beforeLog: [...(needsTerm ? [{ name: 'currentTerm' } as const] : []), ...beforeLog.filter(isNotOnCard)],
    afterLog: afterLog.filter(isNotOnCard),
    pointerLines,
    indexes: [...indexes, ...rangeEnds],
  }
}

/** The first and the last of some consecutive log indexes. */
type LogRange = [from: number, to: number]

/** Returns the first and last log index that a field refers to, or `null` if it refers to none. */
function findLogRange(message: PeerMessage, name: CloseUpField): LogRange | null {
  const single = (index: number): LogRange => [index, index]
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

/** Builds a server's row. Its labels and pointers go on the side away from the card, where no tie crosses them. */
function buildRow(
  options: CloseUpOptions,
  { server, band, away }: Row,
  {
    columns,
    contents,
    tiedIndexes,
  }: { columns: RowColumns; contents: RowContents; tiedIndexes: readonly number[] },
): CloseUpScene {
  const { grid } = columns
  const edge = away < 0 ? band.y : band.y + band.height
  const labelY = edge + away * FROM_ROW_EM.labels * grid.fontSize
  const pointerY = edge + away * FROM_ROW_EM.pointers * grid.fontSize
  return combineScenes(
    buildNameDisc(server, columns.nameX, band, grid.fontSize),
    buildBoxes(options, server, columns, band),
    {
      shapes: [
        ...buildLog(server, grid, band, options),
        ...buildIndexLabels(grid, labelY, tiedIndexes),
        ...buildHeadings(options, columns, labelY, away),
      ],
    },
    buildPointers(options, server, { grid, lines: contents.pointerLines }, { y: pointerY, away }),
  )
}

/** `length` and `head` are fractions of the gap that an arrow crosses. `insetEm` is from the card's left edge. */
const ARROW = { length: 0.7, head: 0.3, maxHeadEm: 0.35, insetEm: 0.8 } as const

/** Builds the arrow from the sender to the card and, unless the message is lost, the one on to the recipient. */
function buildArrows(
  card: Box,
  { gap, fontSize, pointsUp, isLost }: { gap: number; fontSize: number; pointsUp: boolean; isLost: boolean },
): Shape[] {
  const direction = pointsUp ? -1 : 1
  const length = ARROW.length * gap
  const head = Math.min(ARROW.maxHeadEm * fontSize, ARROW.head * gap)
  const x = card.x + ARROW.insetEm * fontSize
  // In SVG path syntax, the head is a V: move from the tip to its left end, and draw to the tip and on to its right.
  const towardTip = direction * head
  const headPath = `m${-head} ${-towardTip}l${head} ${towardTip}l${head} ${-towardTip}`
  const arrowAround = (y: number) =>
    pathShape('arrow', `M${x} ${y - (direction * length) / 2}v${direction * length}${headPath}`)
  const above = arrowAround(card.y - gap / 2)
  const below = arrowAround(card.y + card.height + gap / 2)
  const [fromSender, toRecipient] = pointsUp ? [below, above] : [above, below]
  return isLost ? [fromSender] : [fromSender, toRecipient]
}
