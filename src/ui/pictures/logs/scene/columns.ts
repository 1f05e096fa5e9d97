// The horizontal layout of the logs picture. It divides the width among the server names, the columns (one
// for each log index) and the state machines, and decides how far the columns are scrolled.
//
//   | margin | S1 ♛ | [x←1] [y←2] [x←3] ...  | gap | x = 3 | margin |
//            start  left                 right     machines
//
// As the logs grow, the columns narrow, and then they scroll. A cell shows its entry's term, and its command
// (the *label*) if it is wide enough.
//
// A lesson knows how long its logs will get, so the columns are sized for that *planned* length from the start.

import { isFollowed } from '#analysis/story/story.ts'
import { findCategory, isFaultTopic } from '#analysis/story/topics.ts'
import { clamp } from '#core/base/clamp.ts'
import { isRepairStage } from '#core/scenario/stages.ts'
import type { FactRecord } from '#core/simulation/history/records.ts'
import { isLeaderAppend } from '#core/simulation/model/facts.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import { formatServerName } from '../../../components/format.ts'
import { estimateLabelWidth, smoothstep } from '../../common/geometry.ts'
import { ERASED_LIFETIME_MS, findRemoval } from './losses.ts'
import { isSlide, type LogsSceneOptions, omits } from './options.ts'
import { EASE_MS, type SceneTiming } from './timing.ts'
import type { Transfer } from './transfers.ts'

/** The pitch of the columns, in ems. */
const PITCH_EM = {
  max: 6,
  maxOnSlide: 4.6,
  /** The least at which cells show their commands. */
  commands: 3.8,
  /** The least at which cells show their terms. */
  terms: 1.75,
  /** The least at which cells show terms of one digit. */
  digits: 1.3,
  /** Enough for a term, or for the `cfg` that marks a configuration entry. */
  roomyTerms: 2.4,
} as const
/** The least pitch if the rows are so short that a command is beside its term, in ems of `minFontSize`. */
export const ONE_LINE_PITCH_EM = 4.3
/** The text of commands shrinks so that more columns fit, but not to fit more than this many. */
const MAX_COLUMNS_BY_SHRINKING = 12
/** Cells that are narrower than this, in ems, show only their term. */
const MIN_LABELED_WIDTH_EM = 3.1
/** The space between two cells of a row is `ratio` of the pitch, but at least `minPx`. */
const CELL_GAP = { ratio: 0.12, minPx: 3 } as const
/** The fraction of a column that may stick out of the area while it fades. */
const MAX_OVERHANG = 0.25
/** The fewest columns that any pane is considered to fit. */
const MIN_CAPACITY = 2
/** A pane that fits this many columns can afford extra ones around the entries that matter. */
const MANY_COLUMNS = 8
/** How many empty columns follow the logs, until new entries need them. */
const SPARE_COLUMNS = { few: 1, many: 2 } as const
/** When the logs scroll to a repair, its index is in this visible column, counting from 1. */
const REPAIR_COLUMN = { narrow: 2, wide: 3 } as const

/** The margin of the picture, and the space after a name for the leader's crown, in a wide and a narrow pane. */
const SPACING_EM = { wide: { margin: 1.4, afterName: 3.2 }, narrow: { margin: 0.6, afterName: 2.4 } } as const
const MAX_NARROW_PANE_EM = 40
/** Extra space beside each margin, in ems, when the picture is enlarged to fill the width. */
const EXTRA_MARGIN_EM = { pane: 1, slide: 0.3 } as const
/** The font size of a name, its usual width and its greatest, in ems. */
const NAME_EM = { fontSize: 1.15, usual: 1.4, max: 6 } as const
/** If a lesson hides the ring of servers, each name is drawn as a disc, followed by its role and term. */
const DISC_EM = { name: 2.5, afterName: 5 } as const
/** A slide shows the commands of logs up to this length, and only the terms of longer ones. */
const MAX_LABELED_LENGTH = 9
/**
 * The state machines start out at `ratio` of the pane's width, but between `minEm` and `maxEm`. If the logs
 * leave space unused, narrower state machines grow to `preferredEm`.
 */
