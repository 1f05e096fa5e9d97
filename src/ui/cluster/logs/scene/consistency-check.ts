// Draws the consistency check (§5.3) that a follower makes when a request arrives during the repair of its log. If the
// check passes, the matching prefixes of both logs are outlined. If it fails, the probe and the follower's cell are. A
// *verdict* says the result in words.

import { displayIndex } from '#core/base/numbering.ts'
import { t } from '#core/i18n/translate.ts'
import type { FactRecord } from '#core/simulation/history/records.ts'
import type { Box } from '../../scene/geometry.ts'
import { rightOf } from '../../scene/geometry.ts'
import { type Check, findLastArrival, hasErased, readCheck } from './arrivals.ts'
import { isInView } from './columns.ts'
import { measureProgressOpacity, REPAIR_LIFETIME_MS, type RepairLane } from './lanes.ts'
import { cellBox, LANE_FILL, type LogsLayout, laneOf, prefixBox, rowOf } from './layout.ts'
import {
  buildGuide,
  buildProbe,
  buildRequestCells,
  describeTermConflict,
  measureRequestEntrance,
  outlineOf,
} from './requests.ts'
import { anchorsBeside, expectedShape, labelShape, rectShape, type Shape, sortRightFirst } from './shapes.ts'
import type { Phase } from './timing.ts'

/** The parts of the arrival's animation, as fractions of the whole. */
const PHASES = {
  /** The outlines and the verdict appear. */
  outcome: [0, 0.2],
  /** The request's entries that are not stored fade out. */
  fade: [0.3, 0.75],
  /** A verdict on the right of the probe appears. It waits for `fade`, because the request's entries are there. */
  lateVerdict: [0.75, 1],
  /** The probe fades out, if the request erases entries. */
  hideProbe: [0.1, 0.5],
} as const satisfies Record<string, Phase>

/** The `length` of a dotted line that reaches all the way from the leader's row to the lane. */
const WHOLE_DISTANCE = 1

/** A consistency check, and the shapes that show it. */
export interface ConsistencyCheck extends Check {
  readonly shapes: readonly Shape[]
}

/**
 * Builds the latest consistency check of the repair being shown, or returns `null` if none is visible. The check
 * fades when the next request leaves, or after a while. If the request erased entries, the user should look
 * at those, so the check gets no verdict and its probe fades at once.
 */
export function buildConsistencyCheck(layout: LogsLayout): ConsistencyCheck | null {
  const { timing, repairs } = layout
  const [repair] = repairs
  const arrival = repair && findLastArrival(repair)
  if (repair === undefined || arrival === undefined) return null
  const check = readCheck(layout.frame, arrival)
  if (check === null) return null
  const [nextRequest] = repair.requests
  // The next request enters with a dotted line that grows from the leader's row. The check fades as that line grows.
  const nextRequestProgress =
    nextRequest === undefined ? 0 : measureRequestEntrance(timing, nextRequest).lineProgress
  const opacityDuringErasure = hasErased(repair, arrival)
    ? 1 - timing.transitionOf(arrival, PHASES.hideProbe)
    : 1
  const opacityByAge = measureProgressOpacity(timing, repair, REPAIR_LIFETIME_MS)
  const opacity = opacityDuringErasure * repair.focus * (1 - nextRequestProgress) * opacityByAge
  if (opacity === 0 || !isInView(layout.columns, check.index)) return null
  const shapes = [
    ...buildFadingEntries(layout, repair, arrival),
    ...buildCheck(layout, repair, check, arrival, opacity),
  ]
  return { ...check, shapes }
}

