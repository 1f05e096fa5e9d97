// Builds Figure 1 of the Raft paper, the replicated state machine, from the running simulation. The clients are on the
// left, and each server has a row with its disc, its log and its state machine. Entries are animated as they travel
// from a client into the leader's log, to the other logs, and into each state machine.
//
// Sizes are in pixels unless their name says ems.

import { joinPhrases } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { isKeyValueCommand } from '#core/raft/model/commands.ts'
import type { LogEntry } from '#core/raft/model/log.ts'
import type { AppendEntries } from '#core/raft/model/messages.ts'
import { applyKeyValueCommand } from '#core/raft/model/state-machine.ts'
import { createSkipTest } from '#engine/client/playback/skipped-commands.ts'
import type { ServerViewModel } from '#engine/protocol/protocol.ts'
import { formatServerName } from '../../../components/format.ts'
import { messageProgressFraction } from '../../../components/selectors/messages.ts'
import type { EntryLook } from '../../common/EntryGlyph.tsx'
import {
  type Box,
  boxAround,
  centerOf,
  estimateLabelWidth,
  inflate,
  lerpBox,
  rightOf,
  type Size,
  smoothstep,
} from '../../common/geometry.ts'
import { getEntryLook } from '../../logs/scene/rows.ts'
import {
  entryShape,
  fitText,
  formatEntryLabel,
  rectShape,
  snapshotShape,
  textShape,
} from '../../logs/scene/shapes.ts'
import { listStoreAbbreviations } from '../../logs/scene/state-machines.ts'
import { JUST_LEFT as FADE_FRACTION } from '../../logs/scene/timing.ts'
import { fitFontSize, MARGIN_EM, smallFontSize } from '../scene/scene.ts'
import { buildClients, measureClients } from './clients.ts'
import { CROWNED_SPACING_RADII, isCutOff, MIN_RADIUS_EM, serverShape } from './discs.ts'
import {
  colorTermOf,
  type FactRecordOf,
  type FigureOptions,
  type FigureScene,
  findFirstMovingEvent,
  listFacts,
  progressOf,
} from './figure.ts'
import {
  type FigureShape,
  fade,
  LINE_HEIGHT_EM,
  lineShape,
  panelShape,
  pointAlong,
  sampleCurve,
  stackText,
} from './figure-shapes.ts'
import { layOutServerRows, measureServerRowsEm, ROW_EM } from './server-rows.ts'

/**
 * The columns are, from left to right: client | lane | disc | log | arrow | machine. The `lane` holds the clients'
 * arrows, and `arrow` leads from the log to the state machine. These are their widths, except that `machine` is a
 * minimum and the log takes what is left.
 */
const COLUMN_EM = {
  wide: { client: 6.4, lane: 4, disc: 4, arrow: 4.6, machine: 7 },
  narrow: { client: 5.2, lane: 3, disc: 3.4, arrow: 4.2, machine: 5.6 },
} as const
/** The width that the wide columns need. */
const WIDTH_EM = 41
/** The width that the narrow columns need, with one entry. */
const MIN_WIDTH_EM = 26
/** The part of the disc's column that stays free for padding and for the ellipsis of a log that has scrolled. */
const ELLIPSIS_EM = 1.4
const HEADER_EM = 1.5
/** The distance between two entries. They shrink as the logs grow, and then the oldest scroll away. */
const CELL_EM = { min: 2.9, max: 3.8 } as const
const MAX_DESCRIBED_ENTRIES = 6
/** The space right of the state machines, in margins. */
const RIGHT_MARGINS = 1.5
/** The smallest font of an entry and of a state machine's values, relative to the figure's font. */
const MIN_FONT_SCALE = { entry: 0.8, values: 0.75 } as const
/** The height of a box with one line of text, in ems of the smallest font. */
const ONE_LINE_HEIGHT_EM = 1.5
/** The space above and below a box in its row, and above and below an entry's two lines, each taken together. */
const VERTICAL_PADDING_PX = { row: 2, twoLines: 6 } as const
/** The horizontal space after a disc, at an arrow's ends, around a fault or the values, and next to a log's cells. */
const GAP_EM = { disc: 0.6, arrow: 0.4, fault: 0.4, values: 0.5, cell: 0.1 } as const
const ARROW_WIDTH_EM = 0.1
/** The distance between a highlighted entry and its outline. */
const OUTLINE_GAP_PX = 3
/** The largest radius of a disc, as a fraction of its row's height. */
const MAX_RADIUS_SHARE = 0.4
/** The fraction of its height that an entry loses while it travels between two logs. */
const TRAVEL_SHRINKAGE = 0.2

