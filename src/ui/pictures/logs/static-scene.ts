// Lays out logs that are given as plain data instead of coming from a simulation, as in an exercise. The names are
// sized first, the columns share the width that is left, and then the rows are stacked. Sizes are in CSS pixels, or in
// ems: multiples of a font size, which is the one from `chooseSizes` unless another is named.

import { range } from 'd3-array'
import { clamp } from '#core/base/clamp.ts'
import { t } from '#core/i18n/translate.ts'
import type { EntryLook } from '../common/EntryGlyph.tsx'
import { type Box, estimateLabelWidth, type Size, truncateLabel } from '../common/geometry.ts'
import { CROWN_WIDTH_EM, DISC_GAP_EM, DISC_TEXT_RATIO, NOTE_LINE_HEIGHT_EM } from './NameGlyph.tsx'
import type { CellOutline } from './scene/rows.ts'
import { type NameDisc, type NameShape, type TextShape, textShape } from './scene/shapes.ts'

/** An entry of a log, or a place for one. */
export interface StaticEntry {
  /** The number at the head of its column. */
  readonly index: number
  /** Real terms start at 1. An unknown term is given as 0, and drawn as a gray question mark. */
  readonly term: number
  /** How it is drawn. The default is `stored`. An empty place is `expected`, and shows only its label. */
  readonly look?: EntryLook
  /** The command, such as `x←3`. */
  readonly label?: string | undefined
  readonly outline?: CellOutline
  /** Whether it is the last entry that a snapshot replaces. The snapshot then fills the row up to here. */
  readonly isSnapshot?: boolean
}

/** One row: a server's log, or the entries of a message. */
export interface StaticLog {
  readonly name: string
  /** In the order of their indexes. There may be gaps. */
  readonly entries: readonly StaticEntry[]
  /** Set only for a leader, whose name is marked with a crown. As for an entry, 0 is an unknown term. */
  readonly leaderTerm?: number | undefined
  /** Grays the name. Add a note as well, so that color is not the only sign. */
  readonly isDown?: boolean
  /** Marks the name as involved in a safety violation. */
  readonly isInViolation?: boolean
  /** Short lines below the name, such as `term 3`. */
  readonly notes?: readonly string[]
  /** Draws the name as a disc like those on the ring. The notes are then beside it. */
  readonly disc?: NameDisc
}

/**
 * Returns the text in an entry's cell. A snapshot's title is normally drawn in the columns before its last entry. If
 * that is entry 1, there are no such columns, so the title goes in the cell.
 */
export const getEntryLabel = ({ index, isSnapshot, label = '' }: StaticEntry): string =>
  isSnapshot && index === 1 ? t('snapshot') : label

/** The space available for the logs. */
export interface StaticLogsOptions {
  /** The scene exceeds this only if its entries would otherwise be too small to read or touch. May be `Infinity`. */
  readonly width: number
  /** The rows shrink to fit this height, as far as they stay readable. */
  readonly maxHeight?: number | undefined
  /** The default is 12. */
  readonly minFontSize?: number | undefined
  /** The smallest width and height of a cell. The default is a little more than WCAG 2.2 asks of a target. */
  readonly minCellSize?: number | undefined
  /** Whether to go below the smallest font size and cell width, if the logs then fit without scrolling. */
  readonly prefersWholeLogs?: boolean
}

/** Where a log and its entries are. */
export interface StaticRow {
  readonly log: StaticLog
  /** Its name, shortened to fit. */
  readonly name: NameShape
  /** The space for the name, its crown and its notes. */
  readonly nameBox: Box
  readonly cells: readonly { readonly entry: StaticEntry; readonly box: Box }[]
}

/** The picture of some logs, which is as large as its content. */
export interface StaticLogsScene extends Size {
  readonly minFontSize: number
  /** The left edge of the first column. */
  readonly left: number
  /** The distance from one column's left edge to the next one's. */
  readonly pitch: number
  /** The columns, each with its log index and its heading. */
  readonly indexes: readonly { readonly index: number; readonly label: TextShape }[]
  readonly rows: readonly StaticRow[]
}

