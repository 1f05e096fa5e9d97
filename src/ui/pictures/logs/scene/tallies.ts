// Draws the tallies below the rows of the logs picture. A tally has a dot for each voter, and shows how many
// copies of an entry a leader knows of and how many it needs to commit the entry (§5.3, §5.4.2). It sits
// under the entry's column, with a label:
//
//   Entry 3: S1 knows of 2 copies  ● ● ○ ○ ○
//
// Each such line draws one `CopyCount`. `copy-counts.ts` decides which entries get one.

import { clamp } from '#core/base/clamp.ts'
import { displayIndex, displayTerm } from '#core/base/numbering.ts'
import { t } from '#core/i18n/translate.ts'
import type { EntryPayload } from '#core/raft/model/commands.ts'
import { getLastIndexOnDisk } from '#engine/protocol/storage.ts'
import { formatServerName } from '../../../components/format.ts'
import { formatCompactConfiguration } from '../../../components/selectors/members.ts'
import type { Point } from '../../common/geometry.ts'
import { centerOf, estimateLabelWidth, truncateLabel } from '../../common/geometry.ts'
import { measureTally } from '../../common/TallyGlyph.tsx'
import { columnOpacity } from './columns.ts'
import { type CopyCount, findCommittedEntry, listCopyCounts } from './copy-counts.ts'
import { cellBox, type LogsLayout, rowOf } from './layout.ts'
import { hasNumbers, omits } from './options.ts'
import { type Anchor, formatEntryLabel, rectShape, type Shape, tallyShape, textShape } from './shapes.ts'
import { sumFocus } from './transfers.ts'

/** The space after a label and after each tally, in ems. */
const GAP_EM = 0.6
/** The further space between two groups, in ems. */
const GROUP_GAP_EM = 1.5
/** The width to allow for a long label, in ems. */
const LONG_LABEL_WIDTH_EM = 20
/** The longest command that a label repeats, in ems. */
const MAX_NAME_EM = 8
/** The distance between the dots of a single tally and of each of a pair, in ems. */
const DOT_PITCH_EM = { single: 1.3, pair: 1 } as const
/** How far the shading of a column reaches above the middle of its index, in ems. */
const BAND_HEADROOM_EM = 0.7

/** A count of copies, and the shapes that show it. */
export interface PlacedCopyCount extends CopyCount {
  readonly shapes: readonly Shape[]
}

/** A label in three lengths. Without a `short` one, the tally has no label when space is tightest. */
type LabelLengths = readonly [long: string, medium: string, short?: string]

/** The index of each length in `LabelLengths`. */
const LENGTH = { long: 0, medium: 1, short: 2 } as const
const ALL_LENGTHS = [LENGTH.long, LENGTH.medium, LENGTH.short]
/** A medium label may not name its entry, so between two tallies it could belong to either. */
const SIDE_BY_SIDE_LENGTHS = [LENGTH.long, LENGTH.short]

/**
 * Builds the tallies of all leaders, side by side. If they do not fit, their labels shorten, and then the
 * tallies of the oldest leaders are dropped.
 */
export function buildTallies(layout: LogsLayout): PlacedCopyCount[] {
  const { columns, options, tallyY } = layout
  if (tallyY === null || omits(options, 'commitment')) return []
  const counts = listCopyCounts(layout)
  const availableWidth = options.width - 2 * columns.margin
  for (let keptCounts = counts; keptCounts.length > 0; keptCounts = keptCounts.slice(0, -1))
    for (const length of keptCounts.length > 1 ? SIDE_BY_SIDE_LENGTHS : ALL_LENGTHS) {
      const groups = keptCounts.map((copies) => measureGroup(layout, copies, length))
      if (measureTotalWidth(layout, groups) <= availableWidth) return placeGroups(layout, groups, tallyY)
    }
  return []
}

const measureTotalWidth = ({ fontSize }: LogsLayout, groups: readonly TallyGroup[]): number =>
  groups.reduce((total, { width }) => total + width, (groups.length - 1) * GROUP_GAP_EM * fontSize)

/** Names an entry at the start of a sentence: by its command if the cells show commands, or else by its index. */
export function nameEntry(
  { columns, fontSize }: LogsLayout,
  index: number,
  payload: EntryPayload | undefined,
): string {
  if (payload === undefined || !columns.hasLabels) return nameByIndex(index)
  return payload.kind === 'Configuration'
    ? t('The configuration')
    : truncateLabel(formatEntryLabel(payload), fontSize, MAX_NAME_EM * fontSize)
}

/** Names an entry by its index, at the start of a sentence. */
export const nameByIndex = (index: number): string => t('Entry {index}', { index: displayIndex(index) })

/** Returns a name such as “« Entry 3” for an entry that is scrolled out of view, and `null` for any other. */
function nameIfOutOfView({ columns }: LogsLayout, index: number): string | null {
  if (index < columns.firstVisibleIndex) return `« ${nameByIndex(index)}`
  return index > columns.lastVisibleIndex ? `${nameByIndex(index)} »` : null
}

