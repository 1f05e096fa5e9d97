// The comparison that a follower makes when a request of the followed repair arrives (§5.3).

import { displayIndex, displayTerm } from '#core/base/numbering.ts'
import { t } from '#core/i18n/translate.ts'
import type { FactRecord } from '#core/simulation/history/records.ts'
import { type Box, smoothstep } from '../../scene/geometry.ts'
import { columnOpacity } from './columns.ts'
import { PUSH_PHASE } from './erasures.ts'
import { cellBox, type LogsLayout, laneOf, laneSpaceOf, prefixBox, rowOf } from './layout.ts'
import { buildGuide, buildProbe, buildRequest, LANE_PROGRESS, outlineMargin } from './repair-shapes.ts'
import { findSending, REPAIR_LIFETIME_MS, type Repair } from './repairs.ts'
import {
  centerOf,
  entryShape,
  expectedShape,
  inflate,
  keepInside,
  labelShape,
  rightOf,
  type Shape,
} from './shapes.ts'

/** The outcome of a consistency check. */
export interface ConsistencyCheck {
  readonly server: number
  /** The request's prevLogIndex. */
  readonly index: number
  /** The term of the leader's entry there, or `null` if the frame does not include it. */
  readonly leaderTerm: number | null
  /** The term of the follower's entry there, or `null` if it has none. */
  readonly followerTerm: number | null
  readonly matches: boolean
  readonly shapes: readonly Shape[]
}

/** Builds the last consistency check of the followed repair. It stays until the next request draws near. */
export function buildConsistencyCheck(layout: LogsLayout): ConsistencyCheck | null {
  const { timing, repairs } = layout
  const [repair] = repairs
  const record = repair?.steps.findLast(({ fact }) => ARRIVALS.has(fact.kind))
  if (repair === undefined || record === undefined) return null
  const check = readCheck(layout, record)
  if (check === null) return null
  const [next] = repair.requests
  const approach = next === undefined ? 0 : smoothstep(timing.progressOf(next, 1) / (LANE_PROGRESS / 2))
  const opacity =
    repair.focus * (1 - approach) * timing.opacityOf(repair.end ?? record, REPAIR_LIFETIME_MS - 500)
  if (opacity === 0 || check.index < layout.columns.first || check.index > layout.columns.last) return null
  const shapes = [
    ...buildFadingRequest(layout, repair, record),
    ...buildRefusedEntries(layout, repair, record, opacity),
    ...buildCheck(layout, repair, check, record, opacity),
  ]
  return { ...check, shapes }
}

const ARRIVALS: ReadonlySet<FactRecord['fact']['kind']> = new Set([
  'AppendRefused',
  'EntriesAppended',
  'ChunkReceived',
  'SnapshotInstalled',
] as const)

type Check = Omit<ConsistencyCheck, 'shapes'>

function readCheck({ frame }: LogsLayout, { fact }: FactRecord): Check | null {
  const termAt = (id: number, index: number) => {
    const server = frame.servers[id - 1]
    if (server?.snapshot?.lastIncludedIndex === index) return server.snapshot.lastIncludedTerm
    return server?.entries.find((entry) => entry.index === index)?.term || null
  }
  if (fact.kind === 'EntriesAppended') {
    const index = fact.first - 1 - (fact.known ?? 0)
    const [leaderTerm, followerTerm] = [termAt(fact.leader, index), termAt(fact.server, index)]
    // A broken rule can accept a request whose check fails.
    if (leaderTerm === null || leaderTerm !== followerTerm) return null
    return { server: fact.server, index, leaderTerm, followerTerm, matches: true }
  }
  if (fact.kind !== 'AppendRefused' || fact.why.kind === 'StaleTerm') return null
  const { server, why, leader } = fact
  if (why.kind === 'TermDiffers')
    return { server, index: why.index, leaderTerm: why.theirs, followerTerm: why.mine, matches: false }
  const index = why.prevLogIndex
  return { server, index, leaderTerm: termAt(leader, index), followerTerm: null, matches: false }
}

/** The request that has just arrived fades, except for the entries that slide into the log. */
function buildFadingRequest(layout: LogsLayout, repair: Repair, record: FactRecord): Shape[] {
  const trigger = layout.frame.lastEvent?.what
  const opacity = 1 - layout.timing.transitionOf(record, PUSH_PHASE[0], 0.8)
  if (opacity === 0 || trigger?.kind !== 'Arrival' || trigger.flight.message.kind !== 'AppendEntries')
    return []
  const firstStored = record.fact.kind === 'EntriesAppended' ? record.fact.first : Infinity
  return buildRequest(layout, trigger.flight.message, laneOf(layout, repair), opacity).filter((shape) =>
    shape.kind === 'entry' ? shape.look !== 'probe' && shape.index < firstStored : firstStored === Infinity,
  )
}

