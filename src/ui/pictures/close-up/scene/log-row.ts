// Builds one server's row in a close-up: a disc with its name, and its log as a line of cells. All rows share a
// `LogGrid`, which gives each log index its x coordinates, and each has a `Band`, its y and height. Sizes are in pixels
// unless their name says ems.

import { range } from 'd3-array'
import { clamp } from '#core/base/clamp.ts'
import { logIndex } from '#core/base/ids.ts'
import { joinPhrases } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import type { ServerViewModel } from '#engine/protocol/protocol.ts'
import { formatServerName } from '../../../components/format.ts'
import type { Band } from '../../common/geometry.ts'
import { type Box, centerOf, estimateLabelWidth, inflate, rightOf } from '../../common/geometry.ts'
import { describeLog } from '../../logs/describe-log.ts'
import { getEntryLook } from '../../logs/scene/rows.ts'
import {
  discOf,
  entryShape,
  formatEntryLabel,
  type NameShape,
  rectShape,
  type Shape,
  snapshotShape,
  type TextShape,
  textShape,
} from '../../logs/scene/shapes.ts'
import type { CloseUpScene } from './scene.ts'
import { type CloseUpOptions, isBlank, MARGIN_EM } from './scene.ts'

/** The columns of the visible log indexes, `first` to `last`. */
export interface LogGrid {
  /** The left edge of index `first`. */
  readonly x: number
  /** The distance between two columns. */
  readonly pitch: number
  readonly first: number
  readonly last: number
  readonly fontSize: number
}

/** The largest width of a server's disc. */
export const DISC_WIDTH_EM = 2.2
/** The width of the disc's column, including the space after the disc. */
export const NAME_WIDTH_EM = 3.9
/** The width of the place before the first entry, which stands for index 0. */
export const INDEX_ZERO_WIDTH_EM = 1.2

/** A long command may be cut to this width. In a narrower cell it is left out, since two letters would mean nothing. */
const CUT_COMMAND_EM = 4.5
/** The distance between a highlighted entry and its outline. */
const OUTLINE_GAP_PX = 3.5
const CELL_PADDING_PX = 5
/** The minimum font size that sets no limit, so that a command of any length counts as fitting. */
const ANY_FONT_SIZE = 0
/** The largest font size in a cell, relative to that of the text around it. */
const CELL_TEXT_RATIO = 0.85

/** Whether a server is drawn with a leader's crown. */
export const isLeading = ({ role, state }: ServerViewModel): boolean => role === 'leader' && state !== 'down'

/** The space between two cells is `ratio` of a column, up to `maxEm`. */
const CELL_GAP = { maxEm: 0.35, ratio: 0.12 } as const

/**
 * Returns the box of a log index in a row. All indexes before the first column share one narrow box, as do all after
 * the last.
 */
export function indexBox(
  { x, pitch, first, last, fontSize }: LogGrid,
  { y, height }: Band,
  index: number,
): Box {
  const gap = Math.min(CELL_GAP.maxEm * fontSize, CELL_GAP.ratio * pitch)
  const zeroWidth = INDEX_ZERO_WIDTH_EM * fontSize
  if (index < first) return { x: x - zeroWidth, y, width: zeroWidth - gap, height }
  if (index > last) return { x: x + (last + 1 - first) * pitch, y, width: MARGIN_EM * fontSize, height }
  return { x: x + (index - first) * pitch, y, width: pitch - gap, height }
}

/** Returns the box from one log index to another in a row. */
export function spanBox(grid: LogGrid, band: Band, from: number, to: number): Box {
  const start = indexBox(grid, band, from)
  return { ...start, width: rightOf(indexBox(grid, band, to)) - start.x }
}

/** Builds the numbers of the columns, centered on `y`. The `highlighted` ones stand out, and may include index 0. */
export function buildIndexLabels(grid: LogGrid, y: number, highlighted: readonly number[] = []): Shape[] {
  const { first, last, fontSize } = grid
  const showsIndexZero = first === 1 && highlighted.includes(0)
  return range(showsIndexZero ? 0 : first, last + 1).map((index) => {
    const { x } = centerOf(indexBox(grid, { y, height: 0 }, index))
    const style = highlighted.includes(index) ? 'focus' : 'note'
    return textShape(String(index), { x, y }, { fontSize, style })
  })
}

interface LogOptions extends Pick<CloseUpOptions, 'targets' | 'isSkipped' | 'hasOpenQuestion'> {
  /** Whether the entries show their commands as well as their terms. By default, they do. */
  readonly hasLabels?: boolean
  /** If given, an entry leaves out a command that would not fit at this font size. */
  readonly minFontSize?: number
}

/**
 * Builds a server's snapshot and entries, and outlines the entries that the lesson highlights (`targets`). An ellipsis
 * stands for the entries outside the grid.
 */
