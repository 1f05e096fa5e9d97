// Figure 1: clients send commands, the servers copy them into their logs, and each state machine applies its own log.

import { joinPhrases } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { isKeyValueCommand } from '#core/raft/model/commands.ts'
import type { LogEntry } from '#core/raft/model/log.ts'
import type { AppendEntries } from '#core/raft/model/messages.ts'
import { applyKeyValueCommand } from '#core/raft/model/state-machine.ts'
import type { ServerViewModel } from '#engine/protocol/protocol.ts'
import { getEntryLook } from '../../cluster/logs/scene/rows.ts'
import {
  entryShape,
  fitText,
  formatEntryLabel,
  rectShape,
  snapshotShape,
  textShape,
} from '../../cluster/logs/scene/shapes.ts'
import { listStoreAbbreviations } from '../../cluster/logs/scene/state-machines.ts'
import { JUST_LEFT } from '../../cluster/logs/scene/timing.ts'
import type { EntryLook } from '../../cluster/scene/EntryGlyph.tsx'
import {
  type Box,
  boxAround,
  centerOf,
  clamp,
  estimateLabelWidth,
  inflate,
  lerpBox,
  rightOf,
  type Size,
  smoothstep,
} from '../../cluster/scene/geometry.ts'
import { messageProgressFraction } from '../../cluster/selectors/messages.ts'
import { createSkipTest } from '../../cluster/selectors/skipped-commands.ts'
import { formatServerName } from '../../components/format.ts'
import { fitFontSize, MARGIN_EM, smallFontSize } from '../scene/scene.ts'
import { buildClients, measureClients } from './clients.ts'
import { CROWN_HEIGHT, isCutOff, MIN_RADIUS_EM, serverShape } from './discs.ts'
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
import { layOutServerRows, measureServerRows, ROW_EM } from './server-rows.ts'

/** The widths of the figure's columns. The log takes what the others leave. */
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

type Change = FactRecordOf<(typeof CHANGES)[number]>
const CHANGES = ['CommandAppended', 'EntriesAppended', 'EntriesErased', 'Committed', 'CommitLearned'] as const

/** A server applies entries as soon as it knows that they are committed. */
const isCommit = (fact: Change['fact']) => fact.kind === 'Committed' || fact.kind === 'CommitLearned'

interface Layout {
  readonly options: FigureOptions
  readonly fontSize: number
  readonly columns: (typeof COLUMN_EM)[keyof typeof COLUMN_EM]
  /** The box of each server's row, by ID − 1. */
  readonly rows: readonly Box[]
  readonly rowPitch: number
  readonly partition: FigureScene
  readonly log: Pick<Box, 'x' | 'width'>
  readonly machine: Pick<Box, 'x' | 'width'>
  readonly pitch: number
  /** How many entries have scrolled away. It is fractional while they do. */
  readonly scrolled: number
  /** The changes to the logs and state machines that are still under way. */
  readonly changes: readonly Change[]
}