/** A record of a change to a server's log or state machine. */
type Change = FactRecordOf<(typeof CHANGES)[number]>
const CHANGES = ['CommandAppended', 'EntriesAppended', 'EntriesErased', 'Committed', 'CommitLearned'] as const

/** Whether a server committed entries or learned that they are committed. It then applies them at once. */
const isCommit = (fact: Change['fact']) => fact.kind === 'Committed' || fact.kind === 'CommitLearned'

interface Layout {
  readonly options: FigureOptions
  readonly fontSize: number
  readonly columns: (typeof COLUMN_EM)[keyof typeof COLUMN_EM]
  /** The box of each server's row, by ID − 1. */
  readonly rows: readonly Box[]
  readonly rowPitch: number
  /** The backgrounds, labels and walls that show a network partition, if there is one. */
  readonly partition: FigureScene
  readonly log: Pick<Box, 'x' | 'width'>
  readonly machine: Pick<Box, 'x' | 'width'>
  /** The distance between two entries of a log. */
  readonly cellPitch: number
  /** How many entries have scrolled out of view on the left. It is fractional during the scrolling. */
  readonly scrolledCount: number
  /** The changes to the logs and state machines whose animations are still running. */
  readonly changes: readonly Change[]
}

/** Returns the minimum size of Figure 1, in ems. */
export function measureStateMachinesFigure(options: FigureOptions): Size {
  const rows = measureServerRowsEm(options.moment.frame)
  return { width: MIN_WIDTH_EM, height: HEADER_EM + MARGIN_EM + Math.max(rows, measureClients(options)) }
}

/** Builds Figure 1: the clients, and for each server a row with its log and its state machine. */
export function buildStateMachinesFigure(options: FigureOptions): FigureScene {
  const layout = layOut(options)
  const { fontSize, rows, partition } = layout
  const { servers } = options.moment.frame
  const margin = MARGIN_EM * fontSize
  const clients = buildClients(options, {
    fontSize,
    x: margin,
    y: (options.height + HEADER_EM * fontSize) / 2,
    width: layout.columns.client * fontSize,
    arrivalPoints: rows.map((row) => ({ x: row.x, y: centerOf(row).y })),
  })
  return {
    shapes: [
      ...partition.shapes,
      ...buildHeader(layout),
      ...servers.flatMap((server) => buildRow(layout, server)),
      ...servers.flatMap((server) => buildLog(layout, server)),
      ...buildReplication(layout),
      ...clients.shapes,
    ],
    description: [
      ...clients.description,
      ...partition.description,
      ...servers.map((server) => describeRow(options, server)),
    ],
  }
}

/** The log and the state machine share a width, of which the state machine gets at least this fraction. */
const MACHINE_SHARE = 0.36

