// Divides the width among the server names, the log columns and the state machines, and scrolls the columns.

import type { FactRecord } from '#core/simulation/history/records.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import { formatServerName } from '../../../components/format.ts'
import { estimateLabelWidth, smoothstep } from '../../scene/geometry.ts'
import { NO_SUBJECT } from '../../scene/subject.ts'
import { isLeaderAppend } from './backlogs.ts'
import { ERASED_LIFETIME_MS } from './erasures.ts'
import type { LogsSceneOptions } from './options.ts'
import type { Repair } from './repairs.ts'
import { clamp } from './shapes.ts'
import type { SceneTiming } from './timing.ts'

/** The distance between columns, in ems: at most, at least for commands, and at least for terms alone. */
const PITCH_EM = { max: 6, commands: 3.8, terms: 1.75 } as const
/** Cells that are narrower than this, in ems, show only their term. */
const MIN_LABELED_WIDTH_EM = 3.1

/** The horizontal layout, in CSS pixels. */
export interface LogColumns {
  readonly margin: number
  readonly nameWidth: number
  /** The edges of the area that holds the entries. */
  readonly left: number
  readonly right: number
  readonly pitch: number
  readonly cellWidth: number
  /** Whether the cells are wide enough for commands. */
  readonly hasLabels: boolean
  /** How many columns are scrolled out on the left, and the most that can be. Both may be fractional. */
  readonly offset: number
  readonly maxOffset: number
  /** How many columns fit. */
  readonly visible: number
  /** The first and last log index that are at least partly visible. */
  readonly first: number
  readonly last: number
  /** Where the state machines are, or `null` if they are left out. */
  readonly machines: { readonly x: number; readonly width: number } | null
}

interface Inputs {
  readonly frame: Frame
  readonly timing: SceneTiming
  readonly repairs: readonly Repair[]
  readonly options: LogsSceneOptions
  readonly fontSize: number
}

/** Lays out the columns. They narrow as the logs grow, and scroll once commands would no longer fit. */
export function layOutColumns(inputs: Inputs): LogColumns {
  const { frame, timing, options, fontSize } = inputs
  const { initialLength = 0, comparison } = options
  const panes = divideWidth(inputs)
  const width = panes.right - panes.left
  const fitting = (pitchEm: number) => Math.max(2, Math.floor(width / (pitchEm * fontSize)))
  const initialColumns = initialLength < fitting(PITCH_EM.terms) ? initialLength + 1 : 0
  const capacity = Math.max(fitting(PITCH_EM.commands), initialColumns)
  // Empty columns at the end leave room for the next entry and for copies in flight.
  const spare = capacity >= Math.max(8, initialLength + 2) ? 2 : 1
  const needed = Math.max(measureLongestLog(frame, timing), comparison?.longest ?? 0) + spare
  const visible = clamp(needed, Math.min(capacity, width / (PITCH_EM.max * fontSize)), capacity)
  const pitch = width / visible
  const cellWidth = pitch - Math.max(3, 0.12 * pitch)
  const maxOffset = Math.max(0, needed - capacity)
  const offset = clamp(chooseOffset(inputs, maxOffset, visible), 0, maxOffset)
  return {
    ...panes,
    pitch,
    cellWidth,
    hasLabels: cellWidth >= MIN_LABELED_WIDTH_EM * fontSize,
    offset,
    maxOffset,
    visible,
    first: Math.ceil(offset + 1 - MAX_OVERHANG),
    last: Math.floor(offset + visible + MAX_OVERHANG),
  }
}

/** The fraction of a column that may stick out of the area while it fades. */
const MAX_OVERHANG = 0.25

/** Returns the left edge of the cells at a log index, which may be fractional. */
export const columnX = ({ left, offset, pitch }: LogColumns, index: number): number =>
  left + (index - 1 - offset) * pitch

/** Returns 1 for a visible column, and less for one that is scrolling in or out. */
export const columnOpacity = ({ offset, visible }: LogColumns, index: number): number =>
  1 - smoothstep(Math.max(offset + 1 - index, index - offset - visible) / MAX_OVERHANG)

function divideWidth({ frame, options, fontSize }: Inputs) {
  const { width, initialLength = 0, hasStateMachines = true } = options
  const widthEm = width / fontSize
  const margin = (widthEm < 40 ? 0.6 : 1.4) * fontSize
  const names = frame.servers.map(({ id }) => estimateLabelWidth(formatServerName(id), 1.15 * fontSize))
  const nameWidth = Math.min(6 * fontSize, Math.max(...names))
  const left = margin + nameWidth + (widthEm < 40 ? 2.4 : 3.2) * fontSize
  const machineWidth = clamp(0.19 * width, 4.8 * fontSize, 11.5 * fontSize)
  const x = width - margin - machineWidth
  const right = x - 0.8 * fontSize
  const isRoomy = right - left >= Math.max(4 * PITCH_EM.commands, 2.6 * (initialLength + 1)) * fontSize
  return hasStateMachines && isRoomy
    ? { margin, nameWidth, left, right, machines: { x, width: machineWidth } }
    : { margin, nameWidth, left, right: width - margin, machines: null }
}

/** Returns the length of the longest log, including erased entries. It follows the real length smoothly. */
function measureLongestLog({ servers }: Frame, timing: SceneTiming): number {
  const lengths: number[] = servers.map(({ lastIndex }) => lastIndex)
  const longest = Math.max(...lengths)
  let erasedLength = 0
  for (const record of timing.facts) {
    const { fact } = record
    if ('removed' in fact && fact.removed !== undefined) {
      const beyond = (fact.removed.at(-1)?.index ?? 0) - longest
      if (beyond > 0) erasedLength = Math.max(erasedLength, longest + beyond * keepRoom(timing, record))
    } else if (isLeaderAppend(fact) && fact.index >= longest - 1)
      lengths[fact.server - 1] = (lengths[fact.server - 1] ?? 0) - 1 + timing.easeAfter(record)
  }
  return Math.max(erasedLength, longest - 1, ...lengths)
}

/** The columns of erased entries close only after the entries have faded. */
const keepRoom = (timing: SceneTiming, record: FactRecord) =>
  timing.opacityOf(record, ERASED_LIFETIME_MS + 450)

/** Shows what the user scrolled to, or else the highlighted entries, the followed repair or the newest entries. */
function chooseOffset({ repairs, options }: Inputs, head: number, visible: number): number {
  const { scrollOffset = null, subject = NO_SUBJECT } = options
  if (scrollOffset !== null) return Math.round(scrollOffset)
  const context = visible >= 8 ? 3 : 2
  let offset = head
  for (const { focus, index } of repairs) offset -= focus * (head - clamp(index - context, 0, head))
  const indexes = subject.entries.map(({ index }) => index)
  const isShown = indexes.length === 0 || indexes.some((index) => index > offset && index <= offset + visible)
  return isShown ? offset : Math.min(...indexes) - context
}