export function buildLog(server: ServerViewModel, grid: LogGrid, band: Band, options: LogOptions): Shape[] {
  const { targets, isSkipped, hasLabels = true, minFontSize = ANY_FONT_SIZE } = options
  const { id, snapshot } = server
  // Committed entries are drawn solid. While the learner is asked for commitIndex, draw them all as uncommitted.
  const isAskedForCommitIndex = isBlank(options, 'commitIndex')
  const displayed = isAskedForCommitIndex ? { ...server, commitIndex: logIndex(0) } : server
  /**
   * Returns the largest font size at which two lines, the term and `label`, fit into a cell. Setting this as a shape's
   * own `minFontSize` enlarges the shape's text to that size.
   */
  const fitCellText = ({ width, height }: Box, label: string) =>
    Math.floor(
      Math.min(
        CELL_TEXT_RATIO * grid.fontSize,
        (height - 2 * CELL_PADDING_PX) / 2,
        (width - 2 * CELL_PADDING_PX) / Math.max(1, estimateLabelWidth(label, 1)),
      ),
    )
  const shapes: Shape[] = []
  if (snapshot !== null && snapshot.lastCompactedIndex >= grid.first) {
    const box = spanBox(grid, band, grid.first, snapshot.lastCompactedIndex)
    shapes.push({ ...snapshotShape(snapshot, box), minFontSize: fitCellText(box, '') })
  }
  for (const entry of server.entries) {
    const { index } = entry
    if (index < grid.first || index > grid.last) continue
    const box = indexBox(grid, band, index)
    // A state machine skips a command that is a duplicate, or whose client session has expired (Thesis §6.3).
    const look = isSkipped?.(server, entry) ? 'skipped' : getEntryLook(displayed, index)
    const label = formatEntryLabel(entry.command)
    const hasLabel = hasLabels && fitsCommand(box, label, minFontSize)
    shapes.push({
      ...entryShape(entry, { box, look, hasLabel }),
      minFontSize: fitCellText(box, label),
    })
    // A target that names no server applies to every log.
    const isTarget = targets.some(
      (target) => target.kind === 'entry' && (target.server ?? id) === id && target.index === index,
    )
    if (isTarget) shapes.push(rectShape('focus', inflate(box, OUTLINE_GAP_PX)))
  }
  const ellipsisAt = (index: number) =>
    textShape('…', centerOf(indexBox(grid, band, index)), { fontSize: grid.fontSize, style: 'note' })
  if (grid.first > 1 && server.lastIndex > 0) shapes.push(ellipsisAt(grid.first - 1))
  if (server.lastIndex > grid.last) shapes.push(ellipsisAt(grid.last + 1))
  return shapes
}

/** Whether a cell is wide enough for a command, either whole or cut to `CUT_COMMAND_EM`. */
function fitsCommand(cell: Box, label: string, fontSize: number): boolean {
  const neededEm = Math.min(CUT_COMMAND_EM, estimateLabelWidth(label, 1))
  return neededEm * fontSize <= cell.width - CELL_PADDING_PX
}

/** Builds a row's name as plain text, without a disc. It has a crown if the server leads. */
export const nameShape = (
  server: ServerViewModel,
  text: string,
  x: number,
  band: Band,
  fontSize: number,
): NameShape => ({
  kind: 'name',
  text,
  leaderTerm: isLeading(server) ? server.currentTerm : null,
  notes: [],
  style: server.state === 'up' ? undefined : 'down',
  box: { x, ...band, width: estimateLabelWidth(text, fontSize) },
  fontSize,
  noteFontSize: fontSize,
  opacity: 1,
})

export const CROWN_OR_CROSS_WIDTH_EM = 1.7

/** Builds a crashed server's cross or a leader's crown, from `x` on. For any other server, the shape draws nothing. */
export function crownOrCrossShape(
  server: ServerViewModel,
  x: number,
  band: Band,
  fontSize: number,
): NameShape | TextShape {
  if (server.state !== 'down') return nameShape(server, '', x, band, fontSize)
  const center = centerOf({ x, width: CROWN_OR_CROSS_WIDTH_EM * fontSize, ...band })
  return textShape('✕', center, { fontSize, style: 'loss' })
}

/** A disc's diameter is `ratio` of its row's height, but at least `minEm`. */
const DISC_SIZE = { ratio: 0.86, minEm: 1.7 } as const

/** Builds a server's disc at `x`. A crashed server has a cross after it. */
export function buildNameDisc(
  server: ServerViewModel,
  x: number,
  band: Band,
  fontSize: number,
): CloseUpScene {
  const name = nameShape(server, formatServerName(server.id), x, band, fontSize)
  const width = clamp(DISC_SIZE.ratio * band.height, DISC_SIZE.minEm * fontSize, DISC_WIDTH_EM * fontSize)
  const box = { ...name.box, width }
  return {
    shapes: [{ ...name, box, disc: discOf(server), notes: server.state === 'down' ? ['✕'] : [] }],
    description: [describeRow(server)],
  }
}

const MAX_DESCRIBED_ENTRIES = 4

/** Describes a server's log for screen readers, with the term and command of its last few entries. */
export const describeRow = (server: ServerViewModel, { showsAllCommits = false } = {}): string =>
  joinPhrases(
    describeLog({ server, isLeader: isLeading(server), showsAllCommits }),
    ...server.entries
      .slice(-MAX_DESCRIBED_ENTRIES)
      .map(({ index, term, command }) =>
        t('entry {index} is {command} from term {term}', { index, term, command: formatEntryLabel(command) }),
      ),
  )