/** Leaves space for outlines and focus rings. */
const MARGIN_PX = 6
/** The font size is the available width divided by this, within limits. */
const SCENE_WIDTH_EM = 38
/** The font size exceeds `minFontSize` by at least this much. */
const MIN_FONT_SIZE_EXCESS_PX = 2
const MAX_FONT_SIZE_PX = 20
const NOTE_FONT_SIZE_EM = 0.75
const NAME_FONT_SIZE_EM = 1.15
const MIN_NAME_COLUMN_WIDTH_EM = 2.4
/** The space between the names and the first column of entries. */
const NAME_GAP_EM = 0.8
/** The largest fraction of the width that a name may take. */
const MAX_NAME_SHARE = 0.3
const HEADER_HEIGHT_EM = 1.6
/** Where the middle of a column's heading is, as a fraction of the header's height. */
const HEADING_Y_RATIO = 0.45
/** The largest size of a cell. It may be wider if the entries show their commands. */
const MAX_CELL_PX = { labeledWidth: 100, width: 62, height: 58 } as const
/** If `minFontSize` exceeds this, `MAX_CELL_PX` grows in proportion. */
const MAX_CELL_BASE_FONT_SIZE_PX = 16
/** The smallest height of a cell that shows only its term, in ems of `minFontSize`. */
const ONE_LINE_CELL_HEIGHT_EM = 1.5
/** The height that a cell needs beyond its text if it shows a command below the term. */
const TWO_LINE_CELL_PADDING_PX = 11
const CELL_GAP_EM = 0.4
const ROW_GAP_EM = 0.6
/** The fewest columns that a snapshot takes, unless it replaces fewer entries than that. */
const SNAPSHOT_COLUMNS = 3

/** Lays out a row per log and a column per index, as in Figure 7 of the Raft paper. It is a pure function. */
export function buildStaticLogsScene(
  logs: readonly StaticLog[],
  options: StaticLogsOptions,
): StaticLogsScene {
  const sizes = chooseSizes(options)
  const scene = layOutScene(logs, sizes)
  if (scene.width <= options.width || !options.prefersWholeLogs) return scene
  const squeezed = layOutScene(logs, { ...sizes, ...SQUEEZED_SIZES })
  return squeezed.width <= options.width ? squeezed : scene
}

/** The sizes at which Figure 7 fits a phone. Cells keep their height, so that they can still be tapped. */
const SQUEEZED_SIZES = {
  minFontSize: 12,
  nameFontSize: 13,
  noteFontSize: 12,
  minCellWidth: 17,
  cellGap: 3,
  nameGap: 6,
} as const

function layOutScene(logs: readonly StaticLog[], sizes: Sizes): StaticLogsScene {
  const { fontSize, minFontSize, nameGap } = sizes
  const nameWidth = measureNameColumn(logs, sizes)
  const left = MARGIN_PX + nameWidth + nameGap
  const columns = layOutColumns(logs, left, sizes)
  const { indexes, pitch, gap } = columns

  // The header has the columns' headings. Even without any, a disc in the first row needs that space for its crown.
  const hasHeader = indexes.length > 0 || logs[0]?.disc !== undefined
  const top = hasHeader ? HEADER_HEIGHT_EM * fontSize : MARGIN_PX
  const { rows, bottom } = layOutRows(logs, { top, nameWidth, columns }, sizes)

  return {
    width: Math.floor(left + indexes.length * pitch - gap + MARGIN_PX),
    height: Math.ceil(bottom + MARGIN_PX),
    minFontSize,
    left,
    pitch,
    indexes: layOutHeadings(columns, top, sizes),
    rows,
  }
}

type Sizes = ReturnType<typeof chooseSizes>

/** Fills in the options' defaults, and derives the sizes that do not depend on the logs. */
function chooseSizes({ width, maxHeight = Infinity, minFontSize = 12, minCellSize = 28 }: StaticLogsOptions) {
  const fontSize = clamp(width / SCENE_WIDTH_EM, minFontSize + MIN_FONT_SIZE_EXCESS_PX, MAX_FONT_SIZE_PX)
  return {
    width,
    maxHeight,
    minFontSize,
    minCellWidth: minCellSize,
    minCellHeight: minCellSize,
    cellGap: CELL_GAP_EM * fontSize,
    nameGap: NAME_GAP_EM * fontSize,
    fontSize,
    nameFontSize: NAME_FONT_SIZE_EM * fontSize,
    noteFontSize: Math.max(minFontSize, NOTE_FONT_SIZE_EM * fontSize),
    // The diameter of a disc whose text has the size `fontSize`.
    discWidth: fontSize / DISC_TEXT_RATIO,
    maxCellScale: Math.max(1, minFontSize / MAX_CELL_BASE_FONT_SIZE_PX),
  }
}