function layOut(options: FigureOptions): Layout {
  const { moment, width, height, minFontSize } = options
  const { servers } = moment.frame
  const fontSize = fitFontSize(
    options,
    WIDTH_EM,
    HEADER_EM + Math.max(servers.length * ROW_EM.preferred, measureClients(options)),
  )
  const columns = width < WIDTH_EM * fontSize ? COLUMN_EM.narrow : COLUMN_EM.wide
  const margin = MARGIN_EM * fontSize
  const header = HEADER_EM * fontSize
  const x = margin + (columns.client + columns.lane) * fontSize
  const area = { x, y: header + margin / 2, width: width - margin - x, height: height - header - margin }
  const { rows, rowPitch, ...partition } = layOutServerRows(options, area, fontSize)

  const logX = x + columns.disc * fontSize
  const sharedWidth = width - RIGHT_MARGINS * margin - logX - columns.arrow * fontSize
  const machineWidth = Math.max(columns.machine * fontSize, MACHINE_SHARE * sharedWidth)
  const log = { x: logX, width: sharedWidth - machineWidth }
  const machine = { x: width - RIGHT_MARGINS * margin - machineWidth, width: machineWidth }

  const firstAnimatedEvent = findFirstMovingEvent(options)
  const changes = listFacts(moment, CHANGES, firstAnimatedEvent)
  const longestLogLength = Math.max(
    1,
    ...servers.map((server) => measureLength({ options, changes }, server)),
  )
  const minCellPitch = CELL_EM.min * Math.max(minFontSize, MIN_FONT_SCALE.entry * fontSize)
  const capacity = Math.max(1, Math.floor(log.width / minCellPitch))
  const cellPitch = Math.min(CELL_EM.max * fontSize, log.width / Math.min(capacity, longestLogLength))
  return {
    options,
    fontSize,
    columns,
    rows,
    rowPitch,
    partition,
    log,
    machine,
    cellPitch,
    scrolledCount: Math.max(0, longestLogLength - capacity),
    changes,
  }
}

/** Returns the length of a log as it is drawn: an append or deletion counts only as far as its animation has come. */
function measureLength(
  { options, changes }: Pick<Layout, 'options' | 'changes'>,
  server: ServerViewModel,
): number {
  let length: number = server.lastIndex
  for (const change of changes) {
    const { fact } = change
    if (fact.server !== server.id || isCommit(fact)) continue
    const count = fact.kind === 'CommandAppended' ? 1 : fact.last - fact.first + 1
    const growth = fact.kind === 'EntriesErased' ? -count : count
    length -= growth * (1 - progressOf(options, change))
  }
  return length
}

/** The fraction of a row's height that a box in it fills, unless its text needs more. */
const ROW_FILL = 0.78

/** Returns a box within a server's row. */
function boxInRow({ rows, options }: Layout, server: number, span: Pick<Box, 'x' | 'width'>): Box {
  const row = rows[server - 1] as Box
  const heightForText = Math.min(
    row.height - VERTICAL_PADDING_PX.row,
    ONE_LINE_HEIGHT_EM * options.minFontSize,
  )
  const height = Math.max(ROW_FILL * row.height, heightForText)
  return { ...span, y: centerOf(row).y - height / 2, height }
}

/** Returns the least height of an entry that has its term above its command. */
const measureTwoLineEntry = ({ minFontSize }: FigureOptions): number =>
  2 * minFontSize + VERTICAL_PADDING_PX.twoLines

/** A cell's width as a fraction of its column, and the limit on its height as a fraction of its width. */
const CELL_RATIO = { width: 0.93, height: 0.78 } as const

/** Returns the box of the entry at `index` in a server's log. */
function cellBox(layout: Layout, server: number, index: number): Box {
  const { options, log, cellPitch, scrolledCount } = layout
  const box = boxInRow(layout, server, {
    x: log.x + (index - 1 - scrolledCount) * cellPitch,
    width: CELL_RATIO.width * cellPitch,
  })
  // An entry's font grows with its height, so limit the height, or the text would reach the sides of a narrow cell.
  const maxHeight = Math.max(CELL_RATIO.height * box.width, measureTwoLineEntry(options))
  const height = Math.min(box.height, maxHeight)
  return boxAround(centerOf(box), { width: box.width, height })
}

/** Builds an entry. One that scrolls out of view has faded away when it has moved by half a column. */
function buildEntry(
  { options, scrolledCount }: Layout,
  entry: LogEntry,
  box: Box,
  look: EntryLook,
): FigureShape[] {
  const shape = entryShape(entry, { box, look })
  const hasTerm = !options.omitted.includes('terms') && box.height >= measureTwoLineEntry(options)
  // The entry's column is 1 at the left edge of the log, and falls toward 0 as the entry scrolls out.
  const column = entry.index - scrolledCount
  const opacity = Math.min(1, 2 * column - 1)
  return fade([{ ...shape, term: colorTermOf(options, entry.term), hasTerm }], opacity)
}

