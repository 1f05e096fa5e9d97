// Lays out and draws a server's Raft variables around its log, for a lesson's close-up pictures. Usually, only those
// that the lesson highlights appear. A value goes in a *box* before or after the log, and a log index is a *pointer*, a
// labeled triangle next to its entry.
//
//         currentTerm   1   2   3   state machine
//   (S1)     [ 2 ]     [ ] [ ] [ ]    [ x=1 ]
//                           ▲ commitIndex = 2
//
// Sizes are in pixels unless their name says ems.

import { listLeaders } from '#analysis/queries/cluster.ts'
import { clamp } from '#core/base/clamp.ts'
import { formatNodeName } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import type { CloseUpField } from '#core/scenario/close-up-fields.ts'
import type { ServerViewModel } from '#engine/protocol/protocol.ts'
import { formatServerName, formatStore, NO_VALUE } from '../../../components/format.ts'
import { formatCompactConfiguration } from '../../../components/selectors/members.ts'
import type { Band } from '../../common/geometry.ts'
import { type Box, centerOf, estimateLabelWidth, truncateLabel } from '../../common/geometry.ts'
import { trianglePath } from '../../logs/scene/row-marks.ts'
import {
  formatEntryLabel,
  keepInside,
  pathShape,
  rectShape,
  type Shape,
  textShape,
} from '../../logs/scene/shapes.ts'
import { INDEX_ZERO_WIDTH_EM, indexBox, type LogGrid, NAME_WIDTH_EM } from './log-row.ts'
import type { CloseUpScene } from './scene.ts'
import { BLANK_TEXT, type CloseUpOptions, combineScenes, isBlank, isHighlighted, MARGIN_EM } from './scene.ts'

type Servers = readonly ServerViewModel[]

/** Returns the leader's nextIndex and matchIndex for a server, or `undefined` if no leader tracks it. */
const findPeer = (servers: Servers, server: ServerViewModel) =>
  listLeaders(servers)[0]?.peers.find(({ id }) => id === server.id)

/** Formats a session as its client and the serial numbers whose answers it remembers, such as `C1 #2 #3`. */
const formatSession = ({ client, answers }: ServerViewModel['sessions'][number]): string =>
  [formatNodeName(client), ...answers.map((serial) => `#${serial}`)].join(' ')

/** For each variable, the function that formats its value on a server. */
const FORMATTERS = {
  currentTerm: ({ currentTerm }) => String(currentTerm),
  votedFor: ({ votedFor }) => (votedFor === null ? NO_VALUE : formatServerName(votedFor)),
  configuration: ({ members }) => formatCompactConfiguration(members),
  commitIndex: ({ commitIndex }) => String(commitIndex),
  lastApplied: ({ lastApplied }) => String(lastApplied),
  matchIndex: (server, servers) => String(findPeer(servers, server)?.matchIndex ?? NO_VALUE),
  nextIndex: (server, servers) => String(findPeer(servers, server)?.nextIndex ?? NO_VALUE),
  stateMachine: ({ store }) => formatStore(store),
  sessions: ({ sessions }) => sessions.map(formatSession).join(', ') || t('none'),
} satisfies Partial<Record<CloseUpField, (server: ServerViewModel, servers: Servers) => string>>

/** A variable that can be drawn as a box. */
export type BoxedVariable = keyof typeof FORMATTERS

/** A column of boxes. */
interface VariableColumn {
  readonly name: BoxedVariable
  /** With `disk`, the box shows the value that is on disk so far. With `memory`, it shows “lost” after a crash. */
  readonly source?: 'disk' | 'memory'
}

/** Returns the heading of a variable or a field. Those that the paper names are not translated. */
export function formatFieldName(name: CloseUpField): string {
  if (name === 'stateMachine') return t('state machine')
  if (name === 'configuration') return t('configuration')
  return name === 'sessions' ? t('sessions') : name
}

function formatValue(
  { servers }: CloseUpOptions,
  server: ServerViewModel,
  { name, source }: VariableColumn,
): string {
  if (source === 'memory' && server.state === 'down') return t('lost')
  const { writing } = server
  // While a write is in progress, the disk still has the earlier term and vote.
  const state =
    source === 'disk' && writing !== null
      ? { ...server, currentTerm: writing.durableTerm, votedFor: writing.durableVote }
      : server
  return FORMATTERS[name](state, servers)
}

