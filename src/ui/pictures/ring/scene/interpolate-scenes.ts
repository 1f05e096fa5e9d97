import { type Box, boxAround, centerOf, lerpPoint } from '../../common/geometry.ts'
import type { MessagePath } from '../layout/message-paths.ts'
import { getNodePosition, interpolateRingLayout } from '../layout/ring-layout.ts'
import type { RingScene } from './shapes.ts'

/**
 * Whatever is placed for one layout, such as a server's label or a partition's wall, has faded out once the
 * servers have moved this share of the distance away from that layout.
 */
const FADE_SHARE = 0.25

/**
 * Returns the scene that lies `fraction` (0 to 1) of the way between two scenes that differ only in their
 * layouts. Positions are interpolated. Anything else, such as a label's words or a partition's wall, is taken
 * from the nearer scene.
 *
 * The servers glide to new places when the network splits or heals, and placing the labels again in every animation
 * frame of that move would make them flicker.
 */
export function interpolateRingScenes(from: RingScene, to: RingScene, fraction: number): RingScene {
  const [near, far] = fraction < 0.5 ? [from, to] : [to, from]
  const shareTowardFar = Math.min(fraction, 1 - fraction)
  const layout = interpolateRingLayout(far.layout, near.layout, 1 - shareTowardFar)
  const opacity = Math.max(0, 1 - shareTowardFar / FADE_SHARE)
  /** Keeps a label beside its server. */
  const moveWithServer = (box: Box, server: number): Box => {
    const [start, now] = [getNodePosition(near.layout, server), getNodePosition(layout, server)]
    return { ...box, x: box.x + now.x - start.x, y: box.y + now.y - start.y }
  }
  // These two move a shape toward its counterpart in the far scene. Without a counterpart, it stays in place.
  const moveBox = (box: Box, inFar = box) =>
    boxAround(lerpPoint(centerOf(box), centerOf(inFar), shareTowardFar), box)
  const movePath = (path: MessagePath, inFar = path): MessagePath => ({
    start: lerpPoint(path.start, inFar.start, shareTowardFar),
    control: lerpPoint(path.control, inFar.control, shareTowardFar),
    end: lerpPoint(path.end, inFar.end, shareTowardFar),
  })
  return {
    ...near,
    layout,
    destination: to.layout,
    regionOpacity: opacity,
    linkLabels: near.linkLabels.map((label) => ({ ...label, opacity: label.opacity * opacity })),
    servers: near.servers.map((server) => ({
      ...server,
      status: server.status && { ...server.status, box: moveWithServer(server.status.box, server.disc.id) },
      statusOpacity: server.statusOpacity * opacity,
    })),
    decisions: near.decisions.map((card) => ({
      ...card,
      box: moveWithServer(card.box, card.server),
      opacity: card.opacity * opacity,
    })),
    clients: near.clients.map((client, i) => {
      const inFar = far.clients[i] ?? client
      return {
        ...client,
        box: moveBox(client.box, inFar.box),
        status: client.status && {
          ...client.status,
          box: moveBox(client.status.box, (inFar.status ?? inFar).box),
        },
        tether: client.tether && movePath(client.tether, inFar.tether ?? undefined),
      }
    }),
    messages: near.messages.map((message) => {
      const inFar = far.messages.find(({ flight }) => flight.serial === message.flight.serial)
      const trail = message.trail && {
        behind: movePath(message.trail.behind, inFar?.trail?.behind),
        ahead: movePath(message.trail.ahead, inFar?.trail?.ahead),
      }
      return { ...message, box: moveBox(message.box, inFar?.box), trail }
    }),
    losses: near.losses.map((loss) => ({ ...loss, opacity: loss.opacity * opacity })),
  }
}
