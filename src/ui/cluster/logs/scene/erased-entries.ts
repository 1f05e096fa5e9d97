import { displayTerm } from '#core/base/numbering.ts'
import { t } from '#core/i18n/translate.ts'
import { formatServerName } from '../../../components/format.ts'
import type { Band } from '../../scene/geometry.ts'
import { clamp, enclose, lerpBand } from '../../scene/geometry.ts'
import { columnOpacity, isInView } from './columns.ts'
import { type Erasure, leavesUpward, PUSH_PHASE } from './erasures.ts'
import { cellBox, type LogsLayout, rowOf } from './layout.ts'
import { REPAIR_LIFETIME_MS } from './repairs.ts'
import { outlineOf } from './requests.ts'
import { placeArrival } from './rows.ts'
import { entryShape, rectShape, type Shape, textBeside } from './shapes.ts'
import type { Phase } from './timing.ts'

/** The height of erased entries relative to their row, unless their two lines of text need more. */
const HEIGHT_RATIO = 0.6
/** The space between them and their row, and around their text, in CSS pixels. */
const GAP_PX = 5
/** The part of the transition in which the words appear. */
const LABEL_PHASE: Phase = [0.7, 1]

/** Builds the entries that were pushed out of a log, struck through, with the reason. */
export function buildErasedEntries(layout: LogsLayout, erasure: Erasure): Shape[] {
  const { columns, timing, options, fontSize } = layout
  const { server, leader, record } = erasure
  const push = timing.transitionOf(record, PUSH_PHASE)
  const band = lerpBand(rowOf(layout, server), findRestingBand(layout, erasure), push)
  const visible = erasure.entries.filter(({ index }) => isInView(columns, index))
  if (visible.length === 0) return []
  const entries = visible.flatMap((entry) => {
    const placed = { box: cellBox(layout, band, entry.index), hasLabel: columns.hasLabels }
    const opacity = erasure.opacity * columnOpacity(columns, entry.index)
    const erased = entryShape(entry, { ...placed, look: 'erased', opacity })
    const look = leader === null ? 'unwritten' : 'stored'
    return push === 1 ? [erased] : [erased, entryShape(entry, { ...placed, look, opacity: 1 - push })]
  })
  const opacity = erasure.opacity * timing.transitionOf(record, LABEL_PHASE)
  const span = enclose(entries.map(({ box }) => box))
  const label = textBeside(listReasons(erasure), span, options, { fontSize, style: 'loss', opacity })
  return [...entries, ...label, ...buildConflictOutline(layout, erasure, band)]
}

/** Erased entries stay close to the row that they left. */
function findRestingBand(layout: LogsLayout, erasure: Erasure): Band {
  const row = rowOf(layout, erasure.server)
  const space = leavesUpward(erasure) ? row.above : row.below
  const wanted = Math.max(HEIGHT_RATIO * row.height, 2 * layout.minFontSize + GAP_PX + 1)
  const height = clamp(wanted, 0, Math.min(row.height, space.height - GAP_PX))
  const gap = Math.min(GAP_PX, (space.height - height) / 2)
  return { y: leavesUpward(erasure) ? row.y - gap - height : space.y + gap, height }
}

/** For a moment, one outline holds the first erased entry and the leader's entry that replaces it (§5.3). */
function buildConflictOutline(
  layout: LogsLayout,
  { server, record, opacity }: Erasure,
  erased: Band,
): Shape[] {
  const { timing, columns } = layout
  const { fact } = record
  if (fact.kind !== 'EntriesErased' || fact.theirs === null || fact.theirs === fact.mine) return []
  const cells = [erased, placeArrival(layout, server, record).band].map((band) =>
    cellBox(layout, band, fact.first),
  )
  const fade = timing.opacityOf(record, REPAIR_LIFETIME_MS) * columnOpacity(columns, fact.first)
  return [rectShape('mismatch', outlineOf(layout, ...cells), { opacity: opacity * fade })]
}

/** Returns the ways to say what happened, longest first. Between two rows, it helps to name the server. */
function listReasons({ server: id, record: { fact } }: Erasure): string[] {
  const server = formatServerName(id)
  if (fact.kind === 'ServerCrashed') return [t('lost: not yet on {server}’s disk', { server }), t('lost')]
  const plain = [t('erased from {server}', { server }), t('erased')]
  if (fact.kind === 'SnapshotInstalled') return plain
  if (fact.kind !== 'EntriesErased') return [t('lost by {server}', { server }), t('lost')]
  if (fact.theirs === null || fact.theirs === fact.mine) return plain
  const values = {
    server,
    leaderTerm: displayTerm(fact.theirs),
    followerTerm: displayTerm(fact.mine),
  }
  return [
    fact.last > fact.first
      ? t(
          'leader has term {leaderTerm} here, not {followerTerm}: {server} erased this and all after it',
          values,
        )
      : t('leader has term {leaderTerm} here, not {followerTerm}: {server} erased this', values),
    t('term {leaderTerm} ≠ term {followerTerm}: erased', values),
    ...plain,
  ]
}