/** Returns a tally's label in each length. Each says where the entry is if it is scrolled out of view. */
function listLabels(
  layout: LogsLayout,
  { leader, index, status, tallies, commitsEarlier }: CopyCount,
): LabelLengths {
  const { servers } = layout.frame
  const server = formatServerName(leader)
  const payload = servers[leader - 1]?.entries.find((candidate) => candidate.index === index)?.command
  const outOfViewName = nameIfOutOfView(layout, index)
  const entry = outOfViewName ?? nameEntry(layout, index, payload)
  const shortName = outOfViewName ?? (payload?.kind === 'Configuration' ? nameByIndex(index) : entry)
  const prefixIfOutOfView = (label: string) =>
    outOfViewName === null ? label : `${outOfViewName} · ${label}`

  // A learner's own implementation of Raft (`program`) may be wrong that the entry is committed. Here the medium
  // label is only the entry's name, and there is no short label.
  if (status === 'committed' && layout.frame.program !== undefined)
    return [t('{server} treats {entry} as committed', { server, entry }), shortName]
  if (status === 'committed') {
    const committedLabel = t('{entry} is committed', { entry })
    return commitsEarlier
      ? [t('{entry} and all before it are committed', { entry }), committedLabel, shortName]
      : [committedLabel, prefixIfOutOfView(t('committed')), shortName]
  }

  // A leader that has been replaced may be waiting for an index at which a newer leader's entry is committed.
  const committedEntry = findCommittedEntry(layout.frame, index)
  if (committedEntry !== undefined && committedEntry.term !== tallies[0]?.term)
    return [
      t('{entry} is too late: another entry is committed there', { entry }),
      t('{entry} is too late', { entry }),
      t('{entry} is too late', { entry: shortName }),
    ]

  // A majority has the entry, but counting copies commits only entries of the current term (§5.4.2).
  const isBlockedByEarlierTerm = status === 'held'
  if (isBlockedByEarlierTerm)
    return [
      t('{entry} is not committed yet: it is not from {server}’s term, {term}', {
        entry,
        server,
        term: displayTerm(servers[leader - 1]?.currentTerm ?? 0),
      }),
      prefixIfOutOfView(t('earlier term: not committed')),
      prefixIfOutOfView(t('not committed')),
    ]

  const [tally] = tallies
  const isJointConsensus = tallies.length > 1
  if (tally === undefined || isJointConsensus)
    return [
      t('{entry} needs both majorities', { entry }),
      t('{entry} needs both majorities', { entry: shortName }),
      shortName,
    ]

  const knownCopies = tally.granted
  const values = { entry, server, count: knownCopies, needed: tally.needed }
  // While a server has the entry only in memory, the long label says that it counts the copies "on disk".
  const isAnyCopyOnlyInMemory = servers.some(
    (holder) => index <= holder.lastIndex && index > getLastIndexOnDisk(holder),
  )
  return [
    isAnyCopyOnlyInMemory
      ? t(
          '{entry}: {server} knows of {count, plural, one {# copy} other {# copies}} on disk and needs {needed}',
          values,
        )
      : t(
          '{entry}: {server} knows of {count, plural, one {# copy} other {# copies}} and needs {needed}',
          values,
        ),
    t('{entry}: {server} knows of {count, plural, one {# copy} other {# copies}}', values),
    t('{server}: {text}', { server, text: shortName }),
  ]
}

/** What is drawn for one `CopyCount`: a label and a tally, or two tallies in joint consensus. */
interface TallyGroup {
  readonly copies: CopyCount
  readonly label: string
  /** The text before each of the two tallies of joint consensus (§6). Empty for a single tally or a short label. */
  readonly headings: readonly string[]
  readonly labelWidth: number
  /** The distance from one dot to the next. */
  readonly pitch: number
  readonly width: number
}

/** Picks a group's texts in one `LENGTH`, and measures the group. A text that lacks that length is left out. */
function measureGroup(layout: LogsLayout, copies: CopyCount, length: number): TallyGroup {
  const { fontSize } = layout
  const label = listLabels(layout, copies)[length] ?? ''
  const headings = listHeadings(layout, copies)[length] ?? []
  const pitch = (copies.tallies.length > 1 ? DOT_PITCH_EM.pair : DOT_PITCH_EM.single) * fontSize
  const gap = GAP_EM * fontSize
  const labelWidth = label === '' ? 0 : estimateLabelWidth(label, fontSize) + gap
  const width = copies.tallies.reduce(
    (total, tally, i) =>
      total + measureHeading(headings[i], fontSize) + measureTally(tally, pitch).width + gap,
    labelWidth,
  )
  return { copies, label, headings, labelWidth, pitch, width }
}

