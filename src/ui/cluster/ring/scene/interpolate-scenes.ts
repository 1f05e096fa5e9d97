// When the network splits or heals, the servers glide to new places. Labels are not placed again in every frame of that
// move, which would make them flicker. The scene is built for both ends, and each part travels between its two places.

import { type Box, boxAround, centerOf, lerpPoint } from '../../scene/geometry.ts'
import type { MessagePath } from '../layout/message-paths.ts'
import { getNodePosition, interpolateRingLayout } from '../layout/ring-layout.ts'
import type { RingScene } from './shapes.ts'

/** What belongs to only one layout has faded once the servers are this share of their way from it. */
const FADE_SHARE = 0.25

/**
 * Returns the scene that lies `fraction` (0 to 1) of the way between two scenes of the same moment in different layouts.
 * What cannot travel, such as a label's words or a wall, is taken from the nearer of the two.
 */
export function interpolateRingScenes(from: RingScene, to: RingScene, fraction: number): RingScene {
  const [near, far, share] = fraction < 0.5 ? [from, to, fraction] : [to, from, 1 - fraction]
  const layout = interpolateRingLayout(far.layout, near.layout, 1 - share)
  const opacity = Math.max(0, 1 - share / FADE_SHARE)
  /** Keeps a label beside its server. */
  const follow = (box: Box, server: number): Box => {
    const [start, now] = [getNodePosition(near.layout, server), getNodePosition(layout, server)]
    return { ...box, x: box.x + now.x - start.x, y: box.y + now.y - start.y }
  }
  const moveBox = (box: Box, other = box) => boxAround(lerpPoint(centerOf(box), centerOf(other), share), box)
  const movePath = (path: MessagePath, other = path): MessagePath => ({
    start: lerpPoint(path.start, other.start, share),
    control: lerpPoint(path.control, other.control, share),
    end: lerpPoint(path.end, other.end, share),
  })
  return {
    ...near,
    layout,
    regionOpacity: opacity,
    linkLabels: near.linkLabels.map((label) => ({ ...label, opacity: label.opacity * opacity })),
    servers: near.servers.map((server) => ({
      ...server,
      status: server.status && { ...server.status, box: follow(server.status.box, server.disc.id) },
      statusOpacity: server.statusOpacity * opacity,
    })),
    decisions: near.decisions.map((card) => ({
      ...card,
      box: follow(card.box, card.server),
      opacity: card.opacity * opacity,
    })),
    clients: near.clients.map((client, i) => {
      const other = far.clients[i] ?? client
      return {
        ...client,
        box: moveBox(client.box, other.box),
        status: client.status && {
          ...client.status,
          box: moveBox(client.status.box, (other.status ?? other).box),
        },
        tether: client.tether && movePath(client.tether, other.tether ?? undefined),
      }
    }),
    messages: near.messages.map((message) => {
      const other = far.messages.find(({ flight }) => flight.serial === message.flight.serial)
      const trail = message.trail && {
        behind: movePath(message.trail.behind, other?.trail?.behind),
        ahead: movePath(message.trail.ahead, other?.trail?.ahead),
      }
      return { ...message, box: moveBox(message.box, other?.box), trail }
    }),
    losses: near.losses.map((loss) => ({ ...loss, opacity: loss.opacity * opacity })),
  }
}
