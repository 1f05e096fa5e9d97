// The vertical layout of the logs picture. It sizes the text and divides the height among the header, the rows and the
// tallies. All sizes are in CSS pixels.
//
//   Logs  ▢ stored  ■ known committed      the title line
//   index   1    2    3                    the heading line
//   S1     [ ]  [ ]  [ ]                   a row
//                    [ ]                   a gutter: space that opens for a snapshot or lost entries
//   S2     [ ]  [ ]
//          ● ● | ○                         the tally line

import { sum } from 'd3-array'
import { listLeaders } from '#analysis/queries/cluster.ts'
import { clamp } from '#core/base/clamp.ts'
import type { Frame, ServerViewModel } from '#engine/protocol/protocol.ts'
import type { Band, Box } from '../../common/geometry.ts'
import { enclose, inflate, lerp } from '../../common/geometry.ts'
import {
  columnX,
  type LogColumns,
  layOutColumns,
  measurePlannedWidthEm,
  measureSlideWidthEm,
  ONE_LINE_PITCH_EM,
} from './columns.ts'
import { measureGutters } from './gutters.ts'
import { type Loss, listLosses } from './losses.ts'
import { hasNumbers, isSlide, type LogsSceneOptions, omits } from './options.ts'
import { countLossesThatFit, MIN_GAP, type RowHeights, type RowLayout, stackRows } from './row-heights.ts'
import type { SceneTiming } from './timing.ts'
import { listTransfers, type Transfer } from './transfers.ts'

/** The layout of the logs and the state that it was derived from, which every part of the scene builds on. */
export interface LogsLayout {
  readonly frame: Frame
  readonly timing: SceneTiming
  readonly options: LogsSceneOptions
  /** The snapshots that are being sent (§7). Only the first gets a lane. */
  readonly transfers: readonly Transfer[]
  /** The entries that were recently lost from the logs, and are still drawn beside their rows. */
  readonly losses: readonly Loss[]
  /** The leader whose nextIndex and matchIndex are marked in every row, if any. */
  readonly markedLeader: ServerViewModel | undefined
  /** The sizes of ordinary and of small text. `options.minFontSize` is the caller's lower limit for both. */
  readonly fontSize: number
  readonly minFontSize: number
  readonly columns: LogColumns
  /** Indexed by server ID minus one. */
  readonly rows: readonly RowLayout[]
  /** The middle of the title line, or `null` if that line is left out. */
  readonly titleY: number | null
  /** The middle of the heading line. */
  readonly headingY: number
  /** The middle of the tally line, or `null` if that line is left out. */
  readonly tallyY: number | null
}

/** The limits of the font size. `minSmall` is for small text, and `maxEnlarged` for logs that will stay short. */
const FONT_SIZE_PX = { min: 11, max: 20, minSmall: 10, maxEnlarged: 28 } as const
/** The size of the smallest text, relative to ordinary text. */
const SMALL_TEXT_RATIO = 0.8
/** Text is sized so that a pane measures at least this many ems. */
const PANE_EM = { width: 57, height: 26 } as const

/** The heights of the lines around the rows, in ems. A line of height 0 is left out. */
type LineHeights = Readonly<Record<'title' | 'heading' | 'tally', number>>
const FULL_LINES: LineHeights = { title: 2.7, heading: 1.8, tally: 2.5 }
const UNTITLED_LINES: LineHeights = { title: 0, heading: 2.1, tally: 2.5 }
const TIGHT_LINES: LineHeights = { title: 0, heading: 1.4, tally: 1.8 }
const BARE_LINES: LineHeights = { title: 0, heading: 1.4, tally: 0 }

/** The heights of a row in ems, with its padding. */
const ROW_EM = {
  max: 5,
  /** Enough for two lines of text. */
  twoLines: 2.5,
  /** One line of text with space around it. */
  roomyOneLine: 2,
  /** Just enough for one line of text. */
  oneLine: 1.4,
} as const
/** The title is shown only if this many rows would fit, so that it does not vanish when a small cluster grows. */
const MIN_TITLED_ROWS = 4
const SLIDE = {
  /** A row's least and greatest height. */
  rowEm: 2.2,
  maxRowEm: 3.6,
  /** The gap after each row, in row heights. */
  gap: MIN_GAP,
  /** The font size is at most `px`, or `ofMin` times `options.minFontSize` if that is more. */
  maxFontSize: { px: 28, ofMin: 1.6 },
} as const
/** The padding of a row that writes a command below its term. */
const TWO_LINE_PADDING_PX = { comfortable: 11, min: 8 } as const
/** The most that the gaps between rows take, each and in total, in row heights. Gutters use this space first. */
const GAPS = { each: 0.7, total: 2.2 } as const
/** The fraction of a gutter's height that a lane fills. */
const LANE_FILL = 0.72
/** The distance between an outline and the cells inside it: as a fraction of a column, and its limits. */
const OUTLINE_MARGIN = { ratio: 0.06, minPx: 1.5, maxPx: 4.5 } as const
/** `prefixBox` leaves out anything narrower than this. */
const MIN_PREFIX_WIDTH_PX = 2