const measureHeading = (heading: string | undefined, fontSize: number): number =>
  heading === undefined ? 0 : estimateLabelWidth(heading, fontSize) + (GAP_EM / 2) * fontSize

/** Returns the headings of a joint configuration's two tallies: first the long pair, then the medium pair. */
function listHeadings({ frame }: LogsLayout, { leader }: CopyCount): string[][] {
  const { voters = [], next = null } = frame.servers[leader - 1]?.members ?? {}
  if (next === null) return []
  const name = (set: typeof voters) => formatCompactConfiguration({ voters: set, next: null })
  return [
    [t('old {servers}', { servers: name(voters) }), t('new {servers}', { servers: name(next) })],
    [name(voters), name(next)],
  ]
}

/** Centers each group's tallies under its column, as far as its neighbors and the edges allow. */
function placeGroups(layout: LogsLayout, groups: readonly TallyGroup[], y: number): PlacedCopyCount[] {
  const { columns, options, fontSize } = layout
  const rightEdge = options.width - columns.margin
  const groupGap = GROUP_GAP_EM * fontSize
  const leftToRight = groups.toSorted(
    (a, b) => a.copies.index - b.copies.index || a.copies.leader - b.copies.leader,
  )
  const placed: PlacedCopyCount[] = []
  // Where the free space begins, and how much of it the groups that are not yet placed need.
  let freeLeft = columns.margin
  let unplacedWidth = measureTotalWidth(layout, groups)
  for (const group of leftToRight) {
    const { copies, width, labelWidth } = group
    const columnCenter = centerOf(cellBox(layout, rowOf(layout, copies.leader), copies.index)).x
    const talliesWidth = width - labelWidth - GAP_EM * fontSize
    const talliesLeft = columnCenter - talliesWidth / 2
    // Near the left edge, a single label follows its tallies, so that they can stay under their column.
    const fitsLabelBefore = talliesLeft - LONG_LABEL_WIDTH_EM * fontSize >= freeLeft
    const fitsLabelAfter = unplacedWidth <= rightEdge - talliesLeft
    const isLabelFirst = groups.length > 1 || fitsLabelBefore || !fitsLabelAfter
    const wantedLeft = isLabelFirst ? talliesLeft - labelWidth : talliesLeft
    const x = clamp(wantedLeft, freeLeft, rightEdge - unplacedWidth)
    placed.push({
      ...copies,
      shapes: [buildColumnBand(layout, copies), ...buildGroup(layout, group, { x, y, isLabelFirst })],
    })
    freeLeft = x + width + groupGap
    unplacedWidth -= width + groupGap
  }
  return placed
}

const LABEL_STYLES = { waiting: 'note', held: 'warning', committed: 'strong' } as const

/** Builds a group's label and tallies, from its left edge. */
function buildGroup(
  layout: LogsLayout,
  { copies, label, headings, labelWidth, pitch }: TallyGroup,
  { x: left, y, isLabelFirst }: Point & { readonly isLabelFirst: boolean },
): Shape[] {
  const { fontSize } = layout
  const { status, opacity } = copies
  let x = isLabelFirst ? left + labelWidth : left
  const tallies = copies.tallies.flatMap((tally, i): Shape[] => {
    const heading = headings[i]
    const text = textShape(heading ?? '', { x, y, align: 'left' }, { fontSize, style: 'strong', opacity })
    x += measureHeading(heading, fontSize)
    const dots = tallyShape(tally, { x, y, align: 'left' }, pitch, opacity)
    x += dots.box.width + GAP_EM * fontSize
    return heading === undefined ? [dots] : [text, dots]
  })
  if (label === '') return tallies
  const style = LABEL_STYLES[status]
  const anchor: Anchor = isLabelFirst
    ? { x: left + labelWidth - GAP_EM * fontSize, y, align: 'right' }
    : { x, y, align: 'left' }
  return [textShape(label, anchor, { fontSize, style, opacity }), ...tallies]
}

/** Shades the column that a tally counts. The shading is invisible during a snapshot's transfer or without indexes. */
export function buildColumnBand(
  layout: LogsLayout,
  { index, opacity }: Pick<CopyCount, 'index' | 'opacity'>,
): Shape {
  const { columns, rows, transfers, headingY, fontSize } = layout
  const baseOpacity = hasNumbers(layout.options) ? opacity : 0
  const y = headingY - BAND_HEADROOM_EM * fontSize
  const bottom = Math.max(...rows.map(({ below }) => below.y + below.height))
  const cell = cellBox(layout, { y, height: bottom - y }, index)
  const margin = (columns.pitch - columns.cellWidth) / 2
  const box = { ...cell, x: cell.x - margin, width: columns.pitch }
  const fadeForTransfers = 1 - sumFocus(transfers)
  return rectShape('column', box, {
    opacity: baseOpacity * fadeForTransfers * columnOpacity(columns, index),
  })
}