/** Returns the least size of Figure 1, in ems. */
export function measureStateMachinesFigure(options: FigureOptions): Size {
  const rows = measureServerRows(options.moment.frame)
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
    ports: rows.map((row) => ({ x: row.x, y: centerOf(row).y })),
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

/** A state machine's least share of the width that it divides with the log. */
const MACHINE_SHARE = 0.36

function layOut(options: FigureOptions): Layout {
  const { moment, width, height, minFontSize } = options
  const { servers } = moment.frame
  const fontSize = fitFontSize(
    options,
    WIDTH_EM,
    HEADER_EM + Math.max(servers.length * ROW_EM.fitted, measureClients(options)),
  )
  const columns = width < WIDTH_EM * fontSize ? COLUMN_EM.narrow : COLUMN_EM.wide
  const [margin, header] = [MARGIN_EM * fontSize, HEADER_EM * fontSize]
  const x = margin + (columns.client + columns.lane) * fontSize
  const area = { x, y: header + margin / 2, width: width - margin - x, height: height - header - margin }
  const { rows, rowPitch, ...partition } = layOutServerRows(options, area, fontSize)
  const logX = x + columns.disc * fontSize
  const room = width - 1.5 * margin - logX - columns.arrow * fontSize
  const machineWidth = Math.max(columns.machine * fontSize, MACHINE_SHARE * room)
  const log = { x: logX, width: room - machineWidth }
  const machine = { x: width - 1.5 * margin - machineWidth, width: machineWidth }
  const changes = listFacts(moment, CHANGES, findFirstMovingEvent(options))
  const longest = Math.max(1, ...servers.map((server) => measureLength({ options, changes }, server)))
  const capacity = Math.max(1, Math.floor(log.width / (CELL_EM.min * Math.max(minFontSize, 0.8 * fontSize))))
  const pitch = Math.min(CELL_EM.max * fontSize, log.width / Math.min(capacity, longest))
  return {
    options,
    fontSize,
    columns,
    rows,
    rowPitch,
    partition,
    log,
    machine,
    pitch,
    scrolled: Math.max(0, longest - capacity),
    changes,
  }
}

/** Returns the length of a log, which is fractional while it changes. */
function measureLength(
  { options, changes }: Pick<Layout, 'options' | 'changes'>,
  server: ServerViewModel,
): number {
  let length: number = server.lastIndex
  for (const change of changes) {
    const { fact } = change
    if (fact.server !== server.id || isCommit(fact)) continue
    const count = fact.kind === 'CommandAppended' ? 1 : fact.last - fact.first + 1
    length -= (fact.kind === 'EntriesErased' ? -count : count) * (1 - progressOf(options, change))
  }
  return length
}

/** The fraction of a row's height that a box in it fills, unless its text needs more. */
const ROW_FILL = 0.78

/** Returns a box within a server's row. */
function boxInRow({ rows, options }: Layout, server: number, span: Pick<Box, 'x' | 'width'>): Box {
  const row = rows[server - 1] as Box
  const height = Math.max(ROW_FILL * row.height, Math.min(row.height - 2, 1.5 * options.minFontSize))
  return { ...span, y: centerOf(row).y - height / 2, height }
}

/** Returns the least height of an entry that has its term above its command. */
const measureTwoLines = ({ minFontSize }: FigureOptions): number => 2 * minFontSize + 6

/** A cell's width as a fraction of its column, and its usual greatest height as a fraction of its width. */
const CELL_RATIO = { width: 0.93, height: 0.78 } as const

function cellBox(layout: Layout, server: number, index: number): Box {
  const { options, log, pitch, scrolled } = layout
  const box = boxInRow(layout, server, {
    x: log.x + (index - 1 - scrolled) * pitch,
    width: CELL_RATIO.width * pitch,
  })
  // An entry's text grows with its height, and must leave a margin.
  const height = Math.min(box.height, Math.max(CELL_RATIO.height * box.width, measureTwoLines(options)))
  return boxAround(centerOf(box), { width: box.width, height })
}

/** Builds an entry, which fades as it scrolls away. */
function buildEntry(
  { options, scrolled }: Layout,
  entry: LogEntry,
  box: Box,
  look: EntryLook,
): FigureShape[] {
  const shape = entryShape(entry, { box, look })
  const hasTerm = !options.omitted.includes('terms') && box.height >= measureTwoLines(options)
  return fade(
    [{ ...shape, term: colorTermOf(options, entry.term), hasTerm }],
    2 * (entry.index - scrolled) - 1,
  )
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
  if (server.state !== 'up') return server.state === 'down' ? t('crashed') : t('paused')
  return isCutOff(moment.frame, server) ? t('cut off') : null
}

/** Builds a server's row, apart from its log. */
function buildRow(layout: Layout, server: ServerViewModel): FigureShape[] {
  const { options, fontSize, rows, log } = layout
  const { minFontSize } = options
  const row = rows[server.id - 1] as Box
  const { y } = centerOf(row)
  const machine = boxInRow(layout, server.id, layout.machine)
  const fault = describeFault(options, server)
  const isDown = server.state === 'down'
  const end = Math.max(log.x, rightOf(cellBox(layout, server.id, measureLength(layout, server))))
  const arrow = [
    { x: end + 0.4 * fontSize, y },
    { x: machine.x - 0.4 * fontSize, y },
  ]
  const gap = layout.columns.arrow * fontSize
  const note = { fontSize, minFontSize, maxWidth: gap - 0.4 * fontSize, style: 'loss' } as const
  const crownRoom = (rows.length > 1 ? layout.rowPitch : Infinity) / (2.1 + CROWN_HEIGHT)
  const radius = Math.max(
    MIN_RADIUS_EM * minFontSize,
    Math.min(0.4 * row.height, ((layout.columns.disc - ELLIPSIS_EM) * fontSize) / 2, crownRoom),
  )
  const disc = serverShape(options, server, { x: (row.x + log.x - 0.6 * fontSize) / 2, y, radius })
  return [
    panelShape(isDown ? 'absent' : 'band', row),
    ...(fault === null
      ? [lineShape(arrow, 0.1 * fontSize)]
      : fitText([fault], { x: machine.x - gap / 2, y }, note)),
    ...(isDown ? [panelShape('absent', machine)] : buildMachine(layout, server, machine)),
    { ...disc, isCutOff: false },
  ]
}

/** Lists the entries that are on their way from a server's log into its state machine. */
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

/** An entry has reached the state machine after this share of its transition, and then dissolves in it. */
const APPLIED_AT = 0.8

function buildMachine(layout: Layout, server: ServerViewModel, box: Box): FigureShape[] {
  const { options } = layout
  const applying = listApplying(layout, server)
  const pending = applying.find(({ progress }) => progress < APPLIED_AT)
  const store = (pending && replayStore(options, server, pending.entry.index)) ?? server.store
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
  const split = (pairs: readonly string[], at: number) =>
    [pairs.slice(0, at), pairs.slice(at)].filter(({ length }) => length > 0).map((line) => line.join(', '))
  const forms = listStoreAbbreviations(store).flatMap((pairs) => [
    split(pairs, pairs.length),
    split(pairs, Math.ceil(pairs.length / 2)),
  ])
  for (const lines of store.length === 0 ? [] : [...forms, ['…']]) {
    const widest = Math.max(...lines.map((line) => estimateLabelWidth(line, 1)))
    const size = Math.min(
      fontSize,
      (box.width - 0.5 * fontSize) / widest,
      box.height / (lines.length * LINE_HEIGHT_EM),
    )
    if (size < Math.max(options.minFontSize, 0.75 * fontSize)) continue
    return stackText(lines, centerOf(box), { fontSize: size, style: 'strong' }, 'both')
  }
  return []
}

/** Returns what a state machine held before it applied an index, or `undefined` if the frame lacks the entries. */
function replayStore({ moment }: FigureOptions, server: ServerViewModel, before: number) {
  const { snapshot, entries } = server
  const first = (snapshot?.lastIncludedIndex ?? 0) + 1
  const earlier = entries.filter(({ index }) => index >= first && index < before)
  if (earlier.length !== before - first) return undefined
  const [store, isSkipped] = [new Map(snapshot?.store), createSkipTest(moment)]
  for (const entry of earlier)
    if (isKeyValueCommand(entry.command) && !isSkipped(server, entry))
      applyKeyValueCommand(store, entry.command)
  return [...store]
}

/** Builds a server's log, with the entries that are moving into it, out of it, and on to its state machine. */
function buildLog(layout: Layout, server: ServerViewModel): FigureShape[] {
  const { options, changes, scrolled, log, fontSize, rows } = layout
  const { id, snapshot, entries } = server
  const own = changes.filter(({ fact }) => fact.server === id)
  const isSkipped = createSkipTest(options.moment)
  const stored = entries.flatMap((entry) => {
    const cell = cellBox(layout, id, entry.index)
    const arrival = own.findLast(({ fact }) => fact.kind === 'CommandAppended' && fact.index === entry.index)
    const port = { ...cell, x: (rows[id - 1] as Box).x - cell.width / 2 }
    const box = lerpBox(port, cell, progressOf(options, arrival))
    const isNamed = options.subject.entries.some(
      (one) => (one.server ?? id) === id && one.index === entry.index,
    )
    const look = isSkipped(server, entry) ? 'skipped' : getEntryLook(server, entry.index)
    return [
      ...buildEntry(layout, entry, box, look),
      ...(isNamed && entry.index > scrolled ? [rectShape('focus', inflate(box, 3))] : []),
    ]
  })
  const erased = own.flatMap((change) => {
    const removed = change.fact.kind === 'EntriesErased' ? (change.fact.removed ?? []) : []
    const shapes = removed.flatMap((entry) =>
      buildEntry(layout, entry, cellBox(layout, id, entry.index), 'erased'),
    )
    return fade(shapes, 1 - progressOf(options, change))
  })
  const applied = listApplying(layout, server).flatMap(({ entry, progress }) => {
    const cell = cellBox(layout, id, entry.index)
    const target = boxAround(centerOf(boxInRow(layout, id, layout.machine)), cell)
    const box = lerpBox(cell, target, Math.min(1, progress / APPLIED_AT))
    return fade(buildEntry(layout, entry, box, 'committed'), (1 - progress) / (1 - APPLIED_AT))
  })
  const shapes = [...stored, ...erased, ...applied]
  if (snapshot !== null && snapshot.lastCompactedIndex > scrolled) {
    const width = rightOf(cellBox(layout, id, snapshot.lastCompactedIndex)) - log.x
    const shape = snapshotShape(snapshot, boxInRow(layout, id, { x: log.x, width }))
    shapes.unshift({ ...shape, term: colorTermOf(options, shape.term) })
  }
  if (server.lastIndex === 0) return shapes
  const start = { x: log.x - 0.1 * fontSize, y: centerOf(rows[id - 1] as Box).y, align: 'right' } as const
  return [
    ...fade([textShape('…', start, { fontSize: options.minFontSize, style: 'note' })], scrolled),
    ...shapes,
  ]
}

/** How far an entry swings out on its way: at least and at most, and per pixel that it moves up or down. */
const SWING = { minColumns: 1.2, maxColumns: 1.8, perPixel: 0.2 } as const

/** Builds the entries that are on their way from a leader's log to another. Those that cannot get there are left out. */
function buildReplication(layout: Layout): FigureShape[] {
  const { options, pitch, fontSize } = layout
  const { frame, now } = options.moment
  const drawn = new Set<string>()
  return frame.inFlightMessages.flatMap((flight) => {
    const { message } = flight
    const progress = messageProgressFraction(flight, now)
    if (message.kind !== 'AppendEntries' || flight.lost !== null) return []
    if (options.isStill && progress < JUST_LEFT) return []
    const entries = listNewEntries(frame.servers[message.to - 1], message).filter(
      ({ index }) => !drawn.has(`${message.to} ${index}`),
    )
    for (const { index } of entries) drawn.add(`${message.to} ${index}`)
    return entries.flatMap((entry) => {
      const from = cellBox(layout, message.from, entry.index)
      const [start, end] = [centerOf(from), centerOf(cellBox(layout, message.to, entry.index))]
      // It swings out, so that it does not seem to be stored in the logs that it passes.
      const swing = Math.min(
        SWING.maxColumns * pitch,
        SWING.minColumns * pitch + SWING.perPixel * Math.abs(end.y - start.y),
      )
      const route = sampleCurve(start, { ...start, x: start.x + swing }, { ...end, x: end.x + swing }, end)
      const isPastCells = ({ x }: { readonly x: number }) => x > rightOf(from) + 0.1 * fontSize
      const arrow = lineShape(route.filter(isPastCells), 0.1 * fontSize, {
        term: colorTermOf(options, entry.term),
      })
      const visibility = smoothstep(Math.min(progress, 1 - progress) / JUST_LEFT)
      const size = clamp(1 - 0.2 * visibility, (1.5 * options.minFontSize) / from.height, 1)
      const box = boxAround(pointAlong(route, progress), {
        width: from.width,
        height: Math.min(1, size) * from.height,
      })
      return [
        ...fade(entry === entries.at(-1) ? [arrow] : [], visibility),
        ...fade(buildEntry(layout, entry, box, 'stored'), progress / JUST_LEFT),
      ]
    })
  })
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
