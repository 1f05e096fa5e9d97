import { listLeaders } from '#analysis/queries/cluster.ts'
import { displayIndex } from '#core/base/numbering.ts'
import { t } from '#core/i18n/translate.ts'
import type { PlaybackMoment } from '#engine/client/run/moment.ts'
import { estimateLabelWidth } from '../../scene/geometry.ts'
import { Obstacles } from './clearance.ts'
import { columnOpacity, columnX, type LogColumns } from './columns.ts'
import { buildConsistencyCheck, type ConsistencyCheck } from './consistency-check.ts'
import { buildForgottenCommit, type ForgottenCommit } from './forgotten-commit.ts'
import { buildClient, buildTitles } from './header.ts'
import { type LogsLayout, layOutLogs } from './layout.ts'
import { buildMessages, type PlacedMessage } from './messages.ts'
import type { LogsSceneOptions } from './options.ts'
import {
  buildErasedEntries,
  buildIndexMarkers,
  buildRowNote,
  buildRowShading,
  buildSurvivalNote,
} from './row-marks.ts'
import { buildRows, type LogRow } from './rows.ts'
import { clamp, type Shape, type TextShape, textShape } from './shapes.ts'
import { buildCompaction, buildSnapshotTransfer } from './snapshots.ts'
import { buildApplyArrow } from './state-machines.ts'
import { buildTallies, type PlacedCopyCount } from './tallies.ts'
import { SceneTiming } from './timing.ts'

/** The picture of the logs at one moment. All sizes are in CSS pixels. */
export interface LogsScene {
  readonly width: number
  readonly height: number
  readonly fontSize: number
  readonly minFontSize: number
  readonly columns: LogColumns
  /** The heading of each visible column. */
  readonly indexes: readonly { readonly index: number; readonly label: TextShape }[]
  readonly rows: readonly LogRow[]
  /** The follower whose repair is in focus, if any. */
  readonly followed: number | null
  readonly tallies: readonly PlacedCopyCount[]
  readonly forgottenCommit: ForgottenCommit | null
  readonly check: ConsistencyCheck | null
  readonly erasures: readonly { readonly server: number; readonly shapes: readonly Shape[] }[]
  readonly messages: readonly PlacedMessage[]
  /** The titles and the key, which rarely change. */
  readonly titles: readonly Shape[]
  /** The markers, arrows and notes in and beside the rows. */
  readonly marks: readonly Shape[]
  /** The client, its commands and its replies. */
  readonly client: readonly Shape[]
}

/**
 * Builds the picture of all logs, with a row per server and a column per index as in Figure 7 of the Raft paper.
 * It is a pure function. It draws only the entries that the frame includes, so request the frame with a log
 * window that covers `columns.first` to `columns.last`.
 */
export function buildLogsScene(moment: PlaybackMoment, options: LogsSceneOptions): LogsScene {
  const { reducedMotion = false } = options
  const { frame } = moment
  const layout = layOutLogs(frame, new SceneTiming(moment, reducedMotion), options)
  const { columns, fontSize, minFontSize } = layout
  const rows = buildRows(layout)
  const tallies = buildTallies(layout)
  const check = buildConsistencyCheck(layout)
  const erasures = layout.erasures.map((erasure) => ({
    server: erasure.server,
    shapes: buildErasedEntries(layout, erasure),
  }))
  return {
    width: options.width,
    height: options.height,
    fontSize,
    minFontSize,
    columns,
    indexes: buildIndexes(layout),
    rows,
    followed: layout.repairs[0]?.server ?? null,
    tallies,
    forgottenCommit: tallies.length === 0 ? buildForgottenCommit(layout) : null,
    check,
    erasures,
    messages: buildMessages(layout, findObstacles({ rows, check, erasures })),
    titles: buildTitles(layout, rows),
    marks: [
      ...buildEmptyNote(layout),
      ...frame.servers.flatMap((server) => [
        ...buildRowShading(layout, server.id),
        ...buildRowNote(layout, server, check),
        ...buildSurvivalNote(layout, server),
        ...buildApplyArrow(layout, server),
        ...buildCompaction(layout, server),
        ...buildSnapshotTransfer(layout, server, check?.shapes ?? []),
      ]),
      ...buildIndexMarkers(layout),
    ],
    client: buildClient(layout),
  }
}

