import { least, tickStep, ticks } from 'd3-array'
import { formatNodeName, micros } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import { isHeld } from '#core/simulation/cluster/message-progress.ts'
import type { InFlightMessage } from '#core/simulation/cluster/network.ts'
import { isSameMessageId, type MessageId } from '#core/simulation/model/script.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import { describeUnavailableServer } from '#services/actions/cluster.ts'
import { formatDurationMs } from '../../../components/format.ts'
import { findFlight } from '../../../components/selectors/messages.ts'
import { boxAround, centerOf, distanceBetween, distanceToBox, type Point } from '../../common/geometry.ts'
import { getTrack, type MessagePath, pointOnPath, slicePath } from '../layout/message-paths.ts'
import { distanceToNode } from '../layout/spots.ts'
import type { SceneMessage } from '../scene/messages.ts'
import { listDrawnMessages } from '../scene/shapes.ts'
import {
  carry,
  DRAG_THRESHOLD_PX,
  type DragPath,
  type GestureContext,
  isBackAtStart,
  NO_OUTCOME,
  type Outcome,
  propose,
} from './drag.ts'

export interface MessageGesture extends Outcome {
  readonly kind: 'message'
  readonly message: SceneMessage
  readonly center: Point
  /** The link between the edges of the sender and the recipient. Off this band, the message is dropped. */
  readonly lane: { readonly path: MessagePath; readonly width: number }
}

const LANE_WIDTH = { em: 3, minPx: 40 } as const
const NO_SIZE = { width: 0, height: 0 }
const FRACTIONS = ticks(0, 1, 200)
/** Pulling a message all the way back delays it by the shortest election timeout, in about this many round steps. */
const DELAY_STEPS = 15

/** Pulls a message to its recipient, back along its link, or off it. Returns `null` unless it is in flight. */
export function pullMessage(context: GestureContext, id: MessageId, drag: DragPath): MessageGesture | null {
  const { scene, frame } = context
  const { layout } = scene
  const message = listDrawnMessages(scene).find(({ flight }) => isSameMessageId(flight.id, id))
  if (message === undefined || findFlight(frame, id) === undefined) return null
  const { from, to } = message.flight.message
  const { path, startFraction, endFraction } = getTrack(layout, { from, to, crowned: [] }, NO_SIZE)
  const project = (point: Point) =>
    least(FRACTIONS, (fraction) => distanceBetween(point, pointOnPath(path, fraction))) as number
  // A press also catches a message that has just flown on, which then comes back along its link.
  const grabbedAt =
    distanceToBox(drag[0], message.box) === 0 ? centerOf(message.box) : pointOnPath(path, project(drag[0]))
  const center = carry(grabbedAt, drag)
  const [start, fraction] = [project(grabbedAt), project(center)]
  const width = Math.max(LANE_WIDTH.minPx, LANE_WIDTH.em * layout.fontSize)
  const isOn = (node: number) => distanceToNode(layout, node, boxAround(center, NO_SIZE)) <= 0
  const isAlreadyHeld = isHeld(message.flight)

  function decide(): Outcome {
    if (drag.length === 1)
      return { interventions: [], text: t('Pull it back to delay it, or aside to lose it') }
    if (isBackAtStart(drag) || distanceToBox(center, { x: 0, y: 0, ...layout }) > 0) return NO_OUTCOME
    if (isOn(to))
      return propose(
        context,
        { kind: 'Deliver', message: id },
        t('Deliver to {node} now', { node: formatNodeName(to) }),
      )
    if (!isOn(from) && distanceBetween(center, pointOnPath(path, fraction)) > width / 2)
      return propose(context, { kind: 'Drop', message: id }, t('Drop the message'))
    if ((start - fraction) * distanceBetween(path.start, path.end) < DRAG_THRESHOLD_PX) return NO_OUTCOME
    if (isAlreadyHeld) return { interventions: [], text: t('The message is already held.') }
    const longest = frame.settings.electionTimeoutMin
    const step = tickStep(0, longest, DELAY_STEPS)
    const by = micros(step * Math.ceil(((1 - fraction / start) * longest) / step))
    return propose(
      context,
      { kind: 'Delay', message: id, by },
      t('Delay by {time}', { time: formatDurationMs(by) }),
    )
  }
  const outcome = decide()
  return {
    kind: 'message',
    message,
    center,
    lane: { path: slicePath(path, startFraction, endFraction), width },
    ...outcome,
    detail: describeObstacle(frame, message.flight, outcome),
  }
}

/** Says why a message that is delivered or delayed will not be handled. */
function describeObstacle(
  { servers }: Frame,
  { message: { to }, lossReason }: InFlightMessage,
  { interventions: [move] }: Outcome,
): string | undefined {
  if (move?.kind === 'Delay' && lossReason === 'Cut') return t('Its link is cut.')
  const state = servers[to - 1]?.state ?? 'up'
  return move?.kind === 'Deliver' && state !== 'up'
    ? describeUnavailableServer(formatNodeName(to), state)
    : undefined
}
