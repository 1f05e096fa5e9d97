// Two pictures for lessons, each with one row per server:
// - `variables` shows the logs, with the variables that the lesson highlights.
// - `storage` divides each row into what is on disk and what is in memory.
//
// Sizes are in pixels unless their name says ems.

import { clamp } from '#core/base/clamp.ts'
import { listPersistentVariables } from '#core/bugs/bugs.ts'
import { t } from '#core/i18n/translate.ts'
import type { Settings } from '#core/simulation/model/settings.ts'
import type { ServerViewModel } from '#engine/protocol/protocol.ts'
import { getLastIndexOnDisk } from '#engine/protocol/storage.ts'
import type { Band } from '../../common/geometry.ts'
import { pathShape, rectShape, type Shape, textShape } from '../../logs/scene/shapes.ts'
import { buildIndexLabels, buildLog, buildNameDisc, indexBox, NAME_WIDTH_EM } from './log-row.ts'
import type { CloseUpScene } from './scene.ts'
import {
  type CloseUpOptions,
  combineScenes,
  fitFontSize,
  isHighlighted,
  listHighlightedServers,
  MARGIN_EM,
} from './scene.ts'
import {
  type BoxedVariable,
  buildBoxes,
  buildHeadings,
  buildPointers,
  layOutRowColumns,
  listHighlightedVariables,
  measureRows,
  POINTER_LINE_EM,
  type RowColumns,
  type RowContents,
  STAGGER_EM,
  withoutPointers,
} from './variables.ts'

/** If pointers leave the font smaller than this multiple of its minimum, boxes are tried instead. */
const MIN_FONT_SCALE_WITH_POINTERS = 1.1

/** Builds the logs with the highlighted variables. Indexes are pointers, unless that makes the picture tiny. */
export function buildVariablesScene(options: CloseUpOptions): CloseUpScene {
  const contents = listHighlightedVariables(options)
  const withPointers = buildRows(options, contents)
  const { fontSize } = withPointers.columns.grid
  if (fontSize >= MIN_FONT_SCALE_WITH_POINTERS * options.minFontSize) return withPointers.scene
  const withBoxes = buildRows(options, withoutPointers(contents))
  return (withBoxes.columns.grid.fontSize > fontSize ? withBoxes : withPointers).scene
}

/** Builds each server's persistent state on a disk, and its volatile state beside that (Figure 2). */
export function buildStorageScene(options: CloseUpOptions, settings: Settings): CloseUpScene {
  const persistent: BoxedVariable[] = listPersistentVariables(settings)
  const variables = listStorageVariables(options, persistent)
  // A value that is still being written appears on both sides.
  const isBeingWritten = (name: BoxedVariable) =>
    options.serversAtStep.some((server) => hasUnwrittenValue(server, name))
  const contents: RowContents = {
    ...listHighlightedVariables(options),
    beforeLog: variables
      .filter((name) => persistent.includes(name))
      .map((name) => ({ name, source: 'disk' })),
    afterLog: variables
      .filter((name) => !persistent.includes(name) || isBeingWritten(name))
      .map((name) => ({ name, source: 'memory' })),
    pointerLines: [],
  }
  const { scene, ...layout } = buildRows(options, contents, TITLE_EM)
  return combineScenes({ shapes: buildStorageAreas(layout) }, scene)
}

/** Whether a server is still writing a new value of `name`, which must be currentTerm or votedFor, to its disk. */
function hasUnwrittenValue(
  { writing, currentTerm, votedFor }: ServerViewModel,
  name: BoxedVariable,
): boolean {
  if (writing === null) return false
  return name === 'currentTerm' ? writing.durableTerm !== currentTerm : writing.durableVote !== votedFor
}

/**
 * Lists the highlighted variables, or all if none is. If only persistent ones are highlighted, adds the state machine,
 * so that there is something in memory.
 */
function listStorageVariables(
  options: CloseUpOptions,
  persistent: readonly BoxedVariable[],
): BoxedVariable[] {
  const all: BoxedVariable[] = ['currentTerm', 'votedFor', 'commitIndex', 'lastApplied', 'stateMachine']
  const highlighted = all.filter((name) => isHighlighted(options, name))
  if (highlighted.length === 0) return all
  const hasVolatile = highlighted.some((name) => !persistent.includes(name))
  return hasVolatile ? highlighted : [...highlighted, 'stateMachine']
}

