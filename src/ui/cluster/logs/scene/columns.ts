// Divides the width among the server names, the log columns and the state machines, and scrolls the columns.

import type { FactRecord } from '#core/simulation/history/records.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import { formatServerName } from '../../../components/format.ts'
import { clamp, estimateLabelWidth, smoothstep } from '../../scene/geometry.ts'
import { isLeaderAppend } from './backlogs.ts'
import { ERASED_LIFETIME_MS, findRemoval } from './erasures.ts'
import { isSlide, type LogsSceneOptions, omits } from './options.ts'
import type { Repair } from './repairs.ts'
import { EASE_MS, type SceneTiming } from './timing.ts'

/** The distance between columns, in ems: at most, and at least for commands and for terms alone. */
const PITCH_EM = { max: 6, maxOnSlide: 4.6, commands: 3.8, terms: 1.75, roomyTerms: 2.4 } as const
/** The least distance between columns whose rows are so low that a command is beside its term, in ems of small text. */
export const ONE_LINE_PITCH_EM = 4.3
/** Commands shrink to small text, as far as it takes to show this many columns. */
const WANTED_CAPACITY = 12
/** Cells that are narrower than this, in ems, show only their term. */
const MIN_LABELED_WIDTH_EM = 3.1
/** The space between two cells of a row: as a fraction of a column, and at least. */
const CELL_GAP = { ratio: 0.12, minPx: 3 } as const
/** The fraction of a column that may stick out of the area while it fades. */
const MAX_OVERHANG = 0.25
const MIN_CAPACITY = 2
/** With at least this many columns, more of them are spent on the space around what matters. */
const MANY_COLUMNS = 8

/** In ems, the margin of the picture and the space after a name, which holds the crown. A narrow pane has less of both. */
const SPACING_EM = { wide: { margin: 1.4, afterName: 3.2 }, narrow: { margin: 0.6, afterName: 2.4 } } as const
const MAX_NARROW_PANE_EM = 40
/** What a picture that is enlarged to fill its width leaves free beyond each margin, in ems. */
const SLACK_EM = { pane: 1, slide: 0.3 } as const
/** The font size of a name, its usual width and its greatest, in ems. */
const NAME_EM = { fontSize: 1.15, usual: 1.4, max: 6 } as const
/** Without the ring, the names are discs, and are followed by their roles and terms. These are the widths in ems. */
const DISC_EM = { name: 2.5, afterName: 5 } as const
/** A slide shows the commands of logs up to this length, and only the terms of longer ones. */
const MAX_LABELED_LENGTH = 9
/** The width of the state machines: as a fraction of the pane, and in ems at least, at most and beside short logs. */
const MACHINE_WIDTH = { ratio: 0.19, minEm: 4.8, maxEm: 11.5, plannedEm: 7.5 } as const
/** The space between the logs and the state machines, in ems: at least, and beside short logs, for the apply arrow. */
const MACHINE_GAP_EM = { min: 0.8, planned: 3 } as const
/** State machines must leave room for this many commands, and for the initial entries at this pitch. */
const BESIDE_MACHINES = { commands: 4, initialPitchEm: 2.6 } as const

/** The horizontal layout, in CSS pixels. */
export interface LogColumns {
  /** The space that text keeps from the edges of the pane. */
  readonly margin: number
  /** Where the names start. It is beyond the margin if short logs are centered. */
  readonly start: number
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
  readonly minFontSize: number
  /** Whether the rows are high enough to write a command below its term. */
  readonly hasTwoLines: boolean
}

/** Lays out the columns. They narrow as the logs grow, and scroll once commands would no longer fit. */
export function layOutColumns(inputs: Inputs): LogColumns {
  const { frame, timing, options, fontSize } = inputs
  const { initialLength = 0, plannedLength, comparison } = options
  const longest = Math.max(measureLongestLog(frame, timing), comparison?.longest ?? 0)
  const planned = plannedLength === undefined ? undefined : Math.max(plannedLength, longest)
  const panes = divideWidth(inputs, planned ?? Infinity)
  const width = panes.right - panes.left
  const { capacity: usualCapacity, labelSize } = chooseCapacity(inputs, width, planned)
  const capacity = options.prefersWholeLogs
    ? clamp(longest, usualCapacity, countColumns(width, PITCH_EM.terms * fontSize))
    : usualCapacity
  // Without a plan, empty columns at the end leave room for the next entries, until the entries need them.
  const spare = capacity >= Math.max(MANY_COLUMNS, initialLength + 2) ? 2 : 1
  const visible = Math.min(
    capacity,
    planned ?? Math.max(longest + spare, Math.round(width / (PITCH_EM.max * fontSize))),
  )
  const pitch = width / visible
  const cellWidth = measureCellWidth(pitch)
  const maxOffset = Math.max(0, longest - capacity)
  const offset = clamp(chooseOffset(inputs, { maxOffset, visible }), 0, maxOffset)
  return {
    ...panes,
    pitch,
    cellWidth,
    hasLabels: cellWidth >= MIN_LABELED_WIDTH_EM * labelSize,
    offset,
    maxOffset,
    visible,
    first: Math.ceil(offset + 1 - MAX_OVERHANG),
    last: Math.floor(offset + visible + MAX_OVERHANG),
  }
}