function buildHeader({ options, rows, rowPitch, log, machine, fontSize }: Layout): FigureShape[] {
  const { minFontSize, omitted } = options
  const y = Math.min(...rows.map((row) => centerOf(row).y)) - (rowPitch + HEADER_EM * fontSize) / 2
  const style = { fontSize: smallFontSize(options, fontSize), style: 'note' } as const
  const titles = omitted.includes('commitment') ? [t('Log')] : [t('Log (solid: committed)'), t('Log')]
  const machineTitle = textShape(t('State machine'), { x: machine.x + machine.width / 2, y }, style)
  return [
    ...fitText(
      titles,
      { x: log.x, y, align: 'left' },
      { ...style, minFontSize, maxWidth: machineTitle.box.x - log.x },
    ),
    machineTitle,
  ]
}

function describeFault({ moment }: FigureOptions, server: ServerViewModel): string | null {
  if (server.state === 'down') return t('crashed')
  if (server.state !== 'up') return t('paused')
  return isCutOff(moment.frame, server) ? t('cut off') : null
}

/** Builds a server's row, apart from its log. A fault, such as “crashed”, replaces the arrow after the log. */
function buildRow(layout: Layout, server: ServerViewModel): FigureShape[] {
  const { options, fontSize, rows, log } = layout
  const { minFontSize } = options
  const row = rows[server.id - 1] as Box
  const { y } = centerOf(row)
  const machine = boxInRow(layout, server.id, layout.machine)
  const fault = describeFault(options, server)
  const isDown = server.state === 'down'
  const logEnd = Math.max(log.x, rightOf(cellBox(layout, server.id, measureLength(layout, server))))
  const arrow = [
    { x: logEnd + GAP_EM.arrow * fontSize, y },
    { x: machine.x - GAP_EM.arrow * fontSize, y },
  ]
  const gap = layout.columns.arrow * fontSize
  const note = { fontSize, minFontSize, maxWidth: gap - GAP_EM.fault * fontSize, style: 'loss' } as const
  const radius = getDiscRadius(layout, row)
  const disc = serverShape(options, server, { x: (row.x + log.x - GAP_EM.disc * fontSize) / 2, y, radius })
  return [
    panelShape(isDown ? 'absent' : 'band', row),
    ...(fault === null
      ? [lineShape(arrow, ARROW_WIDTH_EM * fontSize)]
      : fitText([fault], { x: machine.x - gap / 2, y }, note)),
    ...(isDown ? [panelShape('absent', machine)] : buildMachine(layout, server, machine)),
    // The row already says “cut off”, so the disc is not circled as well.
    { ...disc, isCutOff: false },
  ]
}

/** Returns the largest radius at which a disc fits its row and column, and its crown stays clear of the disc above. */
function getDiscRadius({ options, fontSize, columns, rows, rowPitch }: Layout, row: Box): number {
  const maxForRow = MAX_RADIUS_SHARE * row.height
  const maxForColumn = ((columns.disc - ELLIPSIS_EM) * fontSize) / 2
  const maxForCrown = rows.length > 1 ? rowPitch / CROWNED_SPACING_RADII : Infinity
  const fitting = Math.min(maxForRow, maxForColumn, maxForCrown)
  return Math.max(MIN_RADIUS_EM * options.minFontSize, fitting)
}

/** Lists the entries that are moving from a server's log into its state machine, each with its progress. */
function listApplying({ options, changes }: Layout, { id, entries, lastApplied }: ServerViewModel) {
  return changes.flatMap((change) => {
    const { fact } = change
    if (!isCommit(fact) || fact.server !== id) return []
    return entries
      .filter(
        ({ index, command }) =>
          index >= fact.first && index <= Math.min(fact.last, lastApplied) && isKeyValueCommand(command),
      )
      .map((entry) => ({ entry, progress: progressOf(options, change) }))
  })
}

