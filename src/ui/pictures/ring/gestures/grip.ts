// People swipe and point at the picture far more often than they edit it, and both look like a drag. So a drag takes
// hold of something only on a sign that it is deliberate: a mouse or pen while exploring, a dwell, a selection or a tool.

import { least } from 'd3-array'
import { dequal } from 'dequal'
import type { ServerId } from '#core/base/ids.ts'
import { type Intervention, isSameMessageId, type MessageId } from '#core/simulation/model/script.ts'
import type { PictureTarget } from '#services/selection/selection.ts'
import { findFlight } from '../../../components/selectors/messages.ts'
import { centerOf, distanceBetween, distanceToBox, type Point } from '../../common/geometry.ts'
import { getOuterRadius } from '../layout/glyph-metrics.ts'
import { getNodePosition } from '../layout/ring-layout.ts'
import { listDrawnMessages } from '../scene/shapes.ts'
import type { GestureContext } from './drag.ts'
import { findTimerHandle } from './turn-timer.ts'

/** What a press takes hold of. */
export type Grip =
  /**
   * The `rim` is a server's edge away from its timer's handle. A drag along it turns the timer, and any other moves the
   * server. Even a swipe lifts a server, but with `needsDwell` it drops only on a side where the pointer has dwelt.
   */
  | { readonly kind: 'server' | 'timer' | 'rim'; readonly server: ServerId; readonly needsDwell?: boolean }
  | { readonly kind: 'message'; readonly message: MessageId }
  | { readonly kind: 'stroke' }

/** What the user is doing. `watching` is following a link or a lesson, and `cutting` is using the partition tool. */
export type GestureMode = 'exploring' | 'watching' | 'presenting' | 'cutting'

/** A pointer on the ring. */
export interface Press {
  readonly at: Point
  readonly isTouch: boolean
  readonly hasDwelt: boolean
  readonly mode: GestureMode
  /** What a click there would select. */
  readonly target: PictureTarget | null
  /** What the user has selected before. */
  readonly selected: PictureTarget | null
}

/** Returns what a press takes hold of, or `null` if a drag from there only swipes or points. */
export function findGrip(context: GestureContext, press: Press): Grip | null {
  const { scene, frame, allowed } = context
  const { target, mode, isTouch, hasDwelt, selected } = press
  const offers = (...kinds: Intervention['kind'][]) =>
    kinds.some((kind) => allowed.hasKind(kind) || allowed.buttons.some((button) => button.kind === kind))
  const nearest = least(frame.servers, ({ id }) =>
    distanceBetween(press.at, getNodePosition(scene.layout, id)),
  )
  if (frame.end !== null || nearest === undefined) return null

  // A mouse that dwells does not count here, because a lecturer often presses, talks, and only then circles.
  const isDeliberate = mode === 'cutting' || (isTouch ? hasDwelt : mode === 'exploring')
  if (!isDeliberate && !isTouch && !isDirectHit(context, nearest.id, press)) return null
  const canTake = (thing: PictureTarget) =>
    mode !== 'cutting' && (isDeliberate || hasDwelt || dequal(thing, selected))
  const message = findPressedMessage(context, press)
  if (message !== null && offers('Drop', 'Delay', 'Deliver') && canTake(message)) return message

  const server = { kind: 'server', server: nearest.id, needsDwell: !isDeliberate } as const
  const canMoveServers = frame.servers.length > 1 && offers('Partition', 'Isolate', 'Heal', 'Cut')
  const timerPart = findTimerPart(context, nearest.id, press)
  // Circling a server would turn its timer by the rim.
  const isOnTimer = timerPart === 'timer' || (timerPart === 'rim' && isDeliberate)
  if (isOnTimer && canTake({ kind: 'server', server: nearest.id }))
    return { ...server, kind: canMoveServers ? timerPart : 'timer' }
  if (target?.kind === 'server') return canMoveServers ? { ...server, ...target } : null
  const canCut = frame.servers.length > 1 && offers('Partition', 'Isolate', 'Cut', 'DisconnectSite')
  return canCut && isDeliberate ? { kind: 'stroke' } : null
}

/** A direct hit on a timer's handle or a message's dot is this near to its center. */
const DIRECT_HIT_EM = 0.6

/** Whether a press is on a shape itself. A circle or an underline starts just beside what it points at. */
function isDirectHit(context: GestureContext, server: ServerId, { at }: Press): boolean {
  const { layout } = context.scene
  const isNear = (point: Point | null) =>
    point !== null && distanceBetween(at, point) <= DIRECT_HIT_EM * layout.fontSize
  return (
    distanceBetween(at, getNodePosition(layout, server)) <= layout.radius ||
    isNear(findTimerHandle(context, server)) ||
    listDrawnMessages(context.scene).some(({ box }) => distanceToBox(at, box) === 0 || isNear(centerOf(box)))
  )
}

const ROUTINE_REACH_PX = 12

function findPressedMessage(
  { scene, frame, omitsTimers }: GestureContext,
  { at, target }: Press,
): Extract<Grip, { kind: 'message' }> | null {
  const { layout } = scene
  // A server's click area is wider than its disc, and covers the messages that are about to arrive.
  const isBesideServer =
    target?.kind === 'server' && distanceBetween(at, getNodePosition(layout, target.server)) > layout.radius
  const id = listDrawnMessages(scene).find(({ flight, isRoutine, box }) => {
    if (isBesideServer) return !isRoutine && distanceToBox(at, box) === 0
    if (target?.kind !== 'message' || !isSameMessageId(flight.id, target.message)) return false
    // Heartbeats are everywhere, so only a direct hit takes one. A near miss is more likely the start of a stroke.
    return !isRoutine || (!omitsTimers && distanceBetween(at, centerOf(box)) < ROUTINE_REACH_PX)
  })?.flight.id
  return id && findFlight(frame, id) ? { kind: 'message', message: id } : null
}

const RIM_MARGIN_PX = 4
const HANDLE_REACH_PX = { mouse: 14, touch: 22 } as const
/** Within this share of a disc's radius, a press always takes the server. */
const RIM_RADII = 0.8

/**
 * A mouse can take a timer anywhere on the rim, as on a slider's track, because the handle moves during playback. A
 * finger is too blunt for that: it would turn timers when it meant to move servers.
 */
function findTimerPart(
  context: GestureContext,
  server: ServerId,
  { at, isTouch }: Press,
): 'timer' | 'rim' | null {
  const { layout } = context.scene
  const handle = findTimerHandle(context, server)
  const distance = distanceBetween(at, getNodePosition(layout, server))
  if (handle === null || distance < RIM_RADII * layout.radius) return null
  if (distanceBetween(at, handle) < HANDLE_REACH_PX[isTouch ? 'touch' : 'mouse']) return 'timer'
  return !isTouch && distance <= getOuterRadius(layout.radius) + RIM_MARGIN_PX ? 'rim' : null
}
