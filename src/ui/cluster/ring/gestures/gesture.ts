import { least } from 'd3-array'
import type { ServerId } from '#core/base/ids.ts'
import { type Intervention, isSameMessageId, type MessageId } from '#core/simulation/model/script.ts'
import type { PictureTarget } from '#services/selection/selection.ts'
import { centerOf, distanceBetween, type Point } from '../../scene/geometry.ts'
import { findFlight } from '../../selectors/messages.ts'
import { getOuterRadius } from '../layout/glyph-metrics.ts'
import { getNodePosition } from '../layout/ring-layout.ts'
import type { DragPath, GestureContext } from './drag.ts'
import { drawStroke, moveServer, type ServerGesture, type StrokeGesture } from './network-gestures.ts'
import { type MessageGesture, pullMessage } from './pull-message.ts'
import { findTimerHandle, followsRim, type TimerGesture, turnTimer } from './turn-timer.ts'

/** What a press takes hold of. */
export type Grip =
  /** The `rim` is a server's edge away from its timer's handle. A drag along it turns the timer, and any other moves the server. */
  | { readonly kind: 'server' | 'timer' | 'rim'; readonly server: ServerId }
  | { readonly kind: 'message'; readonly message: MessageId }
  | { readonly kind: 'stroke' }

/** A drag so far: what its release would do, and what its preview draws. */
export type Gesture = ServerGesture | StrokeGesture | TimerGesture | MessageGesture

/** Works out what a drag means, for both its preview and its release. Returns `null` if the held thing is gone. */
export function interpretDrag(context: GestureContext, grip: Grip, path: DragPath): Gesture | null {
  switch (grip.kind) {
    case 'server':
      return moveServer(context, grip.server, path)
    case 'stroke':
      return drawStroke(context, path)
    case 'timer':
      return turnTimer(context, grip.server, path)
    case 'rim':
      return (followsRim(context.scene.layout, grip.server, path) ? turnTimer : moveServer)(
        context,
        grip.server,
        path,
      )
    case 'message':
      return pullMessage(context, grip.message, path)
  }
}

/** A pointer on the ring. */
interface Press {
  readonly at: Point
  readonly isTouch: boolean
  /** What a click there would select. */
  readonly target: PictureTarget | null
}

/** Returns what a press takes hold of, or `null` if no gesture is offered there. */
export function findGrip(context: GestureContext, press: Press): Grip | null {
  const { scene, frame, allowed } = context
  const { target } = press
  const offers = (...kinds: Intervention['kind'][]) =>
    kinds.some((kind) => allowed.hasKind(kind) || allowed.buttons.some((button) => button.kind === kind))
  const measureDistance = ({ id }: { id: ServerId }) =>
    distanceBetween(press.at, getNodePosition(scene.layout, id))
  const nearest = least(frame.servers, measureDistance)
  if (frame.end !== null || nearest === undefined) return null
  if (
    target?.kind === 'message' &&
    offers('Drop', 'Delay', 'Deliver') &&
    isOnMessage(context, target.message, press)
  )
    return target
  const canMoveServers = frame.servers.length > 1 && offers('Partition', 'Isolate', 'Heal', 'Cut')
  const timerPart = findTimerPart(context, nearest.id, press)
  if (timerPart !== null) return { kind: canMoveServers ? timerPart : 'timer', server: nearest.id }
  if (frame.servers.length < 2) return null
  if (target?.kind === 'server') return canMoveServers ? target : null
  return offers('Partition', 'Isolate', 'Cut', 'DisconnectSite') ? { kind: 'stroke' } : null
}

const ROUTINE_REACH_PX = 12

/** Heartbeats are everywhere, so only a direct hit takes one. A near miss is more likely the start of a stroke. */
const isOnMessage = ({ scene, frame, omitsTimers }: GestureContext, id: MessageId, { at }: Press): boolean =>
  findFlight(frame, id) !== undefined &&
  scene.messages.some(
    ({ flight, isRoutine, box }) =>
      isSameMessageId(flight.id, id) &&
      (!isRoutine || (!omitsTimers && distanceBetween(at, centerOf(box)) < ROUTINE_REACH_PX)),
  )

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
