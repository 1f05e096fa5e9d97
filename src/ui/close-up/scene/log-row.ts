// One server's name and log, drawn with the glyphs of the log view.

import { joinPhrases } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import type { HighlightTarget } from '#core/scenario/tour-step.ts'
import type { ServerViewModel } from '#engine/protocol/protocol.ts'
import { describeLog } from '../../cluster/logs/describe-log.ts'
import type { Band } from '../../cluster/logs/scene/layout.ts'
import {
  centerOf,
  entryShape,
  formatEntryLabel,
  inflate,
  rightOf,
  type Shape,
  textShape,
} from '../../cluster/logs/scene/shapes.ts'
import { type Box, estimateLabelWidth } from '../../cluster/scene/geometry.ts'
import { getLastIndexOnDisk } from '../../cluster/selectors/storage.ts'
import { formatServerName } from '../../components/format.ts'
import { type CloseUpScene, type Crown, rectShape } from './scene.ts'

/** Where the log indexes `first` to `last` are. */
export interface LogGrid {
  /** The left edge of index `first`. */
  readonly x: number
  readonly pitch: number
  readonly first: number
  readonly last: number
  readonly fontSize: number
}

/** The width of a server's name with its crown. */
export const NAME_WIDTH_EM = 4.6
/** The width of the place before the first entry, which stands for index 0. */
export const INDEX_ZERO_WIDTH_EM = 1.2
/** The opacity of a crashed server's entries. */
const CRASHED_OPACITY = 0.55

/** Whether a server wears a crown. */
export const isLeading = ({ role, state }: ServerViewModel): boolean => role === 'leader' && state !== 'down'

/** Returns the box of a log index in a row. All indexes before the first column share a narrow box. */
export function indexBox({ x, pitch, first, fontSize }: LogGrid, { y, height }: Band, index: number): Box {
  const gap = Math.min(0.35 * fontSize, 0.12 * pitch)
  const zeroWidth = INDEX_ZERO_WIDTH_EM * fontSize
  return index < first
    ? { x: x - zeroWidth, y, width: zeroWidth - gap, height }
    : { x: x + (index - first) * pitch, y, width: pitch - gap, height }
}

/** Returns the box from one log index to another in a row. */
export function spanBox(grid: LogGrid, band: Band, from: number, to: number): Box {
  const start = indexBox(grid, band, Math.min(from, grid.last))
  return { ...start, width: rightOf(indexBox(grid, band, Math.min(to, grid.last))) - start.x }
}

/** Builds the numbers of the columns, centered on `y`. Those in `named` stand out. */
export function buildIndexLabels(grid: LogGrid, y: number, named: readonly number[] = []): Shape[] {
  const { first, last, fontSize } = grid
  const indexes = Array.from({ length: last - first + 1 }, (_, i) => first + i)
  return [...(named.includes(0) && first === 1 ? [0] : []), ...indexes].map((index) => {
    const { x } = centerOf(indexBox(grid, { y, height: 0 }, index))
    const style = named.includes(index) ? 'focus' : 'note'
    return textShape(String(index), { x, y, align: 'center' }, { fontSize, style })
  })
}

/** Builds a server's snapshot and entries, and outlines the entries among `targets`. */
export function buildLog(
  server: ServerViewModel,
  grid: LogGrid,
  band: Band,
  { targets, hasLabels = true }: { targets: readonly HighlightTarget[]; hasLabels?: boolean },
): Shape[] {
  const { id, snapshot, commitIndex } = server
  const opacity = server.state === 'down' ? CRASHED_OPACITY : 1
  const shapes: Shape[] = []
  if (snapshot !== null && snapshot.lastCompactedIndex >= grid.first) {
    const { lastIncludedIndex, lastIncludedTerm: term, store } = snapshot
    const box = spanBox(grid, band, grid.first, snapshot.lastCompactedIndex)
    shapes.push({ kind: 'snapshot', lastIncludedIndex, term, store, box, opacity })
  }
  for (const entry of server.entries) {
    const { index } = entry
    if (index < grid.first || index > grid.last) continue
    const box = indexBox(grid, band, index)
    const look =
      index > getLastIndexOnDisk(server) ? 'unwritten' : index <= commitIndex ? 'committed' : 'stored'
    shapes.push(entryShape(entry, { box, look, opacity, hasLabel: hasLabels }))
    if (targets.some((one) => one.kind === 'entry' && (one.server ?? id) === id && one.index === index))
      shapes.push(rectShape('focus', inflate(box, 2.5)))
  }
  return shapes
}

/** Returns a crown whose left edge is at `x` and whose middle is at `y`. */
export const placeCrown = (x: number, y: number, fontSize: number, term: number): Crown => ({
  box: { x, y: y - 0.45 * fontSize, width: 1.3 * fontSize, height: 0.8 * fontSize },
  term,
})

/** Builds a server's name at `x`, with a crown or the word "crashed". */
export function buildName(server: ServerViewModel, x: number, band: Band, fontSize: number): CloseUpScene {
  const isDown = server.state === 'down'
  const hasTag = isDown && band.height >= 2 * fontSize
  const y = band.y + band.height / 2 - (hasTag ? 0.5 * fontSize : 0)
  const text = formatServerName(server.id)
  const name = textShape(text, { x, y, align: 'left' }, { fontSize, style: isDown ? 'note' : 'title' })
  const tagAt = hasTag ? { x, y: y + 1.05 * fontSize } : { x: rightOf(name.box) + 0.3 * fontSize, y }
  const tag = textShape(hasTag ? t('crashed') : '✕', { ...tagAt, align: 'left' }, { fontSize, style: 'note' })
  const crownX = x + estimateLabelWidth(text, fontSize) + 0.35 * fontSize
  return {
    shapes: isDown ? [name, tag] : [name],
    crowns: isLeading(server) ? [placeCrown(crownX, y, fontSize, server.currentTerm)] : [],
    description: [describeRow(server)],
  }
}

/** Describes a server's log, with the term and command of its last few entries. */
export const describeRow = (server: ServerViewModel): string =>
  joinPhrases(
    describeLog({ server, isLeader: isLeading(server), peer: null }),
    ...server.entries
      .slice(-MAX_DESCRIBED_ENTRIES)
      .map(({ index, term, command }) =>
        t('entry {index} is {command} from term {term}', { index, term, command: formatEntryLabel(command) }),
      ),
  )

const MAX_DESCRIBED_ENTRIES = 4
