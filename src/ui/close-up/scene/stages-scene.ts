// A lesson's picture in the style of Figure 8 of the Raft paper: the servers' logs at several *stages* (a), (b), … of a
// story, side by side. Each stage is a panel. The last one is the current stage, and follows playback. Sizes are in
// pixels unless their name says ems.

import { sum } from 'd3-array'
import { t } from '#core/i18n/translate.ts'
import type { ServerViewModel } from '#engine/protocol/protocol.ts'
import { rectShape, type Shape, textShape } from '../../cluster/logs/scene/shapes.ts'
import { centerOf, clamp } from '../../cluster/scene/geometry.ts'
import { formatServerName } from '../../components/format.ts'
import { buildIndexLabels, buildLog, describeRow, type LogGrid, nameShape } from './log-row.ts'
import type { CloseUpScene } from './scene.ts'
import { type CloseUpOptions, combineScenes, fitFontSize, MARGIN_EM } from './scene.ts'

/** The logs at one stage. */
export interface Stage {
  /** Its letter. */
  readonly name: string
  readonly servers: readonly ServerViewModel[]
}

const WIDTH_EM = {
  /** The servers' names, left of all panels. */
  names: 1.9,
  /** The start of a panel, which has a leader's crown or a crashed server's cross. */
  gutter: 1.7,
  /** The space after a panel. */
  gap: 0.5,
  /** A log entry in an earlier stage. */
  earlierCell: 1.9,
  /** A log entry in the current stage. It grows up to `maxCell`. */
  cell: 3.2,
  maxCell: 4.4,
} as const
/** The factor by which the entries of earlier stages can grow. */
const MAX_EARLIER_CELL_SCALE = 1.15
/** How many log indexes a panel shows. */
const COLUMN_COUNT = { min: 2, max: 8 } as const
const HEIGHT_EM = { indexes: 1.5, row: 2.2, maxRow: 3, caption: 1.6 } as const
/** The gap between two rows at which the outlines of highlighted entries do not touch. */
const OUTLINED_GAP_PX = 13
/** The height that an entry needs for its term and its command. The gap between rows shrinks to provide it. */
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
  earlier: readonly Stage[],
): CloseUpScene {
  const { servers, serversAtStep } = options
  // The current panel is wide enough for the logs at the start and the end of its stage, so that the layout does not
  // shift when entries are appended or deleted.
  const columns = countColumns([...servers, ...serversAtStep, ...(earlier.at(-1)?.servers ?? [])])
  const earlierColumns = sum(earlier, (stage) => countColumns(stage.servers))
  const fixedWidthEm = WIDTH_EM.names + (earlier.length + 1) * (WIDTH_EM.gutter + WIDTH_EM.gap)
  const wantedCellsEm = earlierColumns * WIDTH_EM.earlierCell + columns * WIDTH_EM.cell
  const labelsHeightEm = HEIGHT_EM.indexes + HEIGHT_EM.caption
  const fontSize = fitFontSize(
    options,
    fixedWidthEm + wantedCellsEm,
    labelsHeightEm + servers.length * HEIGHT_EM.row,
  )

  const availableCellsEm = options.width / fontSize - 2 * MARGIN_EM - fixedWidthEm
  const earlierPitchEm =
    WIDTH_EM.earlierCell * Math.min(MAX_EARLIER_CELL_SCALE, availableCellsEm / wantedCellsEm)
  const currentPitchEm = Math.min(
    WIDTH_EM.maxCell,
    (availableCellsEm - earlierColumns * earlierPitchEm) / columns,
  )
  const rowPitch = Math.min(
    HEIGHT_EM.maxRow * fontSize,
    (options.height - (MARGIN_EM + labelsHeightEm) * fontSize) / servers.length,
  )
  const height = servers.length * rowPitch + labelsHeightEm * fontSize
  const vertical = { top: (options.height - height) / 2, height, rowPitch }
  const unusedEm = availableCellsEm - earlierColumns * earlierPitchEm - columns * currentPitchEm
  const left = (MARGIN_EM + unusedEm / 2) * fontSize

  let x = left + WIDTH_EM.names * fontSize
  const panels = [...earlier, { name, servers }].map((stage, i) => {
    const isCurrent = i === earlier.length
    const last = isCurrent ? columns : countColumns(stage.servers)
    const grid = {
      x: x + WIDTH_EM.gutter * fontSize,
      pitch: (isCurrent ? currentPitchEm : earlierPitchEm) * fontSize,
      first: 1,
      last,
      fontSize,
    }
    x = grid.x + last * grid.pitch + WIDTH_EM.gap * fontSize
    return buildPanel(options, stage, { ...vertical, grid, isCurrent })
  })
  const names = servers.map(({ id }, i) => {
    const y = vertical.top + HEIGHT_EM.indexes * fontSize + (i + 0.5) * rowPitch
    return textShape(formatServerName(id), { x: left, y, align: 'left' }, { fontSize, style: 'title' })
  })
  return combineScenes({ shapes: names }, ...panels)
}

interface PanelLayout {
  readonly top: number
  readonly height: number
  readonly rowPitch: number
  readonly grid: LogGrid
  readonly isCurrent: boolean
}

function buildPanel(options: CloseUpOptions, { name, servers }: Stage, layout: PanelLayout): CloseUpScene {
  const { top, height, rowPitch, grid, isCurrent } = layout
  const { fontSize } = grid
  const x = grid.x - WIDTH_EM.gutter * fontSize
  const box = { x, y: top, width: grid.x + grid.last * grid.pitch + 0.15 * fontSize - x, height }
  const spareHeight = rowPitch - TWO_LINE_CELL_EM * options.minFontSize
  const gap = Math.max(0.3 * fontSize, Math.min(OUTLINED_GAP_PX, spareHeight))
  const cellHeight = isCurrent ? rowPitch - gap : Math.min(rowPitch - gap, 2 * fontSize)
  const rows = servers.map((server, i) => {
    const y = top + HEIGHT_EM.indexes * fontSize + (i + 0.5) * rowPitch
    const band = { y: y - cellHeight / 2, height: cellHeight }
    const log = buildLog(server, grid, band, {
      targets: isCurrent ? options.targets : [],
      hasOpenQuestion: options.hasOpenQuestion,
      hasLabels: isCurrent,
    })
    const cross = textShape('✕', { x: x + 0.85 * fontSize, y }, { fontSize, style: 'loss' })
    // The panels share one column of names. An empty name draws only the crown, if the server leads.
    const crown = nameShape(server, '', x, band, fontSize)
    return {
      shapes: [...log, server.state === 'down' ? cross : crown],
      description: isCurrent ? [describeRow(server)] : [],
    }
  })
  const anchor = { x: centerOf(box).x, y: top + height - 0.55 * HEIGHT_EM.caption * fontSize }
  const shapes: Shape[] = [
    rectShape(isCurrent ? 'value' : 'card', box),
    ...buildIndexLabels(grid, top + 0.6 * HEIGHT_EM.indexes * fontSize),
    textShape(`(${name})`, anchor, { fontSize, style: isCurrent ? 'title' : 'note' }),
  ]
  return combineScenes({ shapes, description: isCurrent ? [t('Stage ({name})', { name })] : [] }, ...rows)
}