/**
 * Returns the most columns to show in `width` pixels. That is as many as fit with their commands, or more if showing
 * only terms lets the initial logs and one more entry, or a slide's planned logs, fit without scrolling.
 * `labelSize` is the smallest font size at which commands are worth showing.
 */
function chooseCapacity(inputs: Inputs, width: number, plannedLength = 0) {
  const { options, fontSize, minFontSize } = inputs
  const { initialLength = 0 } = options
  const wholeLength = isSlide(options) ? Math.max(initialLength, plannedLength - 1) : initialLength
  const withTerms = countColumns(width, PITCH_EM.terms * fontSize)
  const unscrolledLength = [wholeLength, initialLength].find((length) => length < withTerms) ?? 0
  const withCommands = countCommandColumns(inputs, width)
  if (unscrolledLength < withCommands) return { capacity: withCommands, labelSize: minFontSize }
  // A slide's short logs keep their commands even where its text cannot shrink to make room for them.
  const isShortSlide = isSlide(options) && unscrolledLength < MAX_LABELED_LENGTH
  const labelSize = isShortSlide ? minFontSize : fontSize
  // Cells that have already lost their commands narrow further, while a configuration's mark still fits.
  const hasLabels = measureCellWidth(width / (unscrolledLength + 1)) >= MIN_LABELED_WIDTH_EM * labelSize
  const narrowed = hasLabels ? 0 : countColumns(width, PITCH_EM.roomyTerms * fontSize)
  return { capacity: Math.max(unscrolledLength + 1, narrowed), labelSize }
}

const measureCellWidth = (pitch: number): number => pitch - Math.max(CELL_GAP.minPx, CELL_GAP.ratio * pitch)

/** Returns how many columns fit into `width` pixels with legible commands. */
function countCommandColumns({ options, fontSize, minFontSize, hasTwoLines }: Inputs, width: number): number {
  const ordinary = countColumns(width, PITCH_EM.commands * fontSize)
  if (isSlide(options)) return ordinary
  const shrunk = countColumns(width, (hasTwoLines ? PITCH_EM.commands : ONE_LINE_PITCH_EM) * minFontSize)
  // A lesson's commands are short, so they need no wider columns in low rows.
  if (options.plannedLength !== undefined && shrunk < ordinary) return ordinary
  return Math.min(shrunk, Math.max(ordinary, WANTED_CAPACITY))
}

const countColumns = (width: number, pitch: number): number =>
  Math.max(MIN_CAPACITY, Math.floor(width / pitch))

/** Returns the width that the picture needs to show logs of a given length at their largest, in ems. */
export function measurePlannedWidthEm(length: number): number {
  const { margin, afterName } = SPACING_EM.narrow
  const machine = MACHINE_GAP_EM.planned + MACHINE_WIDTH.plannedEm
  return 2 * (margin + SLACK_EM.pane) + NAME_EM.usual + afterName + length * PITCH_EM.max + machine
}

/** Returns the width that a slide needs to show its logs whole, in ems. */
export function measureSlideWidthEm(options: LogsSceneOptions): number {
  const { plannedLength: length = MAX_LABELED_LENGTH } = options
  const { margin, afterName } = SPACING_EM.narrow
  const name = omits(options, 'ring') ? DISC_EM.name + DISC_EM.afterName : NAME_EM.usual + afterName
  const machine = omits(options, 'stateMachines') ? 0 : MACHINE_GAP_EM.min + MACHINE_WIDTH.plannedEm
  const pitch = length <= MAX_LABELED_LENGTH ? PITCH_EM.commands : PITCH_EM.roomyTerms
  return 2 * (margin + SLACK_EM.slide) + name + length * pitch + machine
}

/** Whether the column of a log index is at least partly visible. */
export const isInView = ({ first, last }: LogColumns, index: number): boolean =>
  index >= first && index <= last

/** Returns the left edge of the cells at a log index, which may be fractional. */
export const columnX = ({ left, offset, pitch }: LogColumns, index: number): number =>
  left + (index - 1 - offset) * pitch

/** Returns 1 for a visible column, and less for one that is scrolling in or out. */
export const columnOpacity = ({ offset, visible }: LogColumns, index: number): number =>
  1 - smoothstep(Math.max(offset + 1 - index, index - offset - visible) / MAX_OVERHANG)