/** The entries of a refused request stay behind the probe, faintly. */
function buildRefusedEntries(
  layout: LogsLayout,
  repair: Repair,
  record: FactRecord,
  opacity: number,
): Shape[] {
  const { frame, timing, columns } = layout
  const leader = frame.servers[repair.leader - 1]
  const sending = findSending(timing.facts, record.cause, repair.server)
  if (record.fact.kind !== 'AppendRefused' || sending === undefined || leader?.role !== 'leader') return []
  const lane = laneOf(layout, repair)
  return leader.entries
    .filter(
      ({ index }) =>
        index >= Math.max(sending.first, columns.first) && index <= Math.min(sending.last, columns.last),
    )
    .map((entry) =>
      entryShape(entry, {
        look: 'stored',
        box: cellBox(layout, lane, entry.index),
        opacity: 0.3 * opacity * columnOpacity(columns, entry.index),
        hasLabel: columns.hasLabels,
      }),
    )
}

function buildCheck(
  layout: LogsLayout,
  repair: Repair,
  check: Check,
  record: FactRecord,
  fade: number,
): Shape[] {
  const { index, leaderTerm, followerTerm, matches } = check
  const lane = laneOf(layout, repair)
  const opacity = fade * layout.timing.transitionOf(record, 0, 0.2)
  const cell = cellBox(layout, rowOf(layout, repair.server), index)
  const outline = inflate(cell, outlineMargin(layout))
  // In a very low pane, the words would cover the rows.
  const room = smoothstep((laneSpaceOf(layout, repair).height - 1.5 * layout.fontSize) / 3)
  const shapes: Shape[] = [
    ...buildGuide(layout, repair, index, matches ? fade - opacity : fade),
    buildVerdict(layout, check, { record, probe: cellBox(layout, lane, index), opacity: opacity * room }),
  ]
  // An entry in a snapshot has no cell to outline.
  if (index > (layout.frame.servers[repair.server - 1]?.snapshot?.lastCompactedIndex ?? 0))
    shapes.push({ kind: 'rect', style: matches ? 'match' : 'mismatch', box: outline, opacity })
  if (leaderTerm !== null) shapes.push(buildProbe(layout, lane, { index, term: leaderTerm, opacity: fade }))
  if (followerTerm === null) shapes.push(expectedShape(cell, index, 0, opacity))
  if (!matches) return shapes
  // By the Log Matching Property, the two logs are identical up to here (§5.3).
  const prefixes = [repair.leader, repair.server].flatMap((id): Shape[] => {
    const box = prefixBox(layout, rowOf(layout, id), index)
    return box === null
      ? []
      : [{ kind: 'rect', style: 'prefix', box: inflate(box, outlineMargin(layout) + 2), opacity }]
  })
  return [...prefixes, ...shapes]
}

/** The comparison in words, to the left of the probe if there is room. */
function buildVerdict(
  layout: LogsLayout,
  check: Check,
  { record, probe, opacity }: { record: FactRecord; probe: Box; opacity: number },
): Shape {
  const { fontSize, options } = layout
  const { index, leaderTerm, followerTerm, matches } = check
  const style = { fontSize, tone: matches ? 'granted' : 'refused', opacity } as const
  const { y } = centerOf(probe)
  const gap = 0.7 * fontSize
  const terms = {
    leaderTerm: leaderTerm === null ? '' : displayTerm(leaderTerm),
    followerTerm: followerTerm === null ? '' : displayTerm(followerTerm),
  }
  const texts = matches
    ? [t('same up to here')]
    : followerTerm === null
      ? [t('no entry {index}', { index: displayIndex(index) })]
      : [
          t('terms differ: {leaderTerm} ≠ {followerTerm}', terms),
          t('term {leaderTerm} ≠ {followerTerm}', terms),
        ]
  const labels = texts.map((text) => labelShape(text, { x: probe.x - gap, y, align: 'right' }, style))
  // The request's entries are on the right until the transition is nearly over.
  const onRight = labelShape(
    texts[0] ?? '',
    { x: rightOf(probe) + gap, y, align: 'left' },
    { ...style, opacity: opacity * layout.timing.transitionOf(record, 0.75, 1) },
  )
  return keepInside(labels.find(({ box }) => box.x >= layout.columns.margin) ?? onRight, options)
}
