import { pairs } from 'd3-array'
import { includesMove } from '#analysis/goals/controls.ts'
import { hasCut } from '#analysis/queries/partition.ts'
import { formatNodeName, isServer, micros, type NodeId } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import { isHeld } from '#core/simulation/cluster/message-progress.ts'
import { scheduleMessageArrivalOrLoss } from '#core/simulation/cluster/network.ts'
import { isClientLinkCut } from '#core/simulation/model/topology.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import { listCuts } from '#services/actions/network-change.ts'
import { findFlight } from '../../../components/selectors/messages.ts'
import { centerOf, distanceBetween, type Point } from '../../common/geometry.ts'
import { memoizeByObject } from '../../common/memoize.ts'
import { findCrossing } from '../layout/polygon.ts'
import { areSeparated, getNodePosition } from '../layout/ring-layout.ts'
import type { SceneMessage } from '../scene/messages.ts'
import { listDrawnMessages } from '../scene/shapes.ts'
import { countTurns, type DragPath, type GestureContext, NO_OUTCOME } from './drag.ts'
import { describeSplit, listSplitOffSides, type NetworkOutcome, proposeCuts } from './network-gestures.ts'

export interface StrokeGesture extends NetworkOutcome {
  readonly kind: 'stroke'
  readonly path: DragPath
  /** The messages on the ring that the release loses. */
  readonly lost: readonly SceneMessage[]
}

/** Anything shorter is a click that slipped across a link. */
const MIN_STROKE_PX = 20

/** Cuts the links that a stroke crosses, and loses the messages on them that have yet to pass it. */
export function drawStroke(context: GestureContext, path: DragPath): StrokeGesture {
  const { frame } = context
  const unfinished = { kind: 'stroke', path, ...NO_OUTCOME, cuts: frame.cuts, lost: [] } as const
  const crossed = listCrossedLinks(context, path)
  const [first] = crossed
  const isSlip = path.every((at) => distanceBetween(path[0], at) < MIN_STROKE_PX)
  if (first === undefined || isSlip) return unfinished
  const cuts = listCuts(
    frame,
    (from, to) => hasCut(frame.cuts, from, to) || hasCut(crossed, from, to) || hasCut(crossed, to, from),
  )
  const splitOff = listSplitOffSides(frame, cuts)
  const text =
    splitOff.length > 0
      ? describeSplit(splitOff)
      : t('{count, plural, =1 {Cut {link}} other {Cut # links}}', {
          count: crossed.length,
          link: first.map(formatNodeName).join('–'),
        })
  const outcome = proposeCuts(context, cuts, text)
  if (outcome.interventions.length > 0) return { ...unfinished, ...stopMessages(context, path, outcome) }
  // Where only a partition is allowed, a stroke that is still on its way is no mistake.
  return splitOff.length === 0 ? unfinished : { ...unfinished, ...outcome }
}

/** A stroke is a loop once it has made `closed` turns around a server. It makes under half a turn around those outside. */
const LOOP_TURNS = { closed: 0.9, inside: 0.6 } as const

/**
 * Lists the working links that a stroke crosses, from the lower ID. Crossing one again takes it back, so the user can
 * retrace a stroke. A loop crosses exactly the links that leave it, however its ends overlap.
 */
function listCrossedLinks({ scene: { layout }, frame }: GestureContext, path: DragPath): Frame['cuts'] {
  const turns = layout.servers.map((center) => Math.abs(countTurns(path, center)))
  const isLoop = turns.some((count) => count >= LOOP_TURNS.closed)
  const isInside = turns.map((count) => count >= LOOP_TURNS.inside)
  return listCuts(frame, (from, to) => {
    const isCutAlready = hasCut(frame.cuts, from, to) && hasCut(frame.cuts, to, from)
    if (from > to || isCutAlready || areSeparated(layout, from, to)) return false
    if (isLoop) return isInside[from - 1] !== isInside[to - 1]
    return countPathCrossings(path, getNodePosition(layout, from), getNodePosition(layout, to)) % 2 === 1
  })
}

const listSegments = memoizeByObject((path: DragPath) => pairs(path, (a, b) => ({ a, b })))

const countPathCrossings = (path: DragPath, a: Point, b: Point): number =>
  listSegments(path).filter((segment) => findCrossing(segment, { a, b }) !== null).length

/**
 * In a script, a cut stops only the messages that are not yet halfway, wherever it was drawn. So this drops the others
 * that are short of the stroke. If a goal does not allow that, the outcome says that they get through.
 * A held message stays held.
 */
function stopMessages(context: GestureContext, path: DragPath, outcome: NetworkOutcome) {
  const { scene, frame, now, allowed } = context
  const isCut = (from: NodeId, to: NodeId) => isServer(from) && isServer(to) && hasCut(outcome.cuts, from, to)
  const onCutLinks = listDrawnMessages(scene).filter(({ flight }) => {
    const { id, message, lossReason } = flight
    if (lossReason === 'Cut' || isHeld(flight) || findFlight(frame, id) === undefined) return false
    const { from, to } = message
    return isServer(from) && isServer(to) ? isCut(from, to) : isClientLinkCut(frame.topology, from, to, isCut)
  })
  const isStopped = ({ flight }: SceneMessage) =>
    scheduleMessageArrivalOrLoss(flight, true, micros(now)).lossReason !== null
  const isShort = ({ flight, box }: SceneMessage) =>
    countPathCrossings(path, centerOf(box), getNodePosition(scene.layout, flight.id.to)) > 0
  const stopped = onCutLinks.filter(isStopped)
  const late = onCutLinks.filter((message) => !isStopped(message) && isShort(message))

  const { preferred } = allowed
  const isGoalMove = preferred && outcome.interventions.every((move) => includesMove(preferred, move))
  if (late.length > 0 && !(isGoalMove ? preferred : allowed).hasKind('Drop')) {
    const detail = t('{count, plural, one {# message still gets} other {# messages still get}} through', {
      count: late.length,
    })
    return { ...outcome, lost: stopped, detail }
  }
  // The cut comes last, so that the caption is about it.
  const drops = late.map(({ flight }) => ({ kind: 'Drop', message: flight.id }) as const)
  return { ...outcome, lost: [...stopped, ...late], interventions: [...drops, ...outcome.interventions] }
}