/** What a row holds besides its name and log. */
export interface RowContents {
  /** The boxes left of the log. */
  readonly beforeLog: readonly VariableColumn[]
  /** The boxes right of the log. */
  readonly afterLog: readonly VariableColumn[]
  /** Each line of pointers has one or two indexes, the lower one first. */
  readonly pointerLines: readonly (readonly PointerName[])[]
  /** The log indexes that must be visible. */
  readonly indexes: readonly number[]
}

type PointerName = 'lastApplied' | 'commitIndex' | 'matchIndex' | 'nextIndex'

/** Lists the variables and the log indexes that the lesson highlights. */
export function listHighlightedVariables(options: CloseUpOptions): RowContents {
  const keepHighlighted = <Name extends CloseUpField>(...names: Name[]) =>
    names.filter((name) => isHighlighted(options, name))
  return {
    beforeLog: keepHighlighted('currentTerm', 'votedFor', 'configuration').map((name) => ({ name })),
    afterLog: keepHighlighted('stateMachine', 'sessions').map((name) => ({ name, source: 'memory' })),
    pointerLines: [
      keepHighlighted('lastApplied', 'commitIndex'),
      keepHighlighted('matchIndex', 'nextIndex'),
    ].filter((line) => line.length > 0),
    indexes: options.targets.flatMap((target) => (target.kind === 'entry' ? [target.index] : [])),
  }
}

/** Turns the pointers into boxes after the log, which saves height. */
export const withoutPointers = ({ pointerLines, afterLog, ...unchanged }: RowContents): RowContents => ({
  ...unchanged,
  pointerLines: [],
  afterLog: [
    ...pointerLines
      .flat()
      .map((name): VariableColumn => (isLeaderVariable(name) ? { name } : { name, source: 'memory' })),
    ...afterLog,
  ],
})

const isLeaderVariable = (name: CloseUpField) => name === 'nextIndex' || name === 'matchIndex'

/** Returns a column's heading. nextIndex and matchIndex appear in followers' rows, so it says whose they are. */
const formatHeading = (name: BoxedVariable): string =>
  isLeaderVariable(name) ? t('leader’s {name}', { name }) : formatFieldName(name)

/** The horizontal layout that the rows of a close-up share. */
export interface RowColumns {
  readonly nameX: number
  readonly grid: LogGrid
  readonly boxes: readonly (VariableColumn & { readonly x: number; readonly width: number })[]
  /** Whether every other heading is raised, because the boxes are narrower than their headings. */
  readonly isStaggered: boolean
  /** The x coordinate of the rows' right edge. */
  readonly right: number
}

/**
 * The distance between two log entries, which ends up between `min` and `max`. The font shrinks to allow at least
 * `wanted` in a short log, and `inLongLog` in a long one.
 */
const PITCH_EM = { min: 1.6, inLongLog: 2.2, wanted: 3.2, max: 4.6 } as const
/** A log with more columns than this counts as long. */
const MAX_SHORT_LOG_COLUMNS = 6
/** The font does not shrink to make space for more log columns than this. */
const MAX_FITTED_COLUMNS = 12
const MIN_LOG_COLUMNS = 2
/** Keeps a rounding error from changing the layout when the font size was chosen to make the rows fit exactly. */
const ROUNDING_TOLERANCE = 0.01
/** The minimum total width of the boxes after the log, so that the title “In memory” fits above them. */
const MIN_AFTER_EM = 6.6
/** When the headings are staggered, a box needs only this fraction of its heading's width. */
const STAGGERED_HEADING_SHARE = 0.65
/** How far every other heading moves away from its row when the headings are staggered. */
export const STAGGER_EM = 1.15
const BOX_GAP_EM = 0.6
const MAX_BOX_WIDTH_EM = 12
const MAX_BOX_HEIGHT_EM = 2.2
/** The gap between the log and the first box after it. */
const GAP_AFTER_LOG_EM = 1.5 * BOX_GAP_EM
/** The space left and right of a box's value, taken together. It can shrink to `MIN_BOX_PADDING_PX`. */
const BOX_PADDING_EM = 0.8
const MIN_BOX_PADDING_PX = 4
/** The space left and right of an entry's command, taken together. */
const COMMAND_PADDING_EM = 0.3
/** With no more boxes than this, the headings are never staggered. */
const MAX_UNSTAGGERED_BOXES = 2
/** How far a pointer's label can reach beyond the last column. */
const POINTER_OVERHANG_EM = 8
/** The height of a line of pointers. */
export const POINTER_LINE_EM = 1.5

