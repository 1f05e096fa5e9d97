// What is drawn above the rows: the title, the legend and the headings of the columns.

import { range } from 'd3-array'
import { displayIndex } from '#core/base/numbering.ts'
import { t } from '#core/i18n/translate.ts'
import type { Point } from '../../scene/geometry.ts'
import { boxesOverlap, clamp, estimateLabelWidth, rightOf } from '../../scene/geometry.ts'
import { columnOpacity, columnX } from './columns.ts'
import type { LogsLayout } from './layout.ts'
import { hasNumbers, omits } from './options.ts'
import { matchIndexMarker, nextIndexMarker } from './row-marks.ts'
import type { LogRow } from './rows.ts'
import type { Anchor, TextShape } from './shapes.ts'
import { boxAt, fitText, fitTextIn, rectShape, type Shape, textShape } from './shapes.ts'

const TITLE_EM = 1.1
/** In ems: the legend's greatest font size, the pane that it needs, a marker, and the gaps after a symbol and a label. */
const LEGEND = { maxFontSize: 0.9, paneWidth: 40, marker: 0.6, symbolGap: 0.2, labelGap: 0.7 } as const
/** The least space between two indexes. */
const INDEX_GAP_EM = 0.2
/** The least space between an index and a count of hidden entries. */
const COUNT_GAP_EM = 0.6

/** The heading of a column of entries. */
export interface IndexHeading {
  readonly index: number
  readonly label: TextShape
}

/** Builds the heading of each visible column. */
export function buildIndexes(layout: LogsLayout): IndexHeading[] {
  const { columns, headingY: y, minFontSize } = layout
  const { first, last, pitch, cellWidth } = columns
  const widthEm = estimateLabelWidth(String(displayIndex(last)), 1) + INDEX_GAP_EM
  const fontSize = clamp(pitch / widthEm, minFontSize, layout.fontSize)
  // Long indexes label only every other column.
  const step = Math.ceil((widthEm * minFontSize) / pitch)
  return range(first, last + 1).map((index) => {
    const anchor = { x: columnX(columns, index) + cellWidth / 2, y }
    const opacity = hasNumbers(layout.options) && index % step === 0 ? columnOpacity(columns, index) : 0
    return {
      index,
      label: textShape(String(displayIndex(index)), anchor, { fontSize, style: 'note', opacity }),
    }
  })
}

/** Builds the title, the other headings and, as far as there is room, the legend. */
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

/** The count of earlier entries takes the place of the heading “index”. */
function buildHeadings(layout: LogsLayout): TextShape[] {
  const names = buildColumnNames(layout)
  const end = names.find(({ box }) => box.x >= layout.columns.right)?.box.x ?? layout.options.width
  const counts = [...buildEarlierCount(layout), ...buildLaterCount(layout, end)]
  return [...names.filter(({ box }) => !counts.some((count) => boxesOverlap(count.box, box))), ...counts]
}

/** Says how many entries are scrolled out on the left. An exported picture has no scrollbar to show that. */
function buildEarlierCount(layout: LogsLayout): TextShape[] {
  const { start, left, first } = layout.columns
  const count = first - 1
  if (count === 0) return []
  const texts = [t('« {count} more', { count }), `« +${count}`, '«']
  return fitCount(layout, texts, anchorBeforeIndexes(layout), left + measureIndexInset(layout) - start)
}

/** Says how many entries are scrolled out on the right, apart from a new one that is scrolling in. It stays left of `end`. */
function buildLaterCount(layout: LogsLayout, end: number): TextShape[] {
  const { columns, frame, headingY: y } = layout
  const { right, last, pitch, cellWidth, offset, maxOffset } = columns
  const count = Math.max(...frame.servers.map(({ lastIndex }) => lastIndex)) - last
  if (count <= 0 || offset === maxOffset) return []
  const texts = [t('{count} more »', { count }), `+${count} »`, `+${count}`, '»']
  const x = right - (pitch - cellWidth) - measureIndexInset(layout)
  return fitCount(layout, texts, { x, y, align: 'left' }, end - x - 1)
}

const fitCount = ({ minFontSize }: LogsLayout, texts: readonly string[], anchor: Anchor, maxWidth: number) =>
  fitText(texts, anchor, { fontSize: minFontSize, minFontSize, maxWidth, style: 'title' })

/** Returns how far a count may reach over a column without crowding its index. */
function measureIndexInset({ columns, fontSize }: LogsLayout): number {
  const indexWidth = estimateLabelWidth(String(displayIndex(columns.last)), fontSize)
  return (columns.cellWidth - indexWidth) / 2 - COUNT_GAP_EM * fontSize
}

/** Without the ring, the place above the names is taken by the first disc's crown. */
const anchorBeforeIndexes = ({ columns, options, fontSize, headingY: y }: LogsLayout): Anchor =>
  omits(options, 'ring')
    ? { x: columns.left - fontSize / 2, y, align: 'right' }
    : { x: columns.start, y, align: 'left' }

function buildColumnNames(layout: LogsLayout): TextShape[] {
  const { columns, frame, headingY: y, fontSize, minFontSize } = layout
  const { left, right, machines } = columns
  const isSingle = frame.servers.length === 1
  const place = (texts: readonly string[], x: number, width: number) =>
    fitTextIn(
      texts,
      { x, y: y - fontSize / 2, width, height: fontSize },
      { fontSize, minFontSize, style: 'note' },
    )
  const index = textShape(t('index'), anchorBeforeIndexes(layout), { fontSize: minFontSize, style: 'note' })
  const logHeading = hasNumbers(layout.options)
    ? [index].filter(({ box }) => rightOf(box) <= left)
    : place([isSingle ? t('Log') : t('Logs')], left, right - left - (columns.pitch - columns.cellWidth))
  if (machines === null) return logHeading
  const names = [isSingle ? t('State machine') : t('State machines'), t('State')]
  return [...logHeading, ...place(names, machines.x, machines.width)]
}

/** A label of the legend, and how to build its symbol around a point. */
type LegendItem = readonly [label: string, buildSymbol: (center: Point) => Shape]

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
  const placeItem = ([text, buildSymbol]: LegendItem): Shape[] => {
    const symbol = buildSymbol({ x: x + size / 2, y })
    const label = textShape(text, { x: x + size + LEGEND.symbolGap * size, y, align: 'left' }, style)
    x = rightOf(label.box) + LEGEND.labelGap * size
    return [symbol, label]
  }
  const end = options.width - columns.margin / 2
  const items = listLegendGroups(layout, rows, size).flatMap((group) => {
    const shapes = group.flatMap(placeItem)
    return x <= end ? shapes : []
  })
  const notes = hasNumbers(options) ? [t('number and color: term'), t('number: term')] : []
  const anchor = { x: x + LEGEND.labelGap * size, y, align: 'left' } as const
  const note = notes.map((text) => textShape(text, anchor, style)).find(({ box }) => rightOf(box) <= end)
  return note === undefined ? items : [...items, note]
}

/** Lists the legend's items, the most important first. Half a group would mislead, so it is shown whole or not at all. */
function listLegendGroups(layout: LogsLayout, rows: readonly LogRow[], size: number): LegendItem[][] {
  const { frame, markedLeader, options } = layout
  const term = Math.max(...frame.servers.map(({ lastTerm }) => lastTerm))
  const swatch =
    (style: 'stored' | 'committed' | 'unwritten') =>
    (center: Point): Shape =>
      rectShape(style, boxAt(center, { width: size, height: size }), { term })
  const markerSize = LEGEND.marker * size
  const groups: LegendItem[][] = []
  if (markedLeader !== undefined && !omits(options, 'names'))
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