/** @param length The most columns that the logs need. What they leave goes to the state machines, then to the margins. */
function divideWidth({ frame, options, fontSize }: Inputs, length: number) {
  const { initialLength = 0, hasStateMachines = true } = options
  const paneEm = options.width / fontSize
  const spacing = paneEm < MAX_NARROW_PANE_EM || isSlide(options) ? SPACING_EM.narrow : SPACING_EM.wide
  const { margin } = spacing
  const names = frame.servers.map(({ id }) => estimateLabelWidth(formatServerName(id), NAME_EM.fontSize))
  const { name, afterName } = omits(options, 'ring')
    ? DISC_EM
    : { ...spacing, name: Math.min(NAME_EM.max, Math.max(...names)) }
  let unused = paneEm - 2 * margin - name - afterName
  const take = (wanted: number) => {
    const taken = clamp(wanted, 0, unused)
    unused -= taken
    return taken
  }
  const minMachine = clamp(MACHINE_WIDTH.ratio * paneEm, MACHINE_WIDTH.minEm, MACHINE_WIDTH.maxEm)
  const minLogs = Math.max(
    Math.min(BESIDE_MACHINES.commands, options.plannedLength ?? Infinity) * PITCH_EM.commands,
    BESIDE_MACHINES.initialPitchEm * (initialLength + 1),
  )
  const hasMachines =
    hasStateMachines &&
    !omits(options, 'stateMachines') &&
    unused >= minLogs + MACHINE_GAP_EM.min + minMachine
  let [gap, machine] = hasMachines ? [take(MACHINE_GAP_EM.min), take(minMachine)] : [0, 0]
  const logs = take(length * (isSlide(options) ? PITCH_EM.maxOnSlide : PITCH_EM.max))
  if (hasMachines) {
    machine += take(MACHINE_WIDTH.plannedEm - machine)
    gap += take(MACHINE_GAP_EM.planned - gap)
  }
  const start = margin + Math.max(0, unused) / 2
  const left = start + name + afterName
  return {
    margin: margin * fontSize,
    start: start * fontSize,
    nameWidth: name * fontSize,
    left: left * fontSize,
    right: (left + logs) * fontSize,
    machines: hasMachines ? { x: (left + logs + gap) * fontSize, width: machine * fontSize } : null,
  }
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
      if (beyond > 0) erasedLength = Math.max(erasedLength, longest + beyond * keepColumns(timing, record))
    } else if (isLeaderAppend(fact) && fact.index >= longest - 1)
      lengths[fact.server - 1] = (lengths[fact.server - 1] ?? 0) - 1 + openColumn(timing, record, fact.index)
  }
  return Math.max(erasedLength, longest - 1, ...lengths)
}

/** A new entry's column opens gradually. No time passes in a pause, so it does not wait if the entry is the subject. */
function openColumn(timing: SceneTiming, record: FactRecord, index: number): number {
  const isSubject = timing.subject.entries.some((entry) => entry.index === index)
  return Math.max(timing.easeAfter(record), isSubject ? timing.transitionOf(record) : 0)
}

/** The columns of erased entries close only after the entries have faded. */
function keepColumns(timing: SceneTiming, record: FactRecord): number {
  const topic = findRemoval(record)
  return topic === null ? 0 : timing.evidenceOpacityOf(record, ERASED_LIFETIME_MS + EASE_MS, topic)
}

/** Shows what the user scrolled to, or else the highlighted entries, the followed repair or the newest entries. */
function chooseOffset(
  { repairs, options, timing }: Inputs,
  { maxOffset, visible }: Record<'maxOffset' | 'visible', number>,
): number {
  const { scrollOffset = null } = options
  if (scrollOffset !== null) return Math.round(scrollOffset)
  const columnsUpToRepair = visible >= MANY_COLUMNS ? 3 : 2
  const stages = timing.repairStages.map(({ opacity, index }) => ({ focus: opacity, index }))
  let offset = maxOffset
  for (const { focus, index } of [...repairs, ...stages])
    offset -= focus * (maxOffset - clamp(index - columnsUpToRepair, 0, maxOffset))
  const indexes = timing.subject.entries.map(({ index }) => index)
  // Pausing makes the last event the subject, which should not scroll the logs if some of it is in view.
  const isPartlyShown = indexes.some((index) => index > offset && index <= offset + visible)
  if (indexes.length === 0 || (isPartlyShown && !timing.subject.isExclusive)) return offset
  // If they do not all fit, the first ones are shown.
  return Math.min(Math.max(offset, Math.max(...indexes) - Math.ceil(visible)), Math.min(...indexes) - 1)
}