/** Messages keep off the entries and the words of a consistency check. */
function findObstacles({ rows, check, erasures }: Pick<LogsScene, 'rows' | 'check' | 'erasures'>): Obstacles {
  const cells = rows.flatMap((row) => row.cells)
  const words = (check?.shapes ?? []).flatMap((shape) =>
    shape.kind === 'label' || (shape.kind === 'entry' && shape.look === 'probe') ? [shape] : [],
  )
  const erased = erasures.flatMap(({ shapes }) => shapes.filter((shape) => shape.kind === 'entry'))
  return new Obstacles([...cells, ...erased, ...words].map(({ box }) => box))
}

/** Lists a scene's shapes in groups that keep their identity from one moment to the next, bottom first. */
export function listShapeGroups(scene: LogsScene): { key: string; shapes: readonly Shape[] }[] {
  return [
    { key: 'titles', shapes: scene.titles },
    { key: 'marks', shapes: scene.marks },
    ...scene.tallies.map(({ shapes }, i) => ({ key: `tally ${i}`, shapes })),
    { key: 'forgotten commit', shapes: scene.forgottenCommit?.shapes ?? [] },
    ...scene.erasures.map(({ server, shapes }) => ({ key: `erasure ${server}`, shapes })),
    { key: 'check', shapes: scene.check?.shapes ?? [] },
    ...scene.messages.map(({ flight, shapes }) => ({ key: `message ${flight.serial}`, shapes })),
    { key: 'client', shapes: scene.client },
  ]
}

function buildIndexes({
  columns,
  indexY: y,
  fontSize: preferred,
  minFontSize,
}: LogsLayout): LogsScene['indexes'] {
  const { first, last, pitch, cellWidth } = columns
  const widthEm = 0.6 * String(displayIndex(last)).length + 0.2
  const fontSize = Math.max(minFontSize, Math.min(preferred, pitch / widthEm))
  // Long indexes label only every other column.
  const step = Math.ceil((widthEm * fontSize) / pitch - 0.001)
  return Array.from({ length: last - first + 1 }, (_, i) => {
    const index = first + i
    const anchor = { x: columnX(columns, index) + cellWidth / 2, y, align: 'center' } as const
    const opacity = index % step === 0 ? columnOpacity(columns, index) : 0
    return {
      index,
      label: textShape(String(displayIndex(index)), anchor, { fontSize, style: 'note', opacity }),
    }
  })
}

/** Says so while all logs are empty, until a command is on its way. */
function buildEmptyNote({ frame, columns, rows, fontSize, minFontSize, options }: LogsLayout): Shape[] {
  const hasEntries = frame.servers.some(({ lastIndex, unknown }) => lastIndex > 0 || unknown?.includes('log'))
  if (options.emptyText === undefined || hasEntries || frame.clients.some(({ open }) => open.length > 0))
    return []
  const canAppend = frame.end !== null || listLeaders(frame.servers).length > 0
  const emptyText = canAppend ? options.emptyText : t('No entries yet.')
  const room = columns.right - columns.left
  const size = clamp(room / estimateLabelWidth(emptyText, 1), minFontSize, fontSize)
  const y = ((rows[0]?.y ?? 0) + (rows.at(-1)?.below.y ?? 0)) / 2
  const fitted = estimateLabelWidth(emptyText, size) <= room + 0.01 ? emptyText : t('No entries yet.')
  return [
    textShape(fitted, { x: columns.left + room / 2, y, align: 'center' }, { fontSize: size, style: 'note' }),
  ]
}
