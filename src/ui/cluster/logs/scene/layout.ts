// Sizes the text and divides the height among the header, the rows and the tallies. All sizes are in CSS pixels.

import { listLeaders } from '#analysis/queries/cluster.ts'
import type { Frame, ServerViewModel } from '#engine/protocol/protocol.ts'
import type { Box } from '../../scene/geometry.ts'
import { columnX, type LogColumns, layOutColumns } from './columns.ts'
import { type Erasure, type ErasureSpace, listErasureSpaces, listErasures } from './erasures.ts'
import type { LogsSceneOptions } from './options.ts'
import { easeInRequest, findAbandonedRoom, listRepairs, type Repair, type RepairRoom } from './repairs.ts'
import { clamp } from './shapes.ts'
import type { SceneTiming } from './timing.ts'

/** A horizontal strip, given by its top edge and its height. */
export type Band = Pick<Box, 'y' | 'height'>

/** Where one server's row is. */
export interface RowLayout extends Band {
  /** How much it is set apart, together with what is drawn beside it, from 0 to 1. */
  readonly emphasis: number
  /** Less than 1 while a new server's row appears. */
  readonly presence: number
  /** The strip that holds what is drawn beside the row, for each of its sides. */
  readonly above: Band
  readonly below: Band
}

/** The layout of the logs and the state that it was derived from, which every part of the scene builds on. */
export interface LogsLayout {
  readonly frame: Frame
  readonly timing: SceneTiming
  readonly options: LogsSceneOptions
  readonly repairs: readonly Repair[]
  readonly erasures: readonly Erasure[]
  /** The leader whose nextIndex and matchIndex are marked in every row, if any. */
  readonly markedLeader: ServerViewModel | undefined
  readonly fontSize: number
  readonly minFontSize: number
  readonly columns: LogColumns
  /** Indexed by server ID minus one. */
  readonly rows: readonly RowLayout[]
  /** The middle of the line of titles, or `null` if there is no room for it. */
  readonly titleY: number | null
  readonly indexY: number
  readonly tallyY: number
}

/** The heights of the strips beside a row, in units of a row. */
const UNITS = { lane: 1.1, erased: 0.7, marker: 0.45 } as const
/** The room that the gaps between the rows hold in reserve for those strips, so that the rows keep their height. */
const RESERVE_UNITS = 2.2
/** Heights in ems. A row's height includes the gap to the next. */
const HEIGHT_EM = {
  title: 2.7,
  indexes: 1.8,
  tally: 2.5,
  maxRow: 5,
  labeledRow: 2.5,
  minRow: 1.2,
} as const

/** Lays out the logs. The result changes continuously with the moment. */
export function layOutLogs(frame: Frame, timing: SceneTiming, options: LogsSceneOptions): LogsLayout {
  const { width, height, selected = null } = options
  const fontSize = Math.max(options.minFontSize ?? 11, Math.min(20, width / 57, height / 26))
  const minFontSize = options.minFontSize ?? Math.max(10, 0.8 * fontSize)
  const repairs = listRepairs(frame, timing, selected)
  const erasures = listErasures(timing)
  const approaching = repairs.flatMap(({ server, leader, requests }) =>
    requests.map((flight) => ({ server, leader, openness: easeInRequest(timing, flight) })),
  )
  const spaces = listErasureSpaces(frame, erasures, approaching, timing)
  const fixedEm = HEIGHT_EM.title + HEIGHT_EM.indexes + HEIGHT_EM.tally
  const hasTitles = height / fontSize >= fixedEm + Math.max(4, frame.servers.length) * HEIGHT_EM.labeledRow
  const top = ((hasTitles ? HEIGHT_EM.title : 0.3) + HEIGHT_EM.indexes) * fontSize
  const rooms = [...repairs, ...findAbandonedRoom(frame, timing, repairs)]
  const demands = frame.servers.map(({ id }) => measureRow(id, rooms, spaces, timing))
  const area = { y: top, height: height - top - HEIGHT_EM.tally * fontSize }
  const columns = layOutColumns({ frame, timing, repairs, options, fontSize })
  const { rows, bottom } = stackRows(demands, area, { fontSize, minFontSize, columns })
  return {
    frame,
    timing,
    options,
    repairs,
    erasures,
    fontSize,
    minFontSize,
    columns,
    markedLeader: findMarkedLeader(frame, options),
    rows,
    titleY: hasTitles ? 0.58 * HEIGHT_EM.title * fontSize : null,
    indexY: top - 0.75 * fontSize,
    tallyY: bottom + 1.1 * fontSize,
  }
}

