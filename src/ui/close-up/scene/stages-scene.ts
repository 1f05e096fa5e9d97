// The logs at several stages of a story, side by side as in Figure 8 of the Raft paper.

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

/** Widths in ems. A panel begins with a gutter for the crown. */
const WIDTH_EM = { names: 1.9, gutter: 1.7, gap: 0.5, earlierCell: 1.9, cell: 3.2, maxCell: 4.4 } as const
const HEIGHT_EM = { indexes: 1.5, row: 2.2, maxRow: 3, caption: 1.6 } as const
/** The gap between two rows that keeps their outlines apart. It shrinks if the cells need the height for their two lines of text. */
const OUTLINED_GAP_PX = 13
const TWO_LINE_CELL_EM = 2.6

/** Builds the current stage with its commands, after smaller panels of the earlier ones with only their terms. */
export function buildStagesScene(
  options: CloseUpOptions,
  name: string,
  earlier: readonly Stage[],
): CloseUpScene {
  const { servers, serversAtStep } = options
  const countColumns = (logs: readonly ServerViewModel[]) =>
    clamp(Math.max(...logs.map(({ lastIndex }) => lastIndex)), 2, 8)
  // A stage starts with the logs of the one before. It keeps their columns, so that an erasure moves nothing.
  const columns = countColumns([...servers, ...serversAtStep, ...(earlier.at(-1)?.servers ?? [])])
  const earlierColumns = sum(earlier, (stage) => countColumns(stage.servers))
  const fixed = WIDTH_EM.names + (earlier.length + 1) * (WIDTH_EM.gutter + WIDTH_EM.gap)
  const wanted = earlierColumns * WIDTH_EM.earlierCell + columns * WIDTH_EM.cell
  const chrome = HEIGHT_EM.indexes + HEIGHT_EM.caption
  const fontSize = fitFontSize(options, fixed + wanted, chrome + servers.length * HEIGHT_EM.row)
  const room = options.width / fontSize - 2 * MARGIN_EM - fixed
  const earlierPitch = WIDTH_EM.earlierCell * Math.min(1.15, room / wanted)
  const pitch = Math.min(WIDTH_EM.maxCell, (room - earlierColumns * earlierPitch) / columns)
  const rowPitch = Math.min(
    HEIGHT_EM.maxRow * fontSize,
    (options.height - (MARGIN_EM + chrome) * fontSize) / servers.length,
  )
  const height = servers.length * rowPitch + chrome * fontSize
  const frame = { top: (options.height - height) / 2, height, rowPitch }
  const left = (MARGIN_EM + (room - earlierColumns * earlierPitch - columns * pitch) / 2) * fontSize
  let x = left + WIDTH_EM.names * fontSize
  const panels = [...earlier, { name, servers }].map((stage, i) => {
    const isCurrent = i === earlier.length
    const last = isCurrent ? columns : countColumns(stage.servers)
    const grid = {
      x: x + WIDTH_EM.gutter * fontSize,
      pitch: (isCurrent ? pitch : earlierPitch) * fontSize,
      first: 1,
      last,
      fontSize,
    }
    x = grid.x + last * grid.pitch + WIDTH_EM.gap * fontSize
    return buildPanel(options, stage, { ...frame, grid, isCurrent })
  })
  const names = servers.map(({ id }, i) => {
    const y = frame.top + HEIGHT_EM.indexes * fontSize + (i + 0.5) * rowPitch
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
  const spare = rowPitch - TWO_LINE_CELL_EM * options.minFontSize
  const gap = Math.max(0.3 * fontSize, Math.min(OUTLINED_GAP_PX, spare))
  const cellHeight = Math.min(rowPitch - gap, isCurrent ? Infinity : 2 * fontSize)
  const rows = servers.map((server, i) => {
    const y = top + HEIGHT_EM.indexes * fontSize + (i + 0.5) * rowPitch
    const band = { y: y - cellHeight / 2, height: cellHeight }
    const log = buildLog(server, grid, band, {
      targets: isCurrent ? options.targets : [],
      hasOpenQuestion: options.hasOpenQuestion,
      hasLabels: isCurrent,
    })
    const cross = textShape('✕', { x: x + 0.85 * fontSize, y }, { fontSize, style: 'loss' })
    // The panels share one column of names, so each shows only the crown that would follow the name.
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