const shortenName = ({ name }: StaticLog, { nameFontSize, width }: Sizes): string =>
  truncateLabel(name, nameFontSize, MAX_NAME_SHARE * width)

/** Returns the width that fits every name with its crown, and every note. */
function measureNameColumn(logs: readonly StaticLog[], sizes: Sizes): number {
  const { fontSize, nameFontSize, noteFontSize, discWidth } = sizes
  const widths = logs.flatMap((log) => {
    const { leaderTerm, notes = [], disc } = log
    const textEm = estimateLabelWidth(shortenName(log, sizes), 1)
    const crownEm = leaderTerm === undefined ? 0 : CROWN_WIDTH_EM
    const noteIndent = disc ? discWidth + DISC_GAP_EM * noteFontSize : 0
    const noteWidths = notes.map((note) => estimateLabelWidth(note, noteFontSize) + noteIndent)
    return [(textEm + crownEm) * nameFontSize, ...noteWidths]
  })
  return Math.max(MIN_NAME_COLUMN_WIDTH_EM * fontSize, ...widths)
}

interface Columns {
  /** The log index of each column, from left to right. */
  readonly indexes: readonly number[]
  /** Whether any entry shows a command. */
  readonly hasLabels: boolean
  readonly cellWidth: number
  readonly gap: number
  /** A cell's width plus the gap. */
  readonly pitch: number
  /** Returns the left edge of the column for a log index. */
  readonly xOf: (index: number) => number
}

/** Divides the width to the right of `left` among the log indexes. */
function layOutColumns(logs: readonly StaticLog[], left: number, sizes: Sizes): Columns {
  const { width, minFontSize, minCellWidth, cellGap: gap, maxCellScale } = sizes
  const entries = logs.flatMap((log) => log.entries)
  const indexes = listIndexes(entries)
  const hasLabels = entries.some((entry) => getEntryLabel(entry) !== '' && entry.look !== 'expected')
  const longestHeading = `${indexes.at(-1) ?? ''}`
  // A probe's label can shorten to its term and a question mark, as in "3?". So every cell is wide enough for that
  // form, but a probe's full label does not widen the columns.
  const textsToFit = [
    longestHeading,
    ...entries.flatMap((entry) => [`${entry.term}?`, entry.look === 'probe' ? '' : getEntryLabel(entry)]),
  ]
  const minWidth = Math.max(
    minCellWidth,
    ...textsToFit.map((text) => estimateLabelWidth(text, minFontSize) + gap),
  )
  const maxWidth = (hasLabels ? MAX_CELL_PX.labeledWidth : MAX_CELL_PX.width) * maxCellScale
  const availableWidth = width - left - MARGIN_PX + gap
  const pitch = choosePitch(availableWidth, indexes.length, { min: minWidth + gap, max: maxWidth + gap })
  const xOf = (index: number) => left + (index - (indexes[0] ?? 1)) * pitch
  return { indexes, hasLabels, cellWidth: pitch - gap, gap, pitch, xOf }
}

/**
 * Stacks the rows from `top` down. A cell is as high as it is wide, within the limits that `maxHeight`, its text and
 * `MAX_CELL_PX` set. A row is higher than its cells if its name and notes need that.
 */
function layOutRows(
  logs: readonly StaticLog[],
  { top, nameWidth, columns }: { top: number; nameWidth: number; columns: Columns },
  sizes: Sizes,
): { rows: StaticRow[]; bottom: number } {
  const { maxHeight, fontSize, minFontSize, nameFontSize, noteFontSize, minCellHeight, maxCellScale } = sizes
  const { cellWidth, hasLabels, xOf } = columns
  const rowGap = ROW_GAP_EM * fontSize
  const heightForText = hasLabels
    ? 2 * minFontSize + TWO_LINE_CELL_PADDING_PX
    : ONE_LINE_CELL_HEIGHT_EM * minFontSize
  const minHeight = Math.max(minCellHeight, heightForText)
  const fittingHeight = (maxHeight - top - MARGIN_PX + rowGap) / logs.length - rowGap
  const cellHeight = clamp(Math.min(cellWidth, fittingHeight), minHeight, MAX_CELL_PX.height * maxCellScale)
  let y = top
  const rows = logs.map((log): StaticRow => {
    const notesHeight = (log.notes?.length ?? 0) * NOTE_LINE_HEIGHT_EM * noteFontSize
    const textHeight = log.disc ? notesHeight : nameFontSize + notesHeight
    const height = Math.max(cellHeight, textHeight)
    const nameBox = { x: MARGIN_PX, y, width: nameWidth, height }
    const cellY = y + (height - cellHeight) / 2
    const cells = log.entries.map((entry) => ({
      entry,
      box: { x: xOf(entry.index), y: cellY, width: cellWidth, height: cellHeight },
    }))
    y += height + rowGap
    return { log, name: buildNameShape(log, nameBox, sizes), nameBox, cells }
  })
  return { rows, bottom: y - rowGap }
}