/** Lays out the logs for one state of the cluster. The result changes continuously as playback advances. */
export function layOutLogs(frame: Frame, timing: SceneTiming, options: LogsSceneOptions): LogsLayout {
  const transfers = listTransfers(frame, timing, options.selected ?? null)
  // This is fractional while a new server's row grows.
  const rowCount = sum(frame.servers, ({ id }) => measureRowScale(timing, id))
  const { fontSize, minFontSize } = chooseFontSizes(options, rowCount)
  const totalGapRatio = isSlide(options) ? SLIDE.gap * rowCount : measureGaps(rowCount)
  const maxRowEm = isSlide(options) ? SLIDE.maxRowEm : ROW_EM.max
  const lines = chooseLines(options, fontSize, frame.servers.length)
  // A picture that does not need the whole height is centered.
  const height = Math.min(
    options.height,
    measureHeightEm(lines, (rowCount + totalGapRatio) * maxRowEm) * fontSize,
  )
  const top = (options.height - height) / 2
  const headingTop = top + lines.title * fontSize
  const rowsTop = headingTop + lines.heading * fontSize
  const tallyTop = top + height - lines.tally * fontSize
  const area = { y: rowsTop, height: Math.max(0, tallyTop - rowsTop) }
  const hasTwoLines = area.height >= rowCount * measureTwoLineHeight(minFontSize)
  const columns = layOutColumns({ frame, timing, transfers, options, fontSize, minFontSize, hasTwoLines })
  const rowHeights = chooseRowHeights(
    { options, columns, fontSize, minFontSize },
    { height: area.height, rowCount, totalGapRatio, hasTwoLines },
  )
  const losses = listLosses(timing, countLossesThatFit(area.height, rowCount, rowHeights))
  const rowNeeds = measureGutters(frame, timing, transfers, losses).map((gutters, i) => ({
    ...gutters,
    scale: measureRowScale(timing, i + 1),
  }))
  return {
    frame,
    timing,
    options,
    transfers,
    losses,
    fontSize,
    minFontSize,
    columns,
    markedLeader: findMarkedLeader(frame, options),
    rows: stackRows(rowNeeds, area, rowHeights),
    titleY: lines.title > 0 ? (top + headingTop) / 2 : null,
    headingY: (headingTop + rowsTop) / 2,
    tallyY: lines.tally > 0 ? (tallyTop + top + height) / 2 : null,
  }
}

/** What decides how much text the rows contain, and how large it is. */
type RowText = Pick<LogsLayout, 'options' | 'columns' | 'fontSize' | 'minFontSize'>

/** The space that the rows share. */
interface RowSpace {
  readonly height: number
  readonly rowCount: number
  /** The total of the preferred gaps between the rows, in row heights. */
  readonly totalGapRatio: number
  /** Whether every row can be high enough to write a command below its term. */
  readonly hasTwoLines: boolean
}

/** Returns the heights that a row can take, from its preferred height down to a single line of text. */
function chooseRowHeights(
  { options, columns, fontSize, minFontSize }: RowText,
  { height, rowCount, totalGapRatio, hasTwoLines }: RowSpace,
): RowHeights {
  const showsCommands = columns.hasLabels
  const showsTerms = hasNumbers(options)
  const hasTermAndCommand = showsCommands && showsTerms
  const oneLine = ROW_EM.oneLine * fontSize
  const maxComfortable = hasTermAndCommand
    ? measureTwoLineHeight(minFontSize)
    : ROW_EM.roomyOneLine * fontSize
  const comfortable = clamp(height / rowCount, oneLine, maxComfortable)
  // In a narrow column, a command no longer fits beside its term, and needs a second line. That need rises
  // from 0 to 1 over the last em of narrowing, so that the row's height does not jump.
  const columnWidthEm = columns.pitch / minFontSize
  const narrowingStartEm = ONE_LINE_PITCH_EM + 1
  const secondLineNeed = hasTwoLines && hasTermAndCommand ? clamp(narrowingStartEm - columnWidthEm, 0, 1) : 0
  return {
    preferred: Math.max(comfortable, height / (rowCount + totalGapRatio)),
    comfortable,
    withCommands: lerp(oneLine, 2 * minFontSize + TWO_LINE_PADDING_PX.min, secondLineNeed),
    oneLine,
  }
}

const measureTwoLineHeight = (minFontSize: number): number =>
  2 * minFontSize + TWO_LINE_PADDING_PX.comfortable

/** Returns the layout of a server's row. */
export const rowOf = ({ rows }: LogsLayout, server: number): RowLayout => rows[server - 1] as RowLayout

/** Returns the box of the cell at a log index within a `Band`: a horizontal strip, such as a row. */
export const cellBox = ({ columns }: LogsLayout, { y, height }: Band, index: number): Box => ({
  x: columnX(columns, index),
  y,
  width: columns.cellWidth,
  height,
})

