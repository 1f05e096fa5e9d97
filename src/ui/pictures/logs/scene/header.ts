// What is drawn above the rows of the logs picture: the title, the legend and the headings of the columns.
// Each part shortens or disappears if it does not fit. If a lesson has not introduced terms and indexes yet
// (`hasNumbers` is false), the columns have no numbers.
//
//   Logs      ▢ stored  ■ known committed
//   « 3 more    4    5    6    2 more »    State machines
//   ^         ^              ^
//   start     left           right
//
// Those three x coordinates are in `layout.columns`.

import { range } from 'd3-array'
import { clamp } from '#core/base/clamp.ts'
import { displayIndex } from '#core/base/numbering.ts'
import { t } from '#core/i18n/translate.ts'
import type { Point } from '../../common/geometry.ts'
import { boxesOverlap, estimateLabelWidth, rightOf } from '../../common/geometry.ts'
import { columnOpacity, columnX } from './columns.ts'
import type { LogsLayout } from './layout.ts'
import { hasNumbers, omits } from './options.ts'
import { matchIndexMarker, nextIndexMarker } from './row-marks.ts'
import type { LogRow } from './rows.ts'
import type { Anchor, TextShape } from './shapes.ts'
import { boxAt, fitText, fitTextIn, rectShape, type Shape, textShape } from './shapes.ts'

const TITLE_EM = 1.1
const LEGEND = {
  /** The greatest font size, relative to ordinary text. */
  maxFontSize: 0.9,
  /** The font size is the pane's width divided by this, within limits: 12 px in a pane of 480 px. */
  paneWidth: 40,
  /** The size of an index marker, and the gaps after a symbol and after a label, in the legend's ems. */
  marker: 0.6,
  symbolGap: 0.2,
  labelGap: 0.7,
} as const
/** The least space between two indexes. */
const INDEX_GAP_EM = 0.2
/** The least space between an index and a count of hidden entries. */
const COUNT_GAP_EM = 0.6
/** The least space after the count of entries that are hidden on the right. */
const COUNT_MARGIN_PX = 1

/** The heading of a column of entries. */
export interface IndexHeading {
  readonly index: number
  readonly label: TextShape
}

/** Builds the heading of each visible column. */
export function buildIndexes(layout: LogsLayout): IndexHeading[] {
  const { columns, headingY: y, minFontSize } = layout
  const { firstVisibleIndex, lastVisibleIndex, pitch, cellWidth } = columns
  const widthEm = estimateLabelWidth(String(displayIndex(lastVisibleIndex)), 1) + INDEX_GAP_EM
  const fontSize = clamp(pitch / widthEm, minFontSize, layout.fontSize)
  // If an index is wider than its column, only every second or third column gets a label.
  const labelInterval = Math.ceil((widthEm * minFontSize) / pitch)
  return range(firstVisibleIndex, lastVisibleIndex + 1).map((index) => {
    const anchor = { x: columnX(columns, index) + cellWidth / 2, y }
    const opacity =
      hasNumbers(layout.options) && index % labelInterval === 0 ? columnOpacity(columns, index) : 0
    return {
      index,
      label: textShape(String(displayIndex(index)), anchor, { fontSize, style: 'note', opacity }),
    }
  })
}

/** Builds the title, the headings other than the indexes, and as much of the legend as fits. */
export function buildTitles(layout: LogsLayout, rows: readonly LogRow[]): Shape[] {
  const { columns, titleY: y, fontSize } = layout
  if (y === null) return buildHeadings(layout)
  if (!hasNumbers(layout.options))
    return [...buildLegend(layout, rows, { x: columns.left, y }), ...buildHeadings(layout)]
  const style = { fontSize: TITLE_EM * fontSize, style: 'title' } as const
  const title = textShape(t('Logs'), { x: columns.start, y, align: 'left' }, style)
  const x = Math.max(columns.left, rightOf(title.box) + fontSize)
  return [title, ...buildLegend(layout, rows, { x, y }), ...buildHeadings(layout)]
}

/** Builds the names of the columns and the counts of hidden entries. A count replaces a name that it overlaps. */
function buildHeadings(layout: LogsLayout): TextShape[] {
  const names = buildColumnNames(layout)
  // Only the heading of the state machines lies to the right of the entries.
  const machinesHeading = names.find(({ box }) => box.x >= layout.columns.right)
  const maxX = machinesHeading?.box.x ?? layout.options.width
  const counts = [...buildEarlierCount(layout), ...buildLaterCount(layout, maxX)]
  return [...names.filter(({ box }) => !counts.some((count) => boxesOverlap(count.box, box))), ...counts]
}

/** Says how many entries are scrolled out on the left. An exported picture has no scrollbar to show that. */
function buildEarlierCount(layout: LogsLayout): TextShape[] {
  const { start, left, firstVisibleIndex } = layout.columns
  const count = firstVisibleIndex - 1
  if (count === 0) return []
  const texts = [t('« {count} more', { count }), `« +${count}`, '«']
  const maxX = left + measureIndexInset(layout)
  return fitCount(layout, texts, anchorBeforeIndexes(layout), maxX - start)
}

/**
 * Says how many entries are scrolled out on the right, in text that ends before `maxX`. At the greatest
 * scroll offset there is no count, even while a new entry's column is still sliding in.
 */
function buildLaterCount(layout: LogsLayout, maxX: number): TextShape[] {
  const { columns, frame, headingY: y } = layout
  const { right, lastVisibleIndex, pitch, cellWidth, scrollOffset, maxScrollOffset } = columns
  const count = Math.max(...frame.servers.map(({ lastIndex }) => lastIndex)) - lastVisibleIndex
  if (count <= 0 || scrollOffset === maxScrollOffset) return []
  const texts = [t('{count} more »', { count }), `+${count} »`, `+${count}`, '»']
  const cellGap = pitch - cellWidth
  const lastCellRight = right - cellGap
  const x = lastCellRight - measureIndexInset(layout)
  return fitCount(layout, texts, { x, y, align: 'left' }, maxX - x - COUNT_MARGIN_PX)
}