const MACHINE_WIDTH = { ratio: 0.19, minEm: 4.8, maxEm: 11.5, preferredEm: 7.5 } as const
/** The space before the state machines. Short logs leave more, for the arrow from an applied entry. */
const MACHINE_GAP_EM = { min: 0.8, preferred: 3 } as const
/** The state machines are left out unless this many columns with commands fit beside them. */
const MIN_COLUMNS_BESIDE_MACHINES = 4
/** They are also left out unless the initial logs and one more entry fit at this pitch, in ems. */
const MIN_PITCH_BESIDE_MACHINES_EM = 2.6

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
  /** The distance from one column to the next. */
  readonly pitch: number
  readonly cellWidth: number
  /** Whether the cells are wide enough for commands. */
  readonly hasLabels: boolean
  /** How many columns are scrolled out on the left, and the most that can be. Both may be fractional. */
  readonly scrollOffset: number
  readonly maxScrollOffset: number
  /** How many columns fit. */
  readonly visibleCount: number
  /** The first and last log index that are at least partly visible. */
  readonly firstVisibleIndex: number
  readonly lastVisibleIndex: number
  /** Where the state machines are, or `null` if they are left out. */
  readonly stateMachines: { readonly x: number; readonly width: number } | null
}

interface Inputs {
  readonly frame: Frame
  readonly timing: SceneTiming
  /** The snapshots that are being sent, which the columns scroll to. */
  readonly transfers: readonly Transfer[]
  readonly options: LogsSceneOptions
  readonly fontSize: number
  readonly minFontSize: number
  /** Whether the rows are high enough to write a command below its term. */
  readonly hasTwoLines: boolean
}

/** Lays out the columns. Their width and scroll offset change gradually, so the picture does not jump. */
export function layOutColumns(inputs: Inputs): LogColumns {
  const { frame, timing, options, fontSize } = inputs
  const { initialLength = 0, plannedLength, comparison } = options
  const longest = Math.max(measureLongestLog(frame, timing), comparison?.longest ?? 0)
  const planned = plannedLength === undefined ? undefined : Math.max(plannedLength, longest)
  const areas = divideWidth(inputs, planned ?? Infinity)
  const width = areas.right - areas.left
  const { capacity, labelSize } = chooseCapacity(inputs, width, planned)
  // Logs longer than `maxVisible` scroll. With `prefersWholeLogs`, they first narrow until only their terms fit.
  const maxVisible = options.prefersWholeLogs
    ? Math.max(capacity, Math.min(longest, countColumns(width, PITCH_EM.terms * fontSize)))
    : capacity
  const canSpareMany = maxVisible >= MANY_COLUMNS && maxVisible >= initialLength + SPARE_COLUMNS.many
  const spareColumns = canSpareMany ? SPARE_COLUMNS.many : SPARE_COLUMNS.few
  const columnsAtMaxPitch = Math.round(width / (PITCH_EM.max * fontSize))
  const columnsForLogs = planned ?? Math.max(longest + spareColumns, columnsAtMaxPitch)
  const visible = Math.min(maxVisible, columnsForLogs)
  const pitch = width / visible
  const cellWidth = measureCellWidth(pitch)
  const maxScrollOffset = Math.max(0, longest - maxVisible)
  const offset = keepAskedIndexInView(chooseOffset(inputs, { maxScrollOffset, visible }), visible, options)
  const scrollOffset = clamp(offset, 0, maxScrollOffset)
  return {
    ...areas,
    pitch,
    cellWidth,
    hasLabels: cellWidth >= MIN_LABELED_WIDTH_EM * labelSize,
    scrollOffset,
    maxScrollOffset,
    visibleCount: visible,
    firstVisibleIndex: Math.ceil(scrollOffset + 1 - MAX_OVERHANG),
    lastVisibleIndex: Math.floor(scrollOffset + visible + MAX_OVERHANG),
  }
}

/**
 * Returns the `capacity`, the most columns to show in `width` pixels, and `labelSize`, the smallest font size at
 * which to show commands. If 6 columns fit with their commands, the capacity is normally 6. But if 9 are required
 * to fit without scrolling, it is at least 9, even if the cells then lose their commands.
 */
function chooseCapacity(inputs: Inputs, width: number, plannedLength = 0) {
  const { options, fontSize, minFontSize } = inputs
  const requiredColumns = countRequiredColumns(inputs, width, plannedLength)
  const commandColumns = countCommandColumns(inputs, width)
  // The `+ 1` in these comparisons ignores a fraction of a column, such as one that is still opening.
  if (requiredColumns < commandColumns + 1) return { capacity: commandColumns, labelSize: minFontSize }
  // On a slide, short logs keep their commands as long as those fit in the smallest font.
  const isShortSlide = isSlide(options) && requiredColumns < MAX_LABELED_LENGTH + 1
  const labelSize = isShortSlide ? minFontSize : fontSize
  const doCommandsFit = measureCellWidth(width / requiredColumns) >= MIN_LABELED_WIDTH_EM * labelSize
  if (doCommandsFit) return { capacity: requiredColumns, labelSize }
  // Cells that lose their commands anyway might as well narrow to `roomyTerms`, so that more columns fit.
  const termColumns = countColumns(width, PITCH_EM.roomyTerms * fontSize)
  return { capacity: Math.max(requiredColumns, termColumns), labelSize }
}