/** An entry has reached the state machine after this fraction of its animation, and then fades out. */
const APPLIED_AT = 0.8

/** Builds a state machine with its key-value store. It glows as an entry arrives. */
function buildMachine(layout: Layout, server: ServerViewModel, box: Box): FigureShape[] {
  const { options } = layout
  const applying = listApplying(layout, server)
  // The server has already applied the moving entries. Until one arrives in the picture, show the store without it.
  const pending = applying.find(({ progress }) => progress < APPLIED_AT)
  const store = (pending && replayStore(options, server, pending.entry.index)) ?? server.store
  // Cubing the progress moves the peak of the glow to about `APPLIED_AT`.
  const glow = Math.max(0, ...applying.map(({ progress }) => Math.sin(Math.PI * progress ** 3)))
  return [
    panelShape('box', box),
    ...fade([panelShape('changed', box)], glow),
    ...buildValues(layout, store, box),
  ]
}

/** Writes as much of a store as fits into a box, on one line or two. */
function buildValues(
  { options, fontSize }: Layout,
  store: ServerViewModel['store'],
  box: Box,
): FigureShape[] {
  if (store.length === 0) return []
  const breakAt = (pairs: readonly string[], at: number) =>
    [pairs.slice(0, at), pairs.slice(at)].filter(({ length }) => length > 0).map((line) => line.join(', '))
  // Try ever shorter abbreviations of the store, each on one line and then on two.
  const forms = listStoreAbbreviations(store).flatMap((pairs) => [
    breakAt(pairs, pairs.length),
    breakAt(pairs, Math.ceil(pairs.length / 2)),
  ])
  for (const lines of [...forms, ['…']]) {
    const widest = Math.max(...lines.map((line) => estimateLabelWidth(line, 1)))
    const size = Math.min(
      fontSize,
      (box.width - GAP_EM.values * fontSize) / widest,
      box.height / (lines.length * LINE_HEIGHT_EM),
    )
    if (size < Math.max(options.minFontSize, MIN_FONT_SCALE.values * fontSize)) continue
    // The lines extend both up and down from the box's center.
    return stackText(lines, centerOf(box), { fontSize: size, style: 'strong' }, 'both')
  }
  return []
}

/**
 * Returns a server's store as it was before `beforeIndex` was applied, by applying the earlier entries to its snapshot.
 * Returns `undefined` if the page does not have all of those entries.
 */
function replayStore({ moment }: FigureOptions, server: ServerViewModel, beforeIndex: number) {
  const { snapshot, entries } = server
  const first = (snapshot?.lastIncludedIndex ?? 0) + 1
  const earlier = entries.filter(({ index }) => index >= first && index < beforeIndex)
  if (earlier.length !== beforeIndex - first) return undefined
  const store = new Map(snapshot?.store)
  // A state machine skips a command that is a duplicate, or whose client session has expired (Thesis §6.3).
  const isSkipped = createSkipTest(moment)
  for (const entry of earlier)
    if (isKeyValueCommand(entry.command) && !isSkipped(server, entry))
      applyKeyValueCommand(store, entry.command)
  return [...store]
}

/** Builds a server's log, with the entries that are moving into it, out of it, and on to its state machine. */
function buildLog(layout: Layout, server: ServerViewModel): FigureShape[] {
  return [
    ...buildEllipsis(layout, server),
    ...buildSnapshot(layout, server),
    ...buildStoredEntries(layout, server),
    ...buildErasedEntries(layout, server),
    ...buildApplyingEntries(layout, server),
  ]
}