const fitCount = ({ minFontSize }: LogsLayout, texts: readonly string[], anchor: Anchor, maxWidth: number) =>
  fitText(texts, anchor, { fontSize: minFontSize, minFontSize, maxWidth, style: 'title' })

/** Returns how far a count of hidden entries may reach into the outermost column without crowding its index. */
function measureIndexInset({ columns, fontSize }: LogsLayout): number {
  const indexWidth = estimateLabelWidth(String(displayIndex(columns.lastVisibleIndex)), fontSize)
  return (columns.cellWidth - indexWidth) / 2 - COUNT_GAP_EM * fontSize
}

/**
 * Returns the place for the text before the indexes, which is normally above the server names. A lesson can hide the
 * ring. Each row then starts with a disc for its server, and a leader's disc wears a crown. The text goes next to the
 * first column instead, clear of that crown.
 */
const anchorBeforeIndexes = ({ columns, options, fontSize, headingY: y }: LogsLayout): Anchor =>
  omits(options, 'ring')
    ? { x: columns.left - fontSize / 2, y, align: 'right' }
    : { x: columns.start, y, align: 'left' }

/** Builds the heading of the logs, such as “index”, and that of the state machines. */
function buildColumnNames(layout: LogsLayout): TextShape[] {
  const { columns, frame, headingY, fontSize, minFontSize } = layout
  const { left, right, stateMachines } = columns
  const hasOneServer = frame.servers.length === 1
  const place = (texts: readonly string[], x: number, width: number) =>
    fitTextIn(
      texts,
      { x, y: headingY - fontSize / 2, width, height: fontSize },
      { fontSize, minFontSize, style: 'note' },
    )
  const buildLogHeading = (): TextShape[] => {
    if (!hasNumbers(layout.options)) {
      const cellGap = columns.pitch - columns.cellWidth
      return place([hasOneServer ? t('Log') : t('Logs')], left, right - left - cellGap)
    }
    const label = textShape(t('index'), anchorBeforeIndexes(layout), { fontSize: minFontSize, style: 'note' })
    return rightOf(label.box) <= left ? [label] : []
  }
  const logHeading = buildLogHeading()
  if (stateMachines === null) return logHeading
  const names = [hasOneServer ? t('State machine') : t('State machines'), t('State')]
  return [...logHeading, ...place(names, stateMachines.x, stateMachines.width)]
}

/** A label of the legend, and how to build its symbol around a point. */
type LegendItem = readonly [label: string, buildSymbol: (center: Point) => Shape]

/** Builds the legend from left to right, starting at a point, and stops at the first group that does not fit. */
function buildLegend(layout: LogsLayout, rows: readonly LogRow[], { x: left, y }: Point): Shape[] {
  const { frame, columns, options } = layout
  if (omits(options, 'commitment') || frame.servers.every(({ lastIndex }) => lastIndex === 0)) return []
  const size = clamp(
    options.width / LEGEND.paneWidth,
    layout.minFontSize,
    LEGEND.maxFontSize * layout.fontSize,
  )
  let x = left
  const style = { fontSize: size, style: 'note' } as const
  // Places an item at `x`, and advances `x` to where the next one goes.
  const placeItem = ([text, buildSymbol]: LegendItem): Shape[] => {
    const symbol = buildSymbol({ x: x + size / 2, y })
    const label = textShape(text, { x: x + size + LEGEND.symbolGap * size, y, align: 'left' }, style)
    x = rightOf(label.box) + LEGEND.labelGap * size
    return [symbol, label]
  }
  const end = options.width - columns.margin / 2
  const items: Shape[] = []
  for (const group of listLegendGroups(layout, rows, size)) {
    const shapes = group.flatMap(placeItem)
    if (x > end) break
    items.push(...shapes)
  }
  const notes = hasNumbers(options) ? [t('number and color: term'), t('number: term')] : []
  const anchor = { x: x + LEGEND.labelGap * size, y, align: 'left' } as const
  const note = notes.map((text) => textShape(text, anchor, style)).find(({ box }) => rightOf(box) <= end)
  return note === undefined ? items : [...items, note]
}

/**
 * Lists the legend's items in groups, the most important first. Half a group would mislead, so each is shown
 * whole or not at all. The symbols are `size` pixels wide, in the color of the logs' latest term.
 */
function listLegendGroups(layout: LogsLayout, rows: readonly LogRow[], size: number): LegendItem[][] {
  const { frame, markedLeader, options } = layout
  const term = Math.max(...frame.servers.map(({ lastTerm }) => lastTerm))
  const swatch =
    (style: 'stored' | 'committed' | 'unwritten') =>
    (center: Point): Shape =>
      rectShape(style, boxAt(center, { width: size, height: size }), { term })
  const markerSize = LEGEND.marker * size
  const groups: LegendItem[][] = []
  const showsVariableNames = !omits(options, 'names')
  if (markedLeader !== undefined && showsVariableNames)
    groups.push([
      ['nextIndex', (center) => nextIndexMarker(center, markerSize)],
      ['matchIndex', (center) => matchIndexMarker(center, markerSize)],
    ])
  groups.push([
    [t('stored'), swatch('stored')],
    [t('known committed'), swatch('committed')],
  ])
  if (rows.some(({ cells }) => cells.some(({ isWritten }) => !isWritten)))
    groups.push([[t('not on disk yet'), swatch('unwritten')]])
  return groups
}