/** Returns the visible part of a box that spans the indexes up to `last`, or `null` if there is none. */
export function prefixBox({ columns }: LogsLayout, { y, height }: Band, last: number): Box | null {
  const right = Math.min(columns.right, columnX(columns, last) + columns.cellWidth)
  const x = Math.max(columns.left, columnX(columns, 1))
  return right - x < MIN_PREFIX_WIDTH_PX ? null : { x, y, width: right - x, height }
}

/** Returns the box of an outline around some cells. */
export function outlineOf({ columns }: LogsLayout, ...cells: readonly Box[]): Box {
  const { ratio, minPx, maxPx } = OUTLINE_MARGIN
  return inflate(enclose(cells), clamp(ratio * columns.pitch, minPx, maxPx))
}

/** Returns the lane, where a snapshot arrives: the middle of the follower's gutter that faces the leader. */
export function laneOf(layout: LogsLayout, { server, leader }: Pick<Transfer, 'server' | 'leader'>): Band {
  const row = rowOf(layout, server)
  const space = leader < server ? row.above : row.below
  const height = Math.min(row.height, LANE_FILL * space.height)
  return { y: space.y + (space.height - height) / 2, height }
}

/**
 * Returns the sizes of ordinary and small text. Text grows with the pane. On a slide, or if the logs are
 * known to stay short, it grows further, until the picture fills the pane.
 */
function chooseFontSizes(options: LogsSceneOptions, rowCount: number) {
  const { width, height, plannedLength } = options
  const ordinarySize = clamp(
    Math.min(width / PANE_EM.width, height / PANE_EM.height),
    options.minFontSize ?? FONT_SIZE_PX.min,
    FONT_SIZE_PX.max,
  )
  const sizeToFill = (widthEm: number, heightEm: number, max: number) =>
    clamp(Math.min(width / widthEm, height / heightEm), ordinarySize, max)
  const fontSize = isSlide(options)
    ? sizeToFill(
        measureSlideWidthEm(options),
        measureHeightEm(TIGHT_LINES, rowCount * SLIDE.rowEm),
        Math.max(SLIDE.maxFontSize.px, SLIDE.maxFontSize.ofMin * (options.minFontSize ?? 0)),
      )
    : sizeToFill(
        measurePlannedWidthEm(plannedLength ?? Infinity),
        measureHeightEm(FULL_LINES, (rowCount + measureGaps(rowCount)) * ROW_EM.max),
        FONT_SIZE_PX.maxEnlarged,
      )
  const small = Math.max(FONT_SIZE_PX.minSmall, SMALL_TEXT_RATIO * fontSize)
  return { fontSize, minFontSize: Math.max(options.minFontSize ?? 0, small) }
}

/**
 * Chooses the heights of the lines around the rows. In a low pane, the title and then the tally line are
 * dropped, so that the entries keep their text.
 */
function chooseLines(options: LogsSceneOptions, fontSize: number, rowCount: number): LineHeights {
  const fits = (lines: LineHeights, rowsEm: number) =>
    measureHeightEm(lines, rowsEm) <= options.height / fontSize
  if (isSlide(options)) {
    // A slide that does not mention commitment has no tallies.
    if (omits(options, 'commitment')) return BARE_LINES
  } else {
    if (fits(FULL_LINES, Math.max(MIN_TITLED_ROWS, rowCount) * ROW_EM.twoLines)) return FULL_LINES
    if (fits(UNTITLED_LINES, rowCount * ROW_EM.twoLines)) return UNTITLED_LINES
  }
  return fits(TIGHT_LINES, rowCount * ROW_EM.oneLine) ? TIGHT_LINES : BARE_LINES
}

/** Returns the height of a picture whose rows take `rowsEm` together. */
const measureHeightEm = (lines: LineHeights, rowsEm: number): number => sum(Object.values(lines)) + rowsEm

/** Returns the total of the preferred gaps between the rows, in row heights. */
const measureGaps = (rowCount: number): number => Math.min(GAPS.total, GAPS.each * rowCount)

/** Returns 1, or less while the row of a newly added server grows from 0. */
function measureRowScale(timing: SceneTiming, server: number): number {
  const added = timing.facts.findLast(({ fact }) => fact.kind === 'ServerAdded' && fact.server === server)
  return added === undefined ? 1 : timing.transitionOf(added)
}

/** Returns the selected server if it is a leader, or else the latest leader if `hasIndexMarkers` is set. */
function findMarkedLeader({ servers }: Frame, { selected, hasIndexMarkers }: LogsSceneOptions) {
  // An imported trace does not record what a leader knows about its followers, so its `peers` are empty.
  const leaders = listLeaders(servers).filter(({ peers }) => peers.length > 0)
  return leaders.find(({ id }) => id === selected) ?? (hasIndexMarkers ? leaders[0] : undefined)
}
