// The marks of a repair that is told in stages (§5.3). Each stage has one, and it is drawn within the rows, so that the
// rows keep their places and their size from the first stage to the last.

import { displayIndex } from '#core/base/numbering.ts'
import { formatList } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import type { FactRecord } from '#core/simulation/history/records.ts'
import type { FactOfKind } from '#core/simulation/model/facts.ts'
import type { ServerViewModel } from '#engine/protocol/protocol.ts'
import { formatServerName } from '../../../components/format.ts'
import { type Box, centerOf, clamp, lerp, rightOf } from '../../scene/geometry.ts'
import type { LabelTone } from '../../scene/LabelGlyph.tsx'
import { readCheck } from './arrivals.ts'
import { columnOpacity, isInView } from './columns.ts'
import { describeCheck } from './consistency-check.ts'
import { describeErasure } from './erased-entries.ts'
import { findRemoval } from './erasures.ts'
import { cellBox, type LogsLayout, prefixBox, rowOf } from './layout.ts'
import { outlineOf } from './requests.ts'
import { nextIndexMarker } from './row-marks.ts'
import {
  type Anchor,
  anchorsBeside,
  type EntryShape,
  entryShape,
  expectedShape,
  formatEntryLabel,
  keepInside,
  labelShape,
  pathShape,
  rectShape,
  type Shape,
  textShape,
} from './shapes.ts'
import type { RepairStageInView } from './stages.ts'

/** The height of the nextIndex marker in ems, and the most of its row's height that it may cover. */
const MARKER = { em: 0.9, maxOverlap: 0.2 } as const

/** What a stage draws, and the ways to say it in a few words, longest first. */
interface StageMark {
  readonly shapes: readonly Shape[]
  readonly texts: readonly string[]
  readonly tone?: LabelTone
}

/** Builds the marks of the repair stage that the caption tells, and of the one before while that fades. */
export function buildStageMarks(layout: LogsLayout): Shape[] {
  return layout.timing.repairStages.flatMap((stage, i) => {
    const { shapes, texts, tone } = buildMark(layout, stage)
    const { opacity } = stage
    // The words of the stage before would lie where this one changes the log.
    if (i > 0) return shapes
    // The words come in the second half of the fade, once a tally has made room.
    const wordsOpacity = Math.max(0, 2 * opacity - 1)
    return [...shapes, ...placeWords(layout, stage, texts, { tone, opacity: wordsOpacity })]
  })
}

function buildMark(layout: LogsLayout, stage: RepairStageInView): StageMark {
  const { kind, record, opacity } = stage
  const { fact } = record
  if (kind === 'otherRepair') return buildOtherRepair(layout, stage)
  switch (fact.kind) {
    case 'AppendRefused':
      return buildMismatch(layout, stage)
    case 'NextBackedUp':
      return buildBackingUp(layout, stage, fact)
    case 'EntriesErased':
      return {
        shapes: buildStruckEntries(layout, record, opacity),
        texts: describeErasure(fact.server, record),
      }
    case 'EntriesAppended':
      if (kind === 'match') return buildCommonPrefix(layout, stage)
      return { shapes: [], texts: [t('copied from {leader}', { leader: formatServerName(fact.leader) })] }
    default: {
      const hasArrow = layout.columns.machines !== null && stage.index + 2 <= layout.columns.last
      return { shapes: [], texts: hasArrow ? [] : [t('committed and applied')] }
    }
  }
}

/** Outlines the leader's entry at prevLogIndex and the follower's, or the empty place where that would be. */
function buildMismatch(layout: LogsLayout, stage: RepairStageInView): StageMark {
  const { record, leader, follower, index, opacity } = stage
  const check = readCheck(layout.frame, record)
  if (check === null || !isInView(layout.columns, index)) return { shapes: [], texts: [] }
  const cellOf = (server: number) => cellBox(layout, rowOf(layout, server), index)
  const shapes = [
    buildConnector(layout, stage),
    ...(check.followerTerm === null ? [expectedShape(cellOf(follower), index, opacity)] : []),
    ...[leader, follower].map((server) =>
      rectShape('mismatch', outlineOf(layout, cellOf(server)), { opacity }),
    ),
  ]
  return { shapes, texts: describeCheck(check), tone: 'refused' }
}

/** By the Log Matching Property, two logs that share an entry are identical up to it. */
function buildCommonPrefix(layout: LogsLayout, stage: RepairStageInView): StageMark {
  const { leader, follower, index, opacity } = stage
  const prefixes = [leader, follower].flatMap(
    (server) => prefixBox(layout, rowOf(layout, server), index) ?? [],
  )
  const shapes = prefixes.map((box) => rectShape('match', outlineOf(layout, box), { opacity }))
  const texts = [t('same up to entry {index}', { index: displayIndex(index) })]
  return { shapes: [buildConnector(layout, stage), ...shapes], texts, tone: 'granted' }
}

/** Builds a dotted line between the two entries that are compared. */
function buildConnector(layout: LogsLayout, { leader, follower, index, opacity }: RepairStageInView): Shape {
  const upper = cellBox(layout, rowOf(layout, Math.min(leader, follower)), index)
  const lower = rowOf(layout, Math.max(leader, follower))
  const d = `M${centerOf(upper).x} ${upper.y + upper.height}V${lower.y}`
  return pathShape('guide', d, { opacity: opacity * columnOpacity(layout.columns, index) })
}

