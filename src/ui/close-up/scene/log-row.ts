// One server's name and log, drawn with the glyphs of the log view.

import { range } from 'd3-array'
import { logIndex } from '#core/base/ids.ts'
import { joinPhrases } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import type { ServerViewModel } from '#engine/protocol/protocol.ts'
import { describeLog } from '../../cluster/logs/describe-log.ts'
import { getEntryLook } from '../../cluster/logs/scene/rows.ts'
import {
  discOf,
  entryShape,
  formatEntryLabel,
  type NameShape,
  rectShape,
  type Shape,
  snapshotShape,
  textShape,
} from '../../cluster/logs/scene/shapes.ts'
import type { Band } from '../../cluster/scene/geometry.ts'
import {
  type Box,
  centerOf,
  clamp,
  estimateLabelWidth,
  inflate,
  rightOf,
} from '../../cluster/scene/geometry.ts'
import { formatServerName } from '../../components/format.ts'
import type { CloseUpScene } from './scene.ts'
import { type CloseUpOptions, isBlank, MARGIN_EM } from './scene.ts'

/** Where the log indexes `first` to `last` are. */
export interface LogGrid {
  /** The left edge of index `first`. */
  readonly x: number
  readonly pitch: number
  readonly first: number
  readonly last: number
  readonly fontSize: number
}

/** The width of a server's disc, and of that with the space after it. */
export const DISC_WIDTH_EM = 2.2
export const NAME_WIDTH_EM = 3.9
/** The width of the place before the first entry, which stands for index 0. */
export const INDEX_ZERO_WIDTH_EM = 1.2

/** A command that is shortened keeps at least this width. */
const MIN_COMMAND_EM = 4.5
const CELL_PADDING_PX = 5
const CELL_TEXT_RATIO = 0.85

/** Whether a server wears a crown. */
const isLeading = ({ role, state }: ServerViewModel): boolean => role === 'leader' && state !== 'down'

/** The space between two cells: at most, and as a fraction of a column. */
const CELL_GAP = { maxEm: 0.35, ratio: 0.12 } as const

/** Returns the box of a log index in a row. All indexes before the first column share a narrow box, as do all after the last. */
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

/** Builds the numbers of the columns, centered on `y`. Those in `named` stand out. */
export function buildIndexLabels(grid: LogGrid, y: number, named: readonly number[] = []): Shape[] {
  const { first, last, fontSize } = grid
  const indexes = range(first, last + 1)
  return [...(named.includes(0) && first === 1 ? [0] : []), ...indexes].map((index) => {
    const { x } = centerOf(indexBox(grid, { y, height: 0 }, index))
    const style = named.includes(index) ? 'focus' : 'note'
    return textShape(String(index), { x, y }, { fontSize, style })
  })
}

interface LogOptions extends Pick<CloseUpOptions, 'targets' | 'isSkipped' | 'hasOpenQuestion'> {
  readonly hasLabels?: boolean
  readonly minFontSize?: number
}

/** Builds a server's snapshot and entries, and outlines the entries among `targets`. An ellipsis stands for those outside the grid. */
export function buildLog(server: ServerViewModel, grid: LogGrid, band: Band, options: LogOptions): Shape[] {
  const { targets, isSkipped, hasLabels = true, minFontSize = 0 } = options
  const { id, snapshot } = server
  // Solid entries would give away a commitIndex that the step asks for.
  const known = isBlank(options, 'commitIndex') ? { ...server, commitIndex: logIndex(0) } : server
  /** The text in a cell is nearly as large as that around it, if two lines of it fit. */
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
    const look = isSkipped?.(server, entry) ? 'skipped' : getEntryLook(known, index)
    // The first two letters of a command would only puzzle.
    const label = formatEntryLabel(entry.command)
    const needed = Math.min(MIN_COMMAND_EM, estimateLabelWidth(label, 1))
    const hasLabel = hasLabels && needed * minFontSize <= box.width - CELL_PADDING_PX
    shapes.push({
      ...entryShape(entry, { box, look, hasLabel }),
      minFontSize: fitCellText(box, label),
    })
    if (targets.some((one) => one.kind === 'entry' && (one.server ?? id) === id && one.index === index))
      shapes.push(rectShape('focus', inflate(box, 3.5)))
  }
  const ellipsisAt = (index: number) =>
    textShape('…', centerOf(indexBox(grid, band, index)), { fontSize: grid.fontSize, style: 'note' })
  if (grid.first > 1 && server.lastIndex > 0) shapes.push(ellipsisAt(grid.first - 1))
  if (server.lastIndex > grid.last) shapes.push(ellipsisAt(grid.last + 1))
  return shapes
}

/** Builds the shape of `text` as the name of a server's row, with a crown if the server leads. */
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

/** A disc's diameter: as a fraction of its row's height, and at least. */
const DISC_SIZE = { ratio: 0.86, minEm: 1.7 } as const

/** Builds a server's disc at `x`. A crashed server has a cross after it. */
export function buildName(server: ServerViewModel, x: number, band: Band, fontSize: number): CloseUpScene {
  const name = nameShape(server, formatServerName(server.id), x, band, fontSize)
  const width = clamp(DISC_SIZE.ratio * band.height, DISC_SIZE.minEm * fontSize, DISC_WIDTH_EM * fontSize)
  const box = { ...name.box, width }
  return {
    shapes: [{ ...name, box, disc: discOf(server), notes: server.state === 'down' ? ['✕'] : [] }],
    description: [describeRow(server)],
  }
}

/** Describes a server's log, with the term and command of its last few entries. */
export const describeRow = (server: ServerViewModel): string =>
  joinPhrases(
    describeLog({ server, isLeader: isLeading(server) }),
    ...server.entries
      .slice(-MAX_DESCRIBED_ENTRIES)
      .map(({ index, term, command }) =>
        t('entry {index} is {command} from term {term}', { index, term, command: formatEntryLabel(command) }),
      ),
  )

const MAX_DESCRIBED_ENTRIES = 4