/**
 * Returns how many columns must fit without scrolling. A slide asks for its planned logs, and any layout asks for
 * the initial logs plus one new entry. Logs that would not fit even without their commands are left to scroll.
 */
function countRequiredColumns(
  { frame, options, fontSize }: Inputs,
  width: number,
  plannedLength: number,
): number {
  const { initialLength = 0 } = options
  const maxColumns = countColumns(width, PITCH_EM.terms * fontSize)
  const slideColumns = Math.max(initialLength + 1, plannedLength)
  // `plannedLength` is fractional while a column opens. A partly open column need not fit.
  if (isSlide(options) && slideColumns < maxColumns + 1) return slideColumns
  if (initialLength < maxColumns) return initialLength + 1
  // In a narrow pane, the initial logs are squeezed further if their terms allow it, as for Figure 7 on a phone.
  const isNarrow = options.width < MAX_NARROW_PANE_EM * fontSize
  const canSqueeze = isNarrow && frame.servers.every(({ lastTerm }) => lastTerm < 10)
  const digitColumns = canSqueeze ? countColumns(width, PITCH_EM.digits * fontSize) : 0
  return initialLength <= digitColumns ? Math.min(initialLength + 1, digitColumns) : 1
}

const measureCellWidth = (pitch: number): number => pitch - Math.max(CELL_GAP.minPx, CELL_GAP.ratio * pitch)

/** Returns how many columns fit into `width` pixels with legible commands. */
function countCommandColumns({ options, fontSize, minFontSize, hasTwoLines }: Inputs, width: number): number {
  const ordinaryColumns = countColumns(width, PITCH_EM.commands * fontSize)
  if (isSlide(options)) return ordinaryColumns
  const shrunkColumns = countColumns(
    width,
    (hasTwoLines ? PITCH_EM.commands : ONE_LINE_PITCH_EM) * minFontSize,
  )
  // In short rows, a command is beside its term, so even small text may need wider columns than usual. A
  // lesson's commands are short, so its columns keep their usual width.
  const isLesson = options.plannedLength !== undefined
  if (isLesson && shrunkColumns < ordinaryColumns) return ordinaryColumns
  const columnLimit = Math.max(ordinaryColumns, MAX_COLUMNS_BY_SHRINKING)
  return Math.min(shrunkColumns, columnLimit)
}

const countColumns = (width: number, pitch: number): number =>
  Math.max(MIN_CAPACITY, Math.floor(width / pitch))

/** Returns the width that the picture needs to show logs of a given length at their largest, in ems. */
export function measurePlannedWidthEm(length: number): number {
  const { margin, afterName } = SPACING_EM.narrow
  const machine = MACHINE_GAP_EM.preferred + MACHINE_WIDTH.preferredEm
  return 2 * (margin + EXTRA_MARGIN_EM.pane) + NAME_EM.usual + afterName + length * PITCH_EM.max + machine
}

/** Returns the width that a slide needs to show its logs whole, in ems. */
export function measureSlideWidthEm(options: LogsSceneOptions): number {
  const { plannedLength = MAX_LABELED_LENGTH } = options
  const { margin, afterName } = SPACING_EM.narrow
  const name = omits(options, 'ring') ? DISC_EM.name + DISC_EM.afterName : NAME_EM.usual + afterName
  const machine = omits(options, 'stateMachines') ? 0 : MACHINE_GAP_EM.min + MACHINE_WIDTH.preferredEm
  const pitch = plannedLength <= MAX_LABELED_LENGTH ? PITCH_EM.commands : PITCH_EM.roomyTerms
  return 2 * (margin + EXTRA_MARGIN_EM.slide) + name + plannedLength * pitch + machine
}

/** Whether the column of a log index is at least partly visible. */
export const isInView = ({ firstVisibleIndex, lastVisibleIndex }: LogColumns, index: number): boolean =>
  index >= firstVisibleIndex && index <= lastVisibleIndex

/** Returns the left edge of the cells at a log index, which may be fractional. */
export const columnX = ({ left, scrollOffset, pitch }: LogColumns, index: number): number =>
  left + (index - 1 - scrollOffset) * pitch