/** The widths of a row's parts, in ems. */
interface ColumnWidths {
  /** The width of each box left of the log. */
  readonly before: number[]
  /** The width of each box right of the log. */
  readonly after: number[]
  /** The whole space left of the log, including the server's name. */
  readonly left: number
  /** The whole space right of the log. */
  readonly right: number
  /** How many log indexes there are to show. */
  readonly indexCount: number
}

/**
 * Measures the columns for the servers as they are now and as they will be when playback stops, so that the layout does
 * not shift in between. A box is widened to `headingShare` of its heading's width.
 */
function measureColumns(options: CloseUpOptions, contents: RowContents, headingShare: number): ColumnWidths {
  const servers = [...options.servers, ...options.serversAtStep]
  const measure = (column: VariableColumn) => {
    const values = servers.map(
      (server) => estimateLabelWidth(formatValue(options, server, column), 1) + BOX_PADDING_EM,
    )
    const heading = headingShare * estimateLabelWidth(formatHeading(column.name), 1)
    return Math.min(MAX_BOX_WIDTH_EM, Math.max(heading, ...values))
  }
  const before = contents.beforeLog.map(measure)
  const after = contents.afterLog.map(measure)
  const withGaps = (widths: number[]) => widths.reduce((total, width) => total + width + BOX_GAP_EM, 0)
  const left = Math.max(
    NAME_WIDTH_EM + withGaps(before) + INDEX_ZERO_WIDTH_EM,
    ...servers.flatMap((server) => contents.pointerLines.map((line) => measureLeftLabel(line, server))),
  )
  const afterWidth = after.length > 0 ? Math.max(MIN_AFTER_EM, withGaps(after) + BOX_GAP_EM) : 0
  const overhang = contents.pointerLines.length > 0 ? POINTER_OVERHANG_EM : 0
  const right = Math.max(afterWidth, overhang)
  // nextIndex can point just past the end of the longest log.
  const showsNextIndex = contents.pointerLines.some((line) => line.includes('nextIndex'))
  const longest = Math.max(...servers.map(({ lastIndex }) => lastIndex))
  const indexCount = Math.max(MIN_LOG_COLUMNS, longest + (showsNextIndex ? 1 : 0), ...contents.indexes)
  return { before, after, left, right, indexCount }
}

/**
 * Returns the space that a line of pointers needs left of the log, in ems. Only the first pointer of a pair has its
 * label on the left, and that reaches farthest when it points at index 0.
 */
function measureLeftLabel([name, second]: readonly PointerName[], server: ServerViewModel): number {
  if (name === undefined || second === undefined) return 0
  return estimateLabelWidth(formatPointer(server, name, 0), 1) + POINTER_EM.labelX + INDEX_ZERO_WIDTH_EM / 2
}

/** Returns the preferred width of the rows, in ems. */
export function measureRows(options: CloseUpOptions, contents: RowContents): number {
  const { left, right, indexCount } = measureColumns(options, contents, 1)
  const commandWidths = options.serversAtStep.flatMap(({ entries }) =>
    entries.map(({ command }) => estimateLabelWidth(formatEntryLabel(command), 1)),
  )
  const pitchForCommands = clamp(
    Math.max(...commandWidths) + COMMAND_PADDING_EM,
    PITCH_EM.wanted,
    PITCH_EM.max,
  )
  const pitch = indexCount > MAX_SHORT_LOG_COLUMNS ? PITCH_EM.inLongLog : pitchForCommands
  return left + right + Math.min(indexCount, MAX_FITTED_COLUMNS) * pitch
}

