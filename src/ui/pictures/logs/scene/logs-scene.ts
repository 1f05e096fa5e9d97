import { dequal } from 'dequal'
import type { PlaybackMoment } from '#engine/client/playback/moment.ts'
import type { Size } from '../../common/geometry.ts'
import type { LogColumns } from './columns.ts'
import { buildForgottenCommit, type ForgottenCommit } from './forgotten-commit.ts'
import { buildIndexes, buildTitles, type IndexHeading } from './header.ts'
import { layOutLogs } from './layout.ts'
import { buildLostEntries } from './lost-entries.ts'
import type { LogsSceneOptions } from './options.ts'
import {
  buildExpectedEntries,
  buildIndexMarkers,
  buildRowNote,
  buildRowShading,
  buildSurvivalNote,
} from './row-marks.ts'
import { buildRows, type LogRow } from './rows.ts'
import type { Shape } from './shapes.ts'
import { buildSlots } from './slots.ts'
import { buildCompaction, buildSnapshotCopy, buildSnapshotTransfer, type SnapshotCopy } from './snapshots.ts'
import { buildStageMarks } from './stage-marks.ts'
import { buildApplyArrow } from './state-machines.ts'
import { buildTallies, type PlacedCopyCount } from './tallies.ts'
import { SceneTiming } from './timing.ts'
import { listWholeEventStages } from './whole-events.ts'

/** The picture of the logs at one moment. All sizes are in CSS pixels. */
export interface LogsScene extends Size {
  readonly fontSize: number
  readonly minFontSize: number
  readonly columns: LogColumns
  readonly indexes: readonly IndexHeading[]
  readonly rows: readonly LogRow[]
  /** The ID of the follower whose log repair the picture is showing, or `null`. */
  readonly followed: number | null
  /** The snapshot, or its chunk, that is in flight to that follower. Other messages appear only on the ring. */
  readonly snapshotCopy: SnapshotCopy | null
  /** For each leader, the count of copies of the entry that it is committing. */
  readonly tallies: readonly PlacedCopyCount[]
  /** The note about a committed entry that no running server knows to be committed. */
  readonly forgottenCommit: ForgottenCommit | null
  /** The entries that were recently lost from each log, outside the stages of a repair. */
  readonly losses: readonly { readonly server: number; readonly shapes: readonly Shape[] }[]
  /** The outlines and notes of a repair's stages. */
  readonly stageMarks: readonly Shape[]
  /** The title, the legend and the headings other than the indexes. */
  readonly titles: readonly Shape[]
  /** The ruled, empty places after the end of each log. */
  readonly slots: readonly Shape[]
  /** The markers, arrows and notes in and beside the rows. */
  readonly marks: readonly Shape[]
  /** For how many more milliseconds of playback the picture stays the same, unless an event comes first. */
  readonly steadyMs: number
}

/**
 * Builds the picture of all logs, with a row per server and a column per index as in Figure 7 of the Raft paper. It is
 * a pure function. Entries outside the frame's window of each log are not drawn.
 */
export function buildLogsScene(moment: PlaybackMoment, options: LogsSceneOptions): LogsScene {
  const { frame } = moment
  const timing = new SceneTiming(moment, options, (unfinished) =>
    listWholeEventStages(unfinished, moment.schedule.story, options),
  )
  const layout = layOutLogs(frame, timing, options)
  const { columns, fontSize, minFontSize } = layout
  const rows = buildRows(layout)
  const tallies = buildTallies(layout)
  // The note about a forgotten commit shares its line with the tallies and the notes of a repair's stages.
  const isTallyLineFree = tallies.length === 0 && timing.logStages.length === 0
  const scene = {
    width: options.width,
    height: options.height,
    fontSize,
    minFontSize,
    columns,
    indexes: buildIndexes(layout),
    rows,
    stageMarks: buildStageMarks(layout),
    followed: timing.logStages[0]?.follower ?? layout.transfers[0]?.server ?? null,
    snapshotCopy: buildSnapshotCopy(layout),
    tallies,
    forgottenCommit: isTallyLineFree ? buildForgottenCommit(layout) : null,
    losses: layout.losses.map((loss) => ({
      server: loss.server,
      shapes: buildLostEntries(layout, loss),
    })),
    titles: buildTitles(layout, rows),
    marks: [
      ...frame.servers.flatMap((server) => [
        ...buildRowShading(layout, server.id),
        ...buildExpectedEntries(layout, server),
        ...buildRowNote(layout, server),
        ...buildSurvivalNote(layout, server),
        ...buildApplyArrow(layout, server),
        ...buildCompaction(layout, server),
        ...buildSnapshotTransfer(layout, server),
      ]),
      ...buildIndexMarkers(layout),
    ],
  }
  const marks = listShapeGroups({ ...scene, slots: [] }).flatMap(({ shapes }) => shapes)
  const slots = rows.flatMap((row) => buildSlots(layout, row, marks))
  // `timing.steadyMs` is only complete once everything above has been built.
  return { ...scene, slots, steadyMs: timing.steadyMs }
}

/** Returns a memoized `buildLogsScene`, which returns the same object as long as the picture does not change. */
export function createLogsSceneBuilder(): typeof buildLogsScene {
  let cached: CachedScene | undefined
  return (moment, options) => {
    const { frame } = moment
    const ageMs = moment.ageOf({ event: frame.eventCount - 1, at: frame.lastEventAt })
    if (cached === undefined || !canReuse(cached, moment, options, ageMs))
      cached = { moment, options, ageMs, scene: buildLogsScene(moment, options) }
    return cached.scene
  }
}

/** A scene, and the inputs that it was built from. */
interface CachedScene {
  readonly moment: PlaybackMoment
  readonly options: LogsSceneOptions
  /** How long playback had been past the frame's last event. */
  readonly ageMs: number
  readonly scene: LogsScene
}

/** Whether the inputs are the same, except that playback may have advanced by less than `steadyMs`. */
function canReuse(
  cached: CachedScene,
  moment: PlaybackMoment,
  options: LogsSceneOptions,
  ageMs: number,
): boolean {
  const hasSameInputs =
    cached.moment.frame === moment.frame &&
    cached.moment.schedule === moment.schedule &&
    cached.moment.stages[0]?.kind === moment.stages[0]?.kind &&
    dequal(cached.options, options)
  if (!hasSameInputs) return false
  if (moment === cached.moment) return true
  const isLater = ageMs >= cached.ageMs && moment.transition >= cached.moment.transition
  return isLater && ageMs - cached.ageMs < cached.scene.steadyMs
}

/** Lists a scene's shapes in drawing order, in groups whose keys stay the same from one moment to the next. */
export function listShapeGroups(
  scene: Omit<LogsScene, 'steadyMs'>,
): { key: string; shapes: readonly Shape[] }[] {
  return [
    { key: 'titles', shapes: scene.titles },
    { key: 'slots', shapes: scene.slots },
    { key: 'marks', shapes: scene.marks },
    ...scene.tallies.map(({ shapes }, i) => ({ key: `tally ${i}`, shapes })),
    { key: 'forgotten commit', shapes: scene.forgottenCommit?.shapes ?? [] },
    ...scene.losses.map(({ server, shapes }) => ({ key: `loss ${server}`, shapes })),
    { key: 'stage', shapes: scene.stageMarks },
    { key: 'snapshot', shapes: scene.snapshotCopy?.shapes ?? [] },
  ]
}
