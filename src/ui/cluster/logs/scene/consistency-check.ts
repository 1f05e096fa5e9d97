// The comparison that a follower makes when a request of the followed repair arrives (§5.3).

import { displayIndex } from '#core/base/numbering.ts'
import { t } from '#core/i18n/translate.ts'
import type { FactRecord } from '#core/simulation/history/records.ts'
import type { Box } from '../../scene/geometry.ts'
import { rightOf } from '../../scene/geometry.ts'
import { type Check, findLastArrival, hasErased, readCheck } from './arrivals.ts'
import { isInView } from './columns.ts'
import { cellBox, LANE_FILL, type LogsLayout, laneOf, prefixBox, rowOf } from './layout.ts'
import { measureLastStep, REPAIR_LIFETIME_MS, type Repair } from './repairs.ts'
import {
  buildGuide,
  buildProbe,
  buildRequestCells,
  describeTermConflict,
  measureRequest,
  outlineOf,
} from './requests.ts'
import { anchorsBeside, expectedShape, labelShape, rectShape, type Shape } from './shapes.ts'
import type { Phase } from './timing.ts'

/**
 * The parts of the arrival's transition in which the outcome appears, the request's unused entries fade, a verdict
 * appears that had to wait for their place, and the probe gives way to an erasure.
 */
const PHASES = {
  outcome: [0, 0.2],
  fade: [0.3, 0.75],
  lateVerdict: [0.75, 1],
  giveWay: [0.1, 0.5],
} as const satisfies Record<string, Phase>

/** A consistency check, and the shapes that show it. */
export interface ConsistencyCheck extends Check {
  readonly shapes: readonly Shape[]
}

/**
 * Builds the last consistency check of the followed repair. It stays until the next request leaves. If the request
 * erased entries, those are the subject, so the check gets no verdict and its probe fades at once.
 */
export function buildConsistencyCheck(layout: LogsLayout): ConsistencyCheck | null {
  const { timing, repairs } = layout
  const [repair] = repairs
  const record = repair && findLastArrival(repair)
  if (repair === undefined || record === undefined) return null
  const check = readCheck(layout.frame, record)
  if (check === null) return null
  const [next] = repair.requests
  const approach = next === undefined ? 0 : measureRequest(timing, next).length
  const remaining = hasErased(repair, record) ? 1 - timing.transitionOf(record, PHASES.giveWay) : 1
  const opacity =
    remaining * repair.focus * (1 - approach) * measureLastStep(timing, repair, REPAIR_LIFETIME_MS)
  if (opacity === 0 || !isInView(layout.columns, check.index)) return null
  const shapes = [
    ...buildFadingEntries(layout, repair, record),
    ...buildCheck(layout, repair, check, record, opacity),
  ]
  return { ...check, shapes }
}

/** The entries of the request that has just arrived fade, except for those that slide into the log. */
function buildFadingEntries(layout: LogsLayout, repair: Repair, record: FactRecord): Shape[] {
  const trigger = layout.frame.lastEvent?.what
  const opacity = 1 - layout.timing.transitionOf(record, PHASES.fade)
  if (opacity === 0 || trigger?.kind !== 'Arrival' || trigger.flight.message.kind !== 'AppendEntries')
    return []
  const firstStored = record.fact.kind === 'EntriesAppended' ? record.fact.first : Infinity
  return buildRequestCells(layout, trigger.flight.message, laneOf(layout, repair), opacity).filter(
    ({ look, index }) => look !== 'probe' && index < firstStored,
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
  const opacity = hasErased(repair, record) ? 0 : fade * layout.timing.transitionOf(record, PHASES.outcome)
  const probe = cellBox(layout, lane, index)
  const shapes = [
    buildGuide(layout, repair, { index, length: 1, opacity: matches ? fade - opacity : fade }),
    ...buildVerdict(layout, check, { record, probe, opacity }),
  ]
  if (leaderTerm !== null) shapes.push(buildProbe(layout, lane, { index, term: leaderTerm, opacity: fade }))
  if (matches) {
    // By the Log Matching Property, the two logs are identical up to here (§5.3).
    for (const id of [repair.leader, repair.server]) {
      const box = prefixBox(layout, rowOf(layout, id), index)
      if (box !== null) shapes.push(rectShape('prefix', outlineOf(layout, box), { opacity }))
    }
    return shapes
  }
  const cell = cellBox(layout, rowOf(layout, repair.server), index)
  if (followerTerm === null) shapes.push(expectedShape(cell, index, opacity))
  return [...shapes, rectShape('mismatch', outlineOf(layout, probe, cell), { opacity })]
}

/** The comparison in words, to the left of the probe if there is room. In a very low pane, they would cover the rows. */
function buildVerdict(
  layout: LogsLayout,
  check: Check,
  { record, probe, opacity }: { record: FactRecord; probe: Box; opacity: number },
): Shape[] {
  const { fontSize, options, timing } = layout
  const style = { fontSize, tone: check.matches ? 'granted' : 'refused', opacity } as const
  const [left, right] = anchorsBeside(probe, fontSize)
  const labels = describeCheck(check).flatMap((text) => [
    labelShape(text, left, style),
    labelShape(text, right, { ...style, opacity: opacity * timing.transitionOf(record, PHASES.lateVerdict) }),
  ])
  return labels
    .filter(
      ({ box }) => box.x >= 0 && rightOf(box) <= options.width && box.height * LANE_FILL <= probe.height,
    )
    .slice(0, 1)
}

/** Returns the ways to say how a check came out, longest first. */
export function describeCheck({ index, leaderTerm, followerTerm, matches }: Check): string[] {
  const values = { index: displayIndex(index) }
  if (matches) return [t('same up to entry {index}', values)]
  return leaderTerm === null || followerTerm === null
    ? [t('no entry {index}', values)]
    : describeTermConflict(leaderTerm, followerTerm)
}
