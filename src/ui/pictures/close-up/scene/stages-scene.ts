// A lesson's picture in the style of Figure 8 of the Raft paper: the servers' logs at several stages (a), (b), … of a
// story, side by side. Each stage is a panel. The last one is the current stage, and follows playback. Sizes are in
// pixels unless their name says ems.

import { sum } from 'd3-array'
import { clamp } from '#core/base/clamp.ts'
import { t } from '#core/i18n/translate.ts'
import type { ServerViewModel } from '#engine/protocol/protocol.ts'
import { formatServerName } from '../../../components/format.ts'
import { centerOf } from '../../common/geometry.ts'
import { rectShape, type Shape, textShape } from '../../logs/scene/shapes.ts'
import {
  buildIndexLabels,
  buildLog,
  CROWN_OR_CROSS_WIDTH_EM,
  crownOrCrossShape,
  describeRow,
  type LogGrid,
} from './log-row.ts'
import type { CloseUpScene } from './scene.ts'
import { type CloseUpOptions, combineScenes, fitFontSize, MARGIN_EM } from './scene.ts'

/** The logs at one stage. */
export interface FigurePanel {
  /** Its letter. */
  readonly name: string
  readonly servers: readonly ServerViewModel[]
}

const WIDTH_EM = {
  /** The servers' names, left of all panels. */
  names: 1.9,
  /** The start of a panel. */
  gutter: CROWN_OR_CROSS_WIDTH_EM,
  /** The space after a panel. */
  gap: 0.5,
  /** A log entry in an earlier stage. */
  earlierCell: 1.9,
  /** A log entry in the current stage. It grows up to `maxCell`. */
  cell: 3.2,
  maxCell: 4.4,
  /** The space between a panel's last entry and its right edge. */
  rightPadding: 0.15,
} as const
/** The factor by which the entries of earlier stages can grow. */
const MAX_EARLIER_CELL_SCALE = 1.15
/** How many log indexes a panel shows. */
const COLUMN_COUNT = { min: 2, max: 8 } as const
const HEIGHT_EM = {
  /** The index numbers at the top of a panel. */
  indexes: 1.5,
  /** A server's row, including its gap. It grows up to `maxRow`. */
  row: 2.2,
  maxRow: 3,
  minRowGap: 0.3,
  maxEarlierCell: 2,
  /** The stage's letter at the bottom of a panel. */
  caption: 1.6,
} as const
const LABELS_HEIGHT_EM = HEIGHT_EM.indexes + HEIGHT_EM.caption
/** How far the center of the index numbers is from a panel's top. */
const INDEXES_OFFSET_EM = 0.6 * HEIGHT_EM.indexes
/** How far the center of the stage's letter is from a panel's bottom. */
const CAPTION_OFFSET_EM = 0.55 * HEIGHT_EM.caption
/** The CSS classes of the panels' backgrounds. */
const STYLE = { currentPanel: 'value', earlierPanel: 'card' } as const
/** The gap between two rows at which the outlines of highlighted entries do not touch. */
const OUTLINED_GAP_PX = 13
/** The height that an entry needs for its term and its command. */
const TWO_LINE_CELL_EM = 2.6

const countColumns = (logs: readonly ServerViewModel[]): number =>
  clamp(Math.max(...logs.map(({ lastIndex }) => lastIndex)), COLUMN_COUNT.min, COLUMN_COUNT.max)

/**
 * Builds the `earlier` stages as small panels with only the entries' terms, and then the current stage, whose letter is
 * `name`, with their commands too.
 */
export function buildStagesScene(
  options: CloseUpOptions,
  name: string,
  earlier: readonly FigurePanel[],
): CloseUpScene {
  const { servers } = options
  const { fontSize, left, earlierCellEm, currentCellEm, currentColumns } = fitPanels(options, earlier)
  const rowPitch = Math.min(
    HEIGHT_EM.maxRow * fontSize,
    (options.height - (MARGIN_EM + LABELS_HEIGHT_EM) * fontSize) / servers.length,
  )
  const height = servers.length * rowPitch + LABELS_HEIGHT_EM * fontSize
  const vertical = { top: (options.height - height) / 2, height, rowPitch }

  const panels: CloseUpScene[] = []
  let panelLeft = left + WIDTH_EM.names * fontSize
  for (const [i, stage] of [...earlier, { name, servers }].entries()) {
    const isCurrent = i === earlier.length
    const columnCount = isCurrent ? currentColumns : countColumns(stage.servers)
    const cellWidth = (isCurrent ? currentCellEm : earlierCellEm) * fontSize
    const logLeft = panelLeft + WIDTH_EM.gutter * fontSize
    const grid = { x: logLeft, pitch: cellWidth, first: 1, last: columnCount, fontSize }
    panels.push(buildPanel(options, stage, { ...vertical, grid, isCurrent }))
    panelLeft = logLeft + columnCount * cellWidth + WIDTH_EM.gap * fontSize
  }
  const names = servers.map(({ id }, i) => {
    const y = vertical.top + HEIGHT_EM.indexes * fontSize + (i + 0.5) * rowPitch
    return textShape(formatServerName(id), { x: left, y, align: 'left' }, { fontSize, style: 'title' })
  })
  return combineScenes({ shapes: names }, ...panels)
}