/** Returns 1 for a visible column, and less for one that is scrolling in or out. */
export function columnOpacity({ scrollOffset, visibleCount }: LogColumns, index: number): number {
  // How far the column sticks out of the area on each side, in columns. Negative if it does not.
  const leftOverhang = scrollOffset + 1 - index
  const rightOverhang = index - scrollOffset - visibleCount
  return 1 - smoothstep(Math.max(leftOverhang, rightOverhang) / MAX_OVERHANG)
}

/**
 * Divides the pane's width, and returns positions in pixels. The state machines get their minimum, or are
 * left out if the logs would be too narrow. The logs come next. What they leave goes to the state machines,
 * and then to the margins.
 * @param length The most columns that the logs will need, or `Infinity` if that is not known.
 */
function divideWidth({ frame, options, fontSize }: Inputs, length: number) {
  const { initialLength = 0, hasStateMachines = true } = options
  const paneEm = options.width / fontSize
  const spacing = paneEm < MAX_NARROW_PANE_EM || isSlide(options) ? SPACING_EM.narrow : SPACING_EM.wide
  const { margin } = spacing
  const names = frame.servers.map(({ id }) => estimateLabelWidth(formatServerName(id), NAME_EM.fontSize))
  const { name, afterName } = omits(options, 'ring')
    ? DISC_EM
    : { ...spacing, name: Math.min(NAME_EM.max, Math.max(...names)) }
  let unusedEm = paneEm - 2 * margin - name - afterName
  const takeEm = (wanted: number) => {
    const taken = clamp(wanted, 0, unusedEm)
    unusedEm -= taken
    return taken
  }
  const minMachineEm = clamp(MACHINE_WIDTH.ratio * paneEm, MACHINE_WIDTH.minEm, MACHINE_WIDTH.maxEm)
  const minLogsEm = Math.max(
    Math.min(MIN_COLUMNS_BESIDE_MACHINES, options.plannedLength ?? Infinity) * PITCH_EM.commands,
    MIN_PITCH_BESIDE_MACHINES_EM * (initialLength + 1),
  )
  const hasMachines =
    hasStateMachines &&
    !omits(options, 'stateMachines') &&
    unusedEm >= minLogsEm + MACHINE_GAP_EM.min + minMachineEm
  let gap = hasMachines ? takeEm(MACHINE_GAP_EM.min) : 0
  let machine = hasMachines ? takeEm(minMachineEm) : 0
  const logs = takeEm(length * (isSlide(options) ? PITCH_EM.maxOnSlide : PITCH_EM.max))
  if (hasMachines) {
    machine += takeEm(MACHINE_WIDTH.preferredEm - machine)
    gap += takeEm(MACHINE_GAP_EM.preferred - gap)
  }
  const start = margin + Math.max(0, unusedEm) / 2
  const left = start + name + afterName
  return {
    margin: margin * fontSize,
    start: start * fontSize,
    nameWidth: name * fontSize,
    left: left * fontSize,
    right: (left + logs) * fontSize,
    stateMachines: hasMachines ? { x: (left + logs + gap) * fontSize, width: machine * fontSize } : null,
  }
}

/**
 * Returns the length of the longest log, including the erased entries that are still shown. The result is
 * fractional while a column opens or closes, so that the layout does not jump.
 */
function measureLongestLog({ servers }: Frame, timing: SceneTiming): number {
  const lengths: number[] = servers.map(({ lastIndex }) => lastIndex)
  const longest = Math.max(...lengths)
  let erasedLength = 0
  for (const record of timing.facts) {
    const { fact } = record
    if ('removed' in fact && fact.removed !== undefined) {
      // Erased entries beyond the longest log keep their columns for a while.
      const erasedColumns = (fact.removed.at(-1)?.index ?? 0) - longest
      if (erasedColumns > 0) {
        const openFraction = measureErasedOpenFraction(timing, record)
        erasedLength = Math.max(erasedLength, longest + erasedColumns * openFraction)
      }
    } else if (isLeaderAppend(fact) && fact.index >= longest - 1) {
      // An entry in the last two columns may be new. Instead of 1, it counts as the open fraction of its column.
      const row = fact.server - 1
      const lengthWithoutEntry = (lengths[row] ?? 0) - 1
      lengths[row] = lengthWithoutEntry + measureNewOpenFraction(timing, record, fact.index)
    }
  }
  // However many entries have just been appended, the result trails the real length by at most one.
  return Math.max(erasedLength, longest - 1, ...lengths)
}

/**
 * Returns how far a new entry's column has opened, from 0 to 1. It opens as playback advances, so a pause can leave
 * it half open. A highlighted entry's column is fully open once the animation of the append has ended.
 */