/**
 * Lays out the columns, centered. If the logs do not fit, it shows their last entries, or starts earlier if that is
 * needed to include the lowest of `contents.indexes`.
 */
export function layOutRowColumns(
  options: CloseUpOptions,
  contents: RowContents,
  fontSize: number,
): RowColumns {
  const availableEm = options.width / fontSize - 2 * MARGIN_EM
  const isTooWide = measureRows(options, contents) > availableEm + ROUNDING_TOLERANCE
  const isStaggered =
    isTooWide && contents.beforeLog.length + contents.afterLog.length > MAX_UNSTAGGERED_BOXES
  const { before, after, left, right, indexCount } = measureColumns(
    options,
    contents,
    isStaggered ? STAGGERED_HEADING_SHARE : 1,
  )
  const logWidthEm = availableEm - left - right
  const pitch = clamp(logWidthEm / indexCount, PITCH_EM.min, PITCH_EM.max)
  const visibleCount = clamp(Math.floor(logWidthEm / pitch + ROUNDING_TOLERANCE), 1, indexCount)
  const firstOfTail = indexCount - visibleCount + 1
  const first = Math.max(1, Math.min(firstOfTail, ...contents.indexes))
  const start = MARGIN_EM + Math.max(0, logWidthEm - visibleCount * pitch) / 2
  const logEnd = start + left + visibleCount * pitch
  const place = (columns: readonly VariableColumn[], widths: number[], from: number) => {
    let x = from
    return columns.map((column, i) => {
      const box = { ...column, x: x * fontSize, width: (widths[i] ?? 0) * fontSize }
      x += (widths[i] ?? 0) + BOX_GAP_EM
      return box
    })
  }
  return {
    nameX: start * fontSize,
    grid: {
      x: (start + left) * fontSize,
      pitch: pitch * fontSize,
      first,
      last: first + visibleCount - 1,
      fontSize,
    },
    boxes: [
      ...place(contents.beforeLog, before, start + NAME_WIDTH_EM),
      ...place(contents.afterLog, after, logEnd + GAP_AFTER_LOG_EM),
    ],
    isStaggered,
    right: (logEnd + right) * fontSize,
  }
}

/**
 * Builds the headings of the boxes, centered on `y`.
 * @param away The direction in which staggered headings move away from the row: −1 for up, and 1 for down.
 */
export function buildHeadings(
  options: CloseUpOptions,
  columns: RowColumns,
  y: number,
  away: 1 | -1,
): Shape[] {
  const { grid, nameX, right } = columns
  const { fontSize } = grid
  const logEnd = grid.x + (grid.last - grid.first + 1) * grid.pitch
  const gap = BOX_GAP_EM * fontSize
  return columns.boxes.map(({ name, x, width }, i) => {
    const offset = columns.isStaggered && i % 2 === 1 ? away * STAGGER_EM * fontSize : 0
    const style = isHighlighted(options, name) ? 'focus' : 'note'
    // A heading can be wider than its box. One before the log may reach over the log, but not past its end. One
    // after the log stays clear of the log, which may have a frame around it.
    const [from, to] =
      x < grid.x ? [nameX + NAME_WIDTH_EM * fontSize, logEnd] : [logEnd + gap, right - gap / 2]
    const half = estimateLabelWidth(formatHeading(name), fontSize) / 2
    const anchor = { x: clamp(x + width / 2, from + half, to - half), y: y + offset }
    return keepInside(textShape(formatHeading(name), anchor, { fontSize, style }), options)
  })
}

/** Returns the box of a variable in a row. */
export function variableBox({ x, width }: RowColumns['boxes'][number], band: Band, fontSize: number): Box {
  const height = Math.min(band.height, MAX_BOX_HEIGHT_EM * fontSize)
  return { x, width, y: band.y + (band.height - height) / 2, height }
}