function buildNameShape(log: StaticLog, nameBox: Box, sizes: Sizes): NameShape {
  const { minFontSize, nameFontSize, noteFontSize, discWidth } = sizes
  const text = shortenName(log, sizes)
  const diameter = Math.min(discWidth, nameBox.height)
  return {
    kind: 'name',
    text,
    leaderTerm: log.leaderTerm ?? null,
    notes: log.notes ?? [],
    style: chooseNameStyle(log),
    box: { ...nameBox, width: log.disc ? diameter : estimateLabelWidth(text, nameFontSize) },
    fontSize: log.disc ? Math.max(minFontSize, DISC_TEXT_RATIO * diameter) : nameFontSize,
    disc: log.disc,
    noteFontSize,
    opacity: 1,
  }
}

function chooseNameStyle({ isInViolation, isDown }: StaticLog): NameShape['style'] {
  if (isInViolation) return 'violation'
  return isDown ? 'down' : undefined
}

/** Centers each log index above its column, at a font size at which the last and longest one fits. */
function layOutHeadings(
  { indexes, cellWidth, xOf }: Columns,
  headerHeight: number,
  { minFontSize, noteFontSize }: Sizes,
): StaticLogsScene['indexes'] {
  const longestEm = estimateLabelWidth(`${indexes.at(-1)}`, 1)
  const fontSize = clamp(cellWidth / longestEm, minFontSize, noteFontSize)
  return indexes.map((index) => {
    const anchor = { x: xOf(index) + cellWidth / 2, y: HEADING_Y_RATIO * headerHeight }
    return { index, label: textShape(`${index}`, anchor, { fontSize, style: 'note' }) }
  })
}

/** Returns the largest `minFontSize` in a range at which logs fit a size, or else the range's lower end. */
export function fitStaticFontSize(
  logs: readonly StaticLog[],
  { width, height }: Size,
  { min, max }: { readonly min: number; readonly max: number },
): number {
  for (let minFontSize = max; minFontSize > min; minFontSize--) {
    const scene = buildStaticLogsScene(logs, { width, maxHeight: height, minFontSize })
    if (scene.width <= width && scene.height <= Math.ceil(height)) return minFontSize
  }
  return min
}

/** When the logs are scrolled to an index, this much of the previous column stays visible. */
const PEEK_COLUMNS = 0.25

/**
 * Returns how many pixels to scroll so that the column of a log index is the first whole one. The result is not clamped
 * to the range that can be scrolled.
 */
export const measureScrollTo = ({ indexes, pitch }: StaticLogsScene, index: number): number =>
  (index - (indexes[0]?.index ?? 1) - PEEK_COLUMNS) * pitch

/** Lists the indexes from the first to the last that any log has, including the columns that a snapshot takes. */
function listIndexes(entries: readonly StaticEntry[]): number[] {
  if (entries.length === 0) return []
  const first = Math.min(
    ...entries.map(({ index, isSnapshot }) =>
      isSnapshot ? Math.max(1, index - SNAPSHOT_COLUMNS + 1) : index,
    ),
  )
  const last = Math.max(...entries.map(({ index }) => index))
  return range(first, last + 1)
}

/**
 * Returns the distance between columns, from `min` to `max` if they all fit. If they do not, it is chosen so that the
 * right edge cuts a column in half, which shows that there are more.
 */
function choosePitch(width: number, columnCount: number, { min, max }: { min: number; max: number }): number {
  if (width / columnCount >= min) return clamp(width / columnCount, min, max)
  const wholeColumns = Math.floor(width / min - 0.5)
  return wholeColumns < 1 ? min : width / (wholeColumns + 0.5)
}