/** Chooses the font size and the widths of the entries so that the panels fit, and the `left` edge that centers them. */
function fitPanels(options: CloseUpOptions, earlier: readonly FigurePanel[]) {
  const { servers, serversAtStep } = options
  const serversAtStageStart = earlier.at(-1)?.servers ?? []
  // The current panel is wide enough for the logs at the start and the end of its stage, so that the layout does not
  // shift when entries are appended or deleted.
  const currentColumns = countColumns([...servers, ...serversAtStep, ...serversAtStageStart])
  const earlierColumns = sum(earlier, (stage) => countColumns(stage.servers))

  const fixedWidthEm = WIDTH_EM.names + (earlier.length + 1) * (WIDTH_EM.gutter + WIDTH_EM.gap)
  const wantedCellsEm = earlierColumns * WIDTH_EM.earlierCell + currentColumns * WIDTH_EM.cell
  const wantedHeightEm = LABELS_HEIGHT_EM + servers.length * HEIGHT_EM.row
  const fontSize = fitFontSize(options, fixedWidthEm + wantedCellsEm, wantedHeightEm)

  // The earlier panels get their share of the width first, and the current panel can use what remains.
  const availableCellsEm = options.width / fontSize - 2 * MARGIN_EM - fixedWidthEm
  const earlierCellEm =
    WIDTH_EM.earlierCell * Math.min(MAX_EARLIER_CELL_SCALE, availableCellsEm / wantedCellsEm)
  const remainingEm = availableCellsEm - earlierColumns * earlierCellEm
  const currentCellEm = Math.min(WIDTH_EM.maxCell, remainingEm / currentColumns)

  const unusedEm = remainingEm - currentColumns * currentCellEm
  const left = (MARGIN_EM + unusedEm / 2) * fontSize
  return { fontSize, left, earlierCellEm, currentCellEm, currentColumns }
}

interface PanelLayout {
  readonly top: number
  readonly height: number
  /** The distance from one server's row to the next. */
  readonly rowPitch: number
  readonly grid: LogGrid
  readonly isCurrent: boolean
}

function buildPanel(
  options: CloseUpOptions,
  { name, servers }: FigurePanel,
  layout: PanelLayout,
): CloseUpScene {
  const { top, height, rowPitch, grid, isCurrent } = layout
  const { fontSize } = grid
  const x = grid.x - WIDTH_EM.gutter * fontSize
  const box = {
    x,
    y: top,
    width: grid.x + grid.last * grid.pitch + WIDTH_EM.rightPadding * fontSize - x,
    height,
  }
  const cellHeight = chooseCellHeight(layout, options.minFontSize)
  const rows = servers.map((server, i) => {
    const y = top + HEIGHT_EM.indexes * fontSize + (i + 0.5) * rowPitch
    const band = { y: y - cellHeight / 2, height: cellHeight }
    // Only the current panel outlines what the lesson highlights (`targets`) and labels entries with their commands.
    // While the lesson's question is open, `buildLog` hides a commitIndex that the learner is asked for.
    const log = buildLog(server, grid, band, {
      targets: isCurrent ? options.targets : [],
      hasOpenQuestion: options.hasOpenQuestion,
      hasLabels: isCurrent,
    })
    return {
      shapes: [...log, crownOrCrossShape(server, x, band, fontSize)],
      description: isCurrent ? [describeRow(server)] : [],
    }
  })
  const anchor = { x: centerOf(box).x, y: top + height - CAPTION_OFFSET_EM * fontSize }
  const shapes: Shape[] = [
    rectShape(isCurrent ? STYLE.currentPanel : STYLE.earlierPanel, box),
    ...buildIndexLabels(grid, top + INDEXES_OFFSET_EM * fontSize),
    textShape(`(${name})`, anchor, { fontSize, style: isCurrent ? 'title' : 'note' }),
  ]
  return combineScenes({ shapes, description: isCurrent ? [t('Stage ({name})', { name })] : [] }, ...rows)
}

/** Returns the height of a log entry, which is that of its row less the gap between rows. */
function chooseCellHeight(
  { rowPitch, grid: { fontSize }, isCurrent }: PanelLayout,
  minFontSize: number,
): number {
  // The gap shrinks, down to a minimum, to leave an entry enough height for two lines in the smallest font.
  const heightLeftForGap = rowPitch - TWO_LINE_CELL_EM * minFontSize
  const wantedGap = Math.min(OUTLINED_GAP_PX, heightLeftForGap)
  const gap = Math.max(HEIGHT_EM.minRowGap * fontSize, wantedGap)
  const fullHeight = rowPitch - gap
  return isCurrent ? fullHeight : Math.min(fullHeight, HEIGHT_EM.maxEarlierCell * fontSize)
}
