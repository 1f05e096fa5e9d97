import { dequal } from 'dequal'
import { listLeaders } from '#analysis/queries/cluster.ts'
import { t } from '#core/i18n/translate.ts'
import type { PlaybackMoment } from '#engine/client/run/moment.ts'
import type { Size } from '../../scene/geometry.ts'
import { createSkipTest } from '../../selectors/skipped-commands.ts'
import type { LogColumns } from './columns.ts'
import { buildConsistencyCheck, type ConsistencyCheck } from './consistency-check.ts'
import { buildErasedEntries } from './erased-entries.ts'
import { buildForgottenCommit, type ForgottenCommit } from './forgotten-commit.ts'
import { buildIndexes, buildTitles, type IndexHeading } from './header.ts'
import { type LogsLayout, layOutLogs } from './layout.ts'
import { hasNumbers, type LogsSceneOptions } from './options.ts'
import { buildRepairRequest, type PlacedRequest } from './requests.ts'
import {
  buildExpectedEntries,
  buildIndexMarkers,
  buildLogTray,
  buildRowNote,
  buildRowShading,
  buildSurvivalNote,
} from './row-marks.ts'
import { buildRows, type LogRow } from './rows.ts'
import { fitTextIn, type Shape } from './shapes.ts'
import { buildCompaction, buildSnapshotTransfer } from './snapshots.ts'
import { buildStageMarks } from './stage-marks.ts'
import { buildApplyArrow } from './state-machines.ts'
import { buildTallies, type PlacedCopyCount } from './tallies.ts'
import { SceneTiming } from './timing.ts'

/** The picture of the logs at one moment. All sizes are in CSS pixels. */
export interface LogsScene extends Size {
  readonly fontSize: number
  readonly minFontSize: number
  readonly columns: LogColumns
  readonly indexes: readonly IndexHeading[]
  readonly rows: readonly LogRow[]
  /** The follower whose repair is in focus, if any. */
  readonly followed: number | null
  /** The request that is on its way to that follower. All other messages are left to the ring. */
  readonly request: PlacedRequest | null
  readonly tallies: readonly PlacedCopyCount[]
  readonly forgottenCommit: ForgottenCommit | null
  readonly check: ConsistencyCheck | null
  readonly erasures: readonly { readonly server: number; readonly shapes: readonly Shape[] }[]
  /** The marks of a repair that is told in stages. */
  readonly stageMarks: readonly Shape[]
  /** The title, the legend and the headings other than the indexes. */
  readonly titles: readonly Shape[]
  /** The markers, arrows and notes in and beside the rows. */
  readonly marks: readonly Shape[]
  /** For how many more milliseconds of viewing time the picture stays the same, unless an event comes first. */
  readonly steadyMs: number
}

/**
 * Builds the picture of all logs, with a row per server and a column per index as in Figure 7 of the Raft paper.
 * It is a pure function. It draws only the entries that the frame includes, so request the frame with a log
 * window that covers `columns.first` to `columns.last`.
 */
export function buildLogsScene(moment: PlaybackMoment, options: LogsSceneOptions): LogsScene {
  const { frame } = moment
  const timing = new SceneTiming(moment, options)
  const layout = layOutLogs(frame, timing, options)
  const { columns, fontSize, minFontSize } = layout
  const rows = buildRows(layout, createSkipTest(moment))
  const tallies = buildTallies(layout)
  const check = buildConsistencyCheck(layout)
  const scene = {
    width: options.width,
    height: options.height,
    fontSize,
    minFontSize,
    columns,
    indexes: buildIndexes(layout),
    rows,
    stageMarks: buildStageMarks(layout),
    followed: timing.repairStages[0]?.follower ?? layout.repairs[0]?.server ?? null,
    request: buildRepairRequest(layout),
    tallies,
    forgottenCommit:
      tallies.length === 0 && timing.repairStages.length === 0 ? buildForgottenCommit(layout) : null,
    check,
    erasures: layout.erasures.map((erasure) => ({
      server: erasure.server,
      shapes: buildErasedEntries(layout, erasure),
    })),
    titles: buildTitles(layout, rows),
    marks: [
      ...buildEmptyNote(layout),
      ...frame.servers.flatMap((server) => [
        ...buildRowShading(layout, server.id),
        ...buildLogTray(layout, server.id),
        ...buildExpectedEntries(layout, server),
        ...buildRowNote(layout, server, check),
        ...buildSurvivalNote(layout, server),
        ...buildApplyArrow(layout, server),
        ...buildCompaction(layout, server),
        ...buildSnapshotTransfer(layout, server, check?.shapes ?? []),
      ]),
      ...buildIndexMarkers(layout),
    ],
  }
  // This is known only once every part has consulted the timing.
  return { ...scene, steadyMs: timing.steadyMs }
}

/** Returns a memoized `buildLogsScene`, which returns the same object for as long as nothing in the picture changes. */
export function createLogsSceneBuilder(): typeof buildLogsScene {
  let last: { moment: PlaybackMoment; options: LogsSceneOptions; ageMs: number; scene: LogsScene } | undefined
  return (moment, options) => {
    const { frame, transition } = moment
    const ageMs = moment.ageOf({ event: frame.eventCount - 1, at: frame.at })
    if (
      last?.moment.frame === frame &&
      last.moment.repairsStagedUntil === moment.repairsStagedUntil &&
      dequal(last.options, options)
    ) {
      const isLater = ageMs >= last.ageMs && transition >= last.moment.transition
      if (moment === last.moment || (isLater && ageMs - last.ageMs < last.scene.steadyMs)) return last.scene
    }
    last = { moment, options, ageMs, scene: buildLogsScene(moment, options) }
    return last.scene
  }
}

/** Lists a scene's shapes in groups that keep their identity from one moment to the next, bottom first. */
export function listShapeGroups(scene: LogsScene): { key: string; shapes: readonly Shape[] }[] {
  return [
    { key: 'titles', shapes: scene.titles },
    { key: 'marks', shapes: scene.marks },
    ...scene.tallies.map(({ shapes }, i) => ({ key: `tally ${i}`, shapes })),
    { key: 'forgotten commit', shapes: scene.forgottenCommit?.shapes ?? [] },
    ...scene.erasures.map(({ server, shapes }) => ({ key: `erasure ${server}`, shapes })),
    { key: 'stage', shapes: scene.stageMarks },
    { key: 'check', shapes: scene.check?.shapes ?? [] },
    { key: 'request', shapes: scene.request?.shapes ?? [] },
  ]
}

/** Says so while all logs are empty, until a command is on its way. */
function buildEmptyNote({ frame, columns, rows, fontSize, minFontSize, options }: LogsLayout): Shape[] {
  const hasEntries = frame.servers.some(({ lastIndex, unknown }) => lastIndex > 0 || unknown?.includes('log'))
  if (options.emptyText === undefined || hasEntries || frame.clients.some(({ open }) => open.length > 0))
    return []
  if (!hasNumbers(options)) return []
  const canAppend = frame.end !== null || listLeaders(frame.servers).length > 0
  const y = rows[0]?.y ?? 0
  const area = {
    x: columns.left,
    y,
    width: columns.right - columns.left,
    height: (rows.at(-1)?.below.y ?? 0) - y,
  }
  const texts = [...(canAppend ? [options.emptyText] : []), t('No entries yet.')]
  return fitTextIn(texts, area, { fontSize, minFontSize, style: 'note' })
}