/** Builds the “…” before a log, which fades in as the first entry scrolls out of view. */
function buildEllipsis(layout: Layout, { id, lastIndex }: ServerViewModel): FigureShape[] {
  const { options, scrolledCount, log, fontSize, rows } = layout
  if (lastIndex === 0) return []
  const anchor = {
    x: log.x - GAP_EM.cell * fontSize,
    y: centerOf(rows[id - 1] as Box).y,
    align: 'right',
  } as const
  const opacity = Math.min(1, scrolledCount)
  return fade([textShape('…', anchor, { fontSize: options.minFontSize, style: 'note' })], opacity)
}

function buildSnapshot(layout: Layout, { id, snapshot }: ServerViewModel): FigureShape[] {
  const { options, scrolledCount, log } = layout
  if (snapshot === null || snapshot.lastCompactedIndex <= scrolledCount) return []
  const width = rightOf(cellBox(layout, id, snapshot.lastCompactedIndex)) - log.x
  const shape = snapshotShape(snapshot, boxInRow(layout, id, { x: log.x, width }))
  return [{ ...shape, term: colorTermOf(options, shape.term) }]
}

/** Builds the entries in a log. A client's new command slides in from the left edge of the row. */
function buildStoredEntries(layout: Layout, server: ServerViewModel): FigureShape[] {
  const { options, changes, scrolledCount, rows } = layout
  const { id } = server
  const isSkipped = createSkipTest(options.moment)
  return server.entries.flatMap((entry) => {
    const cell = cellBox(layout, id, entry.index)
    const arrival = changes.findLast(
      ({ fact }) => fact.kind === 'CommandAppended' && fact.server === id && fact.index === entry.index,
    )
    const atRowStart = { ...cell, x: (rows[id - 1] as Box).x - cell.width / 2 }
    const box = lerpBox(atRowStart, cell, progressOf(options, arrival))
    // A highlight that names no server applies to every log.
    const isHighlighted = options.subject.entries.some(
      (highlight) => (highlight.server ?? id) === id && highlight.index === entry.index,
    )
    const look = isSkipped(server, entry) ? 'skipped' : getEntryLook(server, entry.index)
    return [
      ...buildEntry(layout, entry, box, look),
      ...(isHighlighted && entry.index > scrolledCount
        ? [rectShape('focus', inflate(box, OUTLINE_GAP_PX))]
        : []),
    ]
  })
}

/** Builds the entries that a server has just deleted, fading out. */
function buildErasedEntries(layout: Layout, { id }: ServerViewModel): FigureShape[] {
  return layout.changes.flatMap((change) => {
    const { fact } = change
    if (fact.kind !== 'EntriesErased' || fact.server !== id) return []
    const shapes = (fact.removed ?? []).flatMap((entry) =>
      buildEntry(layout, entry, cellBox(layout, id, entry.index), 'erased'),
    )
    return fade(shapes, 1 - progressOf(layout.options, change))
  })
}

/** Builds a copy of each entry that is being applied, which moves from the log into the state machine. */
function buildApplyingEntries(layout: Layout, server: ServerViewModel): FigureShape[] {
  return listApplying(layout, server).flatMap(({ entry, progress }) => {
    const cell = cellBox(layout, server.id, entry.index)
    const target = boxAround(centerOf(boxInRow(layout, server.id, layout.machine)), cell)
    const box = lerpBox(cell, target, Math.min(1, progress / APPLIED_AT))
    return fade(buildEntry(layout, entry, box, 'committed'), (1 - progress) / (1 - APPLIED_AT))
  })
}

/** How far the curve between two logs bulges to the right. It grows by `perPixel` with their vertical distance. */
const SWING = { minColumns: 1.2, maxColumns: 1.8, perPixel: 0.2 } as const

/**
 * Builds the entries that AppendEntries requests are carrying to other logs, with one arrow for each request. An entry
 * is left out if it will be lost or rejected, or if its recipient already has it.
 */