/** Builds a server's boxes. */
export function buildBoxes(
  options: CloseUpOptions,
  server: ServerViewModel,
  { boxes, grid: { fontSize } }: RowColumns,
  band: Band,
): CloseUpScene {
  return combineScenes(
    ...boxes.map((column) => {
      const box = variableBox(column, band, fontSize)
      const value = isBlank(options, column.name) ? BLANK_TEXT : formatValue(options, server, column)
      const isLost = column.source === 'memory' && server.state === 'down'
      const text = textShape(truncateLabel(value, fontSize, box.width - MIN_BOX_PADDING_PX), centerOf(box), {
        fontSize,
        style: isLost ? 'note' : 'strong',
      })
      return {
        // A lost value borrows the style of data that is not on disk.
        shapes: [rectShape(isLost ? 'unwritten' : 'value', box), text],
        description: [`${formatFieldName(column.name)} = ${value}`],
      }
    }),
  )
}

/** Returns the value of a pointer in a server's row, or `undefined` if it has none. */
function readPointer({ servers }: CloseUpOptions, server: ServerViewModel, name: PointerName) {
  if (name === 'commitIndex' || name === 'lastApplied')
    return server.state === 'down' ? undefined : server[name]
  return findPeer(servers, server)?.[name]
}

/**
 * Builds the pointers of a server's row. Its nextIndex and matchIndex are the leader's values for that server.
 * @param edge.y Where the tips of the first line are.
 * @param edge.away 1 if the pointers are below the log, and −1 if they are above it.
 */
export function buildPointers(
  options: CloseUpOptions,
  server: ServerViewModel,
  { grid, lines }: { grid: LogGrid; lines: RowContents['pointerLines'] },
  edge: { y: number; away: 1 | -1 },
): CloseUpScene {
  const linesWithValues = lines.filter((line) =>
    line.some((name) => readPointer(options, server, name) !== undefined),
  )
  const parts = linesWithValues.flatMap((line, lineIndex) => {
    const y = edge.y + edge.away * (lineIndex * POINTER_LINE_EM + POINTER_EM.gap) * grid.fontSize
    return line.map((name, i) => {
      // The labels of a pair extend away from each other. A single pointer has its label on the right.
      const isFirstOfPair = i < line.length - 1
      const side = isFirstOfPair ? -1 : 1
      return placePointer(options, describePointer(options, server, name), { grid, y, away: edge.away, side })
    })
  })
  return combineScenes(...parts)
}

/** The gap before a pointer's tip, the height of its triangle, and its label's offset from the tip. */
const POINTER_EM = { gap: 0.3, height: 0.62, labelX: 0.7, labelY: 0.45 } as const

interface Pointer {
  readonly text: string
  /** The log index that it points at, or `null` for a blank. */
  readonly index: number | null
}

function describePointer(options: CloseUpOptions, server: ServerViewModel, name: PointerName): Pointer {
  const index = isBlank(options, name) ? null : (readPointer(options, server, name) ?? 0)
  return { text: formatPointer(server, name, index), index }
}

function formatPointer(server: ServerViewModel, name: PointerName, index: number | null): string {
  const owner = isLeaderVariable(name) ? `[${formatServerName(server.id)}]` : ''
  return `${name}${owner} = ${index ?? BLANK_TEXT}`
}

/** Puts a pointer's tip at `y`, and its label to the left (−1) or right (1) `side`. */
function placePointer(
  options: CloseUpOptions,
  { text, index }: Pointer,
  { grid, y, away, side }: { grid: LogGrid; y: number; away: 1 | -1; side: 1 | -1 },
): CloseUpScene {
  const { fontSize } = grid
  // A blank must not give its position away, so it has no tip, and its label is at an end of the log.
  const column = index ?? (side < 0 ? 0 : grid.last)
  const { x } = centerOf(indexBox(grid, { y: 0, height: 0 }, column))
  const anchor = {
    x: x + side * POINTER_EM.labelX * fontSize,
    y: y + away * POINTER_EM.labelY * fontSize,
    align: side < 0 ? 'right' : 'left',
  } as const
  const label = keepInside(textShape(text, anchor, { fontSize, style: 'focus' }), options)
  const tip = pathShape('pointer', trianglePath(x, y, away * POINTER_EM.height * fontSize))
  return { shapes: index === null ? [label] : [tip, label], description: [text] }
}