/** Builds the fading entries of the request that has just arrived, except those that slide into the log. */
function buildFadingEntries(layout: LogsLayout, repair: RepairLane, arrival: FactRecord): Shape[] {
  const trigger = layout.frame.lastEvent?.trigger
  const opacity = 1 - layout.timing.transitionOf(arrival, PHASES.fade)
  if (opacity === 0 || trigger?.kind !== 'Arrival' || trigger.flight.message.kind !== 'AppendEntries')
    return []
  const { fact } = arrival
  const isStored = (index: number) => fact.kind === 'EntriesAppended' && index >= fact.first
  return buildRequestCells(layout, trigger.flight.message, laneOf(layout, repair), opacity).filter(
    ({ look, index }) => look !== 'probe' && !isStored(index),
  )
}

/** Builds the probe, its dotted line from the leader's row, the verdict and the outlines. */
function buildCheck(
  layout: LogsLayout,
  repair: RepairLane,
  check: Check,
  arrival: FactRecord,
  checkOpacity: number,
): Shape[] {
  const { index, leaderTerm, followerTerm, matches } = check
  const lane = laneOf(layout, repair)
  const outcomeOpacity = hasErased(repair, arrival)
    ? 0
    : checkOpacity * layout.timing.transitionOf(arrival, PHASES.outcome)
  // After a match, the outlines replace the dotted line (the *guide*).
  const guideOpacity = matches ? checkOpacity - outcomeOpacity : checkOpacity
  const probe = cellBox(layout, lane, index)
  const shapes = [
    buildGuide(layout, repair, { index, length: WHOLE_DISTANCE, opacity: guideOpacity }),
    ...buildVerdict(layout, check, { arrival, probe, opacity: outcomeOpacity }),
  ]
  if (leaderTerm !== null)
    shapes.push(buildProbe(layout, lane, { index, term: leaderTerm, opacity: checkOpacity }))
  if (matches) {
    // By the Log Matching Property, the two logs are identical up to here (§5.3).
    for (const id of [repair.leader, repair.server]) {
      const box = prefixBox(layout, rowOf(layout, id), index)
      if (box !== null) shapes.push(rectShape('prefix', outlineOf(layout, box), { opacity: outcomeOpacity }))
    }
    return shapes
  }
  const cell = cellBox(layout, rowOf(layout, repair.server), index)
  // If the follower has no entry there, draw the dotted outline of an empty cell.
  if (followerTerm === null) shapes.push(expectedShape(cell, index, outcomeOpacity))
  return [...shapes, rectShape('mismatch', outlineOf(layout, probe, cell), { opacity: outcomeOpacity })]
}

/**
 * Builds the longest verdict that fits, on the left of the probe or else on its right. A mismatch prefers the
 * right, as in `textBeside`. If the lane is too thin, there is no verdict, because it would cover the rows.
 */
function buildVerdict(
  layout: LogsLayout,
  check: Check,
  { arrival, probe, opacity }: { arrival: FactRecord; probe: Box; opacity: number },
): Shape[] {
  const { fontSize, options, timing } = layout
  const style = { fontSize, tone: check.matches ? 'granted' : 'refused', opacity } as const
  const [left, right] = anchorsBeside(probe, fontSize)
  const labels = describeCheck(check).flatMap((text) => [
    labelShape(text, left, style),
    labelShape(text, right, {
      ...style,
      opacity: opacity * timing.transitionOf(arrival, PHASES.lateVerdict),
    }),
  ])
  // The probe takes up only the fraction `LANE_FILL` of the lane's height.
  const fitsInLane = (box: Box) => box.height * LANE_FILL <= probe.height
  const fitsInPane = (box: Box) => box.x >= 0 && rightOf(box) <= options.width
  const fitting = labels.filter(({ box }) => fitsInPane(box) && fitsInLane(box))
  return (check.matches ? fitting : sortRightFirst(fitting, probe)).slice(0, 1)
}

/** Returns wordings for the result of a check, longest first. */
export function describeCheck({ leader, index, leaderTerm, followerTerm, matches }: Check): string[] {
  const values = { index: displayIndex(index) }
  if (matches) return [t('same up to entry {index}', values)]
  return leaderTerm === null || followerTerm === null
    ? [t('no entry {index}', values)]
    : describeTermConflict({ leader, index, leaderTerm, followerTerm })
}