function buildReplication(layout: Layout): FigureShape[] {
  const { options } = layout
  const { frame, now } = options.moment
  // Several requests can carry the same entry to the same server. Draw it only once.
  const drawn = new Set<string>()
  return frame.inFlightMessages.flatMap((flight) => {
    const { message } = flight
    const progress = messageProgressFraction(flight, now)
    if (message.kind !== 'AppendEntries' || flight.lossReason !== null) return []
    // An entry fades in over the first `FADE_FRACTION` of its path. With animations off, it is hidden there instead.
    if (options.isStill && progress < FADE_FRACTION) return []
    const entries = listNewEntries(frame.servers[message.to - 1], message).filter(
      ({ index }) => !drawn.has(`${message.to} ${index}`),
    )
    for (const { index } of entries) drawn.add(`${message.to} ${index}`)
    return entries.flatMap((entry) =>
      buildTravelingEntry(layout, message, entry, { progress, hasArrow: entry === entries.at(-1) }),
    )
  })
}

/** Builds an entry that has traveled `progress`, from 0 to 1, of the path from the sender's log to the recipient's. */
function buildTravelingEntry(
  layout: Layout,
  message: AppendEntries,
  entry: LogEntry,
  { progress, hasArrow }: { progress: number; hasArrow: boolean },
): FigureShape[] {
  const { options, cellPitch, fontSize } = layout
  const from = cellBox(layout, message.from, entry.index)
  const [start, end] = [centerOf(from), centerOf(cellBox(layout, message.to, entry.index))]
  // The entry travels on a curve, so that it does not seem to be stored in the logs that it passes.
  const swing = Math.min(
    SWING.maxColumns * cellPitch,
    SWING.minColumns * cellPitch + SWING.perPixel * Math.abs(end.y - start.y),
  )
  const route = sampleCurve(start, { ...start, x: start.x + swing }, { ...end, x: end.x + swing }, end)
  const isPastCells = ({ x }: { readonly x: number }) => x > rightOf(from) + GAP_EM.cell * fontSize
  const arrow = lineShape(route.filter(isPastCells), ARROW_WIDTH_EM * fontSize, {
    term: colorTermOf(options, entry.term),
  })
  // The arrow fades in over the first `FADE_FRACTION` of the path, and out over the last.
  const arrowOpacity = smoothstep(Math.min(progress, 1 - progress) / FADE_FRACTION)
  const entryOpacity = Math.min(1, progress / FADE_FRACTION)
  // The entry shrinks while the arrow is visible. It keeps space for a line of text, but never outgrows its cell.
  const scaleForText = (ONE_LINE_HEIGHT_EM * options.minFontSize) / from.height
  const minHeightScale = Math.min(1, scaleForText)
  const heightScale = Math.max(minHeightScale, 1 - TRAVEL_SHRINKAGE * arrowOpacity)
  const box = boxAround(pointAlong(route, progress), { width: from.width, height: heightScale * from.height })
  return [
    ...fade(hasArrow ? [arrow] : [], arrowOpacity),
    ...fade(buildEntry(layout, entry, box, 'stored'), entryOpacity),
  ]
}

/** Lists the entries that a request would add to a server's log if it arrived now. */
function listNewEntries(server: ServerViewModel | undefined, request: AppendEntries): LogEntry[] {
  if (server === undefined || server.state === 'down' || server.currentTerm > request.term) return []
  const has = (index: number, term: number) =>
    index <= server.commitIndex ||
    server.entries.some((entry) => entry.index === index && entry.term === term)
  if (!has(request.prevLogIndex, request.prevLogTerm)) return []
  return request.entries.filter(({ index, term }) => !has(index, term))
}

function describeRow(options: FigureOptions, server: ServerViewModel): string {
  const { id, entries, store, state } = server
  const commands = entries.slice(-MAX_DESCRIBED_ENTRIES).map(({ command }) => formatEntryLabel(command))
  const values = listStoreAbbreviations(store)[0] ?? []
  return joinPhrases(
    formatServerName(id),
    describeFault(options, server) ?? false,
    commands.length === 0
      ? t('empty log')
      : t('the log ends with {commands}', { commands: joinPhrases(...commands) }),
    state !== 'down' &&
      values.length > 0 &&
      t('the state machine has {values}', { values: joinPhrases(...values) }),
  )
}