function findMarkedLeader({ servers }: Frame, { selected, hasIndexMarkers }: LogsSceneOptions) {
  // A trace does not record what a leader knows about its followers.
  const leaders = listLeaders(servers).filter(({ peers }) => peers.length > 0)
  return leaders.find(({ id }) => id === selected) ?? (hasIndexMarkers ? leaders[0] : undefined)
}

/** Returns the layout of a server's row. */
export const rowOf = ({ rows }: LogsLayout, server: number): RowLayout => rows[server - 1] as RowLayout

/** Returns the box of the cell at a log index in a row, or in any other strip. */
export const cellBox = ({ columns }: LogsLayout, { y, height }: Band, index: number): Box => ({
  x: columnX(columns, index),
  y,
  width: columns.cellWidth,
  height,
})

/** Returns the visible part of a box that spans the indexes up to `last`, or `null` if there is none. */
export function prefixBox({ columns }: LogsLayout, { y, height }: Band, last: number): Box | null {
  const right = Math.min(columns.right, columnX(columns, last) + columns.cellWidth)
  const x = Math.max(columns.left, columnX(columns, 1))
  return right - x < 2 ? null : { x, y, width: right - x, height }
}

/** Returns the space beside a follower's row on the side of its leader. */
export const laneSpaceOf = (
  layout: LogsLayout,
  { server, leader }: Pick<Repair, 'server' | 'leader'>,
): Band => rowOf(layout, server)[leader < server ? 'above' : 'below']

/** Returns the strip in which a leader's messages stop beside a follower's row. */
export function laneOf(layout: LogsLayout, repair: Pick<Repair, 'server' | 'leader'>): Band {
  const row = rowOf(layout, repair.server)
  const space = laneSpaceOf(layout, repair)
  const height = clamp(0.68 * space.height, Math.min(row.height, 1.2 * layout.minFontSize), row.height)
  return { y: space.y + (space.height - height) / 2, height }
}

/** What a row needs: the space on each side, in units of a row. */
interface RowDemand extends Pick<RowLayout, 'emphasis' | 'presence'> {
  readonly above: number
  readonly below: number
}

function measureRow(
  id: number,
  rooms: readonly RepairRoom[],
  spaces: readonly ErasureSpace[],
  timing: SceneTiming,
): RowDemand {
  const sides = { above: 0, below: 0 }
  const reserve = (isAbove: boolean, units: number) => {
    const side = isAbove ? 'above' : 'below'
    sides[side] = Math.max(sides[side], units)
  }
  let emphasis = 0
  for (const { leader, focus } of rooms.filter(({ server }) => server === id)) {
    reserve(leader < id, UNITS.lane * focus)
    reserve(leader > id, UNITS.marker * focus)
    emphasis = Math.max(emphasis, focus)
  }
  for (const { isAbove, openness } of spaces.filter(({ server }) => server === id)) {
    reserve(isAbove, UNITS.erased * openness)
    emphasis = Math.max(emphasis, openness)
  }
  const added = timing.facts.findLast(({ fact }) => fact.kind === 'ServerAdded' && fact.server === id)
  return { ...sides, emphasis, presence: added === undefined ? 1 : timing.transitionOf(added) }
}

/** Strips take their room from the gaps first, then from all rows alike, and at last give way themselves. */
function stackRows(
  demands: readonly RowDemand[],
  area: Band,
  { fontSize, minFontSize, columns }: Pick<LogsLayout, 'fontSize' | 'minFontSize' | 'columns'>,
) {
  const count = demands.reduce((total, { presence }) => total + presence, 0)
  const strips = demands.reduce((total, { presence, above, below }) => total + presence * (above + below), 0)
  // A command is written below its term.
  const readable = columns.hasLabels ? 2 * minFontSize + 11 : 2 * fontSize
  const preferred = clamp(area.height / (count + RESERVE_UNITS), readable, HEIGHT_EM.maxRow * fontSize)
  const minUnit = Math.min(HEIGHT_EM.minRow * fontSize, area.height / count)
  const unit = clamp(area.height / (count + strips), minUnit, preferred)
  const spare = Math.max(0, area.height - count * unit)
  const stripUnit = strips === 0 ? 0 : Math.min(unit, spare / strips)
  const pitch = unit + Math.min(0.7 * unit, (spare - strips * stripUnit) / count)
  const cellHeight = Math.max(0, unit - clamp(0.09 * unit, 3, 8))
  let y = area.y
  const rows = demands.map(({ emphasis, presence, ...sides }): RowLayout => {
    const margin = (presence * (pitch - cellHeight)) / 2
    const height = presence * cellHeight
    const above = { y, height: presence * sides.above * stripUnit + margin }
    const top = y + above.height
    const below = { y: top + height, height: presence * sides.below * stripUnit + margin }
    y = below.y + below.height
    return { y: top, height, emphasis, presence, above, below }
  })
  return { rows, bottom: y }
}
