// The close-ups that show one row for each server: its variables, and what it keeps on disk and in memory.

import { listPersistentVariables } from '#core/bugs/bugs.ts'
import { t } from '#core/i18n/translate.ts'
import type { Settings } from '#core/simulation/model/settings.ts'
import type { ServerViewModel } from '#engine/protocol/protocol.ts'
import { pathShape, rectShape, type Shape, textShape } from '../../cluster/logs/scene/shapes.ts'
import type { Band } from '../../cluster/scene/geometry.ts'
import { clamp } from '../../cluster/scene/geometry.ts'
import { getLastIndexOnDisk } from '../../cluster/selectors/storage.ts'
import { buildIndexLabels, buildLog, buildName, indexBox, NAME_WIDTH_EM } from './log-row.ts'
import type { CloseUpScene } from './scene.ts'
import {
  type CloseUpOptions,
  combineScenes,
  fitFontSize,
  isNamed,
  listNamedServers,
  MARGIN_EM,
} from './scene.ts'
import {
  type BoxedVariable,
  buildBoxes,
  buildHeadings,
  buildPointers,
  layOutRowColumns,
  listNamedVariables,
  measureRows,
  POINTER_LINE_EM,
  type RowColumns,
  type RowContents,
  withoutPointers,
} from './variables.ts'

/** Pointers must leave the text this much larger than the minimum. */
const MIN_POINTER_ENLARGEMENT = 1.1

/** Builds the logs with the variables that a step highlights. Indexes point at entries, unless that makes the picture tiny. */
export function buildVariablesScene(options: CloseUpOptions): CloseUpScene {
  const contents = listNamedVariables(options)
  const pointed = buildRows(options, contents, 0)
  const { fontSize } = pointed.columns.grid
  if (fontSize >= MIN_POINTER_ENLARGEMENT * options.minFontSize) return pointed.scene
  const boxed = buildRows(options, withoutPointers(contents), 0)
  return (boxed.columns.grid.fontSize > fontSize ? boxed : pointed).scene
}

/** Builds each server's persistent state on a disk, and its volatile state beside that (Figure 2). */
export function buildStorageScene(options: CloseUpOptions, settings: Settings): CloseUpScene {
  const all: BoxedVariable[] = ['currentTerm', 'votedFor', 'commitIndex', 'lastApplied', 'stateMachine']
  const named = all.filter((name) => isNamed(options, name))
  const saved: BoxedVariable[] = listPersistentVariables(settings)
  const hasVolatile = named.some((name) => !saved.includes(name))
  const shown = named.length === 0 ? all : hasVolatile ? named : [...named, 'stateMachine' as const]
  // A value that is still being written appears on both sides.
  const isPending = (name: BoxedVariable) =>
    options.serversAtStep.some(
      ({ writing, currentTerm, votedFor }) =>
        writing !== null &&
        (name === 'currentTerm' ? writing.durableTerm !== currentTerm : writing.durableVote !== votedFor),
    )
  const contents: RowContents = {
    ...listNamedVariables(options),
    before: shown.filter((name) => saved.includes(name)).map((name) => ({ name, source: 'disk' })),
    after: shown
      .filter((name) => !saved.includes(name) || isPending(name))
      .map((name) => ({ name, source: 'memory' })),
    pointerLines: [],
  }
  const { scene, ...layout } = buildRows(options, contents, TITLE_EM)
  return combineScenes({ shapes: buildStorageAreas(layout) }, scene)
}

const TITLE_EM = 2
const HEADING_EM = 1.5
const ROW_EM = { min: 1.3, wanted: 2.2, max: 2.8 } as const
const ROW_GAP_EM = 0.5

interface RowsLayout {
  readonly columns: RowColumns
  readonly top: number
  readonly rows: readonly { readonly server: ServerViewModel; readonly band: Band }[]
}

function buildRows(options: CloseUpOptions, contents: RowContents, titleEm: number) {
  const servers = listNamedServers(options)
  const lines = contents.pointerLines
  const below = lines.length * POINTER_LINE_EM + (lines.length > 0 ? 0.3 : ROW_GAP_EM)
  const heightEm = titleEm + HEADING_EM + servers.length * (ROW_EM.wanted + below)
  const fontSize = fitFontSize(options, measureRows(options, contents), heightEm)
  const columns = layOutRowColumns(options, contents, fontSize)
  const { grid } = columns
  const header = titleEm + HEADING_EM + (columns.isStaggered ? 1.15 : 0)
  const room = options.height / fontSize - MARGIN_EM - header
  const pitch = Math.min(room / servers.length, ROW_EM.max + below)
  const top = ((MARGIN_EM + room - pitch * servers.length) / 2) * fontSize
  const height = clamp(pitch - below, ROW_EM.min, ROW_EM.max) * fontSize
  const rows = servers.map((server, i) => ({
    server,
    band: { y: top + (header + i * pitch) * fontSize, height },
  }))
  const headingY = top + (header - 0.8) * fontSize
  const scene = combineScenes(
    { shapes: [...buildIndexLabels(grid, headingY), ...buildHeadings(options, columns, headingY, -1)] },
    ...rows.flatMap(({ server, band }) => [
      buildName(server, columns.nameX, band, fontSize),
      buildBoxes(options, server, columns, band),
      { shapes: buildLog(server, grid, band, options) },
      buildPointers(options, server, { grid, lines }, { y: band.y + band.height, away: 1 }),
    ]),
  )
  return { scene, columns, top, rows }
}

/** The disk's outline steps back in the rows whose last entries are not written yet. */
function buildStorageAreas({ columns, top, rows }: RowsLayout): Shape[] {
  const { grid, nameX, right } = columns
  const { fontSize } = grid
  const pad = (ROW_GAP_EM / 2) * fontSize
  const left = nameX + (NAME_WIDTH_EM - 0.3) * fontSize
  const split = grid.x + (grid.last - grid.first + 1) * grid.pitch + 0.2 * fontSize
  const last = rows.at(-1)?.band ?? { y: top, height: 0 }
  const bottom = last.y + last.height + pad
  const edge = rows.map(({ server, band }) => {
    const written = getLastIndexOnDisk(server)
    const x = written < server.lastIndex ? indexBox(grid, band, written + 1).x - 0.18 * fontSize : split
    return `V${band.y - pad}H${x}V${band.y + band.height + pad}`
  })
  const title = (text: string, x: number) =>
    textShape(text, { x, y: top + fontSize }, { fontSize, style: 'title' })
  return [
    rectShape('card', { x: left, y: top, width: right - left, height: bottom - top }),
    pathShape('disk', `M${left} ${top}H${split}${edge.join('')}H${left}z`),
    title(t('On disk'), (left + split) / 2),
    title(t('In memory'), (split + right) / 2),
  ]
}