function measureNewOpenFraction(timing: SceneTiming, append: FactRecord, index: number): number {
  const isHighlighted = timing.subject.entries.some((entry) => entry.index === index)
  const playbackProgress = timing.easeAfter(append)
  return isHighlighted ? Math.max(playbackProgress, timing.transitionOf(append)) : playbackProgress
}

/**
 * Returns 1 while the columns of erased entries stay open, and falls to 0 after the entries have faded. If a lesson
 * step discusses the erased entries, `evidenceOpacityOf` stays at 1 until another leader is elected.
 */
function measureErasedOpenFraction(timing: SceneTiming, record: FactRecord): number {
  const erased = findRemoval(record)
  return erased === null ? 0 : timing.evidenceOpacityOf(record, ERASED_LIFETIME_MS + EASE_MS, erased)
}

/**
 * Returns how many columns to scroll out on the left. The view shows what the user scrolled to, or else the
 * highlighted entries, the place of a repair's stage, the end of a log that is catching up or the newest entries, in that
 * order of preference.
 */
function chooseOffset(
  { transfers, options, timing }: Inputs,
  { maxScrollOffset, visible }: Record<'maxScrollOffset' | 'visible', number>,
): number {
  const { scrollOffset = null } = options
  if (scrollOffset !== null) return Math.round(scrollOffset)
  const repairColumn = visible >= MANY_COLUMNS ? REPAIR_COLUMN.wide : REPAIR_COLUMN.narrow
  const stages = timing.logStages.map(({ opacity, index }) => ({ focus: opacity, index }))
  // The end of a follower's log is in the middle, so that what it lacks is in view too.
  const catchUp = listCatchUpTargets(timing).map(({ focus, last }) => ({
    focus,
    index: Math.min(last - Math.floor(visible / 2), maxScrollOffset) + repairColumn,
  }))
  let offset = maxScrollOffset
  let freeFocus = 1
  // Each transfer or stage pulls the view from the end of the logs toward its index, by its share of the focus (0 to 1).
  for (const { focus, index } of [...transfers, ...stages, ...catchUp]) {
    const share = Math.min(focus, freeFocus)
    freeFocus -= share
    offset -= share * (maxScrollOffset - clamp(index - repairColumn, 0, maxScrollOffset))
  }
  const highlighted = timing.subject.entries.map(({ index }) => index)
  if (highlighted.length === 0) return offset
  // Pausing highlights the entries of the last event, which should not scroll the logs if some are in view. Entries
  // that the author of a lesson chose are always scrolled into view.
  const isPartlyShown = highlighted.some((index) => index > offset && index <= offset + visible)
  if (isPartlyShown && !timing.subject.isChosenByLesson) return offset
  const leastOffsetForLast = Math.max(...highlighted) - Math.ceil(visible)
  const greatestOffsetForFirst = Math.min(...highlighted) - 1
  // If the highlighted entries do not all fit, the first ones win.
  return Math.min(Math.max(offset, leastOffsetForLast), greatestOffsetForFirst)
}

function keepAskedIndexInView(
  offset: number,
  visible: number,
  { askedIndex, scrollOffset = null }: LogsSceneOptions,
): number {
  if (askedIndex === undefined || scrollOffset !== null) return offset
  return clamp(offset, askedIndex - Math.floor(visible), askedIndex - 1)
}

/**
 * Lists the ends of logs that the view moves to during a long catch-up, latest first. Most batches have no stage, so
 * each draws the view to itself. A `last` of Infinity stands for the newest entries, to which the view returns when the
 * catch-up ends or is disturbed, and for as long as a caption is about a command.
 */
function listCatchUpTargets(timing: SceneTiming): { focus: number; last: number }[] {
  const targets: { focus: number; last: number }[] = []
  for (const record of timing.facts) {
    const { fact } = record
    const repair = fact.kind === 'EntriesAppended' && timing.findRepairOf(record)
    const isBatch = repair && isFollowed(repair)
    if (isBatch && fact.catchUp === 'partial')
      targets.unshift({ focus: timing.easeAfter(record), last: fact.last })
    else if (targets.length > 0 && (isBatch || disturbsCatchUp(record)))
      targets.unshift({ focus: timing.easeAfter(record), last: Infinity })
  }
  const commandStages = timing.stages.filter(({ kind }) => !isRepairStage(kind))
  return [...commandStages.map(({ opacity }) => ({ focus: opacity, last: Infinity })), ...targets]
}

function disturbsCatchUp(record: FactRecord): boolean {
  const topic = findCategory([record])?.topic
  return topic !== undefined && (isFaultTopic(topic) || topic === 'newLeader')
}