/** The height of the titles “On disk” and “In memory”. */
const TITLE_EM = 2
const HEADING_EM = 1.5
/** The height of a row. The font shrinks, down to its minimum, to give each row the `wanted` height. */
const ROW_EM = { min: 1.3, wanted: 2.2, max: 2.8 } as const
const ROW_GAP_EM = 0.5
/** The gap below a row's pointers, which replaces `ROW_GAP_EM`. */
const POINTER_GAP_EM = 0.3
/** The distance from the middle of the headings down to the first row. */
const HEADING_OFFSET_EM = 0.8
/** How far the disk reaches into the names' column and past the log, and how far it stops before an unwritten entry. */
const DISK_EDGE_EM = { left: 0.3, right: 0.2, notch: 0.18 } as const
/** The directions along the y axis in which headings and pointers lead away from their row. */
const UP = -1
const DOWN = 1

interface RowsLayout {
  readonly columns: RowColumns
  readonly top: number
  /** A row's `band` is its y and height. */
  readonly rows: readonly { readonly server: ServerViewModel; readonly band: Band }[]
}

/** Builds a row for each highlighted server, under one line of headings. `titleEm` is left free above them. */
function buildRows(options: CloseUpOptions, contents: RowContents, titleEm = 0) {
  const servers = listHighlightedServers(options)
  const lines = contents.pointerLines
  const belowRowEm = lines.length * POINTER_LINE_EM + (lines.length > 0 ? POINTER_GAP_EM : ROW_GAP_EM)
  const heightEm = titleEm + HEADING_EM + servers.length * (ROW_EM.wanted + belowRowEm)
  const fontSize = fitFontSize(options, measureRows(options, contents), heightEm)
  const columns = layOutRowColumns(options, contents, fontSize)
  const { grid } = columns

  // If the headings are too wide for their boxes, they are staggered: every other one is raised by `STAGGER_EM`.
  const headerEm = titleEm + HEADING_EM + (columns.isStaggered ? STAGGER_EM : 0)
  // The servers share the height below the header equally. Each one's slot holds its row and the space below it.
  const availableEm = options.height / fontSize - MARGIN_EM - headerEm
  const slotEm = Math.min(availableEm / servers.length, ROW_EM.max + belowRowEm)
  const rowHeight = clamp(slotEm - belowRowEm, ROW_EM.min, ROW_EM.max) * fontSize
  // Center the picture vertically.
  const unusedEm = MARGIN_EM + availableEm - slotEm * servers.length
  const top = (unusedEm / 2) * fontSize

  const rows = servers.map((server, i) => ({
    server,
    band: { y: top + (headerEm + i * slotEm) * fontSize, height: rowHeight },
  }))
  const headingY = top + (headerEm - HEADING_OFFSET_EM) * fontSize
  const scene = combineScenes(
    { shapes: [...buildIndexLabels(grid, headingY), ...buildHeadings(options, columns, headingY, UP)] },
    ...rows.flatMap(({ server, band }) => [
      buildNameDisc(server, columns.nameX, band, fontSize),
      buildBoxes(options, server, columns, band),
      { shapes: buildLog(server, grid, band, options) },
      buildPointers(options, server, { grid, lines }, { y: band.y + band.height, away: DOWN }),
    ]),
  )
  return { scene, columns, top, rows }
}

/**
 * Builds the backgrounds of “On disk” and “In memory”. The disk's right edge has a notch in each row whose last entries
 * are not written yet, so that those lie in memory.
 */
function buildStorageAreas({ columns, top, rows }: RowsLayout): Shape[] {
  const { grid, nameX, right } = columns
  const { fontSize } = grid
  const pad = (ROW_GAP_EM / 2) * fontSize
  const left = nameX + (NAME_WIDTH_EM - DISK_EDGE_EM.left) * fontSize
  const logWidth = (grid.last - grid.first + 1) * grid.pitch
  const diskRight = grid.x + logWidth + DISK_EDGE_EM.right * fontSize
  const lastBand = rows.at(-1)?.band ?? { y: top, height: 0 }
  const bottom = lastBand.y + lastBand.height + pad
  const rightEdge = rows.map(({ server, band }) => {
    const lastWritten = getLastIndexOnDisk(server)
    const isLogWritten = lastWritten >= server.lastIndex
    const edgeX = isLogWritten
      ? diskRight
      : indexBox(grid, band, lastWritten + 1).x - DISK_EDGE_EM.notch * fontSize
    // In SVG path syntax: go down to the row's top, sideways to `edgeX`, and down to the row's bottom.
    return `V${band.y - pad}H${edgeX}V${band.y + band.height + pad}`
  })
  // Go along the top edge, down the right edge, back to the left, and close the path.
  const diskOutline = `M${left} ${top}H${diskRight}${rightEdge.join('')}H${left}z`
  const title = (text: string, x: number) =>
    textShape(text, { x, y: top + fontSize }, { fontSize, style: 'title' })
  return [
    rectShape('card', { x: left, y: top, width: right - left, height: bottom - top }),
    pathShape('disk', diskOutline),
    title(t('On disk'), (left + diskRight) / 2),
    title(t('In memory'), (diskRight + right) / 2),
  ]
}