/** Moves the nextIndex marker along the follower's row. It leaves a trail, and a hollow marker where it was. */
function buildBackingUp(
  layout: LogsLayout,
  { record, follower, opacity }: RepairStageInView,
  { from, to }: FactOfKind<'NextBackedUp'>,
): StageMark {
  const { columns, timing, fontSize } = layout
  const { below, height: rowHeight } = rowOf(layout, follower)
  const height = Math.min(MARKER.em * fontSize, 2 * below.height + MARKER.maxOverlap * rowHeight)
  // Where the rows are close, the marker reaches into its own row instead of the next.
  const y = below.y + Math.min(height / 2, 2 * below.height - height / 2)
  const pointAt = (index: number) => ({
    x: clamp(centerOf(cellBox(layout, below, index)).x, columns.left, columns.right),
    y,
  })
  const [start, end] = [pointAt(from), pointAt(lerp(from, to, timing.transitionOf(record)))]
  const shapes = [
    pathShape('arrow', `M${start.x} ${y + height / 2}H${end.x}`, { opacity }),
    { ...nextIndexMarker(start, height, 'probing'), opacity },
    { ...nextIndexMarker(end, height), opacity },
  ]
  return { shapes, texts: [t('nextIndex back from {from} to {to}', { from, to })] }
}

/** Strikes deleted entries through where they stood. */
function buildStruckEntries(layout: LogsLayout, record: FactRecord, opacity: number): EntryShape[] {
  const { columns, timing } = layout
  const { server = 0, entries = [] } = findRemoval(record) ?? {}
  const struck = timing.transitionOf(record)
  return entries
    .filter(({ index }) => isInView(columns, index))
    .flatMap((entry) => {
      const placed = { box: cellBox(layout, rowOf(layout, server), entry.index), hasLabel: columns.hasLabels }
      const visibility = columnOpacity(columns, entry.index)
      const erased = entryShape(entry, { ...placed, look: 'erased', opacity: visibility * opacity })
      const before = entryShape(entry, { ...placed, look: 'stored', opacity: visibility * (1 - struck) })
      return struck === 1 ? [erased] : [erased, before]
    })
}

/** In the logs of the other followers, the new entries replace the deleted ones in one transition. */
function buildOtherRepair(
  layout: LogsLayout,
  { facts, leader, record, opacity }: RepairStageInView,
): StageMark {
  const shapes = facts.flatMap((one) => {
    const { lastIndex = 0 } = layout.frame.servers[(findRemoval(one)?.server ?? 0) - 1] ?? {}
    return buildStruckEntries(layout, one, opacity).filter(
      ({ index, look }) => index > lastIndex || look === 'stored',
    )
  })
  const values = { leader: formatServerName(leader) }
  if (record.fact.kind !== 'EntriesErased') return { shapes, texts: [t('copied from {leader}', values)] }
  // The new entries cover the deleted ones, so the words name those, if the record has them all.
  const { entries = [] } = findRemoval(record) ?? {}
  const commands = formatList(entries.map(({ command }) => formatEntryLabel(command)))
  const hasAll = entries.length === record.fact.last - record.fact.first + 1
  const named = [
    t('{commands} replaced by {leader}’s', { ...values, commands }),
    t('{commands} replaced', { commands }),
  ]
  return { shapes, texts: [...(hasAll ? named : []), t('replaced by {leader}’s', values)] }
}

/** Puts a stage's words after the follower's entries or, if there is no room there, below the rows in the tally's place. */
function placeWords(
  layout: LogsLayout,
  { kind, follower, index, record }: RepairStageInView,
  texts: readonly string[],
  { tone, opacity }: { readonly tone: LabelTone | undefined; readonly opacity: number },
): Shape[] {
  const { frame, columns, options, fontSize, tallyY } = layout
  const build = (text: string, anchor: Anchor) =>
    tone === undefined
      ? textShape(text, anchor, { fontSize, style: kind === 'delete' ? 'loss' : 'strong', opacity })
      : labelShape(text, anchor, { fontSize, tone, opacity })
  const row = rowOf(layout, follower)
  const { lastIndex } = frame.servers[follower - 1] as ServerViewModel
  const lastUsed = Math.max(lastIndex, index, findRemoval(record)?.entries.at(-1)?.index ?? 0)
  const [, afterEntries] = anchorsBeside(cellBox(layout, row, lastUsed), fontSize)
  // The arrow to the state machine, or the note about a log that has scrolled out, takes the rest of the row.
  const isRowFree = kind !== 'apply' && (lastIndex === 0 || lastIndex >= columns.first)
  const fitsInRow = ({ box }: { box: Box }) =>
    isRowFree &&
    box.x >= columns.left &&
    rightOf(box) <= (columns.machines?.x ?? options.width) &&
    box.height <= row.height + row.above.height + row.below.height
  const inRow = texts.map((text) => build(text, afterEntries)).filter(fitsInRow)
  const x = centerOf(cellBox(layout, row, index)).x
  // The words for a deletion already name the server.
  const named =
    kind === 'delete'
      ? texts
      : texts.map((text) => t('{server}: {text}', { server: formatServerName(follower), text }))
  const belowRows = (tallyY === null ? [] : named.map((text) => build(text, { x, y: tallyY })))
    .filter(({ box }) => box.width < options.width)
    .map((shape) => keepInside(shape, options))
  // The shortest words for a deletion give no reason, so longer ones below the rows are better.
  const lacksReason = kind === 'delete' && inRow.length === 1
  return (lacksReason ? [...belowRows, ...inRow] : [...inRow, ...belowRows]).slice(0, 1)
}
